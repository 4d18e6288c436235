# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/acceptance with the stand-in for Zimbra, and a restore under bad conditions. In this order."""

import json
import os
import shutil
import subprocess

import pytest

from support.lab import qnetd
from support.lab.stage import audited
from support.vm.bare import OPTIONS, BareMachines, bare_machines
from support.vm.machines import SOURCE, VIP, read, write
from support.zimbra.description import ZIMBRA_ID

PATCH_LEVEL, LARGE = "/opt/zimbra/lib/patch-level", "/opt/zimbra/store2/large.msg"
HSM = "/srv/hsm"  # a directory that was saved elsewhere
ROOT_FREE = 30 << 20  # on the restored server's system disk
SETUP = (f"{OPTIONS.partition(' --installer')[0]} --address {VIP}/24 --volume-group vg0 "
         f"--qdevice {qnetd.ADDRESS}")
# The connections are shared, because each login takes seconds in emulation.
SSH_CONFIG = """IdentityFile {0}/id_ed25519
UserKnownHostsFile /dev/null
StrictHostKeyChecking no
ControlMaster auto
ControlPersist 600
ControlPath {0}/ssh-%h
"""


class WithUpdates(BareMachines):
    def _publish(self, root, publisher):
        """Zimbra's repository gets the patch 2, the release 3 and the patch 4."""
        super()._publish(root, publisher)
        for make in (publisher.patch, lambda: publisher.release(root / "root/zcs-next"), publisher.patch):
            shutil.copytree(publisher.repository, root / f"srv/zimbra-{make()}")

    def offer(self, number):
        for node in self.nodes:
            self.shell(node, f"cp /srv/zimbra-{number}/* /srv/zimbra; sync -f /srv")


@pytest.fixture(scope="module")
def built():
    with bare_machines(WithUpdates) as lab:
        lab.make_volume_group(1, 2)
        lab.install_single_server("mkfs.ext4 -q")
        write(lab.path("password"), "inbox\n")
        write(lab.path("ssh-config"), SSH_CONFIG.format(lab.base))
        yield lab


def accept(lab, until, code=0):
    """Continues the run, and returns the results of its steps."""
    result = subprocess.run(lab.client_command(
        f"{SOURCE}/tests/acceptance", "172.17.18.191", "172.17.18.192", "--release", "/root/zcs",
        "--upgrade", "/root/zcs-next", "--mailbox", "inbox@got.com", "--password-file", lab.path("password"),
        "--ssh-config", lab.path("ssh-config"), "--directory", lab.path("acceptance"), "--until", until,
        "--rate", str(lab.MAILS_A_SECOND), "--json", "--yes", "--", *SETUP.split()),
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, preexec_fn=lab.enter_cgroup("outside"))
    assert result.returncode == code, result.stdout
    steps = json.loads(result.stdout)["steps"]
    assert code or {step["result"] for step in steps.values()} == {"passed"}, steps
    return steps


def test_a_server_is_adopted_loses_power_and_moves(built):
    with audited(built):
        steps = accept(built, "move")
    assert 0 < steps["adopt"]["mails"] < steps["power-cut"]["mails"] < steps["move"]["mails"]


@pytest.mark.parametrize("step, number", [("patch", 2), ("upgrade", 3)])
def test_the_pair_is_updated(built, step, number):
    """Each run ends before the repository changes, so the first one includes the undo of a bad patch."""
    built.offer(number)
    with audited(built):
        steps = accept(built, "undo" if step == "patch" else step)
    assert "jars on the replica: +2 -2" in steps[step]["seen"] and "ratio" in steps["undo"]["seen"]
    assert built.shell(2, f"cat {PATCH_LEVEL}") == str(number)


def test_the_pair_is_backed_up_rehearsed_and_destroyed(built):
    built.shell(2, f"""mkdir {os.path.dirname(LARGE)}; head -c {2 * ROOT_FREE} /dev/zero >{LARGE}
        chown zimbra: {LARGE}; sync -f {LARGE}""")
    accept(built, "destroy")
    assert [built.shell(node, "lvs --noheadings") for node in built.nodes] == ["", ""]


def test_the_restore_stops_at_obstacles_and_continues(built):
    """The old id of zimbra is taken, by postfix of all users, and the repository has a newer patch."""
    lab = built
    for node in lab.nodes:
        lab.shell(node, f"usermod -u {ZIMBRA_ID} postfix; groupmod -g {ZIMBRA_ID} postfix\n"
                  "systemctl enable --now rsyslog")
    lab.offer(4)
    lab.shell(1, "lvcreate --yes --size 4M --name optzimbra vg0")
    assert "`lvcreate` ended with exit code" in accept(lab, "restore", 1)["restore"]["seen"]

    lab.shell(1, f"""lvremove --yes vg0/optzimbra
        fallocate -l $(($(df -B1 --output=avail / | tail -n 1) - {ROOT_FREE})) /filler
        echo {HSM} >>/root/restored/var/lib/zcsmgr-snapshot/facts/not-in-this-archive""")
    accept(lab, "restore", 1)
    assert f"{HSM} is not in the archive" in read(lab.path("acceptance", "transcript"))
    assert lab.shell(1, f"cat {PATCH_LEVEL}") == "3"
    inode = lab.shell(1, f"install -D -o {ZIMBRA_ID} /dev/null {HSM}/old.msg; stat -c '%i %W' {LARGE}")
    lab.type("/usr/libexec/zcsmgr/zimbra-after-restore /root/restored").finish()  # The run repeats it.

    steps = accept(lab, "restore")
    assert steps["restore"]["attempts"] == 3 and steps["restore"]["mails"] > steps["upgrade"]["mails"]
    assert lab.shell(2, f"stat -c '%i %W' {LARGE}") == inode  # not copied again
    assert lab.shell(1, f"stat -c %U {HSM}/old.msg") == "zimbra\n"
    assert lab.shell(2, f"stat -c %U:%G {LARGE}; cat {PATCH_LEVEL}").split() == ["zimbra:zimbra", "4"]
    for node in lab.nodes:
        assert "@" not in lab.shell(node, "cat /etc/rsyslog.d/60-zimbra.conf; logger -p local0.err restored")
        lab.until("the line is logged", lambda: "restored" in lab.shell(node, "cat /var/log/zimbra.log"))
    assert "10 of 10 steps passed" in read(lab.path("acceptance", "report.md"))
