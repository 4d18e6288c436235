# SPDX-License-Identifier: GPL-2.0-or-later
"""The driver repairs the settings with which Zimbra loses data, and shows what it cannot repair.
test_durability.py and test_sync_faults.py count the mail."""

import json
import time

import pytest

from support.lab.cgroups import read
from support.zimbra.unsynced import (DEFAULTS, FLUSH, MY_CNF, PATIENCE_S, SETTINGS, SQL, TUNING, complaint,
                                     in_force, maintenance, make, make_for_next_start, ready_to_fail_over,
                                     repairs, unrepairable_my_cnf, wait_fine, wait_repaired, wait_shown)
from support.zimbra.zimbra_cluster import ZimbraCluster

LAB = {"mode": "fencing"}
IDLE_S = 7  # several of the monitor's questions to MariaDB, and a health check
BLOB_FSYNC = "debug_disable_message_store_fsync"


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture
def lab(built):
    built.wait_active(1, seconds=PATIENCE_S)
    built.wait_sync()
    wait_fine(built, 1)
    built.mark()
    built.clear_events()
    return built


def servers(lab):
    pids = [lab.pids(1, name) for name in ("slapd", "mysqld", "master")]
    assert all(pids)
    return pids, lab.exec(1, "cat", "/opt/zimbra/log/zmmailboxd_java.pid").stdout


def test_the_first_start_has_repaired_zimbras_defaults(lab):
    events = lab.history(1)
    active = [event["code"] for event in events].index("ACTIVE")
    repaired = "\n".join(event["text"] for event in events[:active] if event["code"] == "SETTING_REPAIRED")
    for name in "my_cnf", "ldap_nosync", "ldap_flags", "ldap_key":
        assert SETTINGS[name].logged in repaired
    assert SETTINGS["set_global"].logged not in repaired, "MariaDB has never run unsynced"
    assert in_force(lab, 1) == []
    assert SETTINGS["my_cnf"].logged in " ".join(lab.zcsmgr(1, "history").stdout.split())


def test_an_idle_monitor_starts_no_process(lab):
    def work_of_children():
        """The page faults of the children that have ended."""
        stats = [read(f"/proc/{pid}/stat") for pid in lab.pids(1, "zcsmgr-resource")]
        return [stat.rpartition(")")[2].split()[8] for stat in stats]

    def questions():
        return int(lab.as_zimbra(1, f"{SQL} \"SHOW GLOBAL STATUS LIKE 'Com_commit'\"").stdout.split()[1])

    before, asked = work_of_children(), questions()
    time.sleep(IDLE_S)
    assert before and work_of_children() == before
    assert questions() > asked


def test_a_move_with_unchanged_settings_runs_no_script(lab):
    for node, name in (2, "braavos"), (1, "astapor"):
        lab.zcsmgr(1, "move", "zimbra", name, timeout=PATIENCE_S)
        wait_fine(lab, node)
        events = lab.events(node)
        begin = lab.events(node, "call", "zmclamdctl")[0].time
        assert [one.name for one in events if one.kind == "jvm" and one.time < begin] == \
            ["version", "zmlocalconfig"], "only the settings for clamd's script are read"
        assert not lab.events(node, "call", "mysql")
        lab.clear_events()
        lab.wait_sync()


@pytest.mark.parametrize("name", SETTINGS)
def test_a_setting_that_is_changed_later_is_repaired_without_a_restart(lab, name):
    before = servers(lab)
    make(lab, 1, name)
    wait_repaired(lab, 1, name)
    assert servers(lab) == before


def test_a_change_of_an_included_file_is_repaired(lab):
    lab.as_zimbra(1, f"mkdir -p $(dirname {TUNING}); : >{TUNING}; echo '!include {TUNING}' >>{MY_CNF}")
    lab.wait_event(1, "call", "mysql")
    wait_fine(lab, 1)
    lab.as_zimbra(1, f"printf '[mysqld]\\n{FLUSH}=2\\n' >{TUNING}")
    wait_repaired(lab, 1, "include")


