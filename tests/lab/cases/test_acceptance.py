# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/acceptance on a mailbox server, with LDAP, the MTA and the proxy on a third host. In this order."""

import contextlib
import subprocess

import pytest

from support.lab.cluster import read, write
from support.lab.stage import audited
from support.lab.systemd_cluster import is_debian_12
from support.setup.bare_hosts import THIRD
from support.zimbra.site_hosts import EDGE, SiteHosts

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, as all nodes with systemd do")


@pytest.fixture(scope="module")
def kind():
    return SiteHosts


def passes(lab, step, *options):
    """Continues the run up to that step, and returns what the step has seen."""
    with audited(lab):
        steps = lab.accept("--until", step, *options)
    assert {one["result"] for one in steps.values()} == {"passed"}, steps
    return steps[step]["seen"]


@contextlib.contextmanager
def changed_entry(lab):
    lab.shell(THIRD, f"su - zimbra -c 'zmprov ms {EDGE} +description changed'")
    yield
    lab.shell(THIRD, f"su - zimbra -c 'zmprov ms {EDGE} -description changed'")


def test_a_change_of_another_server_during_the_adoption_is_noticed(built):
    write(built.path("bmc-fail"), "")
    assert "`zcsmgr setup braavos` ended" in built.accept("--until", "adopt", code=1)["adopt"]["seen"]
    built.bmc_plug(1)
    with changed_entry(built):
        seen = built.accept("--until", "adopt", code=1)["adopt"]["seen"]
    assert seen.endswith(f"have changed: cn={EDGE},cn=servers,cn=zimbra (description)")


def test_the_server_is_adopted_loses_power_and_moves(built):
    passes(built, "move")
    assert "relay=zcs-ha.got.com" in built.shell(THIRD, "cat /opt/zimbra/log/mail.log")


def test_a_killed_run_leaves_ldap_running(built):
    def has_ldap():
        return built.exec(THIRD, "pgrep", "-x", "slapd", check=False).returncode == 0

    with subprocess.Popen(built.acceptance_command("--until", "ldap-stopped")) as process:
        try:
            built.until("LDAP is stopped", lambda: not has_ldap(), 120)
        finally:
            process.kill()
    built.until("LDAP runs again", has_ldap, 60)


@pytest.mark.parametrize("step", ["ldap-stopped", "ldap-unreachable", "ldap-hung"])
def test_mailboxd_outlasts_an_outage(built, step):
    passes(built, step)


def test_the_hosts_boot_in_any_order(built):
    passes(built, "boot-orders", "--power", built.path("power"))
    assert read(built.path("bmc.log")).count("volantis is off") == 6


def test_the_pair_is_patched(built):
    built.offer(2)
    assert "jars on the replica: +2 -2" in passes(built, "patch")


def test_a_bad_patch_is_undone_and_removed(built):
    print(passes(built, "undo"))
    for node in built.nodes:
        assert "acceptance" not in built.shell(node, "dpkg-query -W; ls /etc/apt/sources.list.d")


def test_the_pair_is_upgraded(built):
    built.offer(3)
    assert "jars on the replica: +2 -2" in passes(built, "upgrade")


def test_the_pair_is_backed_up_but_not_rehearsed(built):
    assert passes(built, "rehearse").startswith("refused")


def test_the_pair_is_destroyed_and_restored(built):
    passes(built, "restore")
    assert built.accept()["ldap-agrees"]["result"] == "untested"
    assert "14 of 15 steps passed" in read(built.path("acceptance", "report.md"))
