# SPDX-License-Identifier: GPL-2.0-or-later
"""What goes wrong when Zimbra's servers start in the wrong order. Each danger is provoked by hand, to
show that the stand-in would punish a driver that ignored it. Likewise for its volumes, its
certificate and its settings."""

import contextlib
import imaplib
import re
import subprocess

import pytest

from support.zimbra.zimbra_clients import (NO_ANSWER, Imap, MailLoad, connect, deliver, imap_login, queued,
                                           read_mailbox, send_mail, smtp_auth, web)
from support.zimbra.zimbra_cluster import EACH_ONCE, ZimbraCluster


class Administrator:
    """At a shell of the user zimbra on the first node."""

    def __init__(self, lab):
        self.lab = lab
        self.first_start = lab.events(1)

    def run(self, script):
        return self.lab.as_zimbra(1, f"set -e; {script}").stdout

    def succeeds(self, script):
        return self.lab.as_zimbra(1, script, check=False).returncode == 0

    def wait(self, script):
        self.lab.until(script, lambda: self.succeeds(script), 120, 0.2)

    @contextlib.contextmanager
    def holding(self, name, *scripts):
        """Runs each script until it is held at that knob. After the block, waits for their ends."""
        shells = []
        with self.lab.knob(f"hold-{name}"):
            for script in scripts:
                shells.append(subprocess.Popen(self.lab.zimbra_command(1, script), stdin=subprocess.DEVNULL))
                self.lab.until(f"{name} is held",
                               lambda: len(self.lab.events(1, "held", name)) == len(shells), 120)
            yield
        for shell in shells:
            shell.wait(300)

    def wake_zmconfigd(self):
        self.lab.clear_events()
        self.run("kill -HUP $(<~/log/zmconfigd.pid)")
        self.lab.wait_event(1, "pass", "watched")

    def wait_clamd(self):
        self.wait("echo PING | nc 127.0.0.1 3310 | grep -q PONG")


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture(scope="module")
def admin(built):
    built.wait_active(1, seconds=300)
    built.zcsmgr(1, "start", "zimbra", "--until", "address")  # Zimbra runs on, without a monitor
    return Administrator(built)


@pytest.fixture
def lab(admin):
    """Every test begins with all servers up."""
    if admin.lab.instances(1) != EACH_ONCE:
        admin.run("zmcontrol startup")
    admin.wait_clamd()
    admin.wait("nc -z 127.0.0.1 7073")
    admin.lab.clear_events()
    return admin.lab


def test_zmcontrol_launches_25_jvms_before_smtp(admin):
    steps = [(event.kind, event.name) for event in admin.first_start]
    steps = steps[steps.index(("call", "zmcontrol")):]
    for server, jvms in (("nginx", 20), ("postfix", 25)):
        assert sum(kind == "jvm" for kind, _ in steps[:steps.index(("launch", server))]) == jvms


def test_a_second_startup_launches_7_jvms_and_no_server(lab, admin):
    admin.run("zmcontrol startup")
    assert len(lab.events(1, "jvm")) == 7
    assert not lab.events(1, "launch")
    assert lab.instances(1) == EACH_ONCE


def test_postfix_stalls_during_the_pass(lab, admin):
    with admin.holding("postconf", "zmconfigdctl restart"), contextlib.ExitStack() as clients:
        with pytest.raises(TimeoutError):
            for _ in range(20):  # until no idle smtpd is left
                clients.enter_context(connect(lab, 25, 3)).recv(100)
    assert send_mail(lab) == 250


def test_a_server_can_miss_its_file_during_the_pass(lab, admin):
    admin.run("zmproxyctl stop")
    with admin.holding("rewrite-nginx.conf", "zmconfigdctl restart"):
        assert not admin.succeeds("zmproxyctl start norewrite")
    admin.run("zmproxyctl start norewrite")


def test_a_second_start_kills_a_loading_zmconfigd(lab, admin):
    admin.run("zmconfigdctl stop")
    with admin.holding("zmconfigd", "zmconfigdctl start", "zmconfigdctl start"):
        assert len(lab.events(1, "launch", "zmconfigd")) == 2
        assert lab.instances(1)["zmconfigd"] == 1


def test_zmconfigd_sleeps_a_minute_without_ldap(lab, admin):
    admin.run("zmconfigdctl stop; ldap stop")
    admin.run("zmconfigdctl start &>/dev/null &")
    postponed = lab.wait_event(1, "pass", "postponed")
    admin.run("ldap start")
    assert lab.wait_event(1, "pass", "begin").time - postponed.time >= 60 / 20
    lab.wait_event(1, "loaded", "zmconfigd")


def test_zmconfigd_restarts_servers_but_not_in_its_first_pass(lab, admin):
    lab.set_attribute(1, "DKIMSelector", "second")
    admin.run("zmconfigdctl restart; grep second ~/conf/opendkim.conf")
    assert not lab.events(1, "launch", "opendkim")

    lab.set_attribute(1, "DKIMSelector", "third")
    admin.wake_zmconfigd()
    assert lab.events(1, "launch", "opendkim")

    admin.run("zmclamdctl stop")
    admin.wake_zmconfigd()
    lab.wait_event(1, "launch", "clamd")


