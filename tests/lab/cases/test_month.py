# SPDX-License-Identifier: GPL-2.0-or-later
"""An administrator's month on nodes with systemd and Debian's packages, with the examples of conf/.

Each test begins with both services on one node, and ends with their users served and nothing lost."""

import signal
from collections.abc import Iterator

import pytest

from support.lab.stage import audited
from support.lab.systemd_cluster import (CONFIG, DATABASE, DOVECOT, MAIL, POSTFIX, POSTGRESQL, UNITS,
                                         SystemdCluster, is_debian_12)
from support.lab.undisturbed import assert_undisturbed, gather, invocations
from support.lab.users import Users
from support.lab.watched import NAMES
from support.manual.following import await_advice, follow, follow_finding, lines

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, which the examples are for")

PACKAGES = ("postfix", "dovecot-core", "dovecot-imapd", "postgresql-15")
RENEW = """openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mail.example.org \\
    -keyout /etc/ssl/private/ssl-cert-snakeoil.key -out /etc/ssl/certs/ssl-cert-snakeoil.pem
systemctl {} dovecot"""
NEW_UNIT = "[Service]\nExecStartPre=test ! -e /run/broken\nExecStart=sleep infinity\n"


@pytest.fixture(scope="module")
def kind() -> type[SystemdCluster]:
    return SystemdCluster


@pytest.fixture(scope="module")
def users(built: SystemdCluster) -> Users:
    return Users(built)


@pytest.fixture
def lab(built: SystemdCluster, users: Users) -> Iterator[SystemdCluster]:
    """Undoes what an earlier test has left, also one that failed."""
    for node in built.nodes:
        built.switch_on(node)
    built.wait_settled()
    for service in built.services:
        built.zcsmgr(1, "cleanup", service)
    gather(built, built.wait_holder("mail"))
    built.mark()
    with audited(built):
        yield built
    users.use_both()


@pytest.fixture
def active(lab: SystemdCluster) -> int:
    return lab.wait_holder("mail")


@pytest.fixture
def config(lab: SystemdCluster) -> Iterator[str]:
    """The text of zcsmgr.conf, which is in force again afterwards."""
    text = lab.zcsmgr_conf()
    yield text
    edit(lab, text)
    lab.zcsmgr(1, "reload")


def edit(lab: SystemdCluster, text: str) -> None:
    for node in lab.nodes:
        lab.put(node, CONFIG, text)


def states(lab: SystemdCluster, node: int, units: tuple[str, ...] = UNITS) -> list[str]:
    return lab.exec(node, "systemctl", "is-active", *units, check=False).stdout.split()


def test_check_accepts_the_examples(lab: SystemdCluster, active: int) -> None:
    """The nodes have an RTC only if this machine has one."""
    lines = lab.zcsmgr(active, "check", "--all", check=False).stdout.splitlines()
    assert any(f"{NAMES[2 - active]}: postgresql/address: " in line for line in lines)
    assert [line for line in lines if line.startswith(("WARNING", "ERROR")) and "clock: " not in line] == []


def test_packages_are_upgraded_on_the_standby_which_then_takes_the_services(
        lab: SystemdCluster, users: Users, active: int, passive: int) -> None:
    before = invocations(lab, active, *UNITS)
    lab.upgrade(passive, *PACKAGES)
    users.use_both()
    assert invocations(lab, active, *UNITS) == before
    assert_undisturbed(lab, active)

    gather(lab, passive)
    assert_undisturbed(lab, passive)


def test_packages_are_upgraded_on_the_active_node(lab: SystemdCluster, active: int) -> None:
    before = invocations(lab, active, *UNITS)
    lab.upgrade(active, *PACKAGES)

    def is_running() -> bool:
        return (states(lab, active) == ["active"] * len(UNITS) and
                all(lab.service(active, name)["users"]["state"] == "served" for name in lab.services))
    lab.until("the services run again", is_running, 120, 0.25)
    assert not set(before) & set(invocations(lab, active, *UNITS))
    programs = lab.shell(active, "readlink /proc/[0-9]*/exe || true").splitlines()
    assert "/usr/lib/postgresql/15/bin/postgres" in programs
    assert [program for program in programs if program.endswith("(deleted)")] == []
    assert_undisturbed(lab, active)


