# SPDX-License-Identifier: GPL-2.0-or-later
"""Two ways in which DRBD 8.4 acknowledges a frozen write without the fence-peer handler's consent. The
simulator, the pledge and docs/troubleshooting.md rely on these facts."""

import pytest

from support.vm.machines import DRBD_9, Machines

LAB = {"mode": "manual"}
BLOCK = "bs=4096 count=1 status=none"

pytestmark = pytest.mark.skipif(DRBD_9, reason="not applicable: these are traits of DRBD 8.4")


@pytest.fixture(scope="module")
def kind():
    """Machines of its own, because the tests leave DRBD damaged."""
    return Machines


@pytest.fixture(scope="module")
def primary(built):
    """astapor is Primary, and has no daemon that could answer the handler. braavos has none either, even
    after a reboot, because a daemon would keep DRBD StandAlone."""
    for node in built.nodes:
        built.wait_up(node)
    built.wait_holder()
    built.zcsmgr(1, "stop", "zimbra")
    for node in built.nodes:
        built.exec(node, "sh", "-ec", "systemctl mask --now zcsmgr; sync", timeout=180)
    for node in built.nodes:  # the daemons have left at least one node StandAlone
        built.exec(node, "drbdadm", "adjust", "optzimbra")
    built.until("DRBD is connected", lambda: "cs:Connected" in drbd_state(built), 60)
    built.exec(1, "sh", "-ec", f"drbdadm primary optzimbra; dd if=/dev/drbd0 of=/run/block {BLOCK}")
    return built


def drbd_state(lab):
    return lab.observed(1)["/proc/drbd"]


def write_result(lab):
    """The exit code of the write; empty while it is frozen."""
    return lab.exec(1, "cat", "/run/written").stdout.strip()


@pytest.fixture
def frozen(primary):
    """A write has reached the local disk, and the peer has lost power without it."""
    primary.until("the replicas are equal", lambda: "ds:UpToDate/UpToDate" in drbd_state(primary), 60)
    # dd starts first, so that its write comes before DRBD notices the loss.
    primary.exec(1, "sh", "-c", ": >/run/written; rm -f /run/go; mkfifo /run/go")
    primary.start(1, "sh", "-c", f"cat /run/go | dd of=/dev/drbd0 oflag=direct iflag=fullblock {BLOCK}; "
                  "echo $? >/run/written")
    primary.until("dd waits for its data", lambda: primary.pids(1, "dd"))
    primary.crash(2)
    primary.exec(1, "sh", "-c", "cat /run/block >/run/go")
    primary.until("I/O is suspended", lambda: " C s" in drbd_state(primary))
    assert write_result(primary) == ""
    return primary


def test_a_rebooted_peer_releases_a_frozen_write(frozen):
    frozen.boot(2)
    frozen.wait_up(2)
    frozen.until("the disk is there",
                 lambda: frozen.exec(2, "test", "-b", "/dev/mapper/optdisk", check=False).returncode == 0)
    frozen.exec(2, "drbdadm", "up", "optzimbra")
    assert frozen.until("the write ends", lambda: write_result(frozen), 120) == "0"
    assert "can not thaw IO with an only Consistent peer" in frozen.exec(1, "dmesg").stdout


def test_resume_io_acknowledges_a_frozen_write_of_a_detached_disk(frozen):
    frozen.exec(1, "sh", "-c", "drbdsetup detach 0 --force; drbdadm resume-io optzimbra")
    assert frozen.until("the write ends", lambda: write_result(frozen)) == "0"
    frozen.until("the disk is detached", lambda: "ds:Diskless/" in drbd_state(frozen))
