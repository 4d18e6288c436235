# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` for two machines in different networks, with a real BIND. tests/vm/test_sites.py applies
the whole plan."""

import json
import re

import pytest

from support.lab import wan
from support.lab.cluster import PACKAGES, run
from support.setup.setup_hosts import ZCSMGR, Hosts
from support.waiting import until


@pytest.fixture
def hosts(tmp_path):
    """eth0 is in each site's own network, and eth1 is their VPN."""
    made = Hosts(tmp_path)
    try:
        made.peer.shell("""ip address flush dev eth0; ip address add 172.17.19.192/24 dev eth0
            ip route add default via 172.17.19.1; ip route add 172.17.18.0/24 dev eth0
            ip route add 10.77.3.0/24 dev eth0""")
        made.here.shell(f"ip route add 172.17.19.0/24 dev eth0; ip address add {wan.DNS}/32 dev lo")
        for machine in made.both:
            machine.shell(f"mount -t overlay -o lowerdir={wan.USR}:{PACKAGES}/resource-agents/usr:/usr none "
                          f"/usr; echo nameserver {wan.DNS} >/etc/new; mv /etc/new /etc/resolv.conf")
        made.here.namespace.start(*wan.bind(tmp_path / "dns"))
        until("BIND answers", lambda: "hostmaster" in serial(made), 60)
        made.sites = (f"{made.answers} --peer-address {wan.VIPS[2]} --dns-server {wan.DNS} "
                      f"--dns-key {tmp_path}/dns/key")
        yield made
    finally:
        made.close()


def serial(hosts):
    return hosts.here.shell(f"dig +short +time=1 @{wan.DNS} got.com SOA || true")


def obstacles(hosts, options):
    return "\n".join(one["text"] for one in hosts.setup(f"{options} --dry-run", 1)["obstacles"])


def test_each_node_gets_its_own_vip_the_key_and_the_times_of_a_wan(hosts):
    before, key = serial(hosts), (hosts.folder / "dns" / "key").read_text()
    (hosts.folder / "saved").write_bytes(key.replace("\n", "\r\n").encode("utf-8-sig"))
    answer = hosts.setup(f"{hosts.sites} --dns-key {hosts.folder}/saved --yes", 2)
    assert "no DRBD here" in answer["text"]
    for note in "storing a mail takes", "private link or a VPN", "trusted networks", "Without a third vote":
        assert note in "".join(answer["notes"])
    secret = re.search('secret "(.*)"', key)[1]
    assert secret not in json.dumps(answer) + hosts.here.shell("cat /var/lib/zcsmgr/setup.json")
    for machine, vip in zip(hosts.both, wan.VIPS.values()):
        assert machine.shell(f"getent hosts {wan.NAME}").split()[0] == vip
        assert machine.shell("stat -c %a /etc/zcsmgr/dns.key") == "600\n"
        assert machine.shell("cat /etc/zcsmgr/dns.key").split() == key.split()
        assert "ping-timeout 15;" in machine.shell("cat /etc/drbd.d/optzimbra.res")
    assert serial(hosts) == before


def test_mistakes_are_named_before_the_first_change(hosts):
    before, other = hosts.state(), hosts.folder / "other"
    assert "give --peer-address" in obstacles(hosts, hosts.answers)
    assert "missing or empty" in obstacles(hosts, f"{hosts.sites} --dns-key {other}")
    other.write_text("hunter2\n")
    found = obstacles(hosts, f"{hosts.sites} --dns-key {other}")
    assert "is not a key" in found and "hunter2" not in found
    other.write_text(run(wan.tool("tsig-keygen", "zcsmgr")).stdout)
    assert "does not let it update" in obstacles(hosts, f"{hosts.sites} --dns-key {other}")
    assert "REFUSED" in obstacles(hosts, f"{hosts.sites} --name mail.got.com")
    assert "leads to 192.0.2.80" in obstacles(hosts, f"{hosts.sites} --name www.got.com")
    assert "has an AAAA record" in obstacles(hosts, f"{hosts.sites} --name dual.got.com")
    assert "REFUSED" in obstacles(hosts, f"{hosts.sites} --name mail.any.got.com")  # not the wildcard
    assert "is at this node's site" in obstacles(hosts, f"{hosts.sites} --qdevice 172.17.19.192")
    assert hosts.state() == before


def test_a_long_ttl_is_lowered_by_the_printed_command(hosts):
    def record():
        return hosts.here.shell(f"dig +noall +answer @{wan.DNS} {wan.NAME}").split()

    before = record()
    hosts.here.shell(f"printf 'server {wan.DNS}\\nupdate add {wan.NAME} 3600 A {wan.VIPS[1]}\\nsend\\n' | "
                     f"nsupdate -k {hosts.folder}/dns/key")
    found, = obstacles(hosts, hosts.sites).splitlines()
    assert "a TTL of 3600 s" in found and "3600" in record()
    hosts.here.shell(found.split("`")[1])
    assert record() == before


def test_an_adopted_server_has_its_vip_and_only_the_other_sites_must_be_free(hosts):
    for machine, vip in zip(hosts.both, wan.VIPS.values()):
        machine.shell(f"ip address add {vip}/24 dev eth0")
    answer = hosts.setup(f"{hosts.sites} --adopt --dry-run", 1)
    no_zimbra, taken = (one for one in answer["obstacles"] if one["check"] != "installer")
    assert "has no Zimbra" in no_zimbra["text"]
    assert taken["node"] == "braavos" and f"{wan.VIPS[2]} is one of its own addresses" in taken["text"]
    assert f"Add {wan.VIPS[2]} to Zimbra's trusted networks" in "".join(answer["notes"])


@pytest.mark.parametrize("ms, times", [(2, [500, 15, 2]), (30, [1000, 18, 2]), (80, [2500, 24, 3])])
def test_the_times_grow_with_the_round_trip(ms, times):
    answer = json.loads(run([ZCSMGR, "internal-query", "round-trip", str(ms)]).stdout)
    assert [answer["times"][name] for name in ("token_ms", "drbd_tenths", "drbd_interval_s")] == times
    assert ("too far" in answer["cost"]) == (ms == 80)
