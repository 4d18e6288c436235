# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr verify` with a real DRBD, while mail flows."""

import json

import pytest

from support.lab.watched import NAMES
from support.vm.machines import SSH_LOGIN, Machines
from support.vm.resync_rate import rate

# Beyond the file system, so that no mail overwrites them. The third is the last block of the volume.
BLOCKS = (158720, 160000, 163825)
DISK = "/dev/mapper/optdisk"
WARNING = "differing replicas of zimbra"


class Pair(Machines):
    MAILS_A_SECOND = 0.2  # the checksums take most of an emulated processor


@pytest.fixture(scope="module")
def kind():
    return Pair


def verify(lab, node, *options):
    result = lab.zcsmgr(node, "verify", "--json", *options, check=False, timeout=900)
    print(result.stderr, result.stdout)
    return result.returncode, json.loads(result.stdout)


def read_blocks(lab, node):
    commands = [f"dd if={DISK} bs=4k skip={block} count=1 iflag=direct | md5sum" for block in BLOCKS]
    return lab.exec(node, "sh", "-c", "\n".join(commands)).stdout


def read_saved(lab, node, path):
    commands = [f"tar -xOf {path} optzimbra/0/{block * 4096} | md5sum" for block in BLOCKS]
    return lab.exec(node, "sh", "-c", "\n".join(commands)).stdout


def is_verifying(lab, node):
    return "replication:Verify" in lab.exec(node, "drbdsetup", "events2", "--now").stdout


def start_unit(lab, node):
    lab.exec(node, "systemctl", "start", "zcsmgr-verify")


def unit_exit_code(lab, node):
    def show(name):
        return lab.exec(node, "systemctl", "show", "--value", "-p", name, "zcsmgr-verify").stdout.strip()
    lab.until("the unit has ended", lambda: show("MainPID") == "0", 200, 0.5)
    print(lab.exec(node, "journalctl", "-n", "8", "-u", "zcsmgr-verify").stdout)
    return int(show("ExecMainStatus"))


def test_flipped_blocks_are_found_and_repaired(lab, mail, active, passive):
    """The active node has the bad blocks, so the repair needs a move."""
    good = read_blocks(lab, passive)
    lab.exec(active, "sysctl", "vm.dirty_expire_centisecs=500")
    for block in BLOCKS:
        lab.exec(active, "dd", "if=/dev/urandom", f"of={DISK}", "bs=4k", f"seek={block}", "count=1",
                 "oflag=direct")
    for node in lab.nodes:
        lab.exec(node, "sh", "-ec", SSH_LOGIN, timeout=180)
    bad = read_blocks(lab, active)
    code, answer = verify(lab, active)
    assert (code, answer["code"]) == (1, "REPLICAS_DIFFER")
    assert [read_saved(lab, active, f"/var/lib/zcsmgr-verify/saved/*-found-{NAMES[node - 1]}.tar")
            for node in (active, passive)] == [bad, good]
    assert answer["volumes"][0]["ranges"] == [{"offset": block * 4096, "bytes": 4096} for block in BLOCKS]
    assert lab.news(passive, "TAKEOVER_IN_DOUBT")
    metrics = lab.exec(active, "runuser", "-u", "nobody", "-g", "zcsview", "/usr/sbin/zcsmgr", "metrics")
    assert 'zcsmgr_verify_differing_bytes{service="zimbra"} 12288' in metrics.stdout

    lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1], timeout=400)
    assert all(lab.is_told(node, WARNING) for node in lab.nodes)
    mail.flows()
    # On a busy host, the backlog of the move makes health checks time out.
    lab.until("the service is healthy", lambda: lab.service(passive)["users"]["state"] == "served", 60)
    servers = lab.suite(passive)
    code, answer = verify(lab, passive, "--repair", "--from", NAMES[passive - 1], "--yes")
    assert code == 0
    assert read_saved(lab, passive, answer["saved"]) == bad
    assert [read_blocks(lab, node) for node in lab.nodes] == [good, good]
    assert not any(lab.is_told(node, WARNING) for node in lab.nodes)
    assert lab.service(active)["verification"]["result"] == "resynced"
    assert lab.suite(passive) == servers
    assert not lab.news(passive, "FENCED")


def test_equal_replicas_give_no_finding_even_across_a_move(lab, mail, active, passive):
    for node in lab.nodes:  # faster under emulation
        lab.exec(node, "sh", "-ec", "sed -i s/sha256/crc32c/ /etc/drbd.d/optzimbra.res; drbdadm adjust all")
    rate(lab, 1)
    for node in lab.nodes:  # as the timer does
        start_unit(lab, node)
    assert unit_exit_code(lab, passive) == 0
    lab.until("DRBD verifies", lambda: is_verifying(lab, active))
    lab.until("failover is ready", lambda: all(lab.service(node)["failover"]["ready"] for node in lab.nodes))
    lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1], timeout=400)
    assert is_verifying(lab, active)
    rate(lab, 200)
    assert unit_exit_code(lab, active) == 0
    assert "replicas equal\n" in lab.zcsmgr(active, "status").stdout


def test_a_verification_that_ends_early_has_no_result(lab, mail, active, passive):
    before = lab.service(passive).get("verification", {})
    rate(lab, 1)
    assert verify(lab, passive, "--timeout", "5")[0] == 5
    assert not any(is_verifying(lab, node) for node in lab.nodes)

    lab.start(passive, "/bin/sh", "-c", "zcsmgr verify --json >/run/verify.json")
    lab.until("DRBD verifies", lambda: is_verifying(lab, passive))
    lab.crash(active)
    lab.wait_active(passive, seen_from=passive)
    assert json.loads(lab.exec(passive, "cat", "/run/verify.json").stdout)["code"] == "VERIFY_INCOMPLETE"
    after = lab.service(passive)["verification"]
    assert after.get("time") == before.get("time") and "unfinished" in after
