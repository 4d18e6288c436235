# SPDX-License-Identifier: GPL-2.0-or-later
"""What setup and replace-node do on machines that the lab lacks. Their files and answers are made up."""
import json
from unittest import mock

import pytest

from support.cli.command import run
from support.paths import SOURCE
from support.setup.example_pairs import Machine, example_pair

from base.changes import Changes
from base.outcome import Failure
from node import corosync, daemon, system
from verbs.replace_node import command as replace
from verbs.replace_node.job import Job
from verbs.setup import dns, qdevice
from verbs.setup.adopt import cutover
from verbs.setup.spec import Pair
from zimbra import zimbra

OWN = "2: eth0 inet 172.17.18.191/24\n"
VIP = "2: eth0 inet 172.17.18.190/24\n"


def changes():
    return Changes(mock.Mock(details={}), mock.Mock(undo=[], **{"has.return_value": False}), None)


def test_a_new_node_at_the_other_site_gets_the_dns_key_and_its_own_vip(monkeypatch):
    layout = json.loads(run("config-layout", SOURCE / "conf/zcsmgr-two-sites.conf").stdout)
    nodes = "172.17.18.191 astapor\n172.17.19.192 braavos\n"
    here = Machine("astapor", {"/etc/hosts": f"172.17.18.190 zcs-ha.got.com zcs-ha\n{nodes}"})
    here.write(dns.KEY, "secret", 0o600)
    new = Machine("braavos", {"/etc/hosts": ""})
    members = {name: corosync.Member(1, {0: ip}) for ip, name in map(str.split, nodes.splitlines())}
    monkeypatch.setattr(corosync, "nodes", lambda host: members)
    monkeypatch.setattr(replace, "Replicas", mock.MagicMock())
    monkeypatch.setattr(replace, "_check_survivor", mock.Mock())
    monkeypatch.setattr(replace.Machine, "check", mock.Mock())
    monkeypatch.setattr(replace, "Plan", lambda console, steps: steps)
    job = Job(mock.Mock(disk_only=False, installer="", watchdog="softdog"), "braavos", here, new, layout,
              layout["services"], mock.Mock(waived=()), changes())

    actions = [action for step in replace._plan(job, {}, []) for action in step.actions]
    for text in "(edit /etc/hosts)", f"(copy {dns.KEY} from astapor)":
        action, = (one for one in actions if one.text == text)
        action.apply()
    assert (new.files[dns.KEY], new.modes[dns.KEY]) == ("secret", 0o600)
    assert [line for line in new.files["/etc/hosts"].splitlines() if line[0] != "#"] == [
        "172.17.19.190 zcs-ha.got.com zcs-ha", *nodes.splitlines()]


def cutover_stages(state, addresses_after_reapply):
    """Of a server at one of two sites, whose eth0 has that state in NetworkManager."""
    def becomes(addresses):
        return lambda: here.answers.update({"ip -oneline address": addresses})

    here = Machine("astapor", answers={
        "nmcli -g GENERAL.STATE device show eth0": state, "ip -oneline address": VIP + OWN,
        "ip address del 172.17.18.190/24 dev eth0": becomes(OWN),
        "nmcli device reapply eth0": becomes(addresses_after_reapply)})
    spec = example_pair(peer_vip="172.17.19.190", peer_network="172.17.19.0/24")
    stages = cutover._stages(Pair(spec, here, None, None, None, {}), None)
    return here, [stage for text, stage in stages if "to forget 172.17.18.190" in text]


def test_network_manager_forgets_the_vip_in_the_cutover():
    here, (forget,) = cutover_stages("100 (connected)", OWN)
    forget()
    assert [one for one in here.commands if one.startswith(("ip address", "nmcli c", "nmcli d"))] == [
        "ip address del 172.17.18.190/24 dev eth0", "nmcli connection reload", "nmcli device reapply eth0"]


def test_a_connection_that_still_has_the_vip_fails_the_cutover():
    _, (forget,) = cutover_stages("100 (connected)", VIP + OWN)
    with pytest.raises(Failure, match="still has 172.17.18.190"):
        forget()


@pytest.mark.parametrize("state", ["100 (connected (externally))", "10 (unmanaged)", ""])
def test_an_interface_that_network_manager_has_not_configured_is_left_alone(state):
    assert cutover_stages(state, OWN)[1] == []


@pytest.mark.parametrize("name", ["ha", "highavailability", "ol9_addons",
                                  "rhel-9-for-x86_64-highavailability-rpms"])
