# SPDX-License-Identifier: GPL-2.0-or-later
"""Under systemd, a stalled journald or a full /var/log costs log lines and nothing else. The nodes have
the logging of conf/corosync.conf and of the drop-ins in init/.

Postfix itself blocks in syslog(), so the pair runs only the example for PostgreSQL. The quorum device's
heuristic looks for the mail's disk. It therefore fails, and corosync-qdevice logs that, on both nodes."""

import contextlib
import time
from collections.abc import Callable, Iterator

import pytest

from support.lab import shipped
from support.lab.by_hand import ssh_to, type_on
from support.lab.cluster import write
from support.lab.log_faults import full_var_log, reported_log, stalled_logger
from support.lab.stage import audited
from support.lab.systemd_cluster import DATABASE, MAIL, SystemdCluster, is_debian_12
from support.lab.users import Users
from support.waiting import until

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, which the examples are for")

Fault = Callable[[SystemdCluster, int], contextlib.AbstractContextManager[None]]
BOOT = """cp -a /var/log /tmp/log
mount -t tmpfs -o size=64M,mode=755 tmpfs /var/log
cp -a /tmp/log/. /var/log
"""
COROSYNC = "/etc/corosync/corosync.conf"
RELOADED = "Config reload requested"
# A node that has lost its lease has self-fenced by then.
RESET_S = shipped.LEASE_S + 5


class SmallLogDisk(SystemdCluster):
    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        write(self.node_path(node, "boot.local"), BOOT)


def stalled_journald(lab: SystemdCluster, node: int) -> contextlib.AbstractContextManager[None]:
    """As on a hung /var/log. journald also is the reader of /dev/log."""
    return stalled_logger(lab, node, "systemd-journald")


FAULTS = pytest.mark.parametrize("fault", [stalled_journald, full_var_log])


@pytest.fixture(scope="module")
def kind() -> type[SmallLogDisk]:
    return SmallLogDisk


@pytest.fixture(scope="module")
def users(built: SystemdCluster) -> Users:
    built.wait_holder(MAIL.name, 120)
    built.zcsmgr(1, "stop", MAIL.name)
    return Users(built)


@pytest.fixture
def lab(built: SystemdCluster, users: Users) -> Iterator[SystemdCluster]:
    for node in built.nodes:
        built.switch_on(node)
    built.wait_settled(120)
    built.wait_sync(DATABASE.name)
    built.mark()
    with audited(built):
        yield built
    users.use_database()


def boots(lab: SystemdCluster) -> list[int]:
    return [lab.init_pid(node) for node in lab.nodes]


def reloads(lab: SystemdCluster, node: int) -> int:
    return lab.exec(node, "journalctl", "-u", "corosync").stdout.count(RELOADED)


def server(lab: SystemdCluster, node: int) -> str:
    return lab.exec(node, "head", "-n", "1", f"{DATABASE.directory}/15/main/postmaster.pid").stdout


@FAULTS
def test_the_service_runs_and_moves(lab: SystemdCluster, users: Users, fault: Fault) -> None:
    active = lab.wait_holder(DATABASE.name)
    before = boots(lab), server(lab, active)
    with fault(lab, 1), fault(lab, 2):
        for node in lab.nodes:
            lab.exec(node, "systemctl", "restart", "zcsmgr")
            lab.wait_back(node)
        users.use_database()
        assert (boots(lab), server(lab, active)) == before

        lab.zcsmgr(active, "move", DATABASE.name)
        lab.wait_active(3 - active, DATABASE.name)
        users.use_database()
    assert boots(lab) == before[0]


@FAULTS
def test_the_active_node_outlives_the_standby(lab: SystemdCluster, users: Users, fault: Fault) -> None:
    active = lab.wait_holder(DATABASE.name)
    before = lab.init_pid(active), server(lab, active)
    with fault(lab, active):
        lab.crash(3 - active)
        end = time.monotonic() + RESET_S
        while time.monotonic() < end:
            users.use_database()
            time.sleep(1)
        assert (lab.init_pid(active), server(lab, active)) == before


def test_the_standby_takes_over_while_journald_is_stalled(lab: SystemdCluster, users: Users) -> None:
    def failed_heuristics() -> int:
        return lab.exec(standby, "journalctl", "-u", "corosync-qdevice").stdout.count("holder finished")

    standby = 3 - lab.wait_holder(DATABASE.name)
    before = failed_heuristics()
    with stalled_journald(lab, standby):
        lab.crash(3 - standby)
        lab.wait_active(standby, DATABASE.name, 90)
        users.use_database()
        assert "the quorum device votes" in lab.zcsmgr(standby, "status", check=False).stdout
    until("the journal has the lines of corosync-qdevice", lambda: failed_heuristics() > before, pause=1)


def test_corosyncs_lines_reach_the_journal_and_the_report_after_a_stall(lab: SystemdCluster) -> None:
    """Each reload logs several lines."""
    before = reloads(lab, 1)
    with stalled_journald(lab, 1):
        lab.shell(1, "for i in $(seq 100); do corosync-cfgtool -R >/dev/null; done")
    until("the journal has each line once", lambda: reloads(lab, 1) == before + 100, pause=1)
    assert RELOADED in reported_log(lab, 1)


def test_a_running_pair_leaves_syslog_as_the_manual_says(lab: SystemdCluster) -> None:
    def has_note() -> bool:
        return "Corosync logs to syslog" in lab.zcsmgr(1, "check", check=False).stdout

    active = lab.wait_holder(DATABASE.name)
    before = boots(lab), server(lab, active)
    former = lab.corosync_conf().partition("\nlogging {")[0] + "\nlogging {\n\tto_syslog: yes\n}\n"
    for node in lab.nodes:
        lab.put(node, COROSYNC, former)
        lab.exec(node, "systemctl", "restart", "corosync")
        lab.wait_back(node)
        lab.wait_settled(120)
    assert has_note()

    lab.put(1, COROSYNC, lab.corosync_conf())
    with ssh_to(lab, 2):
        type_on(lab, 1, "zcsmgr copy-config --apply --yes", timeout=300)
    assert not has_note()
    assert (boots(lab), server(lab, active)) == before

    logged = reloads(lab, 2)
    with stalled_journald(lab, 2):
        lab.shell(2, "for i in $(seq 100); do corosync-cfgtool -R >/dev/null; done")
    until("the journal has each line once", lambda: reloads(lab, 2) == logged + 100, pause=1)
