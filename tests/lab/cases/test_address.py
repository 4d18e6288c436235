# SPDX-License-Identifier: GPL-2.0-or-later
"""The address driver on real interfaces: two nodes and a client at a switch."""
import os
import subprocess
import sys
import time

import pytest

from support.drivers import netfs_util
from support.drivers.lan import IP4, IP6, _lan, driver  # noqa: F401
from support.drivers.netfs_util import Driver, addresses_of, mac_of, neighbour, reaches
from support.lab import obstacles
from support.manual import advice
from support.waiting import until

HELPER = netfs_util.IN_NAMESPACE


@pytest.fixture(name="address")
def _address(lan, tmp_path):
    return driver(lan, tmp_path)


@pytest.fixture(name="address6")
def _address6(lan, tmp_path):
    return driver(lan, tmp_path, ip=f"{IP6}/64")


def helper(host, *words):
    """A program of netfs_util in the host's namespace, ready."""
    process = host.start(sys.executable, HELPER, *words,
                         stdout=subprocess.PIPE, text=True)
    assert process.stdout.readline() == "ready\n"
    return process


# ---- IPv4 ---------------------------------------------------------------------------------------

def test_it_comes_and_goes_and_leaves_nothing(lan, address):
    node, client = lan.hosts["a"], lan.hosts["client"]
    before = addresses_of(node), node.run("ip", "route")
    assert address.outcome("probe") == ("down", "")
    assert address.outcome("start") == ("ok", "")
    assert address.outcome("probe") == ("up", "")
    assert address.outcome("monitor") == ("ok", "")
    assert reaches(client, IP4)
    assert addresses_of(node)[IP4]["label"] == "eth0:zcs"
    assert address.outcome("stop") == ("ok", "")
    assert address.outcome("probe") == ("down", "")
    assert address.outcome("monitor")[0] == "gone"
    assert (addresses_of(node), node.run("ip", "route")) == before


@pytest.mark.parametrize("times, outcome", ((2, "ok"), (3, "failed")))
def test_a_vip_that_is_flushed_during_its_start_is_added_again(lan, address, times, outcome):
    processors = os.sched_getaffinity(0)
    os.sched_setaffinity(0, {min(processors)})
    try:
        snatcher = helper(lan.hosts["a"], "snatch", str(times))
        assert address.outcome("start")[0] == outcome
    finally:
        os.sched_setaffinity(0, processors)
    assert snatcher.wait(10) == 0
    assert (IP4 in addresses_of(lan.hosts["a"])) == (outcome == "ok")


def test_starting_and_stopping_twice_is_no_error(address):
    assert address.outcome("start")[0] == "ok"
    begun = time.monotonic()
    assert address.outcome("start")[0] == "ok"
    assert time.monotonic() - begun < 0.5, "what is up is not probed for again"
    assert address.outcome("stop")[0] == "ok"
    assert address.outcome("stop")[0] == "ok"


def test_it_survives_the_loss_of_the_first_address(lan, address):
    node, client = lan.hosts["a"], lan.hosts["client"]
    assert address.outcome("start")[0] == "ok"
    node.run("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0")
    assert IP4 in addresses_of(node)
    assert reaches(client, IP4)


def test_an_interface_without_an_address_serves_its_network(lan, address):
    node, client = lan.hosts["a"], lan.hosts["client"]
    node.run("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0")
    assert address.outcome("start")[0] == "ok"
    assert reaches(client, IP4)
    # The interface's own address comes later, and is not taken along.
    node.run("ip", "addr", "add", "10.77.0.1/24", "dev", "eth0")
    assert address.outcome("stop")[0] == "ok"
    assert "10.77.0.1" in addresses_of(node)
    assert reaches(client, "10.77.0.1")


def test_two_addresses_of_one_network_do_not_disturb_each_other(lan, tmp_path):
    node, client = lan.hosts["a"], lan.hosts["client"]
    first = driver(lan, tmp_path)
    second = driver(lan, tmp_path, ip="10.77.0.101/24")
    node.run("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0")
    assert first.outcome("start")[0] == "ok"
    assert second.outcome("start")[0] == "ok"
    assert first.outcome("stop")[0] == "ok"
    assert reaches(client, "10.77.0.101")