def test_a_certificate_hook_reloads_on_both_nodes(lab: SystemdCluster, users: Users, active: int,
                                                  passive: int) -> None:
    def postfix_reloads() -> int:
        return lab.exec(active, "journalctl", "--unit", POSTFIX).stdout.count("reload -- version")

    before = postfix_reloads()
    for node in lab.nodes:
        lab.shell(node, RENEW.format(f"try-reload-or-restart {POSTFIX}"))
    lab.until("Postfix reloads", lambda: postfix_reloads() > before)
    renewed = lab.shell(active, "cat /etc/ssl/certs/ssl-cert-snakeoil.pem")
    lab.until("the new certificate is in use", lambda: users.certificate() == renewed, 30, 0.5)
    assert states(lab, passive) == ["inactive"] * len(UNITS)
    assert_undisturbed(lab, active)


@pytest.mark.parametrize("event", ["reboot", "crash"])
def test_a_certificate_hook_restarts_on_both_nodes_and_later_the_active_node_goes(
        lab: SystemdCluster, users: Users, active: int, passive: int, event: str) -> None:
    for node in lab.nodes:
        lab.shell(node, RENEW.format("restart postfix"))
    lab.until("the leftovers are reported", lambda: len(lab.news(passive, "LEFTOVER_RUNNING")) >= 2, 30, 0.5)
    users.use_mail()
    assert_undisturbed(lab, active)

    leftovers = invocations(lab, passive, POSTFIX, DOVECOT)
    # Or Dovecot's lock file may survive a crash, and block the mailbox for two minutes.
    lab.exec(active, "sync", "--file-system", MAIL.directory)
    getattr(lab, event)(active)
    for service in lab.services:
        lab.wait_active(passive, service, 120)
    assert not set(leftovers) & set(invocations(lab, passive, POSTFIX, DOVECOT))
    assert users.certificate() == lab.shell(passive, "cat /etc/ssl/certs/ssl-cert-snakeoil.pem")


def test_the_active_node_reboots(lab: SystemdCluster, users: Users, active: int, passive: int) -> None:
    lab.reboot(active)
    for service in lab.services:
        lab.wait_active(passive, service)
    users.use_both()
    assert "database system was shut down at" in lab.shell(
        passive, "grep 'database system was' /var/log/postgresql/postgresql-15-main.log | tail -n 1")

    lab.wait_back(active)
    assert states(lab, active) == ["inactive"] * len(UNITS)
    assert_undisturbed(lab, passive)


def test_corosync_is_upgraded_and_zcsmgr_restarted_under_running_services(lab: SystemdCluster,
                                                                          active: int) -> None:
    before = invocations(lab, active, *UNITS)
    lab.upgrade(active, "corosync")
    lab.wait_settled()
    lab.shell(active, "systemctl restart zcsmgr")
    lab.wait_back(active)
    for service in lab.services:
        lab.wait_active(active, service)
    assert invocations(lab, active, *UNITS) == before
    assert_undisturbed(lab, active)


def test_a_refused_change_does_not_take_effect_at_a_restart_of_the_daemons(
        lab: SystemdCluster, users: Users, config: str, active: int, passive: int) -> None:
    before = invocations(lab, active, *UNITS)
    edit(lab, config.replace(DATABASE.address, "172.17.18.199"))
    assert lab.zcsmgr(active, "reload", check=False).returncode == 1
    for node in (passive, active):
        lab.shell(node, "systemctl restart zcsmgr")
        lab.wait_back(node)
    for service in lab.services:
        lab.wait_active(active, service)
    lab.until("status says that the file is not in force",
              lambda: lab.is_told(active, "differs from the configuration in force"))
    users.use_both()
    assert invocations(lab, active, *UNITS) == before
    assert "172.17.18.199" not in lab.shell(active, "ip address")
    assert_undisturbed(lab, active)


def test_a_new_optional_unit_is_added_breaks_and_is_removed(lab: SystemdCluster, users: Users, config: str,
                                                            active: int) -> None:
    def wait_for(state: str) -> None:
        lab.until(f"the unit is {state}", lambda: states(lab, active, ("report.service",)) == [state], 60)

    before = invocations(lab, active, *UNITS)
    for node in lab.nodes:
        lab.put(node, "/etc/systemd/system/report.service", NEW_UNIT)
    edit(lab, config.replace("\n    );", ',\n{ type = "systemd"; name = "report"; unit = "report.service"; '
                             "optional = true; } );", 1))
    lab.zcsmgr(active, "reload")
    wait_for("active")
    lab.until("zcsmgr has started it", lambda: lab.service(active, "mail")["resources"][-1]["state"] == "up")

    lab.shell(active, "touch /run/broken; systemctl kill --signal KILL report")
    lab.until("a restart fails", lambda: lab.news(active, "OPTIONAL_FAILED_AGAIN"), 60, 0.25)
    users.use_mail()
    lab.shell(active, "rm /run/broken; zcsmgr cleanup mail")
    wait_for("active")

    edit(lab, config)
    lab.zcsmgr(active, "reload")
    wait_for("inactive")
    assert invocations(lab, active, *UNITS) == before


