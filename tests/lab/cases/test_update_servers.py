# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update` and its undo on a mailbox server whose LDAP, MTA and proxy are other machines."""

import json
from concurrent.futures import ThreadPoolExecutor

import pexpect
import pytest

from support.zimbra import zimbra_clients as clients
from support.zimbra.multi_cluster import MultiCluster, multi_cluster
from support.zimbra.patchable import Patchable


class Site(Patchable, MultiCluster):
    pass


@pytest.fixture(scope="module")
def site():
    with multi_cluster(Site, token=8000) as lab:
        lab.zcsmgr(1, "restart", "zimbra", timeout=300)  # so that the next start is parallel
        yield lab


def last_start(site):
    return [one for one in site.history(1) if one["code"] == "STARTED"][-1]["detail"]


def lacks_ldap(site):
    """Whether the active node has noticed the outage. The standby may notice it earlier."""
    return any(line["code"] == "WHY_LDAP" and line["about"] == "astapor" for line in site.service(1)["why"])


def test_an_undo_ends_every_server_of_the_patched_programs(site):
    """Only its cgroup shows that the stand-in's mailboxd is Zimbra's."""
    site.publish_patch()
    site.update()
    before = site.exec(1, "pgrep", "-f", "lab/mailboxd.py").stdout
    site.update("--undo")
    assert site.exec(1, "pgrep", "-f", "lab/mailboxd.py").stdout != before
    assert "parallel start" in last_start(site)


def test_a_patch_after_which_mailboxd_does_not_start_is_undone_with_one_parallel_start(site):
    entries = site.edge.entries()
    site.publish_patch(is_bad=True)
    site.update()
    assert clients.deliver(site, "after-the-patch") == 250
    assert site.zcsmgr(1, "restart", "zimbra", "zimbra", check=False, timeout=600).returncode != 0
    site.clear_events()
    site.update("--undo")
    assert site.mailboxd_launches() == 1
    assert "parallel start" in last_start(site)
    assert "after-the-patch" in [mail.get("X-Name") for mail in clients.read_mailbox(site)]
    assert site.edge.entries() == entries


def begin_bad_start(site, hang):
    site.publish_patch(is_bad=True, failure=f"{{ {hang}; exit 1; }}")
    site.update()
    site.zcsmgr(1, "--timeout", "1", "restart", "zimbra", "zimbra", check=False)
    site.until("the launcher hangs", lambda: site.exec(1, "pgrep", "-xf", hang, check=False).stdout, 300, 0.5)


def test_an_undo_does_not_wait_for_a_start_that_hangs(site):
    begin_bad_start(site, "sleep 3601")
    earlier = site.history(1)
    site.update("--undo")
    codes = {one["code"] for one in site.history(1) if one not in earlier}
    assert "ACTIVE" in codes and not codes & {"START_FAILED", "START_TIMEOUT"}
    assert not site.exec(1, "pgrep", "-xf", "sleep 3601", check=False).stdout
    assert "parallel start" in last_start(site)


def test_an_undo_finishes_although_the_abort_ends_its_shell(site):
    """The end of a shell on a terminal sends SIGHUP to its command."""
    begin_bad_start(site, "sleep 3602")
    earlier = site.history(1)
    site.exec(1, "script", "-qc", "cd /opt/zimbra/log; zcsmgr zimbra-update --undo --yes; exit", "/dev/null",
              check=False, timeout=600)
    site.until("the undo has ended",
               lambda: not site.exec(1, "pgrep", "-f", "zimbra-update", check=False).stdout, 300, 0.5)
    assert "ACTIVE" in {one["code"] for one in site.history(1) if one not in earlier}
    assert site.exec(1, "find", "/opt/zimbra/.zcsmgr-undo", "-name", "last").stdout == ""


def test_neither_an_update_nor_an_undo_begins_while_ldap_hangs(site):
    site.publish_patch()
    site.update()
    site.clear_events()
    site.edge.hang()
    try:
        site.until("the outage is noticed", lambda: lacks_ldap(site), 120, 0.5)
        for options in ([], ["--undo"]):
            answer = json.loads(site.update("--json", *options, check=False).stdout)
            assert answer["result"] == "refused" and "LDAP" in answer["text"]
    finally:
        site.edge.resume()
    assert site.mailboxd_launches() == 0 and not site.service(1)["until"]


def test_an_update_is_refused_if_ldap_fails_during_its_download(site):
    hook, downloading = "/etc/apt/apt.conf.d/99slow-download", "/run/downloading"
    site.until("LDAP answers", lambda: not lacks_ldap(site), 120, 0.5)
    site.publish_patch()
    site.put(1, hook, f'APT::Update::Post-Invoke {{ "touch {downloading}; '
                      f'while [ -e {hook} ]; do sleep 0.2; done"; }};\n')
    with ThreadPoolExecutor() as pool:
        update = pool.submit(site.zcsmgr, 1, "zimbra-update", "--yes", "--json", check=False, timeout=240)
        try:
            site.until("the download has begun",
                       lambda: site.exec(1, "test", "-e", downloading, check=False).returncode == 0, 120, 0.5)
            site.edge.hang()
            site.until("the outage is noticed", lambda: lacks_ldap(site), 120, 0.5)
            site.exec(1, "rm", hook)
            answer = json.loads(update.result().stdout)
        finally:
            site.exec(1, "rm", "-f", hook)
            site.edge.resume()
    assert (answer["result"], answer["code"]) == ("refused", "WHY_LDAP")
    assert not site.service(1)["until"]


def test_an_undo_is_refused_if_ldap_fails_during_its_question(site):
    site.until("LDAP answers", lambda: not lacks_ldap(site), 120, 0.5)
    site.publish_patch()
    site.update()
    program, *arguments = site.command(1, ["zcsmgr", "zimbra-update", "--undo"])
    with pexpect.spawn(program, arguments, timeout=120, encoding="utf-8") as undo:
        undo.expect_exact("[y/N]")
        site.edge.hang()
        try:
            site.until("the outage is noticed", lambda: lacks_ldap(site), 120, 0.5)
            undo.sendline("yes")
            output = undo.read()
        finally:
            site.edge.resume()
        assert undo.wait() == 1 and "LDAP" in output, output
    assert not site.service(1)["until"]
