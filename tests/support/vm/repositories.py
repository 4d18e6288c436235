# SPDX-License-Identifier: GPL-2.0-or-later
"""Append-only repositories of restic and borg on a server in the clients' network, and the manual's commands
for them. The server's programs are those of the machines; restic's REST protocol is served by rclone."""

import glob
import os
import re
import shutil
import signal

from support.manual.manual import section
from support.vm.machines import IMAGES, read, run, write

SERVER = "172.17.18.10"
EXAMPLE = "/usr/share/doc/zcsmgr/examples/backup"
SPACE = "600m"
# Runs a script in the machines' system. The server's files are in /srv, and nothing else is kept.
IN_TREE = """mount --bind "$1" "$2/srv"; mount --rbind /dev "$2/dev"
    for directory in opt root run tmp; do mount -t tmpfs -o mode=755 tmpfs "$2/$directory"; done
    exec chroot "$2" env -i PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 bash -ec "$3" """


def manual(anchor, program):
    """The indented commands that run the program, in a section of docs/backup.md."""
    text = section(anchor, "backup.md")
    return re.findall(rf"^ {{4,}}((?:.*[( ])?{program} .*)$", text, re.M)


def let_a_day_pass(lab):
    """Makes the next scheduled backup due."""
    script = "sed -Ei 's/(success_time.: )[0-9]+/\\11/' /var/lib/zcsmgr-snapshot/*.json"
    for node in lab.nodes:
        lab.exec(node, "sh", "-c", script, check=False)


class Repository:
    program = port = environment = working = ""  # working: the command line of the program's long run

    def __init__(self, lab):
        self.lab, self.directory, self._server = lab, lab.path(self.program), None

    def __enter__(self):
        os.mkdir(self.directory)
        run(["mount", "-t", "tmpfs", "-o", f"size={SPACE},mode=755", "tmpfs", self.directory])
        self.start()
        return self

    def __exit__(self, *_):
        self.stop()
        run(["umount", "--lazy", self.directory])

    def _in_tree(self, script):
        return ["unshare", "--mount", "sh", "-ec", IN_TREE, "sh", self.directory, f"{IMAGES}/tree", script]

    def shell(self, script):
        """On a new machine that has the repository."""
        return run(self._in_tree(f"export {self.environment}\n{script}"), timeout=600).stdout

    def start(self):
        """The server has a PID namespace, so that its sessions end with it."""
        self._server = self.lab._start_outside(self.program, self.lab.client_command(
            "unshare", "--pid", "--kill-child", *self._command()))
        self.lab.until("the server listens",
                       lambda: self.lab.client("ss", "-Hltn", f"sport {self.port}").stdout)

    def stop(self):
        if self._server.poll() is None:
            os.killpg(self._server.pid, signal.SIGKILL)
            self._server.wait()

    def leave_free(self, size=None):
        used = shutil.disk_usage(self.directory).used
        run(["mount", "-o", f"remount,size={SPACE if size is None else used + size}", self.directory])

    def configure(self, node):
        """Step 1 of "Every night"."""
        self.lab.exec(node, "sh", "-c", "rm -f /etc/zcsmgr/restic-* /etc/zcsmgr/borg-*")
        for name, text in self._files().items():
            self.lab.put(node, f"/etc/zcsmgr/{self.program}-{name}", text)
        self.lab.exec(node, "sh", "-c", f"chmod 600 /etc/zcsmgr/{self.program}-*; sync -f /etc")

    def locks(self):
        return set(glob.glob(f"{self.directory}/{self.LOCKS}"))

    def chosen(self):
        """The archive that the restore would take."""
        return self.shell(f"{manual('restoring-a-lost-pair', self.program)[1]}; echo $id").strip()

    def restored(self, script):
        """Runs the script after the restore's commands."""
        commands = "\n".join(manual("restoring-a-lost-pair", self.program))
        return self.shell("{\n" + commands + f"\n}} >&2\n{script}")


class Restic(Repository):
    program, port, working = "restic", "8000", "^restic backup --host zimbra "
    environment = "RESTIC_REPOSITORY=/srv RESTIC_PASSWORD=secret"
    URL, LOCKS = f"rest:http://{SERVER}:8000/", "locks/*"

    def _command(self):
        return ["rclone", "--config", "", "serve", "restic", "--append-only", "--addr",
                f"{SERVER}:{self.port}", self.directory]

    def _files(self):
        return {"repository": f"{self.URL}\n", "password": "secret\n"}

    def create(self, node):
        self.lab.exec(node, "sh", "-c", manual("back-up", "restic")[0], timeout=600)

    def archives(self):
        return self.shell("restic snapshots --no-lock --json --host zimbra").count('"short_id"')


class Borg(Repository):
    program, port, working = "borg", "2222", "[b]org create --stats "
    environment = "BORG_REPO=/srv/zimbra BORG_PASSPHRASE=secret"
    LOCKS = "zimbra/lock.roster"

    def _command(self):
        key = f"{self.directory}/key"
        if not os.path.exists(key):
            run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key])
            write(f"{self.directory}/keys",
                  f'restrict,command="borg serve --append-only" {read(key + ".pub")}')
        return self._in_tree(f"mkdir /run/sshd; exec /usr/sbin/sshd -De -oListenAddress={SERVER}:{self.port} "
                             "-oAuthorizedKeysFile=/srv/keys -oUsePAM=no -oClientAliveInterval=10 "
                             "-oKexAlgorithms=curve25519-sha256")

    def _files(self):
        return {"repository": f"ssh://root@{SERVER}:{self.port}/srv/zimbra\n", "password": "secret\n",
                "key": read(f"{self.directory}/key")}

    def create(self, node):
        self.shell("borg init --encryption repokey")

    def shell(self, script):
        """On a copy: a killed server leaves a lock, which only that server's name can clear."""
        if os.path.exists(f"{self.directory}/zimbra"):
            script = f"cp -a /srv/zimbra /tmp; export BORG_REPO=/tmp/zimbra; borg break-lock\n{script}"
        return super().shell(script)

    def archives(self):
        return len([name for name in self.shell("borg list --short").split() if "-cache-" not in name])
