# SPDX-License-Identifier: GPL-2.0-or-later
"""One server for an adoption by copy, as namespaces with their own processes, /etc, /opt and /run.

Both disks, rsync and Postfix's sendmail are real. systemd, DRBD and zmcontrol are scripts. DRBD refuses to
create its metadata, so a cutover whose copy succeeds ends with Zimbra running from the new disk."""

import os
import shutil
import subprocess
import sys

from support.lab.cluster import BUILD, PACKAGES, PROGRAMS, require_programs, run, write
from support.waiting import until

HOME, STAGING = "/opt/zimbra", "/run/zcsmgr-staging"
MAILDROP = "data/postfix/spool/maildrop"
BOOT = """
    mkdir $1/etc; mount -t tmpfs none $1/etc; mkdir $1/etc/upper $1/etc/work
    mount -t overlay -o lowerdir=/etc,upperdir=$1/etc/upper,workdir=$1/etc/work none /etc
    for directory in /run /var/lib /var/log /sys/module; do mount -t tmpfs none $directory; done
    mount $2 /opt; : >/etc/fstab; ip link set lo up; hostname astapor.got.com
    sed -i -E '/^(zimbra|postfix|postdrop):/d' /etc/passwd /etc/shadow /etc/group /etc/gshadow
    echo 'zimbra:x:7100:7100::/opt/zimbra:/bin/sh' >>/etc/passwd; echo 'zimbra:*:1::::::' >>/etc/shadow
    echo 'postfix:x:7101:7101::/:/bin/false' >>/etc/passwd
    printf 'zimbra:x:7100:\\npostfix:x:7101:\\npostdrop:x:7102:\\n' >>/etc/group
    echo; exec sh -c 'while :; do sleep 1000; done'"""
INSTALL = f"""
    mkdir -p {HOME}; cd {HOME}; mkdir -p bin common/sbin conf log libexec store db data/ldap {MAILDROP}
    printf '#!/bin/sh\\necho $1 >>/run/zmcontrol\\n' >bin/zmcontrol; chmod +x bin/zmcontrol
    install -m 666 /dev/null /run/zmcontrol; chown zimbra log
    cp {PACKAGES}/postfix/usr/sbin/sendmail {PACKAGES}/postfix/usr/sbin/postdrop common/sbin
    rm -rf /etc/postfix; ln -s {HOME}/conf /etc/postfix; ln -s {HOME}/common/sbin/sendmail /run/sendmail
    printf '%s\\n' 'queue_directory = {HOME}/data/postfix/spool' 'command_directory = {HOME}/common/sbin' \\
        'import_environment = LD_LIBRARY_PATH' 'export_environment = LD_LIBRARY_PATH' >conf/main.cf
    touch -d yesterday conf/main.cf"""
TOOLS = {
    **dict.fromkeys(("systemctl", "modprobe", "drbdsetup"), ""),
    "drbdadm": "[ $1 != create-md ] || { echo 'no DRBD here' >&2; exit 1; }",
    # The root file system is the host's, and may have much to write.
    "sync": '[ "$2" = / ] || exec /bin/sync "$@"',
    "rsync": """[ ! -e /run/before-rsync ] || . /run/before-rsync
        /usr/bin/rsync "$@" || exit
        [ ! -e /run/after-rsync ] || . /run/after-rsync"""}
# EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_LOGFLUSH: the journal is written, and file contents are not.
SHUTDOWN = ("import fcntl, os, sys\n"
            "fcntl.ioctl(os.open(sys.argv[1], 0), 0x8004587d, (1).to_bytes(4, sys.byteorder))")


class Server:
    def __init__(self, folder):
        require_programs("postfix")
        assert shutil.which("rsync"), "rsync is missing; run tests/install"
        self.environment = {"PATH": f"{folder}/tools:{BUILD}/bin:{os.environ['PATH']}",
                            "LD_LIBRARY_PATH": f"{PACKAGES}/postfix/usr/lib/postfix"}
        for name, script in TOOLS.items():
            write(folder / "tools" / name, f"#!/bin/sh\n{script}\n", 0o755)
        self.old_disk, self.disk = (self._make_disk(folder / name) for name in ("old.img", "new.img"))
        run(["mkfs.ext4", "-q", "-b", "4096", self.old_disk])
        self._holder = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "unshare", "--mount", "--uts", "--net", "--pid",
             "--kill-child", "--mount-proc", "sh", "-ec", BOOT, "sh", folder, self.old_disk],
            stdout=subprocess.PIPE)
        self._holder.stdout.readline()
        self._init = run(["pgrep", "-P", str(self._holder.pid)]).stdout.strip()
        self.shell(INSTALL)

    @staticmethod
    def _make_disk(image):
        run(["truncate", "-s", "200M", str(image)])
        return run(["losetup", "--find", "--show", str(image)]).stdout.strip()

    def _start(self, *words, stdin=subprocess.DEVNULL):
        enter = ["nsenter", "--target", self._init, "--mount", "--uts", "--net", "--pid"]
        return subprocess.Popen([*enter, *words], env=self.environment, stdin=stdin,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def shell(self, script):
        process = self._start("sh", "-ec", script)
        output = process.communicate(timeout=60)[0]
        assert process.returncode == 0, f"{script}: {output}"
        return output

    def put(self, path, text):
        write(f"/proc/{self._init}/root{path}", text, 0o755)

    def background(self, script):
        self.shell(f"({script}) >/dev/null 2>&1 &")

    def wait_for(self, path):
        until(f"{path} exists", lambda: os.path.exists(f"/proc/{self._init}/root{path}"), 60)

    def begin(self, step, stdin=subprocess.DEVNULL):
        """step: copy, cutover, undo; or both, which runs /run/meanwhile between the first two; or ask
        and yes, which confirm the downtime there."""
        return self._start(sys.executable, f"{PROGRAMS}/setup_steps.py", self.disk, step, stdin=stdin)

    def apply(self, step, code=0):
        process = self.begin(step)
        output = process.communicate(timeout=60)[0]
        assert process.returncode == code, output
        return output

    def cut_over(self, step="cutover"):
        output = self.apply(step, 2)
        assert "ROLLED_BACK" in output and "no DRBD here" in output, output
        assert self.shell(f"findmnt -no SOURCE {HOME}").strip() == self.disk
        return output

    def power_cut(self):
        """Ends all processes. The new disk loses what was not synced, and is no longer mounted."""
        self.shell(f"""
            ! mountpoint -q {STAGING} || {sys.executable} -c '{SHUTDOWN}' {STAGING}
            kill -KILL -1; rm -f /run/after-rsync
            while mountpoint -q {STAGING}; do umount {STAGING} || sleep 0.1; done""")

    def close(self):
        self._holder.kill()
        self._holder.wait()
        for disk in (self.old_disk, self.disk):
            run(["losetup", "--detach", disk])
