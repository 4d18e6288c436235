# SPDX-License-Identifier: GPL-2.0-or-later
"""The times of the examples in conf/, for the clusters that test what we ship."""

import re

from support.paths import SOURCE

CONF = SOURCE / "conf"


def setting(file, name):
    """The number that a file of conf/ gives to a setting, in any of the three syntaxes."""
    text = re.sub("#.*", "", (CONF / file).read_text(encoding="utf-8"))
    value, = re.findall(rf"(?<![\w-]){name}(?::| =)? (\d+)", text)
    return int(value)


TOKEN_MS = setting("corosync.conf", "token")
QDEVICE_MS = setting("corosync.conf", "timeout")
QDEVICE_SYNC_MS = setting("corosync.conf", "sync_timeout")
STALL_GRACE_S = setting("zcsmgr.conf", "stall_grace")
CARRIER_GRACE_S = setting("zcsmgr.conf", "carrier_grace")
WATCHDOG_S = setting("zcsmgr.conf", "timeout")
LEASE_S = setting("zcsmgr.conf", "lease")
CONTINUE_ALONE_S = setting("zcsmgr-two-node.conf", "continue_alone_after")
DRBD_TIMES = {name: setting("optzimbra.res", name)
              for name in ("ping-int", "ping-timeout", "timeout", "connect-int")}

# Options of Cluster.up(): two nodes with fence agents, and the recommended installation.
PAIR = {"mode": "fencing", "token": TOKEN_MS, "stall_grace": STALL_GRACE_S,
        "carrier_grace": CARRIER_GRACE_S, "drbd_times": DRBD_TIMES}
QDEVICE = {"algorithm": "ffsplit", "heuristics_ms": None}
RECOMMENDED = {**PAIR, "qdevice": QDEVICE, "watchdog": WATCHDOG_S, "lease": LEASE_S}
