# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair at two sites that share no network, with a client that goes by name. tests/bench/sites has the
other failures, and their downtime."""

import contextlib
import json
import re

import pytest

from support.lab import wan
from support.lab.cluster import run
from support.lab.sites_cluster import KEY, TTL_S, SitesCluster, hosts
from support.lab.wan import VIPS

CONFIG = "/etc/zcsmgr/zcsmgr.conf"
NO_DNS = f"to {wan.DNS}"  # for the nodes; the client is at the DNS server's site


@pytest.fixture(scope="module")
def kind():
    return SitesCluster


@contextlib.contextmanager
def edited(lab, node, path, edit):
    text = lab.exec(node, "cat", path).stdout
    assert edit(text) != text
    lab.put(node, path, edit(text))
    try:
        yield
    finally:
        lab.put(node, path, text)


def problems(lab, node=1):
    """Without the missing RTC, which the nodes share with this machine."""
    return "\n".join(f"{one['finding']} {one['object']}: {one['text']}" for one in lab.findings(node)
                     if one["finding"] != "ok" and one["object"] != "clock")


def resource(lab, node, name):
    return next(one for one in lab.service(node)["resources"] if one["name"] == name)


def test_check_measures_the_round_trip_and_finds_no_problem(lab):
    text = "\n".join(one["text"] for one in lab.findings(2) if one["object"] == "sites")
    assert 7 < float(re.search(r"replicas is ([\d.]+) ms", text)[1]) < 20
    assert "private link or a VPN" in text and "at neither site" in text
    assert problems(lab) == ""


def test_check_names_the_habits_of_one_site(lab):
    def one_site(text):
        text = re.sub(r'ip = { astapor = "172.17.18.190";.*?};', 'ip = "172.17.18.190";', text)
        return re.sub(r"optional = true;|server = .*|watchdog = .*", "", text)

    with edited(lab, 2, CONFIG, one_site), edited(
            lab, 2, "/etc/drbd.d/optzimbra.res",
            lambda text: re.sub(r"ping-timeout \d+", "ping-timeout 5", text)):
        found = problems(lab, 2)
    for advice in ("give 'ip' a value for each node", "set optional = true", "set option 'server'",
                   "failover then waits for `zcsmgr confirm-down`", "Set `net { ping-timeout 1"):
        assert advice in found


def test_a_standby_with_the_active_nodes_hosts_file_or_without_the_key_is_reported(lab):
    with edited(lab, 2, "/etc/hosts", lambda _: hosts(VIPS[1])):
        lab.exec(2, "mv", KEY, "/etc/key")
        found = problems(lab)
        lab.exec(2, "mv", "/etc/key", KEY)
        assert f"no name that leads to {VIPS[2]} on braavos" in found
        assert "error zimbra/dns" in found
        assert not lab.service(1)["failover"]["ready"]
    assert problems(lab) == ""


def test_a_key_that_the_server_refuses_and_a_long_ttl_make_failover_not_ready(lab):
    with edited(lab, 2, KEY, lambda _: run(wan.tool("tsig-keygen", "zcsmgr")).stdout):
        assert "refuses updates from this node (NOTAUTH(BADSIG))" in problems(lab)
        assert lab.zcsmgr(1, "move", "zimbra", check=False).returncode == 1
    for ttl, expected in (86400, "has a TTL of 86400 s"), (TTL_S, ""):
        update = f"server {wan.DNS}\\nupdate add {wan.NAME} {ttl} A {VIPS[1]}\\nsend\\n"
        lab.exec(1, "sh", "-c", f"printf '{update}' | nsupdate -k {KEY}")
        assert expected in problems(lab) and lab.service(1)["failover"]["ready"] == (not expected)
    with edited(lab, 2, CONFIG, lambda text: text.replace(f'"{wan.NAME}"', f'"{wan.NAME}."')):
        assert "ends with a dot" in problems(lab, 2)


def test_a_restart_of_the_daemon_keeps_the_dns_resource(lab):
    lab.kill(1, "zcsmgrd")
    lab.wait_back(1)
    lab.until("the resource is adopted", lambda: lab.news(1, "PROBED_UP"))
    lab.zcsmgr(1, "start", "zimbra")
    assert resource(lab, 1, "dns")["state"] == "up"
    assert lab.news(1, "OPTIONAL_FAILED") == []


def test_a_dns_server_that_is_away_degrades_the_service_and_stops_no_mail(lab, mail):
    servers, failures = lab.suite(1), mail.failures()
    with lab.dropping(NO_DNS):
        lab.until("the failure is shown", lambda: resource(lab, 2, "dns")["failed_on"] == ["astapor"], 60, 1)
        assert "DEGRADED" in lab.zcsmgr(2, "status", check=False).stdout
    lab.until("the update is retried", lambda: lab.news(1, "OPTIONAL_RESTARTED"), 90, 1)
    assert (lab.suite(1), mail.failures()) == (servers, failures)


def test_a_restart_of_the_dns_resource_updates_the_name(lab):
    servers = lab.suite(1)
    update = f"server {wan.DNS}\\nupdate delete {wan.NAME} A\\nsend\\n"
    lab.exec(1, "sh", "-c", f"printf '{update}' | nsupdate -k {KEY}")
    lab.zcsmgr(1, "restart", "zimbra", "dns")
    assert lab.exec(1, "dig", "+short", f"@{wan.DNS}", wan.NAME).stdout.split() == [VIPS[1]]
    assert lab.suite(1) == servers


def test_crash_test_follows_the_vip_and_is_refused_if_the_name_would_not(lab):
    def crash_test():
        lab.wait_ready(2)
        return json.loads(lab.zcsmgr(2, "--json", "crash-test", "--move", "--yes", check=False,
                                     timeout=300).stdout)

    # Otherwise the move takes under a second, and may fall between two probes of the client.
    for node in lab.nodes:
        lab.exec(node, "touch", "/run/lab/zmcontrol-start-slow")
    passed = crash_test()
    assert passed["result"] == "done" and "TTL" in passed["text"], passed
    assert [outage["clients"]["smtp"]["state"] for outage in passed["outages"]] == ["back"] * 2
    with lab.dropping(f"iif site2 {NO_DNS}"):
        refused = crash_test()
    assert refused["code"] == "NO_TAKEOVER" and "zimbra/dns" in refused["text"], refused
    assert problems(lab) == ""


def test_a_move_is_not_done_while_the_name_stays_at_the_old_site(lab):
    with lab.dropping(f"iif site2 {NO_DNS}"):
        failed = lab.zcsmgr(1, "move", "zimbra", "braavos", check=False, timeout=300)
        assert failed.returncode == 2
        assert "resource dns has failed on braavos" in " ".join(failed.stderr.split())
        assert lab.record() == VIPS[1]
        assert lab.zcsmgr(1, "standby", "braavos", check=False).returncode == 1
    lab.until("the update is retried", lambda: lab.record() == VIPS[2], 120, 1)


def test_the_name_follows_the_service_from_a_dark_site_and_back(lab, mail):
    lab.wait_ready(2)
    lab.lose_power(1)
    lab.wait_active(2, seconds=150)
    assert lab.record() == VIPS[2]
    mail.flows(TTL_S + 20)
    lab.restore_power(1)
    lab.wait_back(1, 90)
    vip = resource(lab, 1, "address")
    assert vip["address"] == f"{VIPS[2]}/24"
    assert vip["addresses"] == {"astapor": f"{VIPS[1]}/24", "braavos": f"{VIPS[2]}/24"}
    lab.wait_sync()
    lab.wait_ready(2)
    lab.zcsmgr(2, "move", "zimbra", "astapor")
    assert lab.record() == VIPS[1]
