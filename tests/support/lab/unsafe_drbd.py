# SPDX-License-Identifier: GPL-2.0-or-later
"""Unsafe DRBD settings, and the faults that would lose mail with them; in the lab and on real kernels."""

import contextlib
import re
from typing import NamedTuple, Tuple

from support.lab import qnetd
from support.lab.watched import NAMES

FILE = "/etc/drbd.d/optzimbra.res"
SHOWN_S = 10  # the status must not be OK over a danger for longer
PROTOCOL = "`net { protocol C; }`"
FENCING = "`disk { fencing resource-and-stonith; }`"
HANDLER = 'drbd-fence-peer"'


class Setting(NamedTuple):
    pattern: str
    replacement: str
    fixes: Tuple[str, ...]  # that `why` must print


SETTINGS = {
    "defaults": Setting(r"fencing resource-and-stonith;|fence-peer \".*\";", "", (FENCING, HANDLER)),
    "no-handler": Setting(r"fence-peer \".*\";", "", (HANDLER,)),
    "other-handler": Setting(r"fence-peer \".*\";", 'fence-peer "exit 7";', (HANDLER,)),
    # DRBD refuses protocol A together with resource-and-stonith.
    "protocol-a": Setting(r"(?s)protocol C;(.*)resource-and-stonith;", r"protocol A;\1resource-only;",
                          (PROTOCOL, FENCING)),
    "protocol-b": Setting("protocol C;", "protocol B;", (PROTOCOL,)),
    "two-primaries": Setting(r"\tnet \{", "\tnet { allow-two-primaries yes;",
                             ("`net { allow-two-primaries no; }`",)),
    "discards": Setting(r"\tnet \{", "\tnet { after-sb-1pri discard-secondary;",
                        ("`net { after-sb-1pri disconnect; }`",)),
}


def write_file(lab, text):
    for node in lab.nodes:
        lab.put(node, FILE, text)
        lab.exec(node, "sync", FILE)


def adjust(lab):
    for node in lab.nodes:
        lab.exec(node, "drbdadm", "adjust", "optzimbra")


def kernel_has_policy(lab):
    return any("after-sb" in lab.exec(node, "drbdsetup", "show", "optzimbra").stdout for node in lab.nodes)


def wait_ready(lab, seconds=90):
    def is_ready(node):
        service = lab.service(node)
        return service and service["failover"]["ready"] and "WHY_DRBD_SETTING" not in lab.why(node)
    lab.until("failover is automatic", lambda: all(map(is_ready, lab.nodes)), seconds, 0.2)


@contextlib.contextmanager
def in_file(lab, *names):
    """Puts the settings into the resource file of both nodes. At the end, follows the advice of `why`."""
    safe = lab.drbd_res("optzimbra")
    text = safe.replace("after-sb-1pri disconnect;", "")
    for name in names:
        text, count = re.subn(SETTINGS[name].pattern, SETTINGS[name].replacement, text)
        assert count > 0
    wait_ready(lab)
    write_file(lab, text)
    try:
        yield
    finally:
        lab.restore()
        lab.wait_settled(120)
        write_file(lab, safe)
        adjust(lab)
    wait_ready(lab)


def is_shown(lab, node, name):
    """Whether `why` prints the fixes, and the status is not OK."""
    said = lab.zcsmgr(node, "why", check=False).stdout
    status = lab.zcsmgr(node, "status", check=False)
    return (all(fix in " ".join(said.split()) for fix in SETTINGS[name].fixes) and status.returncode != 0 and
            "zimbra: OK" not in status.stdout)


def wait_shown(lab, name):
    lab.until("both nodes show the setting", lambda: all(is_shown(lab, node, name) for node in lab.nodes),
              SHOWN_S, 0.2)


def wait_no_failover(lab):
    lab.until("both nodes say that there is no automatic failover",
              lambda: all("WHY_UNSAFE_DRBD" in lab.why(node) and not lab.service(node)["failover"]["ready"]
                          for node in lab.nodes), SHOWN_S, 0.2)


def wait_standby_declines(lab, standby):
    """Until the standby has confirmed that the active node is off, after which it would take over. The
    event log cannot tell: it leaves out an event that was repeated 20 times."""
    lab.until("the active node was fenced", lambda: lab.is_told(standby, "it was fenced"), 180, 0.2)
    assert not lab.service(standby)["nodes"][standby - 1]["current"]
    assert not lab.facts(standby)["primary"]


def cut_power(lab, active):
    lab.crash(active)
    wait_standby_declines(lab, 3 - active)
    lab.wait_powered_on(active)


def isolate(lab, active):
    """The active node keeps its clients, and the standby gets the quorum device's vote."""
    lab.exec(active, "ip", "route", "add", "blackhole", qnetd.ADDRESS)  # until the node is fenced
    lab.cut()


def partition(lab, active):
    isolate(lab, active)
    wait_standby_declines(lab, 3 - active)
    lab.wait_powered_on(active)
    lab.heal()


def accept_loss(lab, lost):
    """Only that option lets the standby take over."""
    standby, name = 3 - lost, NAMES[lost - 1]
    command = ("confirm-down", name, "--yes")
    lab.until("the standby advises the option",
              lambda: lab.is_told(standby, f"confirm-down {name} --accept-loss"), 90)
    assert lab.zcsmgr(standby, *command, check=False).returncode == 1
    assert not lab.facts(standby)["primary"]
    lab.until("the command is accepted, between two attempts to power the node on",
              lambda: lab.zcsmgr(standby, *command, "--accept-loss", check=False).returncode == 0, 90, 1)
    lab.wait_active(standby)