def test_a_server_that_is_restarted_with_a_wrong_option_is_repaired(lab):
    lab.as_zimbra(1, f"mysql.server stop; setsid -f mysqld --defaults-file={MY_CNF} --{FLUSH}=0 &>/dev/null")
    lab.until("MariaDB is repaired", lambda: SETTINGS["set_global"].logged in repairs(lab, 1), PATIENCE_S)
    assert in_force(lab, 1) == [] and not lab.news(1, "STOPPING")


def test_the_files_are_repaired_before_the_servers_read_them(lab):
    names = [name for name, setting in SETTINGS.items() if setting.stopped]
    make_for_next_start(lab, 1, *names)
    lab.clear_events()
    lab.zcsmgr(1, "start", "zimbra", timeout=PATIENCE_S)
    events = lab.news(1, "SETTING_REPAIRED")
    assert all(SETTINGS[name].logged in repairs(lab, 1) for name in names)
    assert events[-1]["time"] < lab.events(1, "launch")[0].time
    assert in_force(lab, 1) == [] and complaint(lab, 1) == ""


def test_maintenance_pauses_the_repairs_but_shows_the_danger(lab):
    with maintenance(lab):
        make(lab, 1, *DEFAULTS)
        wait_shown(lab, "zcsmgr repairs that when maintenance ends")
        lab.kill(1, "zcsmgrd")
        lab.wait_back(1)
        lab.wait_active(1)
        wait_shown(lab, "zcsmgr repairs that when maintenance ends")
        assert in_force(lab, 1, *DEFAULTS) == list(DEFAULTS) and repairs(lab, 1) == ""
    wait_repaired(lab, 1, *DEFAULTS)


def test_an_adoption_is_done_only_when_zimbra_syncs(lab):
    before = servers(lab)
    lab.exec(1, "touch", "/run/lab/no-restart")
    try:
        lab.kill(1, "zcsmgrd")
        lab.kill(1, "zcsmgr-resource")  # its monitors
        make(lab, 1, *DEFAULTS, "ldap_key")
    finally:
        lab.exec(1, "rm", "/run/lab/no-restart")
    lab.wait_back(1)
    lab.wait_active(1)
    assert in_force(lab, 1) == []
    codes = [event["code"] for event in lab.news(1)]
    assert "SETTING_REPAIRED" in codes and "SETTING_REPAIRED" not in codes[codes.index("PROBED_UP"):]
    assert servers(lab) == before


def test_a_failed_repair_is_shown_and_retried_and_prevents_no_failover(lab):
    with unrepairable_my_cnf(lab, 1):
        wait_shown(lab, f"cannot change {MY_CNF}; set {FLUSH} = 1 there by hand")
        lab.crash(ready_to_fail_over(lab))
        lab.wait_active(2, seconds=PATIENCE_S)
        assert in_force(lab, 2, "my_cnf", "set_global") == ["my_cnf"]
        assert f"cannot change {MY_CNF}" in complaint(lab, 2)
        ready_to_fail_over(lab)
        lab.zcsmgr(2, "move", "zimbra", "astapor", timeout=PATIENCE_S)
    wait_repaired(lab, 1, "my_cnf")


def test_a_repair_that_hangs_is_shown(lab):
    with lab.knob("hold-zmlocalconfig"):
        make(lab, 1, "set_global")
        wait_shown(lab, "still checking whether Zimbra syncs")
    wait_repaired(lab, 1, "set_global")


def test_a_mailboxd_that_has_started_unsynced_is_shown_until_its_restart(lab):
    """As after a migration, for which the key was set, and reset without a restart."""
    with maintenance(lab):
        make(lab, 1, "blob_fsync")
        wait_shown(lab, BLOB_FSYNC)
        lab.as_zimbra(1, f"zmmailboxdctl restart norewrite && zmlocalconfig -e {BLOB_FSYNC}=false")
        wait_shown(lab, "mailboxd may have started with its syncs off")
    before = servers(lab)
    assert "`zmmailboxdctl restart`" in lab.zcsmgr(1, "check", check=False, timeout=PATIENCE_S).stdout
    assert servers(lab) == before
    lab.as_zimbra(1, "zmmailboxdctl restart")
    wait_fine(lab, 1)
    assert "mailboxd" not in lab.zcsmgr(1, "check", check=False, timeout=PATIENCE_S).stdout


