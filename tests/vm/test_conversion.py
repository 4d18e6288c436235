# SPDX-License-Identifier: GPL-2.0-or-later
"""Procedures of docs/backup.md: a pair on plain disks is converted and backed up, and a replaced node takes
the schedule over. The tests run in this order."""

import pytest

from support.lab.stage import audited, counted
from support.manual import manual
from support.vm.bare import NEW_PAIR, bare_machines
from support.vm.repositories import Restic, let_a_day_pass

UNIT = "zcsmgr-backup@zimbra"
# The manual's disks on these machines.
ADAPTED = {"/dev/sdc": "/dev/vdb2", "--size 510G": "--size 320M",
           "zcsmgr replace-node": "zcsmgr replace-node --yes"}


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        yield lab


@pytest.fixture(scope="module")
def repository(built):
    with Restic(built) as made:
        yield made


def convert_standby(lab):
    for node, line in manual.commands(manual.section("convert-a-pair-on-plain-disks", "backup.md")):
        for old, new in ADAPTED.items():
            line = line.replace(old, new)
        lab.type(line, node).finish()


def schedule_backups(lab, repository):
    for node in lab.nodes:
        repository.configure(node)
        lab.shell(node, "\n".join(manual.lines("back-up", "backup.md")[1:]))


def back_up_on_standby(lab, node):
    lab.shell(node, f"systemctl start {UNIT}; while systemctl is-active -q {UNIT}; do sleep 2; done")
    log = lab.shell(node, f"journalctl -u {UNIT}")
    assert lab.service(node)["backup"]["result"] == "ok" and "no backup" not in log, log


def test_a_pair_is_converted_and_backed_up(built, repository, request):
    lab = built
    for node in lab.nodes:  # Two partitions, without a table, stand for the old disk and the new one.
        lab.shell(node, "addpart /dev/vdb 1 2048 614400; addpart /dev/vdb 2 819200 2048000; udevadm settle")
    assert "is no logical volume" in lab.type(f"{NEW_PAIR} --disk /dev/vdb1").finish()
    with audited(lab), counted(lab, request.node.name, lab.MAILS_A_SECOND):
        server = lab.pids(1, "master")
        assert "backup.md" in lab.type("zcsmgr backup -- true", 2).finish(1)
        convert_standby(lab)
        assert lab.pids(1, "master") == server
    schedule_backups(lab, repository)
    repository.create(2)
    back_up_on_standby(lab, 2)


def test_a_replaced_node_takes_the_schedule_over(built, repository, request):
    lab = built
    lab.zcsmgr(1, "move", "zimbra", "braavos", timeout=600)
    lab.crash(1)
    lab.until("astapor was fenced and powered on", lambda: lab.is_on(1), 120)
    lab.reinstall(1)
    lab.make_volume_group(1)
    key = lab.shell(1, "lvcreate -qq -L 500M -n new vg0\n"
                    "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key").split()[1]
    command = f"zcsmgr replace-node astapor --host-key {key} --disk /dev/vg0/new --installer /root/zcs --yes"
    assert "drbdadm adjust" not in lab.type(command, 2).finish(), "it would collide with the daemon"
    assert lab.shell(1, f"systemctl is-enabled {UNIT}.timer; systemctl is-active {UNIT}.timer").split() == [
        "enabled", "active"]
    before = repository.chosen()
    let_a_day_pass(lab)
    with counted(lab, request.node.name, lab.MAILS_A_SECOND):
        back_up_on_standby(lab, 1)
    assert repository.chosen() != before
