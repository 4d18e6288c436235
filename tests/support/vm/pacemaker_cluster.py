# SPDX-License-Identifier: GPL-2.0-or-later
"""Real Pacemaker on the tests' machines, with the mail service of tests/bench/guest/pacemaker.crm."""

import os
import re

from support.lab.cluster import SOURCE, read
from support.lab.watched import NAMES
from support.waiting import until

GUEST = os.path.join(SOURCE, "tests", "bench", "guest")
AGENTS = "/usr/lib/ocf/resource.d/btactic"
HANDLERS = """\t\tfence-peer "/usr/lib/drbd/crm-fence-peer.sh";
\t\tafter-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";"""


def set_handlers(lab, node):
    """Replaces zcsmgr's fence-peer handler by Pacemaker's. Fails at once if DRBD refuses the file."""
    text, count = re.subn(r"(?m)^\t+fence-peer .*", HANDLERS, lab.drbd_res())
    assert count == 1, "conf/optzimbra.res must have one fence-peer handler"
    lab.put(node, "/etc/drbd.d/optzimbra.res", text)
    lab.exec(node, "drbdadm", "dump", "optzimbra")


def begin(lab, patience_s=None, text=None, at_boot=True):
    """Nobody else manages the service, and its disk is down. It is served when this returns. patience_s: for
    each operation, instead of the usual time limits; text: another configuration, for the crm shell;
    at_boot: Pacemaker is enabled, and not only started."""
    text = text or read(os.path.join(GUEST, "pacemaker.crm"))
    if patience_s:
        text = re.sub(r"timeout=\d+", f"timeout={patience_s}", text) + f"op_defaults timeout={patience_s}s\n"
    for node in lab.nodes:
        lab.exec(node, "mkdir", "-p", AGENTS)
        lab.put(node, f"{AGENTS}/zimbra", read(os.path.join(GUEST, "zimbra")))
        lab.exec(node, "chmod", "755", f"{AGENTS}/zimbra")
        lab.exec(node, "systemctl", *(["enable", "--now"] if at_boot else ["start"]), "pacemaker",
                 timeout=180)
    until("Pacemaker has both nodes",
          lambda: lab.exec(1, "crm_node", "-p", check=False).stdout.split() == NAMES[:2], 120, 1)
    # It writes options of its own at first, and would refuse a configuration made before.
    until("Pacemaker has begun", lambda: "dc-version" in
          lab.exec(1, "cibadmin", "--query", check=False).stdout, 120, 1)
    lab.put(1, "/root/pacemaker.crm", text)
    lab.exec(1, "crm", "configure", "load", "replace", "/root/pacemaker.crm", timeout=300)
    wait_watching(lab)


def wait_watching(lab):
    """Until it asks the mail service from time to time whether it runs."""
    until("Pacemaker looks after the mail service", lambda: re.search(
        "zcs_service_monitor_[1-9]",
        lab.exec(1, "cibadmin", "--query", "--scope", "status", check=False).stdout), 900, 2)