def test_a_mariadb_that_has_started_with_nosync_is_shown_until_its_restart(lab):
    with maintenance(lab):
        make(lab, 1, "flush_method")
        lab.as_zimbra(1, "mysql.server restart")
        wait_shown(lab, "MariaDB has started with its syncs off")
    before = servers(lab)
    assert "`zmcontrol restart`" in lab.zcsmgr(1, "check", check=False, timeout=PATIENCE_S).stdout
    lab.until("my.cnf is repaired", lambda: SETTINGS["flush_method"].logged in repairs(lab, 1), PATIENCE_S)
    assert servers(lab) == before and "MariaDB has started" in complaint(lab, 1)
    lab.as_zimbra(1, "zmcontrol restart")
    wait_fine(lab, 1)
    assert in_force(lab, 1) == []
    assert "MariaDB" not in lab.zcsmgr(1, "check", check=False, timeout=PATIENCE_S).stdout


def test_a_volume_that_compresses_is_shown_until_its_advice_is_followed(lab):
    lab.as_zimbra(1, "zmvolume -e -id 1 -c true")
    wait_shown(lab, "compresses mail")
    findings = json.loads(lab.zcsmgr(1, "--json", "check", check=False, timeout=PATIENCE_S).stdout)
    lab.as_zimbra(1, next(one["text"] for one in findings if "compresses mail" in one["text"]).split("`")[1])
    wait_fine(lab, 1)


def test_a_password_with_xml_entities_is_understood(lab):
    def set_password(new):
        lab.as_zimbra(1, f"mysql -e \"SET PASSWORD = PASSWORD('{new}')\"; "
                         f"zmlocalconfig -e 'zimbra_mysql_password={new}'")

    set_password("a&lt;<b>")
    try:
        lab.as_zimbra(1, f"mysql -e 'SET GLOBAL {FLUSH} = 0'")
        lab.until("it is repaired", lambda: SETTINGS["set_global"].logged in repairs(lab, 1), PATIENCE_S)
        wait_fine(lab, 1)
        lab.mark()
        lab.as_zimbra(1, f"mysql -e 'SET GLOBAL {FLUSH} = 0'")
        lab.until("it is repaired again", lambda: SETTINGS["set_global"].logged in repairs(lab, 1), 30)
    finally:
        set_password("lab-mysql-password")


@pytest.mark.parametrize("add, remove, named", [
    (f"{SQL} \"INSERT INTO zimbra.volume (type, name, path) VALUES (1, 'second', '/srv/outside')\"",
     f"{SQL} \"DELETE FROM zimbra.volume WHERE name = 'second'\"", "Volume second is in /srv/outside"),
    ("ln -s /srv/outside /opt/zimbra/store/7", "rm /opt/zimbra/store/7", "(7) is in /srv/outside"),
    ("mv /opt/zimbra/index{,.old}; ln -s /srv/outside /opt/zimbra/index",
     "rm /opt/zimbra/index; mv /opt/zimbra/index{.old,}", "index directory is in /srv/outside"),
    ("mount -t tmpfs local /opt/zimbra/index", "umount /opt/zimbra/index", "is in /opt/zimbra/index"),
], ids=["volume", "part", "link", "mount"])
def test_data_outside_the_replica_is_shown_within_seconds_and_refuses_a_move(lab, add, remove, named):
    lab.exec(1, "install", "-d", "-o", "zimbra", "/srv/outside")
    lab.exec(1, "bash", "-ec", add)
    try:
        wait_shown(lab, f"{named}, which is not replicated")
        refused = lab.zcsmgr(2, "move", "zimbra", check=False)
        assert refused.returncode == 1 and "not replicated" in " ".join(refused.stderr.split())
    finally:
        lab.exec(1, "bash", "-ec", remove)
    wait_fine(lab, 1)
    assert lab.service(2)["failover"]["ready"] and not lab.news(1, "STOPPING")
