# SPDX-License-Identifier: GPL-2.0-or-later
"""What a start and a delivery need outside the replica, on the full stand-in for Zimbra. Each test shows the
damage or the refusal, and then follows the advice."""

import contextlib
import json
import time
import uuid

import pytest

from support.lab.cluster import SOURCE
from support.manual import advice
from support.zimbra.zimbra_clients import queued, read_mailbox, send_mail
from support.zimbra.zimbra_cluster import ZimbraCluster

LAB = {"mode": "fencing"}
PATIENCE_S = 300
NAME = "zcs-ha.got.com"
SETUP_ACTION = f"""
import sys; sys.dont_write_bytecode = True; sys.path.insert(0, "{SOURCE}/zcsmgr/admin")
from base.host import Host
from zimbra import zimbra_settings
zimbra_settings.use_hosts_file([Host("zcsmgr")]).apply()"""


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture(scope="module", autouse=True)
def runs(built):
    built.wait_active(1, seconds=PATIENCE_S)
    built.wait_sync()


@pytest.fixture
def lab(built):
    """Whichever node is active stays so, because a move takes long."""
    built.mark()
    yield built
    assert problems(built) == []


@pytest.fixture
def active(lab):
    return lab.wait_holder(seconds=PATIENCE_S)


def problems(lab):
    """Without what `check` says about any lab."""
    findings = json.loads(lab.zcsmgr(1, "--json", "check", check=False, timeout=PATIENCE_S).stdout)
    return [one for one in findings if one["finding"] != "ok" and
            (one["object"] in ("name server", "zimbra/zimbra", "Zimbra's host name") or
             "group postfix" in one["object"])]


def only_problem(lab, level):
    found = problems(lab)
    assert [one["finding"] for one in found] == [level], found
    return found[0]


def move(lab, *options):
    return lab.zcsmgr(1, "move", "zimbra", *options, check=False, timeout=PATIENCE_S)


def assert_move_is_refused(lab):
    assert not lab.service(1)["failover"]["ready"]
    assert move(lab).returncode == 1 and not lab.news(1, "STOPPING") and not lab.news(2, "STOPPING")


def arrives(lab, node):
    """Whether a mail that Postfix has accepted is in the mailbox once the queue is empty."""
    name = uuid.uuid4().hex
    assert send_mail(lab, name) == 250
    lab.until("the queue is empty", lambda: not queued(lab, node), 120, 0.3)
    return name in [mail["X-Name"] for mail in read_mailbox(lab)]


@contextlib.contextmanager
def edited(lab, node, path, script):
    text = lab.exec(node, "cat", path).stdout
    lab.exec(node, "sed", "-i", script, path)
    try:
        yield
    finally:
        lab.put(node, path, text)


def set_lookup(lab, node, lookup):
    lab.set_attribute(node, "zimbraMtaLmtpHostLookup", lookup)
    assert lab.as_zimbra(node, "zmmtactl reload >&2; postconf -h lmtp_host_lookup").stdout == f"{lookup}\n"


def test_a_standby_whose_name_server_lacks_the_name_would_bounce_mail(lab, active):
    standby = 3 - active
    with lab.name_server_knows(standby, ""):
        problem = only_problem(lab, "error")
        assert problem["node"] == lab.status(standby)["node"] and "bounces all mail" in problem["text"]
        assert_move_is_refused(lab)

        assert move(lab, "--force").returncode == 0
        assert not arrives(lab, standby)
        assert only_problem(lab, "error")["risk"] == "delivery"
        assert lab.news(active, "DELIVERY_FAILS")
        assert lab.zcsmgr(active, "status", check=False).returncode == 1
        assert lab.service(active)["failover"]["ready"], "a move back would repair it"

        lab.as_zimbra(standby, " && ".join(advice.commands(problem["text"])))
        assert problems(lab) == [] and arrives(lab, standby)
        set_lookup(lab, standby, "dns")


def test_setup_makes_delivery_independent_of_the_name_server(lab, active):
    with lab.name_server_knows(active, ""):
        lab.exec(active, "python3", "-c", SETUP_ACTION, timeout=PATIENCE_S)
        assert problems(lab) == [] and arrives(lab, active)
        set_lookup(lab, active, "dns, native")
        assert problems(lab) == [] and arrives(lab, active)
        set_lookup(lab, active, "dns")


