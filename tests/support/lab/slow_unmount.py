# SPDX-License-Identifier: GPL-2.0-or-later
"""A move whose unmount has to write dirty pages through a slow replication link."""

import contextlib
import subprocess
from typing import Iterator

from support.lab.cluster import Cluster
from support.lab.reloading import reloaded

# The stand-in has one socket, so its pings queue behind the data. DRBD's do not.
DRBD_TIMES = {"ping-int": 10, "ping-timeout": 100, "timeout": 90, "connect-int": 10}
FILLER = "/opt/zimbra/store/filler"
PROGRESSING = "unmounting /opt/zimbra is slow, but progressing"


def note(lab: Cluster, node: int) -> str:
    return str((lab.service(node)["progress"] or {"note": ""})["note"])


@contextlib.contextmanager
def slow_move(lab: Cluster, seconds: int, asked: int) -> Iterator["subprocess.Popen[str]"]:
    """Runs `zcsmgr move` from astapor on the node `asked`, with the file system's default timeouts. The block
    begins when both nodes show the unmount. The pages get dirty when the stop signals a user, so no earlier
    flush helps."""
    text = lab.zcsmgr_conf().replace('"ext4";\n      start_timeout = 10; stop_timeout = 10;', '"ext4";')
    user = (f"trap 'head -c {seconds * 250}k /dev/zero >&3; exit' TERM; exec 3>{FILLER}; echo ready; "
            "while :; do sleep 0.1 3>&-; done")
    with reloaded(lab, text):
        with subprocess.Popen(lab.command(1, ["sh", "-c", user]), stdout=subprocess.PIPE) as writer:
            writer.stdout.readline()
            lab._switch("tc", "qdisc", "add", "dev", "disk2", "root", "tbf", "rate", "2mbit", "burst", "16k",
                        "latency", "100ms")
            move = subprocess.Popen(lab.command(asked, ["zcsmgr", "move", "zimbra", "braavos"]),
                                    stderr=subprocess.PIPE, text=True)
            try:
                lab.until("both nodes show the unmount",
                          lambda: PROGRESSING in note(lab, 1) and PROGRESSING in note(lab, 2), pause=0.3)
                yield move
            finally:
                lab._switch("tc", "qdisc", "del", "dev", "disk2", "root", check=False)
                writer.kill()
                move.kill()
                move.wait()
