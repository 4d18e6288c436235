# SPDX-License-Identifier: GPL-2.0-or-later
"""What `zcsmgr check` finds about Zimbra's data on the full stand-in, what follows from that, and
whether the fixes that it names work."""

import contextlib
import json
import pathlib
import re

import pytest

from support.lab.cluster import SOURCE
from support.zimbra.unsynced import DEFAULTS, FLUSH, MY_CNF, maintenance, make, wait_fine
from support.zimbra.zimbra_cluster import ZimbraCluster

LAB = {"mode": "fencing"}
PATIENCE_S = 300


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture
def lab(built):
    built.wait_active(1, seconds=PATIENCE_S)
    built.wait_sync()
    built.mark()
    return built


def check(lab, level="error"):
    """The findings about Zimbra, asked for on the standby."""
    findings = json.loads(lab.zcsmgr(2, "--json", "check", check=False, timeout=PATIENCE_S).stdout)
    return [(one.get("risk"), one["text"]) for one in findings
            if one["object"] == "zimbra/zimbra" and one["finding"] == level]


def only(findings, risk):
    assert [found for found, _ in findings] == [risk], findings
    return findings[0][1]


def warnings(lab, node):
    """Those that stem from `check`."""
    return [line["text"] for line in lab.status(node)["attention"] if "zimbra/zimbra" in line["text"]]


def assert_clean(lab):
    wait_fine(lab, 1)
    assert check(lab) == check(lab, "warning") == []
    assert warnings(lab, 1) == warnings(lab, 2) == []
    assert lab.service(2)["failover"]["ready"]


def assert_moves_are_refused(lab, cause):
    for node in lab.nodes:
        assert not lab.service(node)["failover"]["ready"]
    for command in ("move", "zimbra"), ("standby", "astapor"), ("crash-test", "--yes"):
        refused = lab.zcsmgr(2, *command, check=False, timeout=PATIENCE_S)
        assert refused.returncode == 1 and cause in " ".join(refused.stderr.split())
    assert not lab.news(1, "STOPPING")


@pytest.fixture
def paused(lab):
    """The driver repairs nothing during the test."""
    with maintenance(lab):
        yield
    wait_fine(lab, 1)


@contextlib.contextmanager
def restored(lab, path):
    lab.exec(1, "cp", "-a", path, "/run/saved")
    try:
        yield
    finally:
        lab.exec(1, "sh", "-ec", f"rm -rf {path}; mv /run/saved {path}")


def test_zimbras_defaults_are_errors_and_the_fix_by_hand_needs_no_restart(lab):
    with maintenance(lab):
        make(lab, 1, *DEFAULTS, "ldap_key")
        (ldap_risk, ldap), (mariadb_risk, mariadb) = check(lab)
        assert ldap_risk == mariadb_risk == "durability"
        assert "olcDbNoSync: TRUE" in ldap and "olcDbEnvFlags: nometasync" in ldap
        assert f"{FLUSH} = 0" in mariadb and "except in maintenance mode" in mariadb
        for node in lab.nodes:
            assert len(warnings(lab, node)) == 2
            assert lab.zcsmgr(node, "status", check=False).returncode == 1
            assert lab.news(node, "DURABILITY_IN_DOUBT")

        servers = lab.pids(1, "slapd"), lab.pids(1, "mysqld")
        assert "ldap_db_envflags=writemap" in lab.enable_sync(1)
        assert check(lab) == []
    assert_clean(lab)
    assert all(servers) and (lab.pids(1, "slapd"), lab.pids(1, "mysqld")) == servers
    assert lab.enable_sync(1) == "OpenLDAP syncs each change\nMariaDB syncs each commit\n"


def test_a_finding_leaves_the_status_soon_after_its_repair(lab):
    with maintenance(lab):
        make(lab, 1, "set_global")
        assert only(check(lab), "durability") and warnings(lab, 2)
    lab.until("the finding is gone", lambda: warnings(lab, 1) == warnings(lab, 2) == [], 60, 0.5)


