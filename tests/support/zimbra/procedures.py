# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures of docs/changes.md that run on more than one kind of pair, and the administrator who
follows them."""

import contextlib
import itertools
import re
import time

import pytest

from support.lab.stage import audited, counted
from support.lab.systemd_cluster import CONFIG, is_debian_12
from support.lab.watched import NAMES
from support.manual import manual
from support.zimbra.years_cluster import DEVICE_SECTION

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, as all nodes with systemd do")
PAGE = "changes.md"
COROSYNC, RESOURCE = "/etc/corosync/corosync.conf", "/etc/drbd.d/optzimbra.res"
MAILS_A_SECOND = 4
WALK_S = 45  # from one console to the other; longer than the fencing delay
TROUBLE = {"RESOURCE_FAILED", "START_FAILED", "STOP_FAILED", "FENCING", "RESET", "NODE_ROLLED_BACK",
           "REPLICA_DISTRUSTED"}


def promised(anchor):
    """The commands and interruptions in the page's table."""
    row = re.search(rf"\(#{anchor}\).*?\| (\d+) \| (\d+) \|", manual.section("changing-a-running-pair", PAGE))
    return int(row[1]), int(row[2])


class Administrator:
    """Follows the page. Its astapor is the node that is active when a procedure begins."""

    def __init__(self, lab, mail):
        self.lab, self.mail, self.rows, self.unfinished = lab, mail, [], None
        # The roles swap with each failover, so "either node" becomes each node in each role.
        self._turns = itertools.cycle((1, 2, 2, 1))

    def _open(self, anchor):
        self.active = self.lab.wait_holder()
        self.standby = 3 - self.active
        self._steps = re.split(r"^\d+\. ", manual.section(anchor, PAGE), flags=re.M)[1:]
        self.commands, self.output = 0, ""

    def _follow_step(self, number, work, nodes=None):
        text, roles = self._steps[number - 1], {"astapor": self.active, "braavos": self.standby}
        if repeat := re.match(r"Repeat steps (\d) to (\d) on `(\w+)`", text):
            for earlier in range(int(repeat[1]), int(repeat[2]) + 1):
                self._follow_step(earlier, work, [roles[repeat[3]]])
            return
        named = re.match(r"On `(\w+)`", text)
        for node in nodes or ([roles[named[1]]] if named else
                              [self.here, 3 - self.here] if text.startswith("On both") else [self.here]):
            if number in work:
                work[number](node)
            for line in re.findall(r"^ {7}(\S.*)$", text, re.M):
                line = re.sub("|".join(roles), lambda name: NAMES[roles[name[0]] - 1], line)
                self.output += self.lab.type(node, line)
                self.commands += 1 + line.count("&&")

    def follow(self, work):
        """Does all steps. work[N](node) is what the prose of step N asks for before its commands."""
        for number in range(1, len(self._steps) + 1):
            self._follow_step(number, work)

    def wait_ok(self):
        lab = self.lab
        lab.until("the status is OK, and failover is ready", lambda: all(
            lab.is_on(node) and lab.zcsmgr(node, "status", check=False).returncode == 0 and
            lab.service(node)["failover"]["ready"] for node in lab.nodes), 120, 0.25)

    def assert_no_mail_is_lost(self):
        self.mail.flows(120)
        found = self.lab.count_mails(self.mail)
        assert found["lost"] == [] and not found["unreadable"]

    @contextlib.contextmanager
    def measured(self, anchor, name):
        """Compares the commands and interruptions within with the page's table."""
        assert not self.unfinished, f"the pair is in no known state since: {self.unfinished}"
        self.unfinished, self.here = name, next(self._turns)
        self._open(anchor)
        self.mail.flows(120)
        first, began = len(self.mail.tries()), time.monotonic()
        yield
        self.assert_no_mail_is_lost()
        self.unfinished = None
        results = (one["acknowledged"] for one in self.mail.tries()[first:])
        interruptions = sum(not acknowledged for acknowledged, _ in itertools.groupby(results))
        self.rows.append(f"{name:24} {self.commands:2} commands, {interruptions} interruptions, longest wait "
                         f"for a mail {self.mail.longest_gap(began, time.monotonic()):.1f} s")
        assert (self.commands, interruptions) == promised(anchor)

    @contextlib.contextmanager
    def changing(self, anchor, name):
        """Measures a procedure that must leave a healthy pair, and then tests the failover."""
        lab = self.lab
        with self.measured(anchor, name):
            lab.mark()
            yield
            self.wait_ok()
        assert [one for node in lab.nodes for one in lab.news(node) if one["code"] in TROUBLE] == []
        self._open("after-a-change")
        self.follow({})
        assert lab.wait_holder() == self.standby and lab.news(self.standby, "FENCED")
        self.wait_ok()
        self.assert_no_mail_is_lost()


