# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures on a mailbox server whose LDAP, MTA and proxy are on other machines."""

import contextlib

import pytest

import zimbra_clients as clients
from multi_cluster import SERVER_CACHE_S, multi_cluster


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