@pytest.mark.parametrize("edit, value", [
    (f"sed -i 's/^{FLUSH}.*/{FLUSH} = 0/' {MY_CNF}", 0),  # as after an upgrade
    (f"sed -i 's/^{FLUSH}.*/  innodb-flush-log-at-trx-commit=\"2\" # faster/; s/$/\\r/' {MY_CNF}", 2),
    (f"printf '[mariadb]\\nloose-{FLUSH}=2\\n[client]' >>{MY_CNF}", 2),
    (f"printf '[server]\\n{FLUSH}=0\\n' >/tmp/tuning.cnf; echo '!include /tmp/tuning.cnf' >>{MY_CNF}", 0),
], ids=["default", "crlf", "group", "include"])
@pytest.mark.usefixtures("paused")
def test_my_cnf_is_read_as_the_next_start_would_read_it(lab, edit, value):
    with restored(lab, MY_CNF):
        lab.as_zimbra(1, edit)
        text = only(check(lab), "durability")
        assert f"next start MariaDB will not sync each commit, so a failover loses acknowledged mail " \
               f"({FLUSH} = {value} in my.cnf)" in text
        lab.enable_sync(1)
        assert check(lab) == []


@pytest.mark.parametrize("change, named", [
    (f"mysql -e 'SET GLOBAL {FLUSH} = 2'", f"{FLUSH} = 2"),
    ("zmlocalconfig -e 'ldap_db_envflags=writemap nometasync'", "(ldap_db_envflags)"),
    ("zmlocalconfig -e debug_disable_message_store_fsync=true", "debug_disable_message_store_fsync"),
], ids=["mariadb", "zmconfigd", "mailboxd"])
@pytest.mark.usefixtures("paused")
def test_a_setting_that_was_changed_later_is_found(lab, change, named):
    lab.as_zimbra(1, change)
    text = only(check(lab), "durability")
    assert named in text
    lab.enable_sync(1)
    assert check(lab) == []


@pytest.mark.usefixtures("paused")
def test_a_flush_method_that_skips_syncs_is_found(lab):
    with restored(lab, MY_CNF):
        lab.as_zimbra(1, f"printf '[mysqld]\\ninnodb_flush_method = nosync\\n' >>{MY_CNF}")
        assert "innodb_flush_method = nosync" in only(check(lab), "durability")
    assert check(lab) == []


def test_a_volume_may_have_an_accent_in_its_path(lab):
    lab.as_zimbra(1, "mkdir /opt/zimbra/archivé; LC_ALL=C.UTF-8 mysql --default-character-set=utf8 -e \""
                     "UPDATE zimbra.volume SET path = '/opt/zimbra/archivé' WHERE type = 10\"")
    assert_clean(lab)


def test_a_server_that_cannot_be_asked_has_not_passed(lab):
    with restored(lab, "/opt/zimbra/conf/localconfig.xml"):
        lab.as_zimbra(1, "zmlocalconfig -e zimbra_mysql_password=wrong")
        assert {risk for risk, text in check(lab, "warning") if "could not be checked" in text} == \
            {"durability", "local-data"}
        assert len(warnings(lab, 2)) == 2


@pytest.mark.parametrize("name", ["index", "store/9", "data/postfix/spool/hold"])
def test_a_link_to_the_nodes_own_disk_is_an_error(lab, name):
    path = f"/opt/zimbra/{name}"
    lab.exec(1, "mkdir", "-p", path, "/srv/linked")
    with restored(lab, path):
        lab.exec(1, "sh", "-ec", f"rm -r {path}; ln -s /srv/linked {path}")
        assert "is in /srv/linked, which is not replicated" in only(check(lab), "local-data")
        assert_moves_are_refused(lab, "/srv/linked")
    assert_clean(lab)


def test_enabling_sync_again_touches_no_file(lab):
    changed = ("stat", "-c", "%i %z", "/opt/zimbra/conf/localconfig.xml", MY_CNF)
    before = lab.exec(1, *changed).stdout
    lab.enable_sync(1)
    assert lab.exec(1, *changed).stdout == before


def test_a_volume_on_the_nodes_own_disk_is_an_error_until_it_is_moved_as_the_manual_says(lab):
    lab.exec(1, "install", "-d", "-o", "zimbra", "/srv/store2")
    lab.as_zimbra(1, "zmvolume -a -n second -t primaryMessage -p /srv/store2")
    assert "Volume second is in /srv/store2, which is not replicated" in only(check(lab), "local-data")
    assert_moves_are_refused(lab, "Volume second")

    manual = pathlib.Path(SOURCE, "docs", "zimbra.md").read_text(encoding="utf-8")
    steps = re.search(r"    zcsmgr maintenance on.*?maintenance off zimbra", manual, re.S)[0]
    su = 'su() { runuser -u "$2" -- bash -lc "$4"; }\n'  # PAM does not know the lab's users
    lab.exec(1, "sh", "-ec", su + steps, timeout=PATIENCE_S)
    assert_clean(lab)