def test_the_node_itself_keeps_speaking_with_its_own_address(lan, address):
    node = lan.hosts["a"]
    assert address.outcome("start")[0] == "ok"
    assert "src 10.77.0.1 " in node.run("ip", "route", "get", "10.77.0.9")


def test_another_owner_is_found_and_named(lan, address):
    lan.hosts["b"].run("ip", "addr", "add", f"{IP4}/24", "dev", "eth0")
    for function in ("detect", "start"):
        outcome, text = address.outcome(function)
        assert outcome == "foreign"
        assert mac_of(lan.hosts["b"]) in text and IP4 in text
    assert IP4 not in addresses_of(lan.hosts["a"])


def test_nobody_else_is_no_finding(address):
    begun = time.monotonic()
    assert address.outcome("detect") == ("ok", "")
    assert 0.09 < time.monotonic() - begun < 2


def test_nodes_that_look_at_the_same_time_do_not_alarm_each_other(lan, tmp_path):
    words = [driver(lan, tmp_path, node).words("detect") for node in "ab"]
    looks = [lan.hosts[node].start(*word, stdout=subprocess.PIPE, text=True)
             for node, word in zip("ab", words)]
    for look in looks:
        assert '"outcome": "ok"' in look.communicate(timeout=10)[0]


def test_from_a_fenced_node_it_is_taken_without_asking(lan, address):
    lan.hosts["b"].run("ip", "addr", "add", f"{IP4}/24", "dev", "eth0")
    begun = time.monotonic()
    assert address.outcome("start", "--peer-fenced")[0] == "ok"
    assert time.monotonic() - begun < 0.5
    assert IP4 in addresses_of(lan.hosts["a"])


def test_neighbours_learn_of_a_takeover_at_once(lan, address):
    old, new, client = lan.hosts["b"], lan.hosts["a"], lan.hosts["client"]
    old.run("ip", "addr", "add", f"{IP4}/24", "dev", "eth0")
    assert reaches(client, IP4)
    assert neighbour(client, IP4) == mac_of(old)
    lan.unplug("b")
    assert address.outcome("start", "--peer-fenced")[0] == "ok"
    until("the client's cache", lambda: neighbour(client, IP4) == mac_of(new), 0.3)


def test_a_watch_announces_in_both_forms_again_and_again(lan, address):
    assert address.outcome("start")[0] == "ok"
    listener = helper(lan.hosts["client"], "sniff", "eth0")
    begun = time.monotonic()
    watch = address.watch()
    watch.expect("ok")
    heard = []
    while len(heard) < 12:
        when, operation, mac, ip = listener.stdout.readline().split()
        if ip == IP4:
            assert mac == mac_of(lan.hosts["a"])
            heard.append((float(when) - begun, int(operation)))
    assert [operation for _, operation in heard] == [1, 2] * 6
    for (when, _), expected in zip(heard[::2], (0, 0.2, 0.5, 1.2, 2.5, 5)):
        assert expected <= when < expected + 0.3, heard


def test_a_watch_sees_the_address_go_and_come(lan, address):
    node = lan.hosts["a"]
    assert address.outcome("start")[0] == "ok"
    watch = address.watch()
    watch.expect("ok")
    node.run("ip", "addr", "del", f"{IP4}/32", "dev", "eth0")
    deleted = time.monotonic()
    when, text = watch.expect("gone")
    assert when - deleted < 0.1
    assert IP4 in text
    assert address.outcome("start")[0] == "ok"
    watch.expect("ok", 1)


def test_a_watch_sees_the_carrier_go_and_come_and_announces_again(lan, address):
    assert address.outcome("start")[0] == "ok"
    watch = address.watch()
    watch.expect("ok")
    lan.unplug("a")
    unplugged = time.monotonic()
    when, _ = watch.expect("ok", text="eth0 has no carrier")
    assert when - unplugged < 1.2, "the kernel itself may wait up to a second"
    outcome, text = address.outcome("monitor")
    assert outcome == "ok" and "eth0 has no carrier" in text, "the kernel keeps it"
    listener = helper(lan.hosts["client"], "sniff", "eth0")
    lan.plug("a")
    watch.expect("ok", 2)
    until("an announcement", lambda: IP4 in listener.stdout.readline(), 5)