def test_only_an_answer_that_leads_elsewhere_on_the_standby_alone_blocks_a_move(lab, active):
    standby = 3 - active
    with lab.name_server_knows(active, f"127.0.0.1 {NAME}\n"), lab.name_server_knows(
            standby, f"172.17.18.19{standby} {NAME}\n"):
        assert problems(lab) == [] and arrives(lab, active)
    with lab.name_server_knows(standby, f"192.0.2.25 {NAME}\n"):
        assert "leads to 192.0.2.25" in only_problem(lab, "error")["text"]
        assert_move_is_refused(lab)
        with lab.name_server_knows(active, f"192.0.2.25 {NAME}\n"):  # as behind a router that forwards it
            assert [one["finding"] for one in problems(lab)] == ["warning"] * 2
            assert lab.service(1)["failover"]["ready"]


def test_a_check_that_cannot_be_made_says_so(lab, active):
    with edited(lab, 3 - active, "/etc/resolv.conf", "s/127.0.0.1/172.17.18.1/"):
        assert only_problem(lab, "warning")["text"].startswith("not checked, because it does not answer")
        assert lab.service(1)["failover"]["ready"]


def test_the_standby_resolves_the_name_that_the_active_node_reports(lab, active):
    standby = 3 - active
    lab.exec(standby, "rm", "-f", "/var/lib/zcsmgr/server-names.json")
    with edited(lab, standby, "/etc/hosts", f"s/{NAME}/mail.got.com/"):  # only the DNS has the name
        assert ["did not know the name" in one["text"] for one in problems(lab)] == [True, True]
        assert lab.zcsmgr(active, "status", check=False).returncode == 0
        assert problems(lab) == []
    with edited(lab, standby, "/etc/hosts", "s/172.17.18.190/172.17.18.180/"):
        assert f"{NAME} does not resolve to the VIP" in only_problem(lab, "error")["text"]
        assert_move_is_refused(lab)


def test_a_name_that_resolves_twice_would_keep_slapd_from_starting(lab, active):
    for node in lab.nodes:
        with edited(lab, node, "/etc/hosts", f"1i 172.17.18.190 {NAME} # left over"):
            assert "twice, so slapd cannot start" in only_problem(lab, "error")["text"]
            if node != active:
                assert_move_is_refused(lab)


def test_without_the_group_postfix_every_recipient_is_refused(lab, active):
    leave = "s/^postfix:x:6998:.*/postfix:x:6998:/"
    with edited(lab, 3 - active, "/etc/group", leave):
        assert "group postfix" in only_problem(lab, "error")["object"]
        assert_move_is_refused(lab)
        with edited(lab, active, "/etc/group", leave):
            lab.zcsmgr(active, "restart", "zimbra", "zimbra", timeout=PATIENCE_S)
            assert send_mail(lab) == 451
            problem = only_problem(lab, "error")
            assert "refuses every recipient" in problem["text"]
            assert lab.zcsmgr(3 - active, "status", check=False).returncode == 1

            add_to_group, restart = advice.commands(problem["text"])
            lab.exec(active, "sh", "-c", add_to_group)
            lab.as_zimbra(active, restart)
            assert arrives(lab, active)


def test_the_health_checks_do_not_flood_the_log_of_postfix(lab, active):
    def connections():
        return lab.exec(active, "cat", "/opt/zimbra/log/mail.log").stdout.count("CONNECT from")

    assert arrives(lab, active)
    before = connections()
    time.sleep(17)  # three checks, and one more after a restart of Postfix
    assert before > 0 and connections() <= before + 1


def test_a_start_that_fails_on_a_damaged_localconfig_names_the_copy(lab, active):
    path = "/opt/zimbra/conf/localconfig.xml"
    lab.as_zimbra(active, "zmlocalconfig -e zimbra_session_limit_imap=60")
    lab.until("the copy has the change",
              lambda: "limit_imap" in lab.exec(active, "cat", f"{path}.zcsmgr").stdout)
    assert len(set(lab.exec(active, "stat", "-c", "%U %a", path, f"{path}.zcsmgr").stdout.splitlines())) == 1
    lab.exec(active, "truncate", "-s", "0", path)
    lab.zcsmgr(active, "restart", "--force", "zimbra", "zimbra", check=False, timeout=PATIENCE_S)
    failed = lab.until("the start has failed", lambda: lab.news(active, "START_FAILED"), PATIENCE_S)[0]
    assert "conf/localconfig.xml is damaged" in failed["detail"]

    lab.exec(active, "bash", "-ec", advice.script(failed["detail"]), timeout=PATIENCE_S)
    assert arrives(lab, active)
    assert "60" in lab.as_zimbra(active, "zmlocalconfig zimbra_session_limit_imap").stdout
