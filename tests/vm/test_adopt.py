# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup --adopt` in its three ways, while mail arrives."""

import json
import time

import pytest

from support.lab.stage import audited, counted
from support.vm.bare import ADOPT, PLAIN_SERVER, Session, bare_machines
from support.vm.machines import VIP

# A part of Zimbra that stops last and starts first, and lists every file then. zcsmgr removes pid files.
INVENTORY = r"""#!/bin/sh
[ $1 != status ] || exit 0
echo $1 >>/var/tmp/calls
cd /opt/zimbra && /usr/local/bin/find-as-root . -type f ! -name '*.pid' ! -name mysql.server.lock \
    -printf '%p %U:%G %m %n %s\n' ! -name sparse -exec md5sum {} + | sort >/var/tmp/at-$1
"""
FAIL_ON_DRBD = "[ $1 = start -a -e /var/tmp/fail-on-drbd ] && grep -q ^/dev/drbd /proc/mounts && exit 1"
SPECIAL_FILES = """
    cd /opt/zimbra; truncate -s 200M data/sparse; ln conf/main.cf store/hard-link
    cp /bin/true bin/capable; setcap cap_net_bind_service=ep bin/capable"""

# Zimbra's tools for MariaDB, its default of not syncing, and a second volume on the node's own disk.
MARIADB = """
    cd /opt/zimbra; mkdir -p common/bin common/sbin /srv/store2; chown zimbra conf conf/my.cnf
    ln -s /usr/bin/mariadb common/bin/mysql; ln -s /usr/sbin/mariadbd common/sbin/mysqld
    echo 'zmsetvars() { export zimbra_server_hostname=zcs-ha.got.com mysql_mycnf=/opt/zimbra/conf/my.cnf \
        mysql_socket=/opt/zimbra/data/tmp/mysql/mysql.sock \\
        zimbra_mysql_{user,password}=zimbra; }' >bin/zmshutil
    echo 'innodb_flush_log_at_trx_commit = 0' >>conf/my.cnf"""
SCHEMA = """
    SET GLOBAL innodb_flush_log_at_trx_commit = 0;
    GRANT ALL ON *.* TO zimbra@localhost IDENTIFIED BY 'zimbra';
    CREATE TABLE zimbra.volume (type INT, name TEXT, path TEXT);
    INSERT INTO zimbra.volume VALUES (1, 'message1', 'store'), (1, 'message2', '/srv/store2')"""


@pytest.fixture
def built():
    with bare_machines() as lab:
        lab.make_volume_group(1, 2)
        yield lab


def install(lab, mkfs=""):
    lab.install_single_server(mkfs)
    lab.put(1, "/opt/zimbra/libexec/zminventoryctl", INVENTORY)
    lab.shell(1, SPECIAL_FILES + "; chmod +x libexec/zminventoryctl; sed -i '1i inventory' conf/services")
    for node in lab.nodes:
        lab.shell(node, "install -m 4755 /usr/bin/find /usr/local/bin/find-as-root; sync")


def sql(lab, node, statement):
    return lab.exec(node, "mariadb", "--socket=/opt/zimbra/data/tmp/mysql/mysql.sock", "--skip-column-names",
                    f"--execute={statement}").stdout.strip()


def assert_durable_and_held(lab, active):
    findings = json.loads(lab.shell(active, "zcsmgr check --json || [ $? = 1 ]"))  # 1: warnings
    assert any(one["text"] == "MariaDB syncs each commit" for one in findings), findings
    assert [one for one in findings if one.get("risk") == "durability"] == []
    assert sql(lab, active, "SELECT @@innodb_flush_log_at_trx_commit") == "1"
    for node in lab.nodes:
        selections = lab.shell(node, "dpkg --get-selections 'zimbra-*'").split()
        assert "zimbra-core" in selections and set(selections[1::2]) == {"hold"}


def assert_files_equal(lab, stopped_on, started_on):
    before = lab.shell(stopped_on, "cat /var/tmp/at-stop").splitlines()
    assert any("/store/inbox" in line for line in before)
    assert lab.shell(started_on, "cat /var/tmp/at-start").splitlines() == before
    assert "cap_net_bind_service" in lab.shell(started_on, "getcap /opt/zimbra/bin/capable")
    assert lab.shell(started_on, "stat -c %b /opt/zimbra/data/sparse") == "0\n"


def move_to_peer(lab):
    lab.wait_sync(seconds=300)
    lab.zcsmgr(1, "move", "zimbra", "braavos", timeout=600)
    assert_files_equal(lab, 1, 2)