@pytest.fixture(scope="module")
def admin(built, request):
    built.install_zimbra()
    with counted(built, "all years", MAILS_A_SECOND) as mail:
        administrator = Administrator(built, mail)
        administrator.wait_ok()
        yield administrator
        with request.config.pluginmanager.get_plugin("capturemanager").global_and_fixture_disabled():
            print("", *administrator.rows, sep="\n")


@pytest.fixture
def lab(built, admin):
    """Nothing is reset between the tests."""
    with audited(built):
        yield built


def on_both(lab, script):
    return [lab.shell(node, script) for node in lab.nodes]


def a_timeout(lab, admin):
    def edit(node):
        lab.edit(node, CONFIG, 'type = "zimbra";', r"\g<0> stop_timeout = 900;")
        lab.edit(node, COROSYNC, "token: 1000", "token: 2000")

    before = lab.status(1)["config"]["digest"]
    with admin.changing("a-setting", "a timeout"):
        admin.follow({1: edit})
        assert before != lab.status(1)["config"]["digest"] == lab.status(2)["config"]["digest"]
        tokens = on_both(lab, "corosync-cmapctl -g runtime.config.totem.token")
        assert all("= 2000" in text for text in tokens)


def the_authkey(lab, admin):
    """The node that the failover reboots can rejoin only if its peer runs with the new key."""
    def end_of_the_edit(_):
        admin.commands = 0

    before = on_both(lab, "sha256sum /etc/corosync/authkey")
    with admin.changing("the-authkey", "the authkey"):
        admin.follow({2: end_of_the_edit})
        first, second = on_both(lab, "sha256sum /etc/corosync/authkey")
        assert first == second and first not in before


def a_setting_while_a_node_is_away(lab, admin):
    def edit_alone(node):
        lab.type(admin.standby, "poweroff")
        lab.edit(node, CONFIG, "window = 600", "window = 900")

    def bring_back(_):
        assert lab.status(admin.active)["config"]["digest"] != before
        lab.boot(admin.standby)
        lab.wait_settled()

    before = lab.status(1)["config"]["digest"]
    with admin.changing("while-a-node-is-away", "while a node is away"):
        admin.follow({1: edit_alone, 2: bring_back})
        assert before != lab.status(1)["config"]["digest"] == lab.status(2)["config"]["digest"]


def the_node_addresses(lab, admin):
    def renumber(node):
        lab.set_addresses(node, {"eth0": f"172.17.18.20{node}", "eth1": f"10.78.1.{node}",
                                 "eth2": f"10.78.2.{node}", "eth3": f"10.77.3.20{node}"})
        lab.edit(node, "/etc/hosts", r"\.19([12]) ", r".20\1 ")

    def edit(node):
        for path in (COROSYNC, RESOURCE):
            lab.edit(node, path, r"10\.77\.([12])\.", r"10.78.\1.")

    def be_slow(node):
        """The first node must leave its peer alone, even if it has the quorum device's vote."""
        if node != admin.here:
            lab.until("the first node is up, with any vote of a quorum device", lambda:
                      (lab.status(admin.here) or {}).get("quorate") == bool(lab.options["qdevice"]), 60)
            time.sleep(WALK_S)

    with admin.changing("the-node-addresses", "the nodes' addresses"):
        admin.follow({3: renumber, 4: edit, 5: be_slow, 6: lambda _: lab.wait_settled()})
    assert all("10.78.1." in text for text in on_both(lab, "corosync-cfgtool -s"))


def a_site_shutdown(lab, admin):
    def power_up(_):
        """In the worst order: the outdated replica first, and the switches and the quorum host last."""
        lab.network_off()
        for node in (admin.standby, admin.active):
            lab.boot(node)
            lab.until("the daemon runs", lambda: lab.status(node), 60)
        lab.network_on()
        lab.start_qnetd()

    with admin.changing("a-site-shutdown", "a site shutdown"):
        admin.follow({3: lambda _: lab.stop_qnetd(), 4: power_up})


def continue_without(lab, admin, dead):
    """Goes back to one server, which then loses power once."""
    last = 3 - dead

    def edit_zcsmgr(node):
        lab.edit(node, CONFIG, '"astapor", "braavos"', f'"{NAMES[last - 1]}"')
        lab.edit(node, CONFIG, r"fencing = \(.*? \);\n|(stall_grace|continue_alone_after) = \d+;\n", "")

    def edit_corosync(node):
        lab.edit(node, COROSYNC, rf"\tnode \{{\n\t\tnodeid: {dead}\n.*?\}}\n", "")
        lab.edit(node, COROSYNC, DEVICE_SECTION + r"|\ttwo_node: 1\n", "")

    def retire_quorum_host(_):
        lab.wait_active(last, seconds=120)
        lab.stop_qnetd()

    lab.wait_active(last, seconds=240)
    with admin.measured("back-to-one-server", "back to one server"):
        admin.follow({2: edit_zcsmgr, 3: edit_corosync, 4: retire_quorum_host})
    lab.crash(last)
    lab.boot(last)
    lab.wait_active(last, seconds=120)
    admin.assert_no_mail_is_lost()
    lab.type(last, "zcsmgr check && zcsmgr status")