def test_a_hung_postgresql_is_noticed_and_restarted(lab: SystemdCluster, config: str, active: int) -> None:
    """With the example's check, and shorter times."""
    unit = f'unit = "{POSTGRESQL}";'
    times = " monitor_interval = 1; monitor_timeout = 5; fall = 1; stop_timeout = 20;"
    edit(lab, config.replace(unit, unit + times))
    lab.zcsmgr(active, "reload")
    mail = invocations(lab, active, POSTFIX, DOVECOT)
    hung = invocations(lab, active, POSTGRESQL)
    lab.exec(active, "systemctl", "kill", "--signal", "STOP", POSTGRESQL)

    lab.until("the failure is noticed", lambda: lab.news(active, "RESOURCE_FAILED"), 90, 0.25)
    assert lab.service(active, DATABASE.name)["users"]["state"] != "served"
    lab.until("it is served again", lambda: lab.service(active, DATABASE.name)["users"]["state"] == "served",
              180, 0.25)
    assert invocations(lab, active, POSTGRESQL) != hung
    assert invocations(lab, active, POSTFIX, DOVECOT) == mail


def test_a_node_without_a_needed_unit_is_not_eligible(lab: SystemdCluster, config: str, active: int,
                                                      passive: int) -> None:
    for node in lab.nodes:
        lab.put(node, "/etc/systemd/system/directory.service", "[Service]\nExecStart=sleep infinity\n")
    lab.shell(active, "systemctl start directory")
    edit(lab, config.replace('name = "mail";', 'name = "mail"; needs = [ "directory.service" ];', 1))
    lab.zcsmgr(active, "reload")
    lab.wait_why(active, "WHY_NEEDS", "mail")
    assert lab.zcsmgr(active, "move", "mail", NAMES[passive - 1], check=False).returncode == 1
    assert lab.service(active, "mail")["holder"] == NAMES[active - 1]

    follow(lab, passive, await_advice(lab, active, "needed unit"))
    lab.until("the standby is eligible", lambda: not {"WHY_NEEDS", "WHY_NEEDS_UNKNOWN"} & set(
        lab.why(active, "mail")))
    lab.zcsmgr(active, "move", "mail", NAMES[passive - 1])
    lab.wait_active(passive, "mail")


@pytest.mark.parametrize("unit, problem", [("corosync", "not connected to corosync"),
                                           ("corosync-qdevice", "corosync-qdevice is not running")])
def test_a_stopped_unit_is_started_as_the_status_advises(lab, active, passive, unit, problem):
    lab.shell(passive, f"systemctl stop {unit}")
    follow(lab, passive, await_advice(lab, passive, problem))
    lab.wait_settled()
    lab.until("the problem is gone", lambda: problem not in "".join(lines(lab, passive)))
    assert_undisturbed(lab, active)


def test_a_disabled_quorum_device_is_enabled_as_check_advises(lab, active, passive):
    lab.shell(passive, "systemctl disable --now corosync-qdevice")
    follow_finding(lab, passive, "corosync-qdevice is not running")
    assert lab.shell(passive, "systemctl is-enabled corosync-qdevice") == "enabled\n"
    assert_undisturbed(lab, active)


@pytest.mark.parametrize("role", ["standby", "active"])
def test_a_hung_corosync_is_restarted_as_the_status_advises(lab, active, passive, role):
    """The peer fences the node unless its Corosync is back within corosync_grace. `systemctl restart`
    would take longer: the unit's ExecStop waits for the hung Corosync."""
    node = active if role == "active" else passive
    before = invocations(lab, active, *UNITS)
    lab.kill(node, "corosync", signal.SIGSTOP)
    follow(lab, node, await_advice(lab, node, "corosync is hung"))
    lab.wait_back(node)
    assert invocations(lab, active, *UNITS) == before
    assert_undisturbed(lab, active)
