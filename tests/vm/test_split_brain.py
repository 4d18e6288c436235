# SPDX-License-Identifier: GPL-2.0-or-later
"""A split brain on real DRBD, made by a person who knows better, and healed by the command."""

import json
import re

import pytest

from support.lab.stage import audited, counted, reset
from support.lab.watched import NAMES
from support.vm.machines import SSH_LOGIN
from support.waiting import until

LOST = 7  # mails that only braavos has

# The passive copy is outdated, so DRBD must be forced, as zcsmgr does for an operator who accepts the
# loss.
WRITE_BY_HAND = f"""
drbdadm primary --force optzimbra
mkdir -p /mnt/hand
mount /dev/drbd0 /mnt/hand
mkdir -p /mnt/hand/store/0/7/msg/0
for number in $(seq 1 {LOST}); do
    printf 'Received: by hand\\r\\nDate: Thu, 1 Jan 2026 03:%02d:00 +0100\\r\\nFrom: customer@got.com\\r
Subject: order %d\\r\\n\\r\\nurgent\\r\\n' $number $number >/mnt/hand/store/0/7/msg/0/$number-1.msg
done
"""
UNDO = "umount /mnt/hand; drbdadm secondary optzimbra"

# As a power cut leaves it: all is written, but much of it only to the journal. (EXT4_IOC_SHUTDOWN)
SHUT_DOWN = """
import fcntl, os, struct
os.sync()
fcntl.ioctl(os.open("/mnt/hand", os.O_RDONLY), 0x8004587d, struct.pack("I", 1))
"""


def storages(lab, seen_from):
    service = lab.service(seen_from)
    return [side.get("storage") or {} for side in service["nodes"]] if service else [{}, {}]


def part(lab, unclean):
    """braavos is written to by hand while astapor serves on."""
    lab.zcsmgr(1, "maintenance", "on")
    lab.repl_cut()
    until("the other copy is outdated", lambda: storages(lab, 2)[1].get("disk") == "Outdated", 90, 1)
    lab.exec(2, "sh", "-ec", WRITE_BY_HAND, timeout=180)
    if unclean:
        lab.exec(2, "python3", "-c", SHUT_DOWN)
    lab.exec(2, "sh", "-ec", UNDO, timeout=120)
    lab.repl_heal()
    for node in lab.nodes:
        until(f"{NAMES[node - 1]} sees the split brain",
              lambda n=node: any(side.get("split_brain") for side in storages(lab, n)), 180, 1)
    lab.zcsmgr(1, "maintenance", "off")


@pytest.fixture(params=(False, True), ids=("clean", "unclean"))
def parted(built, request):
    """Two Primaries are what makes a split brain: the audit begins when it is made, the count of
    mails before."""
    reset(built, home=True)
    for node in built.nodes:
        built.exec(node, "sh", "-ec", SSH_LOGIN, timeout=180)
    with counted(built, request.node.name, built.MAILS_A_SECOND) as mail:
        part(built, request.param)
        mail.flows(60)
        with audited(built):
            yield built, mail


def recover(lab, node, *arguments):
    return lab.zcsmgr(node, "recover-split-brain", "--discard", NAMES[1], *arguments, check=False,
                      timeout=600)


def test_the_mails_of_one_side_are_shown_saved_and_then_discarded(parted):
    lab, mail = parted
    suite = lab.pids(1, "master")
    for node in lab.nodes:
        assert "WHY_SPLIT_BRAIN" in lab.why(node)
    shown = recover(lab, 1)
    assert shown.returncode == 1 and "--yes" in shown.stderr, shown
    # A journal that was not written back is read, too: nothing may be missing.
    orders = sorted(f"order {number + 1}" for number in range(LOST))
    assert sorted(re.findall(r"^    (order \d+)$", shown.stdout, re.M)) == orders, shown
    assert "loop" not in lab.exec(2, "losetup", "--all").stdout
    assert "zcsmgr" not in lab.exec(2, "dmsetup", "ls").stdout

    result = recover(lab, 2, "--yes", "--json")
    assert result.returncode == 0, result
    answer = json.loads(result.stdout)
    assert answer["losses"]["list"][0]["subject"].startswith("order ")
    saved = lab.exec(1, "grep", "-rhoE", "order [0-9]+", answer["saved"] + "/files/opt/zimbra/store/0/7")
    assert sorted(saved.stdout.splitlines()) == orders
    lab.exec(1, "rm", "-r", answer["saved"])
    lab.wait_sync()
    assert recover(lab, 1, "--yes").returncode == 1
    mail.flows(60)
    assert lab.pids(1, "master") == suite
    assert lab.service(1)["holder"] == NAMES[0]