def test_a_watch_sees_the_interface_switched_off_and_vanish(lan, address):
    node = lan.hosts["a"]
    assert address.outcome("start")[0] == "ok"
    watch = address.watch()
    watch.expect("ok")
    node.run("ip", "link", "set", "eth0", "down")
    watch.expect("ok", 1, text="ip link set eth0 up")
    node.run("ip", "link", "set", "eth0", "up")
    watch.expect("ok", 2)
    until("the route, which the kernel had dropped",
          lambda: "10.77.0.0/24 dev eth0 proto static scope link src 10.77.0.100 metric 40000"
          in node.run("ip", "route"), 5)
    node.run("ip", "link", "del", "eth0")
    assert "is restored when it returns" in watch.expect("ok", 1, text="interface eth0 does not exist")[1]
    assert address.outcome("probe") == ("down", "")


def test_a_watch_defends_the_address_and_names_the_claimant(lan, address):
    node, other, client = (lan.hosts[name] for name in ("a", "b", "client"))
    assert address.outcome("start")[0] == "ok"
    watch = address.watch()
    watch.expect("ok")
    assert reaches(client, IP4)
    # A frozen holder that wakes up: it announces what it no longer has.
    other.run("ip", "addr", "add", f"{IP4}/24", "dev", "eth0")
    other.run("python3", "-c", f"""
import socket
s = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
s.bind(("eth0", 0x0806))
mac = s.getsockname()[4]
ip = socket.inet_aton("{IP4}")
s.send(b"\\xff" * 6 + mac + bytes.fromhex("08060001080006040001") + mac + ip + bytes(6) + ip)
""")
    _, text = watch.expect("ok", text="also claims")
    assert mac_of(other) in text
    until("the client's cache", lambda: neighbour(client, IP4) == mac_of(node), 3)


@pytest.mark.parametrize("ip", (IP4, IP6))
def test_a_watch_finds_who_was_given_the_address_by_hand(lan, address, address6, ip):
    driver_, other = address if ip == IP4 else address6, lan.hosts["b"]
    assert driver_.outcome("start")[0] == "ok"
    watch = driver_.watch()
    watch.expect("ok")
    until("the address", lambda: reaches(lan.hosts["client"], ip), 5)
    other.run("ip", "addr", "add", f"{ip}/{24 if ip == IP4 else 64}", "dev", "eth0", "nodad")
    _, text = watch.expect("ok", 7, text="also claims")
    assert mac_of(other) in text
    other.run("ip", "addr", "del", f"{ip}/{24 if ip == IP4 else 64}", "dev", "eth0")
    until("the cache", lambda: neighbour(lan.hosts["client"], ip) == mac_of(lan.hosts["a"]), 7)


def leaves_from(host, target):
    return host.run("ip", "-o", "route", "get", target).split(" src ")[1].split()[0]


def test_connections_to_the_outside_leave_from_it(lan, tmp_path):
    node = lan.hosts["a"]
    source = Driver(node, tmp_path / "source.conf", f'type = "address"; ip = "{IP4}/24"; '
                    'interface = "eth0"; source = true;')
    assert any("'source' has no effect" in text for text in source.findings("warning"))
    node.run("ip", "route", "add", "default", "via", "10.77.0.9")
    assert source.findings("warning") == []
    before = node.run("ip", "route")
    assert source.outcome("start") == ("ok", "")
    for target in ("192.0.2.1", "1.2.3.4"):
        assert leaves_from(node, target) == IP4
    assert leaves_from(node, "10.77.0.9") == "10.77.0.1", "its own network knows the node"
    # Another gateway is followed, and no default route leaves none of ours.
    watch = source.watch()
    watch.expect("ok")
    node.run("ip", "route", "replace", "default", "via", "10.77.0.2")
    until("the new one", lambda: "via 10.77.0.2" in node.run("ip", "route", "get", "192.0.2.1"), 5)
    watch.process.kill()
    node.run("ip", "route", "replace", "default", "via", "10.77.0.9")
    assert source.outcome("stop") == ("ok", "")
    assert node.run("ip", "route") == before
    assert leaves_from(node, "192.0.2.1") == "10.77.0.1"