def test_two_services_launch_two_amavisd_and_remove_its_folders(lab, admin):
    admin.run("zmamavisdctl stop; mkdir ~/data/amavisd/tmp/amavis-busy")
    with admin.holding("amavisd", "zmantispamctl start norewrite", "zmmtactl start norewrite"):
        assert lab.instances(1)["amavisd"] == 2
        assert not admin.succeeds("test -e ~/data/amavisd/tmp/amavis-busy")
    lab.until("one has given up", lambda: lab.instances(1).get("amavisd") == 1, 120, 0.2)


def test_a_second_start_of_mariadb_or_ldap_fails(lab, admin):
    assert not admin.succeeds("ldap start")
    admin.run("mysql.server stop")
    with admin.holding("mysqld", "mysql.server start"):
        assert not admin.succeeds("zmstorectl start norewrite")
    admin.run("mysql -e 'do 1'")


def test_a_start_without_norewrite_needs_a_zmconfigd(lab, admin):
    admin.run("zmsaslauthdctl restart")
    assert lab.events(1, "pass", "end") and not lab.events(1, "jvm", "zmconfigd")
    admin.run("zmconfigdctl stop; zmsaslauthdctl restart")
    assert lab.events(1, "jvm", "zmconfigd")


@pytest.mark.parametrize("program", ["zmamavisdctl", "zmopendkimctl"])
def test_mail_stays_deferred_until_a_flush(lab, admin, program):
    mails = MailLoad(lab)
    admin.run(f"{program} stop")
    assert mails.send(virus=True) == 250
    lab.until("it is deferred", lambda: "deferred" in queued(lab, 1), 120, 0.2)
    admin.run(f"{program} start norewrite")
    if program == "zmopendkimctl":  # amavis may reuse its connection to an smtpd that missed opendkim
        admin.run("zmamavisdctl restart norewrite")
    admin.wait("nc -z 127.0.0.1 10024")
    assert mails.count(1, seconds=1).delivered == 0

    admin.run("postqueue -f")
    count = mails.count(1)
    assert (count.delivered, count.viruses_found, count.unscanned) == (1, 1, 0)


def test_mail_passes_unscanned_while_clamd_loads(lab, admin):
    mails = MailLoad(lab)
    with lab.knob("hold-clamd"):
        admin.run("zmclamdctl restart norewrite")  # it reports success
        assert mails.send(virus=True) == mails.send() == 250
        count = mails.count(1)
    assert (count.delivered, count.viruses_found, count.unscanned) == (2, 0, 2)


def test_saslauthd_and_nginx_refuse_users_without_mailboxd(lab, admin):
    assert (smtp_auth(lab), imap_login(lab), web(lab)) == (235, True, 200)
    admin.run("zmmailboxdctl stop")
    with connect(lab, 143, 60) as imap:
        assert imap.recv(100).startswith(b"* OK")
    assert (smtp_auth(lab), imap_login(lab), web(lab)) == (535, False, 502)

    with admin.holding("mailboxd", "zmmailboxdctl start norewrite"):
        assert admin.succeeds("nc -z 127.0.0.1 8443")
        assert web(lab, seconds=1) == NO_ANSWER


def test_auth_fails_temporarily_without_saslauthd(lab, admin):
    admin.run("zmsaslauthdctl stop")
    assert smtp_auth(lab) == 454
    admin.run("zmsaslauthdctl start norewrite")
    lab.until("a login works", lambda: smtp_auth(lab) == 235, 120)


@pytest.mark.parametrize("program, enable, disable", [
    ("zmcbpolicydctl", ("+zimbraServiceEnabled", "cbpolicyd"), ("-zimbraServiceEnabled", "cbpolicyd")),
    ("zmmilterctl", ("zimbraMilterServerEnabled", "TRUE"), ("zimbraMilterServerEnabled", "FALSE"))])
def test_postfix_refuses_mail_without_an_enabled_helper(lab, admin, program, enable, disable):
    lab.set_attribute(1, *enable)
    admin.wake_zmconfigd()
    lab.until("mail is refused", lambda: send_mail(lab) == 451, 120, 0.5)
    admin.run(f"{program} start norewrite")
    lab.until("mail is accepted", lambda: send_mail(lab) == 250, 120, 0.5)

    lab.set_attribute(1, *disable)
    admin.wake_zmconfigd()
    admin.run(f"{program} stop")


def test_clamd_and_mailboxd_compete_for_a_processor(lab, admin):
    admin.run("zmclamdctl stop; zmmailboxdctl stop")
    processor = admin.run("awk '{ print $39 }' /proc/self/stat").strip()
    lab.set_profile("quick", clamd=500, mailboxd=500)
    admin.run(f"taskset -pc {processor} $$; zmclamdctl start norewrite & zmmailboxdctl start norewrite")
    end = max(lab.wait_event(1, "loaded", server).time for server in ("clamd", "mailboxd"))
    lab.set_profile("quick")
    assert end - lab.events(1, "launch")[0].time > 0.9