def test_a_logical_volume_is_adopted_after_a_failed_attempt_and_released_again(built):
    install(built, "mkfs.ext4 -q")
    command = f"{ADOPT} --volume-group vg0"
    before = built.shell(1, PLAIN_SERVER)
    with audited(built), counted(built, "adoption in place", built.MAILS_A_SECOND) as mail:
        built.shell(1, f"mkdir -p /etc/network; echo 'address {VIP}/24' >/etc/network/interfaces")
        answer = json.loads(Session(built, VIP,
                                    f"cd /opt/zimbra; {command} --json 2>/dev/null; exit").finish(1))
        assert [one["check"] for one in answer["obstacles"]] == ["boot-address", "session", "session"]

        built.shell(1, "rm /etc/network/interfaces; touch /var/tmp/fail-on-drbd\n"
                    f"sed -i '2i {FAIL_ON_DRBD}' /opt/zimbra/libexec/zmldapctl")
        assert "running without DRBD again" in built.type(command).finish(2)
        assert built.shell(1, PLAIN_SERVER) == before
        mail.flows()

        built.shell(1, "rm /var/tmp/fail-on-drbd /var/tmp/calls")
        built.type(command).finish()
        assert built.shell(1, "cat /var/tmp/calls").split() == ["stop", "start"]
        assert "noatime" in built.shell(1, "findmnt /dev/drbd0")
        assert_files_equal(built, 1, 1)
        move_to_peer(built)
        mail.flows()

        built.type("zcsmgr setup braavos --undo --yes").finish()
        assert_files_equal(built, 2, 1)
        assert built.shell(1, PLAIN_SERVER) == before


def test_a_directory_is_adopted_by_copy_even_if_the_terminal_closes(built):
    install(built)
    command = f"{ADOPT} --volume-group vg0 --size 400M"
    built.shell(1, MARIADB)
    sql(built, 1, SCHEMA)
    obstacle, = json.loads(built.type(f"{command} --json 2>/dev/null").finish(1))["obstacles"]
    assert "message2 is in /srv/store2, which is not replicated" in obstacle["text"]
    sql(built, 1, "DELETE FROM zimbra.volume WHERE name = 'message2'")
    with audited(built), counted(built, "adoption by copy", built.MAILS_A_SECOND):
        session = built.type(command)
        session.wait_for("\n  astapor: zmcontrol stop")
        built.exec(1, "pkill", "-HUP", "-f", "setup/main.py")
        session.finish()
        assert built.shell(1, "cat /var/tmp/calls").split() == ["stop", "start"]
        assert_files_equal(built, 1, 1)
        assert_durable_and_held(built, 1)
        move_to_peer(built)
        assert_durable_and_held(built, 2)

        built.shell(2, "ip rule add ipproto tcp sport 143 to 172.17.18.191 blackhole")  # as a firewall
        assert "cannot be reached" in built.type("zcsmgr setup braavos --crash-test --yes").finish(2)
        assert built.service(1)["holder"] == "astapor"


class Terminal(Session):
    """Agrees to the plan and to the stop, after a pause. Declines the failover test."""
    SSH_OPTIONS = ("-tt",)
    STOP_ANSWER, PAUSE_S = "y", 61  # After a minute, setup repeats its checks.

    def reply(self, output):
        last = output.rpartition("\n")[2]
        if not last.endswith("[y/N] "):
            return super().reply(output)
        if "Stop Zimbra now?" not in last:
            return "y" if "plan?" in last else "n"
        time.sleep(self.PAUSE_S)
        return self.STOP_ANSWER


class DecliningTerminal(Terminal):
    STOP_ANSWER, PAUSE_S = "n", 0


def test_the_stop_waits_for_a_second_consent(built):
    install(built)
    command = f"{ADOPT.replace(' --yes', '')} --volume-group vg0 --size 400M"
    with audited(built), counted(built, "adoption with a late answer", built.MAILS_A_SECOND) as mail:
        output = DecliningTerminal(built, "172.17.18.191", command).finish(1)
        assert "for the last pass of the copy" in output and "The copy is kept" in " ".join(output.split())
        assert built.shell(1, "cat /var/tmp/calls 2>/dev/null || true") == ""
        mail.flows()

        output = Terminal(built, "172.17.18.191", command).finish()
        assert "Copying the latest changes" in output.rpartition("Stop Zimbra now?")[2]
        assert built.shell(1, "cat /var/tmp/calls").split() == ["stop", "start"]
        assert_files_equal(built, 1, 1)
        move_to_peer(built)


def test_xfs_with_external_metadata_is_adopted_in_spite_of_power_cuts(built):
    install(built, "mkfs.xfs -q")
    built.shell(1, "lvcreate -L 4M -n meta vg0")
    command = f"{ADOPT} --volume-group vg0 --meta-disk /dev/vg0/meta"
    with audited(built), counted(built, "adoption with power cuts", built.MAILS_A_SECOND):
        for line in ("zmcontrol stop", "drbdadm up", "systemctl start zcsmgr",
                     "systemctl enable --now zcsmgr\n"):
            session = built.type(command)
            session.wait_for(f"\n  astapor: {line}")
            built.power_cycle(1)
            session.abandon()
        built.type(command).finish()
        move_to_peer(built)
        built.type("zcsmgr grow zimbra --to 500M --yes").finish()
        assert int(built.shell(2, "df -m --output=size /opt/zimbra").split()[1]) > 400