SECOND = "10.77.0.2"
WAYS = {  # how a default route may leave by eth0
    "several": ("nexthop", "via", "10.77.0.9", "weight", "3", "nexthop", "via", SECOND),
    "ipv6": ("via", "inet6", "fd77::9"),
    "none": ("dev", "eth0"),
}


@pytest.mark.parametrize("way", WAYS)
def test_they_do_so_by_whatever_gateways_the_host_has(lan, tmp_path, way):
    node = lan.hosts["a"]
    source = driver(lan, tmp_path, options="source = true;")
    node.run("ip", "-4", "route", "add", "default", *WAYS[way])
    before = node.run("ip", "route")
    assert source.findings("warning") == []
    assert source.outcome("start") == ("ok", "")
    for target in ("192.0.2.1", "1.2.3.4"):
        assert leaves_from(node, target) == IP4
    routes = node.run("ip", "route")
    assert source.outcome("start") == ("ok", "")
    assert node.run("ip", "route") == routes, "what is right is left alone"
    assert source.outcome("stop") == ("ok", "")
    assert node.run("ip", "route") == before


def test_one_gateway_more_is_followed(lan, tmp_path):
    node = lan.hosts["a"]
    source = driver(lan, tmp_path, options="source = true;")
    node.run("ip", "route", "add", "default", "via", SECOND)
    assert source.outcome("start") == ("ok", "")
    watch = source.watch()
    watch.expect("ok")
    node.run("ip", "route", "replace", "default", *WAYS["several"])
    until("both", lambda: node.run("ip", "route", "show", "0.0.0.0/1").count("nexthop") == 2, 5)
    assert leaves_from(node, "192.0.2.1") == IP4
    node.run("ip", "route", "del", "default")
    until("none", lambda: not node.run("ip", "route", "show", "0.0.0.0/1"), 5)


def test_check_says_why_they_cannot(lan, tmp_path):
    node = lan.hosts["a"]
    source = driver(lan, tmp_path, options="source = true;")
    node.run("ip", "link", "add", "wan", "type", "veth", "peer", "name", "isp")
    node.run("ip", "addr", "add", "192.0.2.1/24", "dev", "wan")
    for end in "isp", "wan":
        node.run("ip", "link", "set", end, "up")
    hops = "nexthop", "via", SECOND, "nexthop", "via", "192.0.2.9"
    for way, why in ((None, "the main routing table has no default route"),
                     (("via", "192.0.2.9"), "the default route uses wan"),
                     (hops, "the default route uses wan, too")):
        if way:
            node.run("ip", "route", "replace", "default", *way)
        (text,) = source.findings("warning")
        assert f"'source' has no effect: {why}, " in text
        assert source.outcome("start") == ("ok", "")
        assert "0.0.0.0/1" not in node.run("ip", "route")


def test_lost_news_are_noticed(lan, address):
    node = lan.hosts["a"]
    assert address.outcome("start")[0] == "ok"
    watch = address.watch()
    watch.expect("ok")
    subprocess.run(["kill", "-STOP", str(watch.pid())], check=True)
    # More changes than the socket's buffer holds, the one that matters last of all.
    batch = "".join(f"addr add 192.0.2.{i % 250 + 1}/32 dev lo\naddr del 192.0.2.{i % 250 + 1}/32 "
                    "dev lo\n" for i in range(1500))
    node.run("ip", "-batch", "-", input=batch)
    node.run("ip", "addr", "del", f"{IP4}/32", "dev", "eth0")
    subprocess.run(["kill", "-CONT", str(watch.pid())], check=True)
    watch.expect("gone", 1)


def test_a_busy_network_does_not_wake_an_idle_watch(lan, address):
    client = lan.hosts["client"]
    assert address.outcome("start")[0] == "ok"
    watch = address.watch()
    begun = time.monotonic()
    watch.expect("ok")
    # The burst of announcements ends after 5 s, a sign of life comes every 10 s.
    until("the end of the burst", lambda: time.monotonic() - begun > 6, 7)
    before = watch.wakeups()
    client.run(sys.executable, HELPER, "seek", "10.77.0")
    assert reaches(client, IP4)
    until("the measurement's end", lambda: time.monotonic() - begun > 12, 7)
    assert watch.wakeups() - before <= 3