def test_zmmailboxdctl_returns_before_mailboxd_has_loaded(lab, admin):
    def open_ports():
        return [port for port in (7025, 7071, 7073, 8080) if admin.succeeds(f"nc -z 127.0.0.1 {port}")]

    with lab.knob("hold-mailboxd"):
        admin.run("zmmailboxdctl restart norewrite")
        lab.wait_event(1, "held", "mailboxd")
        assert open_ports() == [7025, 7071, 8080]
    lab.wait_event(1, "loaded", "mailboxd")
    assert open_ports() == [7025, 7071, 7073, 8080]


def test_a_new_account_finds_reads_and_deletes_its_own_mail(lab, admin):
    assert deliver(lab, "early", "cat@got.com") == 550 and not admin.succeeds("zmprov ga cat@got.com")
    admin.run("""zmprov ca cat@got.com 'a "b" 100%'; zmprov ga cat@got.com""")
    assert [deliver(lab, name, "cat@got.com") for name in ("one", "two", "three")] == [250] * 3
    with pytest.raises(imaplib.IMAP4.error, match="LOGIN failed"):
        Imap(lab, "cat@got.com", port=7143)
    with Imap(lab, "cat@got.com", 'a "b" 100%') as imap:
        assert imap.list()[1][0].endswith(b'"INBOX"') and imap.select()[1] == [b"3"]
        assert imap.uid("SEARCH", "SUBJECT", '"t"')[1] == [b"258 259"]
        assert imap.uid("SEARCH", '(HEADER X-Name "two")')[1] == [b"258"]
        _, parts = imap.uid("FETCH", "258", "(BODY.PEEK[HEADER.FIELDS (X-Name)])")
        assert parts[0][1] == b"X-Name: two\r\n\r\n"
        imap.uid("STORE", "257:258", "+FLAGS", r"(\Deleted)")
        imap.uid("EXPUNGE", "258")
        assert imap.select()[1] == [b"2"]
        imap.expunge()
        assert imap.fetch("1:*", "(BODY[])")[1][0][1].endswith(b"X-Name: three\r\n\r\nHello\r\n")
    assert read_mailbox(lab, "ann@got.com") == []


def test_without_its_volume_mail_is_unreadable_and_refused(lab, admin):
    lab.exec(1, "install", "-d", "-o", "zimbra", "/srv/store2")
    admin.run("zmvolume -a -n second -t primaryMessage -p /srv/store2; zmvolume -sc -id 3")
    assert deliver(lab, "local", "ann@got.com") == 250 and len(read_mailbox(lab, "ann@got.com")) == 1
    lab.exec(1, "rm", "-r", "/srv/store2")
    assert deliver(lab, "next", "ann@got.com") == 421 and read_mailbox(lab, "ann@got.com") == []
    admin.run("zmvolume -sc -id 1; zmvolume -d -id 3")


def test_zmcontrol_fails_with_an_expired_certificate(lab, admin):
    lab.replace_certificate(1, -1)
    status, start = (lab.as_zimbra(1, f"zmcontrol {verb}", check=False) for verb in ("status", "startup"))
    assert imap_login(lab)
    lab.replace_certificate(1, 365)
    assert (status.returncode, status.stdout) == (1, "Cannot determine services - exiting\n")
    assert start.returncode == 1 and "Unable to start TLS" in start.stderr
    admin.run("zmcontrol status")


def test_zmconfigd_takes_slapds_flags_from_localconfig(lab, admin):
    def flags():
        return admin.run("ldapsearch -xLLL -H ldapi:/// -D cn=config -b 'olcDatabase={2}mdb,cn=config' "
                         '-w "$(zmlocalconfig -s -m nokey ldap_root_password)" | grep EnvFlags').split()[1:]

    admin.run("zmlocalconfig -u ldap_db_envflags; zmconfigdctl restart")
    assert flags() == ["writemap", "nometasync"]
    admin.run("zmlocalconfig -e ldap_db_envflags=writemap")
    admin.wake_zmconfigd()
    assert flags() == ["writemap"]


def test_asking_mysqld_for_its_settings_launches_nothing(lab, admin):
    shown = admin.run("mysqld --defaults-file=$HOME/conf/my.cnf --help --verbose")
    assert re.search(r"^innodb-flush-log-at-trx-commit +1$", shown, re.M) and not lab.events(1, "launch")


def test_the_stop_launches_10_jvms_and_begins_with_the_mail_store(lab, admin):
    admin.run("zmcontrol shutdown")
    calls = [event.name for event in lab.events(1, "call")]
    assert calls[:4] == ["zmcontrol", "zmconfigdctl", "zmstorectl", "zmmailboxdctl"]
    assert len(lab.events(1, "jvm")) == 10
    assert lab.instances(1) == {}
