# SPDX-License-Identifier: GPL-2.0-or-later
"""start = "parallel" on the full stand-in for Zimbra. Servers are held while they load, so no test
depends on their speed."""

import contextlib
import json
import subprocess

import pytest

from support.zimbra.zimbra_clients import NO_ANSWER, MailLoad, imap_login, queued, smtp_auth, web
from support.zimbra.zimbra_cluster import EACH_ONCE, SETTINGS, ZimbraCluster

# The driver gives a held script an eighth of the timeout.
LAB = {"start": "parallel", "settings": f"{SETTINGS} start_timeout = 1200; stop_timeout = 1200;"}
PATIENCE_S = 300
PLAIN = "using zmcontrol's order: "


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture
def lab(built):
    built.restore()
    built.wait_settled()
    built.zcsmgr(1, "cleanup", "zimbra")
    built.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)
    built.wait_active(1, seconds=PATIENCE_S)
    built.mark()
    built.clear_events()
    return built


@contextlib.contextmanager
def running(lab, verb, succeeds=True):
    with subprocess.Popen(lab.command(1, ["zcsmgr", verb, "zimbra"]), stdin=subprocess.DEVNULL) as command:
        try:
            yield
            assert command.wait(PATIENCE_S) == 0 or not succeeds
        finally:
            command.kill()


def stop(lab):
    lab.zcsmgr(1, "stop", "zimbra", timeout=PATIENCE_S)
    lab.clear_events()


def restart(lab):
    stop(lab)
    lab.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)


def wait_up(lab, server):
    lab.until(f"{server} is up", lambda: server in [one["server"] for one in lab.news(1, "SERVER_UP")],
              PATIENCE_S, 0.2)


def launches(lab):
    return [event.name for event in lab.events(1, "launch")]


def notes(lab):
    return "\n".join(f"{one['text']} {one.get('detail', '')}" for one in lab.news(1, "START_NOTE"))


def outcome(lab, code):
    return [one["detail"] for one in lab.news(1, code) if one["resource"] == "zimbra"][-1]


def assert_complete(lab, **more):
    expected = {**EACH_ONCE, **more}
    lab.until("all servers run", lambda: lab.instances(1).keys() >= expected.keys(), PATIENCE_S, 0.3)
    assert lab.instances(1) == expected
    assert imap_login(lab) and smtp_auth(lab) == 235


def test_a_first_start_invents_no_times(lab):
    codes = [one["code"] for one in lab.history(1)]
    assert "SERVER_UP" not in codes[:codes.index("ACTIVE")]


def test_smtp_comes_first_and_each_server_waits_for_what_it_needs(lab):
    stop(lab)
    mails = MailLoad(lab)
    for name in ("clamd", "mailboxd-tls", "zmcontrol-start"):
        lab.set_knob(f"hold-{name}")
    with running(lab, "start"):
        wait_up(lab, "postfix")
        lab.wait_event(1, "held", "clamd")
        lab.wait_event(1, "held", "mailboxd-tls")
        assert mails.send(virus=True) == 250
        lab.until("the mail is deferred", lambda: queued(lab, 1) == ["deferred"], PATIENCE_S)
        assert (smtp_auth(lab), web(lab)) == (454, NO_ANSWER)

        lab.set_knob("hold-mailboxd-tls", False)
        wait_up(lab, "nginx")
        assert imap_login(lab)
        assert "amavisd" not in launches(lab)

        lab.set_knob("hold-clamd", False)
        count = mails.count(1)
        assert (count.delivered, count.viruses_found) == (1, 1)
        assert "zmconfigd" not in launches(lab) and lab.service(1)["phase"] != "active"
        lab.set_knob("hold-zmcontrol-start", False)
    assert_complete(lab)
    assert sorted(launches(lab)) == sorted(EACH_ONCE)
    assert "parallel start" in outcome(lab, "STARTED") and notes(lab) == ""
    assert "allow a parallel start" in lab.zcsmgr(1, "check", "--all", check=False).stdout


def test_users_are_served_while_the_rest_stops(lab):
    mails = MailLoad(lab)
    lab.set_knob("hold-zmspellctl-stop")
    lab.set_knob("hold-mailboxd-exit")
    with running(lab, "stop"):
        lab.until("the unnoticed servers are gone",
                  lambda: not {"zmconfigd", "amavisd", "opendkim"} & lab.instances(1).keys(), PATIENCE_S)
        assert imap_login(lab) and mails.send(virus=True) == 250
        lab.set_knob("hold-zmspellctl-stop", False)
        lab.wait_event(1, "held", "mailboxd-exit")
        assert {"nginx", "saslauthd", "mysqld", "slapd"} & lab.instances(1).keys() == {"mysqld", "slapd"}
        lab.set_knob("hold-mailboxd-exit", False)
    assert lab.instances(1) == {} and outcome(lab, "STOPPED_STEP") == "parallel stop"
    lab.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)
    assert mails.count(1).viruses_found == 1


