# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr why` begins with what happens next, and that comes true."""

import re
import time

LAB = {"mode": "fencing", "token": 1000, "qdevice": {"algorithm": "ffsplit"}, "watchdog": 5, "lease": 12}
SLACK_S = 5  # for a busy host


def wait_outlook(lab, node, pattern):
    """Waits until the first line matches. Returns the match and the first reason."""
    def read():
        outlook, _, reason, *_ = *lab.zcsmgr(node, "why").stdout.splitlines(), ""
        match = re.fullmatch(f"zimbra: {pattern}", outlook)
        return match and (match, reason)
    return lab.until(f"why begins with: {pattern}", read)


def test_an_invalid_file_is_a_warning(lab):
    lab.put(2, "/etc/zcsmgr/zcsmgr.conf", "services = (")
    try:
        _, reason = wait_outlook(lab, 2, "runs on astapor, but .*; act if this state lasts")
        assert "invalid" in reason
    finally:
        lab.put(2, "/etc/zcsmgr/zcsmgr.conf", lab.zcsmgr_conf())


def test_both_nodes_name_the_end_of_a_resync(lab):
    """The stand-in for DRBD has no estimate, so a script gives it to the command."""
    def set_resync_rate(setting):
        for node in lab.nodes:
            lab.put(node, "/etc/drbd.d/optzimbra.res",
                    lab.drbd_res("optzimbra").replace("\tdisk {\n", f"\tdisk {{\n{setting}"))
            lab.exec(node, "drbdadm", "adjust", "optzimbra")

    def shows(node, verb, text):
        return text in lab.exec(node, "env", f"PATH=/run/lab/estimate:{lab.search_path()}", "zcsmgr", verb,
                                check=False).stdout

    set_resync_rate("\t\tresync-rate 1M;\n")
    lab.exec(2, "drbdadm", "invalidate", "optzimbra")
    for node in lab.nodes:
        lab.exec(node, "sh", "-c", "echo \"$0\" | install -D /dev/stdin /run/lab/estimate/drbdsetup",
                 "#!/bin/sh\necho ' replication:SyncSource eta:7985'")
        lab.until("status has the end", lambda: shows(node, "status", "not ready for failover until about "))
        lab.until("why has the end", lambda: shows(node, "why", "can fail over after the resync, at about "))
    set_resync_rate("")
    lab.wait_sync()


def test_the_standby_takes_over_by_the_time_that_it_names(lab):
    lab.lose_power(1)
    match, reason = wait_outlook(lab, 2, r"braavos takes over within (\d+) s; no action is needed")
    due = time.time() + int(match[1])
    assert "its lease or watchdog expires" in reason
    lab.wait_active(2)
    assert lab.news(2, "ACQUIRED")[-1]["time"] < due + SLACK_S
    _, reason = wait_outlook(lab, 2, "runs on braavos, but is not ready for failover; act if .*")
    assert "DRBD" not in reason
