# SPDX-License-Identifier: GPL-2.0-or-later
"""A mailbox server loses its remote LDAP servers: a replica and a master. All timeouts are the defaults."""

import json
import re
import time

import pytest

from support.lab.watched import NAMES
from support.zimbra.multi_cluster import SERVER_CACHE_S, multi_cluster

# The greetings hang when the cache has expired. A restart would follow after monitor_timeout and 4 checks.
OUTAGE_S = SERVER_CACHE_S + 40 + 4 * 9 + 10
GRACE_S = 60
ADDRESSES = {1: "172.17.18.191", 2: "172.17.18.192"}
FAILURES = ("START_FAILED", "START_TIMEOUT", "BARRED")


@pytest.fixture(scope="module")
def built():
    with multi_cluster(ldap_replica=True, token=8000) as lab:
        lab.zcsmgr(1, "check", check=False, timeout=300)  # as at the end of setup
        yield lab


@pytest.fixture
def site(built):
    built.mark()
    built.clear_events()
    yield built
    built.others.restore()
    built.wait_holder(seconds=200)
    built.until("mail is delivered", built.delivers, 120, 1)
    wait_for_ldap(built, lacking=[])
    assert not [record for node in built.nodes for code in FAILURES for record in built.news(node, code)]


def wait_for_ldap(lab, lacking):
    def nodes_without_ldap():
        return sorted(lab.number(reason["about"]) for reason in lab.service(1)["why"]
                      if reason["code"] == "WHY_LDAP")

    lab.until(f"the nodes {lacking} reach no LDAP server", lambda: nodes_without_ldap() == lacking, 60, 0.5)


def findings(lab, level):
    found = json.loads(lab.zcsmgr(1, "--json", "check", check=False, timeout=300).stdout)
    return [(lab.number(one["node"]), one["text"]) for one in found
            if one["finding"] == level and "LDAP" in one["text"]]


def every_server(lab, fault):
    for machine in lab.others.machines:
        getattr(machine, fault)()


def kill_mailboxd(lab, node):
    lab.exec(node, "sh", "-c", "kill -KILL $(cat /opt/zimbra/log/zmmailboxd_java.pid)")


def signal_monitor(lab, node, name):
    lab.exec(node, "pkill", f"-{name}", "-f", "monitor of the LDAP servers")


def wait_for_waiting_start(lab):
    lab.until("a start waits", lambda: "waiting for an LDAP server: ldap://replica.got.com:389" in
              lab.zcsmgr(1, "status", check=False).stdout, 400, 1)
    lab.until("`why` names LDAP", lambda: "zimbra: starts when an LDAP server answers" in
              lab.zcsmgr(1, "why", check=False).stdout, 60, 1)


def test_one_server_is_enough(site):
    site.edge.stop()
    warnings = findings(site, "warning")
    assert sorted(node for node, text in warnings if f"not {site.edge.url} (refused)" in text) == [1, 2]
    assert [node for node, text in warnings if "no LDAP master answers" in text] == [site.wait_holder()]
    assert not findings(site, "error")
    site.zcsmgr(1, "move", "zimbra", timeout=400)
    assert site.delivers() and not site.news(1, "LDAP_LOST") and not site.news(2, "LDAP_LOST")


@pytest.mark.parametrize("fault", ["stop", "unplug", "hang"])
def test_a_running_server_is_left_alone(site, fault):
    active = site.wait_holder()
    every_server(site, fault)
    end = time.monotonic() + OUTAGE_S
    wait_for_ldap(site, lacking=[1, 2])
    for verb in ("move", "zimbra"), ("restart", "zimbra"), ("standby", NAMES[active - 1]):
        refusal = site.zcsmgr(active, *verb, check=False)
        assert refusal.returncode == 1 and re.search("LDAP|run `zcsmgr why", refusal.stdout + refusal.stderr)
    time.sleep(max(0, end - time.monotonic()))  # nothing may happen
    assert "DEGRADED" in site.zcsmgr(active, "status", check=False).stdout

    site.kill(active, "zcsmgrd")  # the next daemon adopts the server as it is
    site.until("the daemon is back", lambda: site.status(active) and site.news(active, "PROBED_UP"), 120)
    site.others.restore()
    site.until("mail is delivered", site.delivers, 120, 1)
    assert site.mailboxd_launches() == 0
    assert not site.news(active, "RESOURCE_FAILED") and not site.news(active, "STOPPING")