def test_the_vip_of_a_second_site_must_be_in_the_trusted_networks(lab):
    lab.put(1, "/run/sites.conf", lab.zcsmgr_conf().replace(
        '"172.17.18.190/24"', '{ astapor = "172.17.18.190/24"; braavos = "172.17.19.190/24"; }'))
    found = lab.zcsmgr(1, "--json", "check", "--config", "/run/sites.conf", check=False, timeout=PATIENCE_S)
    assert "the MTA trusts the VIP of astapor" in found.stdout
    assert "trusted networks do not list 172.17.19.190" in found.stdout


def issue_certificate(lab, days, issuer_days, common_name="zcs-ha.got.com", other_name="zcs-ha.got.com"):
    """A negative number of days gives a certificate that has expired."""
    lab.as_zimbra(1, f"""set -e; cd /opt/zimbra/conf; mkdir -p ca
        new() {{ openssl req -new -key server.key -subj "/CN=$1"; }}
        new lab-ca | openssl x509 -req -key server.key -days {issuer_days} -out ca/ca.pem
        new {common_name} | openssl x509 -req -CA ca/ca.pem -CAkey server.key -days {days} -out slapd.crt \\
            -extfile <(echo subjectAltName=DNS:{other_name})
        ln -sf ca.pem ca/$(openssl x509 -in ca/ca.pem -noout -hash).0""")


def test_the_certificate_of_a_replica_need_not_name_its_master(lab):
    """The replica's master is this slapd too, by its address."""
    lab.as_zimbra(1, "zmlocalconfig -e ldap_is_master=false ldap_master_url=ldap://172.17.18.190:389")
    try:
        assert check(lab) == []
    finally:
        lab.as_zimbra(1, "zmlocalconfig -e ldap_is_master=true ldap_master_url=ldap://zcs-ha.got.com:389")


def test_a_certificate_is_verified_as_zmcontrol_does(lab):
    issue_certificate(lab, 900, 900, "mail.got.com", "mail.got.com")
    assert "is not for zcs-ha.got.com" in only(check(lab), "start")
    assert_moves_are_refused(lab, "is not for")
    refused = lab.zcsmgr(2, "restart", "zimbra", check=False)
    assert refused.returncode == 1 and "--force" in refused.stderr and not lab.news(1, "STOPPING")
    for names in ("mail.got.com", "*.got.com"), ("zcs-ha.got.com", "mail.got.com"):
        issue_certificate(lab, 900, 900, *names)
        assert check(lab) == []

    lab.as_zimbra(1, """set -e; cd /opt/zimbra/conf; hash=$(openssl x509 -in ca/ca.pem -noout -hash)
        openssl x509 -in ca/ca.pem -key server.key -days -1 -out ca/expired.pem
        ln -sf expired.pem ca/$hash.0; ln -s ca.pem ca/$hash.1""")
    assert_clean(lab)
    lab.as_zimbra(1, """set -e; cd /opt/zimbra/conf; rm ca/*.1
        openssl req -x509 -key ca/ca.key -subj /CN=lab-ca -out ca/expired.pem""")
    assert "is not trusted by conf/ca" in only(check(lab), "start")
    issue_certificate(lab, 900, 900)
    assert_clean(lab)


def test_a_certificate_is_a_warning_weeks_ahead_and_an_obstacle_once_it_has_expired(lab):
    lab.as_zimbra(1, "zmlocalconfig -e ldap_starttls_supported=1; "
                     "zmlocalconfig -e zimbra_require_interprocess_security=1")
    issue_certificate(lab, 30, 900)
    assert_clean(lab)
    for days, issuer_days, cause in (27, 900, "conf/slapd.crt expires on"), (900, 27, "An issuer of"):
        issue_certificate(lab, days, issuer_days)
        assert cause in only(check(lab, "warning"), "start")
        assert cause in warnings(lab, 2)[0]
        assert lab.service(2)["failover"]["ready"]

    issue_certificate(lab, -1, 900)
    assert "no failover or move would work" in only(check(lab), "start")
    assert_moves_are_refused(lab, "conf/slapd.crt expired on")

    lab.as_zimbra(1, "zmlocalconfig -e zimbra_require_interprocess_security=0")
    assert check(lab) == [] and "clients will refuse it" in only(check(lab, "warning"), None)
