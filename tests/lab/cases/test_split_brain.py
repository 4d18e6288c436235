# SPDX-License-Identifier: GPL-2.0-or-later
"""Both sides were written to while they did not see each other; the operator says which gives way."""

import json
import re

import pytest

from support.drivers.netfs_util import command
from support.lab.alarms import Watch
from support.lab.split_brain import LOST, part, storages
from support.lab.stage import audited, counted, reset
from support.lab.telling import telling
from support.lab.watched import NAMES
from support.waiting import until

LAB = {"mode": "manual"}
ORDERS = [f"order {number + 1}" for number in range(LOST)]
TREES = "/opt/zimbra/.zcsmgr-saved"


@pytest.fixture
def told(built):
    reset(built, home=True)
    with telling(built) as told:
        yield told


@pytest.fixture
def parted(built, told, request):
    """Two Primaries are what makes a split brain: the audit begins when it is made, the count of
    mails before."""
    with counted(built, request.node.name, built.MAILS_A_SECOND) as mail:
        part(built)
        mail.flows()
        with audited(built):
            yield built, mail


def recover(lab, node, *arguments, check=True):
    return lab.zcsmgr(node, "recover-split-brain", *arguments, check=check)


def test_what_would_be_lost_is_shown_and_saved_and_only_then_discarded(parted, told, tmp_path):
    lab, mail = parted
    suite = lab.pids(1, "master")
    assert len(told.in_the_end("DISK_SPLIT_BRAIN")) == 1
    for node in lab.nodes:
        assert "WHY_SPLIT_BRAIN" in lab.why(node)
    watch = Watch(lab, tmp_path)
    watch.sees("SplitBrain", "CopyNotCurrent", astapor=2, braavos=2)
    refused = recover(lab, 2, "--discard", NAMES[0], "--yes", check=False)
    assert refused.returncode == 1
    assert "zcsmgr stop zimbra" in refused.stderr

    list_loops = ("losetup", "--associated", lab.node_path(2, "disk", "optzimbra.img"))
    loops = command(*list_loops)
    shown = recover(lab, 1, "--discard", NAMES[1], check=False)
    assert shown.returncode == 1 and "--yes" in shown.stderr
    subjects = re.findall(r"^    to .*\n    (.*)$", shown.stdout, re.M)
    # The newest come first; then what Postfix was delivering when the link was lost.
    assert sorted(subjects[:LOST]) == sorted(ORDERS)
    assert all(subject.startswith("witness") for subject in subjects[LOST:])
    assert "/opt/zimbra/store/0/7/msg/0/1-1.msg" in shown.stdout
    assert f"\n{len(subjects)} mails " in shown.stdout
    assert not lab.exec(1, "ls", TREES, check=False).stdout
    lab.until("the examination's loop device is gone", lambda: command(*list_loops) == loops)
    assert any(side["split_brain"] for side in storages(lab, 1))

    answer = json.loads(recover(lab, 2, "--discard", NAMES[1], "--yes", "--json").stdout)
    assert answer["result"] == "done" and answer["losses"]["mails"] == len(subjects)
    assert sorted(one["subject"] for one in answer["losses"]["list"]) == sorted(subjects)
    assert lab.exec(1, "cat", answer["losses"]["file"]).stdout.count("\tcustomer@got.com\t") == LOST
    assert lab.exec(1, "stat", "--format=%U %a", TREES).stdout == "root 700\n"
    until("both copies are one again", lambda: all(
        side["link"] == "Connected" and side["disk"] == "UpToDate" for side in storages(lab, 1)))
    watch.sees_nothing()
    watch.judge()
    assert recover(lab, 1, "--discard", NAMES[1], "--yes", "--without-saving", check=False).returncode == 1
    # The quick stand-in has no mailboxes, so the delivery remains to be repeated.
    repeated = " ".join(recover(lab, 1, "--discard", NAMES[1], "--yes").stdout.split())
    assert "was already discarded" in repeated and "NOT all delivered" in repeated
    mail.flows()
    assert lab.pids(1, "master") == suite
    lab.zcsmgr(1, "move", "zimbra", NAMES[1])
    mail.flows()
    saved = lab.exec(2, "grep", "-rh", "^Subject: order", f"{answer['saved']}/files").stdout
    assert sorted(re.findall(r"order \d+", saved)) == sorted(ORDERS)

    def mentions():
        return [answer["saved"] in json.dumps(lab.status(node)) for node in lab.nodes]

    lab.until("both nodes mention the tree", lambda: all(mentions()), 60, 0.3)
    lab.exec(2, "rm", "-r", answer["saved"])
    lab.until("no node mentions the tree", lambda: not any(mentions()), 60, 0.3)


def test_a_dirty_replica_without_device_mapper_is_discarded_only_without_saving(parted):
    lab, mail = parted
    command("debugfs", "-w", "-R", "feature needs_recovery", lab.node_path(2, "disk", "optzimbra.img"))
    lab.exec(2, "mount", "--bind", "/usr/bin/false", "/usr/sbin/dmsetup")
    try:
        refused = recover(lab, 1, "--discard", NAMES[1], "--yes", "--json", check=False)
        answer = json.loads(refused.stdout)
        assert (refused.returncode, answer["code"]) == (1, "CANNOT_SAVE")
        assert "dm_snapshot" in answer["text"] and "add --without-saving" in answer["text"]
        assert "mails" not in answer["losses"], "a number that the command does not know"
        assert any(side["split_brain"] for side in storages(lab, 1))
        recover(lab, 1, "--discard", NAMES[1], "--yes", "--without-saving")
    finally:
        lab.exec(2, "umount", "/usr/sbin/dmsetup")
    until("the replicas are in sync", lambda: all(
        side["link"] == "Connected" and side["disk"] == "UpToDate" for side in storages(lab, 1)))
    mail.flows()