def test_a_dead_mailboxd_counts_and_its_restart_waits(site):
    active = site.wait_holder()
    every_server(site, "stop")
    wait_for_ldap(site, lacking=[1, 2])
    kill_mailboxd(site, active)
    wait_for_waiting_start(site)
    assert len(site.news(active, "RESTART")) == 1 and site.mailboxd_launches() == 0
    site.replica.start()
    site.wait_active(active, seconds=200)
    assert len(site.news(active, "RESTART")) == 1
    site.zcsmgr(active, "cleanup", "zimbra")


def test_ldap_stops_during_a_start(site):
    active = site.wait_holder()
    site.zcsmgr(active, "stop", "zimbra", timeout=400)
    with site.knob("hold-mysqld"):
        site.zcsmgr(active, "start", "zimbra", "--timeout", "1", check=False)
        site.until("the database is launched", lambda: any(site.events(node, "launch", "mysqld")
                                                           for node in site.nodes), 120)
        every_server(site, "stop")
    wait_for_waiting_start(site)


def test_the_service_runs_only_where_ldap_answers(site):
    active = site.wait_holder()
    standby = 3 - active
    hosts = site.exec(standby, "cat", "/etc/hosts").stdout
    signal_monitor(site, standby, "STOP")  # so that the preflight check is the first to see the fault
    site.exec(standby, "sh", "-c", 'kept=$(grep -v -e edge -e replica /etc/hosts); echo "$kept" >/etc/hosts')
    try:
        refusal = site.zcsmgr(active, "move", "zimbra", check=False)
        assert refusal.returncode == 1 and "reaches no LDAP server" in refusal.stdout + refusal.stderr
        signal_monitor(site, standby, "CONT")
        wait_for_ldap(site, lacking=[standby])
        (node, text), = findings(site, "error")
        assert node == standby and "ldap://replica.got.com:389 (name not resolved)" in text
        assert site.delivers() and site.mailboxd_launches() == 0
    finally:
        site.exec(standby, "sh", "-c", 'printf %s "$0" >/etc/hosts', hosts)
    wait_for_ldap(site, lacking=[])

    with site.edge.ignoring(ADDRESSES[active]), site.replica.ignoring(ADDRESSES[active]):
        site.wait_active(standby, seconds=GRACE_S + 400)
        lost, moved = (site.news(active, code)[0]["time"] for code in ("LDAP_LOST", "LDAP_MOVE"))
        assert moved - lost >= GRACE_S - 1
        assert site.delivers()


def test_a_corrected_ldap_url_ends_the_wait(site):
    """Both nodes remember a server that is gone for good, which must not keep Zimbra down."""
    active = site.wait_holder()
    site.as_zimbra(active, f"zmlocalconfig -e ldap_url={site.replica.url}")
    site.zcsmgr(1, "check", check=False, timeout=300)
    site.zcsmgr(active, "stop", "zimbra", timeout=400)
    site.replica.stop()
    wait_for_ldap(site, lacking=[1, 2])
    site.zcsmgr(active, "start", "zimbra", "--timeout", "1", check=False)
    wait_for_waiting_start(site)
    node = site.number(site.service(1)["holder"])
    site.as_zimbra(node, f"zmlocalconfig -e ldap_url={site.edge.url}")
    site.wait_active(node, seconds=200)
    site.zcsmgr(1, "check", check=False, timeout=300)
    wait_for_ldap(site, lacking=[])
    site.as_zimbra(node, f"zmlocalconfig -e ldap_url='{site.others.ldap_url}'")
    site.zcsmgr(1, "check", check=False, timeout=300)


def test_the_pair_boots_before_ldap(site):
    every_server(site, "power_off")
    for node in site.nodes:
        site.crash(node)
    for node in site.nodes:
        site.boot(node)
    wait_for_waiting_start(site)
    wait_for_ldap(site, lacking=[1, 2])
    assert site.mailboxd_launches() == 0
