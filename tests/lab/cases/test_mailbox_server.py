# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures on a mailbox server whose LDAP, MTA and proxy are on other machines."""

import contextlib
import json
import subprocess

import pytest

from support.zimbra import zimbra_clients as clients
from support.zimbra.multi_cluster import SERVER_CACHE_S, multi_cluster
from support.zimbra.snapshot_cluster import READ

MTA_SUDOERS = "/etc/sudoers.d/02_zimbra-mta"


@pytest.fixture(scope="module")
def site():
    with multi_cluster(ldap_replica=True, token=8000) as lab:
        yield lab


def names_in_mailbox(lab):
    return [mail.get("X-Name") for mail in clients.read_mailbox(lab)]


def test_mail_passes_the_other_servers(site):
    assert set(site.instances(site.wait_holder())) == {"mysqld", "mailboxd", "zmconfigd", "zmstat-1"}
    site.edge.power_off()
    site.edge.boot()
    assert clients.send_mail(site, "through-the-mta") == 250
    site.until("the mail is delivered", lambda: "through-the-mta" in names_in_mailbox(site), 60, 0.5)
    assert clients.queued(site, 1) == []
    assert clients.imap_login(site) and clients.web(site) == 200

    site.as_zimbra(site.wait_holder(), "zmprov ca cat@got.com secret")
    site.until("the replica has the account", site.others.agree, 60, 0.5)
    assert any("cat@got.com" in entry for entry in site.replica.entries())


def test_the_greeting_waits_for_a_hung_ldap(site):
    """The property of the stand-in on which the tests of an LDAP outage rest."""
    def is_greeted():
        with clients.connect(site, 7025, 3) as connection, contextlib.suppress(TimeoutError):
            return connection.recv(100).startswith(b"220")
        return False

    assert is_greeted()
    site.replica.hang()
    try:
        site.until("the cached entry has expired", lambda: not is_greeted(), 2 * SERVER_CACHE_S, 1)
    finally:
        site.replica.resume()
    site.until("the greeting comes again", is_greeted)


@contextlib.contextmanager
def system_mail_server(lab, node):
    """It listens on all addresses, and accepts no mail."""
    script = ("import os, socket\nserver = socket.create_server(('', 25))\nprint(os.getpid(), flush=True)\n"
              "while True: server.accept()[0].sendall(b'220 localhost\\r\\n554 no\\r\\n')")
    with subprocess.Popen(lab.command(node, ["python3", "-c", script]), stdout=subprocess.PIPE) as server:
        pid = server.stdout.readline().decode().strip()
        try:
            yield
        finally:
            lab.exec(node, "kill", pid)


def port_errors(lab, node):
    findings = json.loads(lab.zcsmgr(node, "--json", "check", check=False, timeout=300).stdout)
    return [one["text"] for one in findings if one["finding"] != "ok" and "port 25" in one["text"]]


def test_a_system_mail_server_is_in_the_way_only_of_zimbras_mta_package(site):
    standby = 3 - site.wait_holder()
    with system_mail_server(site, standby):
        assert port_errors(site, standby) == []
        site.put(standby, MTA_SUDOERS, "")
        try:
            assert len(port_errors(site, standby)) == 1
        finally:
            site.exec(standby, "rm", MTA_SUDOERS)
    assert port_errors(site, standby) == []


def test_a_rehearsal_is_refused_at_once_and_a_backup_works(site):
    active = site.wait_holder()
    site.clear_events()
    for forget in "true", "rm -f /var/lib/zcsmgr/ldap-urls-zimbra":  # Then the snapshot has to tell.
        site.exec(3 - active, "sh", "-c", forget)
        refusal = site.ask(3 - active, 1, "rehearse")
        assert "LDAP master on another machine" in refusal["text"]
        assert site.mailboxd_launches() == 0 and site.leftovers(3 - active) == ""
    site.ask(3 - active, 0, "backup", *READ)
    assert site.published("backup")["result"] == "ok"
    assert not site.last(active, "rehearsal") and not site.is_told(active, "rehearsal")


def test_a_crash_test_counts_mail_and_downtime_at_the_ports_of_the_store(site):
    """A firewall hides the proxy's ports, and the node that takes over has a mail server of its own."""
    standby, before = 3 - site.wait_holder(), site.edge.entries()
    site.wait_sync()
    site.exec(standby, "sh", "-ec", "ip rule add pref 20 lookup local; ip rule del pref 0\n"
              "for port in 143 443; do ip rule add pref 10 ipproto tcp dport $port prohibit; done")
    with system_mail_server(site, standby):
        done = site.zcsmgr(standby, "--json", "crash-test", "--yes", "--mailbox", "bob@got.com",
                           "--password-file", "/etc/password", check=False, timeout=600)
        assert done.returncode == 0, done.stdout + done.stderr
        assert not site.is_told(standby, "port 25")
    answer = json.loads(done.stdout)
    assert answer["mail"]["acknowledged"] >= 10 and answer["mail"]["lost"] == 0
    seen = answer["outages"][0]["clients"]
    for protocol, port in ("smtp", 7025), ("imap", 7143), ("web", 8443):
        assert seen[protocol]["state"] == "back" and f"port {port}" in seen[protocol]["text"], seen
    assert site.edge.entries() == before
