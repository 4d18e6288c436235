# SPDX-License-Identifier: GPL-2.0-or-later
"""The full stand-in for Zimbra, with a stand-in for LVM and the real systemd-nspawn."""

import contextlib
import json
import os
import subprocess

from support.lab.cluster import PACKAGES, PROGRAMS, read, require_programs, run, write
from support.zimbra.zimbra_cluster import ZimbraCluster

PATIENCE_S = 300
PUBLISHED_S = 30  # less than a check of the nodes waits for Zimbra
RECORDS = "/var/lib/zcsmgr-snapshot"
ACTIVE, STANDBY = 1, 2
READ = ("--", "ls", "/opt/zimbra")  # the shortest backup


class SnapshotCluster(ZimbraCluster):
    def _write_node(self, node):
        super()._write_node(node)
        layers = self.node_path(node, "usr-layers")
        write(layers, f"{read(layers)}:{PACKAGES}/systemd-container/usr")
        write(self.node_path(node, "etc", "upper", "password"), "secret\r\n", 0o600)
        os.makedirs(self.path("snapshots", str(node)))

    def verb(self, node, *arguments):
        self.exec(node, f"{PROGRAMS}/lvm_standin", "install", self.node_path(node, "disk", "optzimbra.img"),
                  self.path("snapshots", str(node)))
        return self.command(node, ["env", f"PATH=/run/lab/lvm:{self.search_path()}", "zcsmgr", *arguments])

    def ask(self, node, exit_code, verb, *arguments):
        result = run(self.verb(node, verb, "--json", *arguments), check=False, timeout=PATIENCE_S)
        assert result.returncode == exit_code, result.stdout + result.stderr
        return {**json.loads(result.stdout), "output": result.stderr}

    @contextlib.contextmanager
    def running(self, node, verb, script="exec sleep 611", shell="sh"):
        """Until the script has begun. The result is the verb's process."""
        with subprocess.Popen(self.verb(node, verb, "--json", "--", shell, "-c", f"echo begun; {script}"),
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
            try:
                assert "begun\n" in process.stderr, process.stdout.read()
                yield process
            finally:
                process.kill()

    def store_mails(self, mails, mailboxes, newest):
        script = f"python3 -B /opt/zimbra/lab/fill_store.py {mails} {mailboxes} {newest}"
        self.exec(ACTIVE, *self.login(script), timeout=3600)

    def leftovers(self, node):
        return self.exec(node, "sh", "-c", f"ls /dev/vg0/zcsmgr* {RECORDS}/under-way; pgrep -fa '^sleep 611';"
                         "grep -l zcsmgr-snapshot-run /proc/*/mountinfo", check=False).stdout

    def last(self, node, kind):
        return self.service(node).get(kind, {})

    def published(self, kind):
        """The standby's record, as soon as both nodes show it."""
        self.until("both nodes show the result", lambda: self.last(ACTIVE, kind) == self.last(STANDBY, kind),
                   PUBLISHED_S)
        return self.last(STANDBY, kind)

    def expect_warnings(self, word, *parts):
        """Both nodes have one warning with that word for each part, and no other."""
        def agree(node):
            texts = [one["text"] for one in self.status(node)["attention"] if word in one["text"]]
            return len(texts) == len(parts) and all(any(part in text for text in texts) for part in parts)

        self.until(f"the warnings are {parts}", lambda: all(map(agree, self.nodes)), PUBLISHED_S)

    def down(self):
        for name in os.listdir("/sys/block"):
            if read(f"/sys/block/{name}/loop/backing_file", "").startswith(self.path("snapshots")):
                run(["losetup", "--detach", f"/dev/{name}"], check=False)
        super().down()


@contextlib.contextmanager
def snapshot_cluster(kind=SnapshotCluster):
    require_programs("systemd-container")
    lab = kind(f"{SnapshotCluster().base}-{os.getpid()}")
    lab.down()
    lab.up(mode="fencing", board_s=0.2)
    try:
        lab.wait_active(ACTIVE, seconds=PATIENCE_S)
        lab.wait_sync()
        yield lab
    finally:
        lab.down()