def test_without_a_carrier_it_starts_says_so_and_serves_when_there_is_one(lan, address):
    lan.unplug("a")
    outcome, text = address.outcome("start")
    assert outcome == "ok"
    assert "no carrier" in text and "eth0" in text
    assert address.outcome("detect")[0] == "failed", "nobody can be asked"
    watch = address.watch()
    watch.expect("ok", text="no carrier")
    lan.plug("a")
    watch.expect("ok", 2)
    until("the address", lambda: reaches(lan.hosts["client"], IP4), 5)


def test_a_carrier_that_comes_late_is_waited_for(lan, address):
    lan.unplug("a")
    start = lan.hosts["a"].start(*address.words("start"), stdout=subprocess.PIPE, text=True)
    with pytest.raises(subprocess.TimeoutExpired):
        start.wait(1)
    lan.plug("a")
    assert '"outcome": "ok"' in start.communicate(timeout=10)[0]


def test_on_another_interface_of_this_host_it_is_partly_up_and_removed(lan, address):
    node = lan.hosts["a"]
    node.run("ip", "addr", "add", f"{IP4}/24", "dev", "lo")
    outcome, text = address.outcome("probe")
    assert outcome == "partial" and "lo" in text
    node.run("sh", "-ec", advice.script(*address.findings("error")))
    assert address.findings("error") == []
    node.run("ip", "addr", "add", f"{IP4}/24", "dev", "lo")
    assert address.outcome("stop")[0] == "ok"
    assert IP4 not in addresses_of(node, "lo")


# ---- IPv6 ---------------------------------------------------------------------------------------

def test_an_interface_that_is_renamed_keeps_it(lan, address):
    node = lan.hosts["a"]
    assert address.outcome("start") == ("ok", "")
    node.run("sh", "-ec", "ip link set eth0 down; ip link set eth0 name ens3; ip link set ens3 up")
    until("the report", lambda: address.outcome("monitor")[1].startswith(f"VIP {IP4} is on ens3"), 5)
    assert address.outcome("monitor")[0] == "ok"
    assert address.outcome("probe")[0] == "up"
    assert address.outcome("stop") == ("ok", "")
    assert address.outcome("probe")[0] == "down"


def test_ipv6_comes_and_goes(lan, address6):
    node, client = lan.hosts["a"], lan.hosts["client"]
    before = addresses_of(node)
    assert address6.outcome("probe") == ("down", "")
    assert address6.outcome("start") == ("ok", "")
    entry = addresses_of(node)[IP6]
    assert not entry.get("tentative")
    assert entry.get("deprecated"), "it is no source for the node's own connections"
    assert reaches(client, IP6)
    assert address6.outcome("probe") == ("up", "")
    assert address6.outcome("stop") == ("ok", "")
    assert addresses_of(node) == before
    assert reaches(client, "fd77::1")


def test_ipv6_serves_its_network_without_another_address(lan, address6):
    node, client = lan.hosts["a"], lan.hosts["client"]
    node.run("ip", "addr", "del", "fd77::1/64", "dev", "eth0")
    assert address6.outcome("start")[0] == "ok"
    assert reaches(client, IP6)


def test_ipv6_another_owner_is_found_and_named(lan, address6):
    lan.hosts["b"].run("ip", "addr", "add", f"{IP6}/64", "dev", "eth0", "nodad")
    for function in ("detect", "start"):
        outcome, text = address6.outcome(function)
        assert outcome == "foreign"
        assert mac_of(lan.hosts["b"]) in text
    assert IP6 not in addresses_of(lan.hosts["a"])


def test_ipv6_looking_does_not_spoil_another_nodes_start(lan, tmp_path, address6):
    """A question in the form of a duplicate detection would make the starting kernel give up."""
    start = lan.hosts["a"].start(*address6.words("start"), stdout=subprocess.PIPE, text=True)
    other = driver(lan, tmp_path, "b", ip=f"{IP6}/64")
    while start.poll() is None:
        other.outcome("detect")
    assert '"outcome": "ok"' in start.communicate()[0]


