# SPDX-License-Identifier: GPL-2.0-or-later
"""Other answers for a finished pair, while mail is served. Then `--undo`, and a setup that takes the replicas
back. In this order."""

import contextlib
import json
import re
import time

import pytest

from support.lab.stage import audited, counted
from support.vm.bare import FENCE, NEW_PAIR, bare_machines, qnetd, run

SETUP = "zcsmgr setup braavos --yes"
CONFIG = "/etc/zcsmgr/zcsmgr.conf"
SECOND_SERVER = "10.77.3.8"
# The fields that 0.2.0 has in setup.json.
OLD_ANSWERS = """nodes peer service name vip network link gateway volume_group size qdevice qdevice_address
    watchdog timing minor port slots handler fstype mount_options uuid adoption data_size checks began
    given""".split()


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        lab.make_volume_group(1, 2)
        lab.type(f"{NEW_PAIR} --volume-group vg0 --size 300M --qdevice {qnetd.ADDRESS} "
                 "--timing tolerant").finish()
        yield lab


@contextlib.contextmanager
def no_downtime(lab, name):
    """No mail of the client may fail, and nothing restarts."""
    def processes():
        return [(lab.boot_id(node), lab.shell(node, "systemctl show -p MainPID corosync zcsmgr"),
                 lab.pids(node, "master")) for node in lab.nodes]

    before = processes()
    with audited(lab), counted(lab, name, lab.MAILS_A_SECOND) as mails:
        began = time.time()
        yield
        print(f"{name}: {mails.acknowledged()} mails in {time.time() - began:.0f} s, {mails.failures()} "
              f"failed, longest gap {mails.longest_gap(0, float('inf')):.1f} s")
        assert mails.failures() == 0
    assert processes() == before


def settings(lab, node):
    """As the daemon has them."""
    status = json.loads(lab.zcsmgr(node, "status", "--json", check=False).stdout)
    return {"token_ms": status["fencing"]["token_ms"], "two_node": status["fencing"]["two_node"],
            "votes": status["votes"]["expected"], "watchdogs": [one["watchdog"] for one in status["nodes"]]}


def wait_settings(lab, **wanted):
    for node in lab.nodes:
        lab.until(f"node {node} has {wanted}", lambda: wanted.items() <= settings(lab, node).items())


def test_a_pair_of_0_2_0_gets_the_patient_times(built):
    record = json.loads(built.shell(1, "cat /var/lib/zcsmgr/setup.json"))
    record["answers"] = {name: record["answers"][name] for name in OLD_ANSWERS}
    for node in record["answers"]["nodes"]:
        node.pop("former_replica", None)
    built.put(1, "/var/lib/zcsmgr/setup.json", json.dumps(record))
    with no_downtime(built, "timing"):
        built.type(f"{SETUP} --timing patient").finish()
    wait_settings(built, token_ms=1000, watchdogs=[35, 35])
    assert "nothing was changed" in built.type(f"{SETUP} --timing patient").finish()


def test_the_quorum_device_is_removed(built):
    with no_downtime(built, "without a quorum device"):
        built.type(f"{SETUP} --qdevice none").finish()
    wait_settings(built, two_node=True, votes=2, watchdogs=[None, None])


def test_a_quorum_device_is_added(built):
    with no_downtime(built, "with a quorum device"):
        built.type(f"{SETUP} --qdevice {qnetd.ADDRESS}").finish()
    wait_settings(built, two_node=False, votes=3, watchdogs=[35, 35])


def test_a_fence_device_changes_and_keeps_its_password_and_the_edits_around_it(built):
    for node in built.nodes:
        built.shell(node, f"sed -i 's/^stall_grace = 30;/stall_grace = 29; # ours/' {CONFIG}")
    built.zcsmgr(1, "reload")
    assert "edited where setup would remove stall_grace" in built.type(f"{SETUP} --timing fast").finish(1)
    with no_downtime(built, "fence device"):
        built.type(f"{SETUP} --fence braavos={FENCE[2]},ipport=623").finish()
    for node in built.nodes:
        text = built.shell(node, f"cat {CONFIG}")
        assert 'ipport = "623"' in text and "stall_grace = 29; # ours" in text


def test_a_move_of_the_quorum_device_continues_after_a_power_cut(built):
    run(["nsenter", f"--net=/proc/{built.holder('arbiter')}/ns/net", "ip", "address", "replace",
         f"{SECOND_SERVER}/32", "dev", "eth0"])
    standby = 3 - built.wait_holder()
    with audited(built), counted(built, "power cut", built.MAILS_A_SECOND):
        session = built.type(f"{SETUP} --qdevice {SECOND_SERVER}")
        session.wait_for("\n  braavos: (edit /etc/corosync/corosync.conf)")
        built.power_cycle(1, 2)
        session.abandon()
        built.wait_settled()
        assert built.pids(standby, "corosync-qdevice") == []  # The nodes may have different servers.
        built.type(SETUP).finish()
    for node in built.nodes:
        assert f"{SECOND_SERVER}:5403" in built.shell(node, "corosync-qdevice-tool -s")


@pytest.mark.parametrize("options", ["ro,noload", "rw"])
def test_after_an_undo_the_printed_command_takes_the_replicas_back(built, options):
    with audited(built), counted(built, f"undo, {options}", built.MAILS_A_SECOND):
        output = built.type(f"{SETUP} --undo").finish()
        mount, command = re.findall("`([^`]*)`", output.partition("The setup is undone")[2])
        write = "echo kept >/mnt/by-hand" if options == "rw" else ""
        built.shell(1, f"{mount.replace('ro,noload', options)}; test -d /mnt/store\n{write}\numount /mnt")
        output = built.type(command.replace("FILE", "/root/bmc") + " --yes").finish()
        assert not re.search("wipefs|mkfs|install.sh", output)
        assert ("create-md" in output) == (options == "rw")
        built.wait_settled()
        built.zcsmgr(1, "move", "zimbra", "braavos", timeout=600)  # The mails are counted there.
    if write:
        assert built.shell(2, "cat /opt/zimbra/by-hand") == "kept\n"