def test_crash_test_reports_when_clients_were_served_again(lab):
    lab.wait_sync()
    done = lab.zcsmgr(2, "--json", "crash-test", "--move", "--yes", timeout=2 * PATIENCE_S)
    there, back = json.loads(done.stdout)["outages"]
    for outage in (there, back):
        assert (outage["start"], outage["notes"]) == ("parallel", [])
        assert [outage["clients"][name]["state"] for name in ("smtp", "imap", "web")] == ["back"] * 3


def test_a_server_whose_file_was_old_is_restarted_with_its_dependents(lab):
    lab.set_attribute(1, "zimbraClamAVMaxThreads", "7")
    restart(lab)
    assert "changed the configuration of clamd; restarting clamd, amavis" in notes(lab)
    assert_complete(lab)
    assert sorted(launches(lab)) == sorted([*EACH_ONCE, "clamd", "amavisd", "amavis-mc"])


def test_an_edited_template_means_the_plain_order_after_clamd(lab):
    lab.exec(1, "touch", "/opt/zimbra/conf/amavisd.conf.in")
    restart(lab)
    assert PLAIN + "conf/amavisd.conf.in is newer than the generated files" in notes(lab)
    assert launches(lab)[:3] == ["clamd", "slapd", "zmconfigd"]
    assert "parallel start" not in outcome(lab, "STARTED")
    assert_complete(lab)


def test_the_start_after_a_patch_is_parallel(lab):
    """As in `zimbra-update`. The chown stands for zmfixperms, which the packages' scripts run."""
    lab.zcsmgr(1, "start", "zimbra", "--until", "address")
    lab.exec(1, "sh", "-ec", "cd /opt/zimbra; echo '# patched' >>conf/amavisd.conf.in; "
             "chown zimbra conf/*.in; echo '1700000000: UPGRADED zimbra-patch' >>.install_history")
    lab.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)
    assert launches(lab) == ["zmconfigd"]
    assert_complete(lab)
    lab.as_zimbra(1, "zmlocalconfig -e zimbra_session_limit_imap=60")
    lab.mark()
    restart(lab)
    assert "parallel start" in outcome(lab, "STARTED") and notes(lab) == ""


def test_work_on_ldap_after_start_until_means_the_plain_order(lab):
    stop(lab)
    lab.zcsmgr(1, "start", "zimbra", "--until", "address")
    lab.as_zimbra(1, "ldap start && ldap stop")
    lab.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)
    assert PLAIN + "LDAP was started or stopped by hand" in notes(lab)


def test_zmcontrol_finishes_a_stop_and_a_start_that_failed(lab):
    with lab.knob("fail-zmproxyctl-stop"):
        stop(lab)
    assert lab.instances(1) == {} and "zmcontrol shutdown" in outcome(lab, "STOPPED_STEP")
    lab.set_knob("fail-zmclamdctl-start")
    lab.set_knob("hold-zmcontrol-start")
    with running(lab, "start"):
        lab.wait_event(1, "held", "zmcontrol-start", PATIENCE_S)
        assert {"postfix", "amavisd", "mailboxd"} & lab.instances(1).keys() == {"mailboxd"}
        lab.set_knob("fail-zmclamdctl-start", False)
        lab.set_knob("hold-zmcontrol-start", False)
    assert PLAIN + "clamd does not answer; bin/zmclamdctl exited with 1" in notes(lab)
    assert_complete(lab)


def test_a_new_daemon_does_not_adopt_half_a_start(lab):
    stop(lab)
    with lab.knob("hold-clamd"), running(lab, "start", succeeds=False):
        wait_up(lab, "nginx")  # all health checks pass now
        lab.kill(1, "zcsmgrd")
        lab.wait_event(1, "call", "zmconfigdctl", PATIENCE_S)
    node = lab.wait_holder(seconds=PATIENCE_S)
    assert lab.instances(node).get("amavisd") == 1
    lab.zcsmgr(1, "cleanup", "zimbra")
    lab.zcsmgr(1, "move", "zimbra", "astapor", timeout=PATIENCE_S)


def test_postfix_and_amavis_wait_for_the_policy_server_and_the_milters(lab):
    lab.set_attribute(1, "+zimbraServiceEnabled", "cbpolicyd")
    lab.set_attribute(1, "zimbraMilterServerEnabled", "TRUE")
    restart(lab)
    stop(lab)
    lab.mark()
    lab.set_knob("hold-milter")
    lab.set_knob("hold-opendkim")
    with running(lab, "start"):
        wait_up(lab, "cbpolicyd")
        wait_up(lab, "mailboxd")
        assert "postfix" not in launches(lab)
        lab.set_knob("hold-milter", False)
        wait_up(lab, "clamd")
        states = {one["name"]: one["state"] for one in lab.service(1)["progress"]["servers"]}
        assert (states["opendkim"], states["amavis"]) == ("starting", "waiting")
        lab.set_knob("hold-opendkim", False)
    assert_complete(lab, cbpolicyd=1, milter=1)