def test_ipv6_an_owner_that_only_the_kernel_finds_is_believed(lan, address6):
    node, other = lan.hosts["a"], lan.hosts["b"]
    helper(other, "defend_late", "eth0", IP6, mac_of(other))
    outcome, text = address6.outcome("start")
    assert outcome == "foreign"
    assert IP6 in text
    assert IP6 not in addresses_of(node), "it would stay there, unused, for ever"


def test_ipv6_what_failed_detection_is_replaced(lan, address6):
    node, other = lan.hosts["a"], lan.hosts["b"]
    other.run("ip", "addr", "add", f"{IP6}/64", "dev", "eth0", "nodad")
    node.run("ip", "addr", "add", f"{IP6}/64", "dev", "eth0")
    until("the kernel's detection", lambda: addresses_of(node)[IP6].get("dadfailed"), 5)
    assert address6.outcome("probe")[0] == "partial"
    assert address6.outcome("monitor")[0] == "failed"
    other.run("ip", "addr", "del", f"{IP6}/64", "dev", "eth0")
    assert address6.outcome("start") == ("ok", "")
    assert not addresses_of(node)[IP6].get("dadfailed")


def test_ipv6_neighbours_learn_of_a_takeover_at_once(lan, address6):
    old, new, client = lan.hosts["b"], lan.hosts["a"], lan.hosts["client"]
    old.run("ip", "addr", "add", f"{IP6}/64", "dev", "eth0", "nodad")
    assert reaches(client, IP6)
    assert neighbour(client, IP6) == mac_of(old)
    lan.unplug("b")
    begun = time.monotonic()
    assert address6.outcome("start", "--peer-fenced")[0] == "ok"
    assert time.monotonic() - begun < 0.5, "no duplicate detection"
    until("the client's cache", lambda: neighbour(client, IP6) == mac_of(new), 0.3)


def test_ipv6_a_watch_sees_the_address_go(lan, address6):
    assert address6.outcome("start")[0] == "ok"
    watch = address6.watch()
    watch.expect("ok")
    lan.hosts["a"].run("ip", "addr", "del", f"{IP6}/64", "dev", "eth0")
    deleted = time.monotonic()
    assert watch.expect("gone")[0] - deleted < 0.1


def test_ipv6_a_watch_defends_the_address(lan, address6):
    node, other, client = (lan.hosts[name] for name in ("a", "b", "client"))
    assert address6.outcome("start")[0] == "ok"
    watch = address6.watch()
    watch.expect("ok")
    assert reaches(client, IP6)
    other.run("sysctl", "-qw", "net.ipv6.conf.eth0.ndisc_notify=1")
    other.run("ip", "addr", "add", f"{IP6}/64", "dev", "eth0", "nodad")
    other.run("ip", "link", "set", "eth0", "address", "02:00:00:00:00:bb")
    _, text = watch.expect("ok", text="also claims")
    assert "02:00:00:00:00:bb" in text
    until("the client's cache", lambda: neighbour(client, IP6) == mac_of(node), 3)


# ---- a switch that answers for the VIP ----------------------------------------------------------

def test_a_switch_that_remembers_the_peer_blocks_no_start(lan, tmp_path, address):
    peer, peer_mac = driver(lan, tmp_path, "b"), mac_of(lan.hosts["b"])
    assert peer.outcome("start")[0] == "ok"
    with obstacles.answering_switch(lan.switch.run, IP4, "br0", ("to-a", "to-b")):
        assert peer.outcome("stop")[0] == "ok"
        for function in ("detect", "start"):
            outcome, text = address.outcome(function)
            assert outcome == "foreign" and peer_mac in text
            assert address.outcome(function, "--peer-macs", f"02:00:00:00:00:01 {peer_mac}") == ("ok", "")
        until("the cache", lambda: mac_of(lan.hosts["a"]) in lan.switch.run("ip", "neigh", "show", IP4), 5)
        assert reaches(lan.hosts["client"], IP4)
        with pytest.raises(AssertionError, match="no ok 'also claims'"):
            address.watch().expect("ok", 0.7, text="also claims")  # it probes at once


