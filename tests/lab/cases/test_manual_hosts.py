# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's lines that prepare a machine, run as printed."""

import pytest

from support.manual.reader import printed
from support.setup.stock_server import StockHosts


@pytest.fixture
def hosts(tmp_path):
    made = StockHosts(tmp_path)
    yield made
    made.close()


def closed_firewalls(hosts, code):
    answer = hosts.setup(f"{hosts.answers} --qdevice admin@volantis --dry-run", code)
    return sorted(one["node"] for one in answer.get("obstacles", []) if one["check"] == "firewall")


def test_ufw_is_opened(hosts):
    for machine in hosts.peer, hosts.third:
        hosts.start_ufw(machine)
    assert closed_firewalls(hosts, 1) == ["braavos", "volantis"]
    hosts.peer.shell(printed("ufw allow 5405"))
    hosts.third.shell(printed("ufw allow 5403"))
    assert closed_firewalls(hosts, 0) == []


def test_firewalld_is_opened(hosts):
    # The third machine is the switch, and must not filter what it bridges.
    hosts.third.shell("sysctl --ignore net.bridge.bridge-nf-call-iptables=0")
    for machine in hosts.peer, hosts.third:
        hosts.start_firewalld(machine)
    assert closed_firewalls(hosts, 1) == ["braavos", "volantis"]
    for machine, port in (hosts.peer, 5405), (hosts.third, 5403):
        machine.shell(printed(f"firewall-cmd --permanent --add-port={port}"))
        machine.shell("firewall-cmd --reload")
    assert closed_firewalls(hosts, 0) == []


def test_zimbras_accounts_are_made(hosts):
    for machine in hosts.both:
        for beginning in "groupadd -g 7100", "useradd -M -u 7100", "useradd -M -u 7101":
            machine.shell(printed(beginning))
        assert sorted(machine.shell("id -nG zimbra").split()) == ["postfix", "tty", "zimbra"]
    assert not hosts.setup(f"{hosts.answers} --dry-run", 0).get("obstacles")


def test_a_job_ends_without_its_mount(hosts):
    job = f"( {printed('mountpoint -q')}; echo ran) || echo ended"
    assert hosts.here.shell(f"mkdir -p /opt/zimbra/backup; {job}").strip() == "ended"
    assert hosts.here.shell(f"mount -t tmpfs none /opt/zimbra/backup; {job}").strip() == "ran"


def test_a_server_gets_an_address_of_its_own(hosts):
    hosts.here.shell("ip address flush dev eth0; ip address add 172.17.18.190/24 dev eth0")
    hosts.here.shell("ip address add 172.17.18.191/24 dev eth0")
    for address in "172.17.18.190", "172.17.18.191":
        assert hosts.here.shell(f"ssh -b {address} admin@braavos printenv SSH_CLIENT").split()[0] == address
