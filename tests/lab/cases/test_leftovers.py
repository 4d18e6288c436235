# SPDX-License-Identifier: GPL-2.0-or-later
"""What was left on the passive node when its daemon starts: stopped or named, and no reset."""

import pytest

from support.lab.cluster import Cluster
from support.lab.stage import reset
from support.waiting import LabError

IP = "172.17.18.190/24"

# Whenever the address is deleted it comes back at once: faster than by a loop, which a busy machine
# may hold up. It is tried out.
ADD_AGAIN = f"""
setsid -f sh -c 'echo $$ >/run/lab/again; ip monitor address | while read -r _; do
    echo "addr add {IP} dev eth0"; done | ip -force -batch -' >/dev/null 2>&1 </dev/null
until ip addr del {IP} dev eth0; sleep 0.1; ip addr show dev eth0 | grep -q {IP}; do
    ip addr add {IP} dev eth0 || true
done
"""

# How it comes there, whether that is told to stay, and what takes it away at last.
LEFTOVERS = {
    "process": ("cd /opt/zimbra && setpriv --reuid zimbra --clear-groups setsid -f sleep 1000 "
                ">/run/lab/left 2>&1 </dev/null", False, "! pgrep -x sleep -u zimbra"),
    "address": (f"ip addr add {IP} dev eth0", False, "! ip addr show dev eth0 | grep 18.190"),
    "mount": ("mount -t tmpfs others /opt/zimbra", True, "umount /opt/zimbra"),
    "address-again": (ADD_AGAIN, True, "kill -- -$(cat /run/lab/again); sleep 0.1; "
                      f"ip addr del {IP} dev eth0"),
}


def told(lab: Cluster, code: str) -> list:
    """Nothing while no daemon answers."""
    try:
        return lab.news(2, code)
    except LabError:
        return []


@pytest.mark.parametrize("leftover", LEFTOVERS)
def test_a_passive_node_is_not_reset_for_it(built: Cluster, leftover: str) -> None:
    """Without the audit, which looks for addresses on both nodes."""
    command, stays, end = LEFTOVERS[leftover]
    lab = built
    reset(lab, True)
    before, passive = lab.suite(1), lab.init_pid(2)
    lab.mark()
    lab.exec(2, "sh", "-ec", command)
    try:
        lab.kill(2, "zcsmgrd")
        lab.until("it is found", lambda: told(lab, "LEFTOVER"))
        if stays:
            lab.until("it is named", lambda: told(lab, "LEFTOVER_STAYS"), 60)
        lab.until("the node is ready", lambda: told(lab, "PROBED_DOWN"))
    finally:
        lab.exec(2, "sh", "-c", end)
    assert lab.init_pid(2) == passive
    assert not lab.news(2, "RESET")
    assert lab.suite(1) == before
    assert lab.violations() == []