@pytest.mark.parametrize("always", ("", "always"))
def test_ipv6_a_switch_that_remembers_the_peer_blocks_no_start(lan, address6, always):
    peer_mac = mac_of(lan.hosts["b"])
    helper(lan.hosts["b"], "defend_late", "eth0", IP6, peer_mac, always)
    assert address6.outcome("start", "--peer-macs", peer_mac) == ("ok", "")
    assert address6.outcome("monitor") == ("ok", "")
    assert reaches(lan.hosts["a"], IP6)


@pytest.mark.parametrize("ip", (IP4, IP6))
def test_a_third_host_is_heard_beside_the_peer(lan, address, address6, ip):
    vip, peer, third = address if ip == IP4 else address6, lan.hosts["b"], lan.hosts["client"]
    with obstacles.duplicate_vip(peer.run, ip), obstacles.duplicate_vip(third.run, ip):
        for ignored, heard in ((peer, third), (third, peer)):  # one of them answers second
            for function in ("detect", "start"):
                outcome, text = vip.outcome(function, "--peer-macs", mac_of(ignored))
                assert outcome == "foreign" and mac_of(heard) in text


def test_ipv6_a_third_host_that_only_the_kernel_finds_is_heard_beside_the_peer(lan, address6):
    peer, third = lan.hosts["b"], lan.hosts["client"]
    helper(peer, "defend_late", "eth0", IP6, mac_of(peer), "always")
    helper(third, "defend_late", "eth0", IP6, mac_of(third))
    outcome, text = address6.outcome("start", "--peer-macs", mac_of(peer))
    assert outcome == "foreign" and mac_of(third) in text


# ---- check --------------------------------------------------------------------------------------

def test_check_finds_nothing_wrong(address, address6):
    for driver_ in (address, address6):
        assert driver_.findings("error") + driver_.findings("warning") == []
        assert len(driver_.findings("ok")) == 1


def test_check_finds_nothing_wrong_while_it_is_up(address, address6):
    for driver_ in (address, address6):
        assert driver_.outcome("start")[0] == "ok"
        assert driver_.findings("error") + driver_.findings("warning") == []


def test_check_of_a_new_file_does_not_advise_to_take_the_live_address_away(lan, tmp_path, address):
    assert address.outcome("start")[0] == "ok"
    other = driver(lan, tmp_path, interface="lo")
    assert not any("addr del" in text for text in other.findings("error"))
    assert any("VIP 10.77.0.100 is up on eth0, but 'interface' is lo: stop the service before"
               in text for text in other.findings("warning"))


def test_check_names_the_interfaces_when_there_is_none(lan, tmp_path):
    (text,) = driver(lan, tmp_path, interface="ens3").findings("error")
    assert "interface 'ens3' does not exist" in text and "lo, eth0" in text


def test_check_warns_of_what_would_not_work(lan, tmp_path, address):
    node = lan.hosts["a"]
    (text,) = driver(lan, tmp_path, ip="192.0.2.1/24").findings("warning")
    assert "is in no subnet of eth0" in text
    for routed in ("192.0.2.1/32", "2001:db8:99::1/128"):
        assert driver(lan, tmp_path, ip=routed).findings("warning") == []
    (text,) = driver(lan, tmp_path, ip=f"{IP4}/16").findings("warning")
    assert "/16" in text and "24" in text
    node.run("ip", "addr", "add", f"{IP4}/24", "dev", "eth0")
    (text,) = address.findings("warning")
    assert "zcsmgr did not add it" in text
    node.run("ip", "addr", "del", f"{IP4}/24", "dev", "eth0")
    lan.unplug("a")
    (text,) = address.findings("warning")
    assert "no carrier" in text


def test_check_finds_that_no_client_beyond_the_gateway_would_be_served(lan, address, address6):
    node = lan.hosts["a"]
    node.run("ip", "route", "add", "default", "via", "10.77.0.9")
    assert address.findings("error") + address6.findings("error") == []
    node.run("ip", "route", "replace", "default", "via", "10.77.0.8")
    for one in address, address6:
        (text,) = one.findings("error")
        assert "the gateway on eth0 does not respond" in text


def test_check_knows_that_ipv6_is_off(lan, address6):
    lan.hosts["a"].run("sysctl", "-qw", "net.ipv6.conf.eth0.disable_ipv6=1")
    lan.hosts["a"].run("sh", "-ec", advice.script(*address6.findings("error")))
    assert address6.findings("error") == []
