# SPDX-License-Identifier: GPL-2.0-or-later
"""The service's address vanishes for a moment, and its users notice nothing."""

import os
import statistics
import subprocess
import sys

import pytest

from support.lab.cluster import PROGRAMS, Cluster
from support.lab.stage import reset

IP = "172.17.18.190"

# What an administrator or a network daemon does, and for how many ms it cuts the users off itself.
LOSSES = {
    "deleted": ("ip addr del 172.17.18.190/32 dev eth0", 0),
    "flushed": ("ip addr flush dev eth0; ip addr add 172.17.18.191/24 dev eth0", 0),
    "switched-off": ("ip link set eth0 down; sleep 0.5; ip link set eth0 up", 500),
}


class Echoes:
    """A client that asks the address all the time."""

    def __init__(self, lab: Cluster) -> None:
        self.process = subprocess.Popen(
            lab.client_command(sys.executable, os.path.join(PROGRAMS, "echoes.py"), IP),
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert self.process.stdout.readline() == "reached\n"

    def longest_silence_ms(self) -> int:
        return int(self.process.communicate("end\n", timeout=20)[0])


@pytest.mark.parametrize("loss", LOSSES)
def test_the_address_returns_and_nobody_notices(lab: Cluster, loss: str) -> None:
    command, own_ms = LOSSES[loss]
    before = lab.suite(1)
    outages = []
    lab.mark()
    for _ in range(3):
        echoes = Echoes(lab)
        lab.exec(1, "sh", "-ec", command)
        outages.append(echoes.longest_silence_ms() - own_ms)
    print(f"{loss}: out of reach for {outages} ms")
    assert statistics.median(outages) <= 100
    lab.wait_active(1)
    assert lab.suite(1) == before
    assert not lab.news(1, "RESTART") and not lab.news(1, "STOPPING")


def test_a_cable_that_stays_out_moves_the_service_and_bars_nobody(lab: Cluster) -> None:
    # The daemon polls the carrier, and logs only changes. An earlier test has switched the interface off.
    lab.until("the daemon has seen the carrier", lambda: "WHY_CARRIER" not in lab.why(1))
    before = lab.suite(1)
    lab.mark()
    lab.unplug(1, "lan")
    lab.until("it is noticed", lambda: lab.news(1, "CARRIER_LOST"))
    assert "no carrier" in lab.zcsmgr(2, "status", check=False).stdout
    lab.plug(1)
    lab.until("it is over", lambda: lab.news(1, "CARRIER_OK"))
    assert lab.suite(1) == before
    lab.unplug(1, "lan")
    lab.wait_active(2)
    lab.plug(1)
    assert not lab.news(1, "BARRED")


def test_a_daemon_that_is_busy_with_commands_notices_a_lost_carrier(lab: Cluster) -> None:
    """Each command sends the heartbeat early, so the daemon never wakes for the heartbeat."""
    def logs_while_busy(code: str) -> None:
        lab.until(f"{code} is logged", lambda: lab.zcsmgr(1, "cleanup") and lab.news(1, code), 10)

    lab.until("the daemon has seen the carrier", lambda: "WHY_CARRIER" not in lab.why(1))
    for _ in range(3):
        lab.mark()
        lab.unplug(1, "lan")
        logs_while_busy("CARRIER_LOST")
        lab.plug(1)
        logs_while_busy("CARRIER_OK")


def test_another_node_that_has_the_address_too_is_named(built: Cluster) -> None:
    """Without the audit, which looks for just that."""
    lab = built
    reset(lab, True)
    before = lab.suite(1)
    lab.exec(2, "ip", "addr", "add", f"{IP}/24", "dev", "eth0")
    try:
        lab.until("it is told", lambda: "braavos (" in lab.zcsmgr(1, "status", check=False).stdout,
                  8)
    finally:
        lab.exec(2, "ip", "addr", "del", f"{IP}/24", "dev", "eth0")
    lab.until("it is over", lambda: "also claims" not in
              lab.zcsmgr(1, "status", check=False).stdout, 30)
    assert lab.suite(1) == before
    assert lab.violations() == []