def test_dnf_installs_the_quorum_server_from_the_high_availability_repository(monkeypatch, name):
    listed = ["baseos", name, "ha-source", "highavailability-debuginfo",
              "rhel-9-for-x86_64-highavailability-eus-rpms"]
    third = Machine("volantis", {"/run/systemd/system": "", "/usr/bin/dnf": "dnf"},
                    {"dnf repolist --all": "".join(f"{one}   A name   disabled\n" for one in listed)})
    monkeypatch.setattr(qdevice, "_connect", lambda pair: third)
    monkeypatch.setattr(qdevice, "_check_port", mock.Mock())
    for action in qdevice._server_actions(Pair(example_pair(), None, None, None, changes(), {})):
        action.apply()
    assert [one for one in third.commands if "qnetd" in one] == [
        f"dnf install -y corosync-qnetd --enablerepo={name}", "corosync-qnetd-certutil -i",
        "systemctl enable --now corosync-qnetd"]


OLD_KERNEL, NEW_KERNEL = "5.14.0-70.el9.x86_64", "5.14.0-503.el9.x86_64"


@pytest.mark.parametrize("kernels, with_module, advice", [
    ([NEW_KERNEL, OLD_KERNEL, "0-rescue-9f3c"], NEW_KERNEL, f"Reboot into {NEW_KERNEL}, which has it"),
    ([NEW_KERNEL, OLD_KERNEL], OLD_KERNEL, "dnf install kmod-drbd9x"),
    ([OLD_KERNEL], NEW_KERNEL, "dnf install kmod-drbd9x"),
    ([], NEW_KERNEL, "dnf install kmod-drbd9x")])
def test_a_reboot_is_advised_if_the_newest_kernel_has_drbd(kernels, with_module, advice):
    files = {"/usr/bin/dnf": "dnf", **{f"/boot/vmlinuz-{kernel}": "" for kernel in kernels}}
    review = mock.Mock()
    system._check_module(review, Machine("astapor", files, {f"modinfo -k {with_module} ": "9.2.12\n"}))
    assert advice in review.obstacle.call_args.args[2]


STOCK_POLICY = "100 dovecot    pp\n100 drbd       pp\n100 unconfined pp\n"
LINBITS_POLICY = "200 drbd       pp\n" + STOCK_POLICY


@pytest.mark.parametrize("mode, at_boot, modules, permissive, refused", [
    ("Enforcing", "enforcing", STOCK_POLICY, "", False),
    ("Enforcing", "enforcing", LINBITS_POLICY, "", True),
    ("Permissive", "enforcing", LINBITS_POLICY, "", True),
    ("Permissive", "permissive", LINBITS_POLICY, "", False),
    ("Disabled", "enforcing", LINBITS_POLICY, "", False),
    ("Enforcing", "enforcing", LINBITS_POLICY, "400 permissive_drbd_t cil\n", False),
    ("Enforcing", "enforcing", LINBITS_POLICY, "400 permissive_drbd_t cil disabled\n", True),
    ("Enforcing", "enforcing", "200 drbd pp disabled\n100 drbd pp disabled\n100 unconfined pp\n", "", False),
    ("Enforcing", "enforcing", "100 drbd pp\n100 unconfined pp disabled\n", "", True),
    ("Enforcing", "enforcing", "", "", True)])
def test_selinux_is_an_obstacle_only_if_it_confines_the_handler(mode, at_boot, modules, permissive, refused):
    review = mock.Mock()
    system._check_selinux(review, Machine("astapor", {system.SELINUX_CONFIG: f"SELINUX={at_boot}\n"},
                                          {"getenforce": mode, "semodule": permissive + modules}))
    assert review.obstacle.called == refused


def test_the_standby_gets_the_exceptions_in_ubuntus_syslog_rules():
    """zmsyslogsetup's edit of 50-default.conf does not have the word zimbra."""
    default, rule = "/etc/rsyslog.d/50-default.conf", "*.*;{}auth,authpriv.none -/var/log/syslog\n"
    edited = {default: rule.format("local0.none;local1.none;mail.none;"),
              "/etc/rsyslog.conf": "local0.* -/var/log/zimbra.log\n"}
    active = Machine("astapor", {**edited, "/etc/rsyslog.d/20-own.conf": "kern.* /var/log/own\n"})
    standby = Machine("braavos", {default: rule.format("")}, {"systemctl show": "ActiveState=active"})
    zimbra.Standby(mock.Mock(waived=()), changes(), active, standby, "")._copy_syslog_rules()
    assert {path: text for path, text in standby.files.items() if path.startswith("/etc/")} == edited
    assert standby.commands[-1] == "systemctl restart rsyslog"


def test_the_progress_of_a_start_names_the_service_while_no_resource_is_being_started(monkeypatch):
    states = [{"phase": "starting", "step": None}, {"phase": "starting", "step": "drbd"}, {"phase": "active"}]
    monkeypatch.setattr(daemon.cluster, "find_service", lambda host, name: states.pop(0))
    monkeypatch.setattr(daemon.time, "sleep", lambda seconds: None)
    console = mock.Mock()
    daemon.await_start(console, Machine("astapor"), "mail")
    assert [call.args[0].split()[1] for call in console.progress.call_args_list] == ["mail", "drbd"]
