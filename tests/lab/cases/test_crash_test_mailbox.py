# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr crash-test --mailbox` on the full stand-in for Zimbra."""

import json

import pytest

from support.zimbra.unsynced import unrepairable_my_cnf, wait_repaired
from support.zimbra.zimbra_clients import read_mailbox
from support.zimbra.zimbra_cluster import ZimbraCluster

LAB = {"mode": "fencing", "start": "parallel"}
COMMAND = ("--json", "crash-test", "--yes", "--mailbox", "bob@got.com", "--password-file", "/run/password")


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


def test_it_is_refused_while_zimbra_does_not_sync_and_loses_nothing_afterwards(built):
    built.wait_active(1, seconds=300)
    built.wait_sync()
    built.put(2, "/run/password", "secret\n")
    built.mark()
    with unrepairable_my_cnf(built, 1):
        refused = json.loads(built.zcsmgr(2, *COMMAND, check=False, timeout=300).stdout)
    assert refused["code"] == "DURABILITY_IN_DOUBT" and "MariaDB will not sync" in refused["text"]

    wait_repaired(built, 1, "my_cnf")
    done = built.zcsmgr(2, *COMMAND, check=False, timeout=600)
    print(done.stdout)
    assert done.returncode == 0, done.stdout + done.stderr
    mail = json.loads(done.stdout)["mail"]
    assert mail["acknowledged"] >= 10 and mail["lost"] == 0
    assert not [one for one in read_mailbox(built) if "crash-test" in one["Subject"]]
