# SPDX-License-Identifier: GPL-2.0-or-later
"""Without `checks`, the health checks follow the roles of the server."""

import os

import pytest

from support.waiting import until
from support.zimbra.driver_host import Suite, _host  # noqa: F401
from support.zimbra.recovering import arrange, install, kill, start


@pytest.mark.parametrize("role, server, failing", [
    ("ldap", "ldap", "ldap (refused)"),
    ("mta", "postfix", "smtp (refused)"),
    ("proxy", "nginx", "imap (refused), https (refused)"),
    ("mailbox", "mysql", "mysql (refused)"),
    ("mailbox", "mailboxd", "lmtp (refused), imap (refused), https (refused)")])
def test_a_server_with_one_role_starts_and_is_monitored(host, role, server, failing):
    install(host, role)
    suite = Suite(host, options="start_timeout = 15;")
    outcome, text, _ = start(suite)
    assert outcome == "ok", text
    watch = suite.watch()
    assert watch.expect("ok", 15)[1] == ""
    kill(host, server)
    assert watch.expect("failed", 15, failing)[1] == f"health check failed: {failing}"


def test_explicit_checks_ignore_the_roles(host):
    install(host, "ldap")
    assert start(Suite(host, options=""))[0] == "ok"
    every = 'checks = [ "smtp", "lmtp", "imap", "ldap", "mysql", "https" ];'
    assert Suite(host, options=every).outcome("monitor") == (
        "failed", "health check failed: smtp (refused), lmtp (refused), imap (refused), mysql (refused), "
                  "https (refused)")


@pytest.mark.parametrize("cache", [None, "", "zmconfigd\nstats\n"])
def test_unknown_roles_mean_all_checks(host, cache):
    install(host, "ldap")
    suite = Suite(host, options="")
    assert start(suite)[0] == "ok"
    os.unlink(host.path("/opt/zimbra/log/.zmcontrol.cache"))
    if cache is not None:
        with open(host.path("/opt/zimbra/log/.zmcontrol.cache"), "w", encoding="ascii") as file:
            file.write(cache)
    verdict, text = suite.outcome("monitor")
    assert verdict == "failed" and "smtp (refused)" in text and "no role in log/.zmcontrol.cache" in text


def test_the_monitor_follows_the_roles_and_keeps_them_while_the_list_is_empty(host):
    install(host, "ldap", "mta")
    suite = Suite(host, options="monitor_interval = 1;")
    assert start(suite)[0] == "ok"
    watch = suite.watch()
    watch.expect("ok", 15)
    install(host, "ldap", "mta", "proxy")
    watch.expect("failed", 15, "imap (refused), https (refused)")
    install(host, "ldap")
    watch.expect("ok", 15)

    arrange(host, disk_full="")
    cache = host.path("/opt/zimbra/log/.zmcontrol.cache")
    until("the list is empty", lambda: os.path.getsize(cache) == 0, 15)
    kill(host, "ldap")
    for _ in range(3):
        assert watch.expect("failed", 15)[1] == "health check failed: ldap (refused)"
