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


def test_the_standby_takes_over_by_the_time_that_it_names(lab):
    lab.lose_power(1)
    match, reason = wait_outlook(lab, 2, r"braavos takes over within (\d+) s; no action is needed")
    due = time.time() + int(match[1])
    assert "its lease or watchdog expires" in reason
    lab.wait_active(2)
    assert lab.news(2, "ACQUIRED")[-1]["time"] < due + SLACK_S
    _, reason = wait_outlook(lab, 2, "runs on braavos, but is not ready for failover; act if .*")
    assert "DRBD" not in reason
