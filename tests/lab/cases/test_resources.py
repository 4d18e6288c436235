# SPDX-License-Identifier: GPL-2.0-or-later
"""A resource vanishes behind our back, and nobody looks."""

from support.lab.cluster import NAMES


def unmount(lab):
    # The suite is in the way, so it is killed first.
    lab.exec(1, "sh", "-c", "for try in 1 2 3 4 5 6 7 8; do "
             "for pid in $(cat /sys/fs/cgroup/service-zimbra/payload/cgroup.procs); do "
             "kill -9 $pid; done; umount /opt/zimbra && exit 0; sleep 0.1; done; exit 1",
             check=False)


def test_a_demoted_disk(lab):
    # DRBD cannot be demoted while it is mounted: everything above goes first. With the disk
    # demoted and the daemon gone, the other node may take the service, unless it is in standby.
    lab.zcsmgr(1, "standby", NAMES[1])
    lab.exec(1, "touch", "/run/lab/no-restart")
    lab.kill(1, "zcsmgrd")
    unmount(lab)
    lab.exec(1, "drbdadm", "secondary", "optzimbra")
    lab.exec(1, "rm", "/run/lab/no-restart")
    # The new daemon finds it partly up, finishes stopping, and the service starts afresh.
    lab.wait_active(1)
    assert lab.facts(1)["primary"] == ["optzimbra"]
