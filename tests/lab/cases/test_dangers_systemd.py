# SPDX-License-Identifier: GPL-2.0-or-later
"""The status follows the settings of the examples' servers while they run, without a `zcsmgr check`."""

from collections.abc import Iterator

import pytest

from support.lab.dangers import wait_idle, wait_ok, wait_shown
from support.lab.systemd_cluster import DATABASE, DOVECOT, MAIL, SystemdCluster, is_debian_12

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, which the examples are for")

SQL = "cd /; runuser -u postgres -- psql -Xq"
FAST = "/etc/postgresql/15/main/conf.d/fast.conf"
ACTIVE, STANDBY = 1, 2


@pytest.fixture(scope="module")
def kind() -> type[SystemdCluster]:
    return SystemdCluster


@pytest.fixture
def lab(built: SystemdCluster) -> Iterator[SystemdCluster]:
    for example in (MAIL, DATABASE):
        built.wait_holder(example.name, 120)
        built.wait_sync(example.name)
        built.zcsmgr(1, "move", example.name, "astapor")
    wait_ok(built)
    yield built
    assert built.violations() == []


@pytest.mark.parametrize("node, mistake, text, fix", [
    (ACTIVE, f"{SQL} -c 'ALTER SYSTEM SET fsync = off' -c 'SELECT pg_reload_conf()'", "fsync = off",
     f"{SQL} -c 'ALTER SYSTEM RESET fsync' -c 'SELECT pg_reload_conf()'"),
    (ACTIVE, f"echo 'full_page_writes = off' >{FAST}", "full_page_writes = off", f"rm {FAST}"),
    (ACTIVE, f"{SQL} -c 'ALTER ROLE ALL SET synchronous_commit = off' -c CHECKPOINT", "off for all roles",
     f"{SQL} -c 'ALTER ROLE ALL RESET synchronous_commit'"),
    (ACTIVE, f"install -d -o postgres /srv/local; {SQL} -c \"CREATE TABLESPACE x LOCATION '/srv/local'\"",
     "tablespace x is in /srv/local", f"{SQL} -c 'DROP TABLESPACE x'"),
    (ACTIVE, "mkdir -p /var/spool/fast; postconf queue_directory=/var/spool/fast",
     "Postfix's queue is in /var/spool/fast", "postconf -X queue_directory"),
    (STANDBY, "echo 'mail_fsync = never' >/etc/dovecot/conf.d/99-fast.conf", "mail_fsync = never",
     "rm /etc/dovecot/conf.d/99-fast.conf"),
    (STANDBY, f"systemctl enable {DOVECOT}", "mail/dovecot on braavos", f"systemctl disable {DOVECOT}"),
], ids=["alter-system", "conf.d", "role", "tablespace", "queue", "dovecot", "enabled"])
def test_a_mistake_and_its_fix_reach_the_status(lab: SystemdCluster, node: int, mistake: str, text: str,
                                                fix: str) -> None:
    wait_idle(lab, 3)  # or a check that is due anyway would find it
    lab.shell(node, mistake)
    wait_shown(lab, text)
    lab.shell(node, fix)
    wait_ok(lab)


def test_a_setting_of_the_standby_is_shown_once_the_server_runs_there(lab: SystemdCluster) -> None:
    lab.shell(STANDBY, f"echo 'fsync = off' >{FAST}")
    lab.zcsmgr(1, "move", DATABASE.name, "braavos")
    wait_shown(lab, "fsync = off")
    lab.shell(STANDBY, f"rm {FAST}; {SQL} -c 'SELECT pg_reload_conf()'")
    wait_ok(lab)


def test_running_servers_cause_no_checks(lab: SystemdCluster) -> None:
    """PostgreSQL opens its pid file every minute."""
    wait_idle(lab, 70)
