# SPDX-License-Identifier: GPL-2.0-or-later
"""Machines whose DRBD disk is the logical volume /dev/vg0/opt, with room for a snapshot beside it."""

import json
import os

from support.vm.machines import Machines, run

FILESYSTEM_MB, DISK_MB = 600, 1500  # The first is that of tests/vm/image.


class OnLvm(Machines):
    fstype = "ext4"

    def up(self, fstype="ext4", **options):
        self.fstype = fstype
        super().up(kernel=("lab.lvm", "lab.lvm"), **options)

    def zcsmgr_conf(self):
        return super().zcsmgr_conf().replace('"ext4"', f'"{self.fstype}"')

    def drbd_res(self, resource="optzimbra"):
        return super().drbd_res(resource).replace("/dev/mapper/optdisk", "/dev/vg0/opt")

    def _convert_to_xfs(self, image):
        xfs, old, new = (self.path(name) for name in ("xfs.img", "old", "new"))
        run(["truncate", "-s", f"{FILESYSTEM_MB}M", xfs])
        run(["mkfs.xfs", "-q", xfs])
        run(["unshare", "--mount", "sh", "-ec", 'mkdir "$3" "$4"; mount -t ext4 -o loop,ro "$1" "$3"; '
             'mount -o loop "$2" "$4"; cp -a "$3/." "$4"; umount "$3" "$4"', "sh", image, xfs, old, new])
        run(["dd", f"if={xfs}", f"of={image}", "bs=1M", "conv=notrunc"])
        os.unlink(xfs)

    def _make_disks(self):
        """lab-boot makes the volume group around the content, which LVM expects after 1 MiB."""
        super()._make_disks()
        content, disk = self.path("content.img"), self.path("opt.img")
        os.rename(disk, content)
        if self.fstype == "xfs":
            self._convert_to_xfs(content)
        run(["dd", f"if={content}", f"of={disk}", "bs=1M", "seek=1", "conv=sparse"])
        run(["truncate", "-s", f"{DISK_MB}M", disk])
        os.unlink(content)

    def shell(self, node, script, check=True):
        return self.exec(node, "bash", "-ec", script, check=check, timeout=600).stdout

    def set_times(self, node, timer, *times):
        """Replaces the times of a timer, as `systemctl edit` would."""
        lines = "".join(f"OnCalendar={time}\n" for time in ("", *times))
        self.shell(node, f"cd /etc/systemd/system; mkdir -p {timer}.d\n"
                   f"echo '[Timer]\nAccuracySec=1\n{lines}' >{timer}.d/times.conf; systemctl daemon-reload")

    def begin(self, node, verb, script="exec sleep 611"):
        """Starts a backup or a rehearsal, and returns once its command runs. See result()."""
        self.shell(node, "rm -f /run/answer /run/output")
        self.start(node, "sh", "-c", f'zcsmgr {verb} --json -- sh -c "echo begun; $1" >/run/answer '
                   "2>/run/output", "sh", script)
        self.until(f"the {verb} runs", lambda: self.shell(
            node, "grep -s ^begun /run/output; cat /run/answer", check=False), 300, 0.1)
        assert self.shell(node, "cat /run/answer") == ""

    def result(self, node):
        return json.loads(self.until("the answer", lambda: self.shell(node, "cat /run/answer"), 60))
