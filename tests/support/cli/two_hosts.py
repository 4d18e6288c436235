# SPDX-License-Identifier: GPL-2.0-or-later
"""Two folders that are /etc of two nodes. `ssh` is a script that runs the command with the other
folder; there is no network."""
from support.cli import command
from support.cli.command import run
from support.cli.machine import require

COROSYNC = """totem {{
	version: 2
	token: {token}
}}
nodelist {{
	node {{
		nodeid: 1
		name: astapor
		ring0_addr: 192.0.2.1
	}}
	node {{
		# the other one
		nodeid: 2
		name: braavos
		ring0_addr: 192.0.2.2
		ring1_addr: 198.51.100.2
	}}
}}
"""
CONFIG = """services = ( {{ name = "zimbra"; nodes = [ "astapor", "braavos" ];
  stack = ( {{ type = "drbd"; resource = "optzimbra"; }} ); }} );
fencing = ( {{ node = "astapor"; agent = "fence_ipmilan";
    options = {{ ip = "192.0.2.11";
      password = "{password}"; }}; }} );
"""
RESOURCE = 'resource optzimbra {{ net {{ protocol C;\n\tshared-secret "{secret}";\n}} }}\n'
PATHS = ["/etc/drbd.d/optzimbra.res", "/etc/corosync/corosync.conf", "/etc/corosync/authkey",
         "/etc/zcsmgr/zcsmgr.conf"]
# As another host, whose /etc is that folder.
ENTER = """#!/bin/sh
exec /usr/bin/unshare --mount --uts --net /bin/sh -c \
    '/bin/hostname {name} && /bin/mount --bind {etc} /etc && {command}' sh "$@"
"""
DRBDADM = """#!/bin/sh
[ "$1" = --version ] && read -r v </etc/drbd-version && echo DRBD_KERNEL_VERSION_CODE=0x${v}0000 && exit
[ -e /etc/drbd.d/$3.res ] || { echo "'$3' not defined in your config (for this host)."; exit 1; }
printf '# resource %s on x: not ignored, not stacked\\n# defined at /etc/drbd.d/%s.res:1\\n' $3 $3
"""


class Nodes:
    def __init__(self, folder, monkeypatch):
        require("namespaces")
        self.folder = folder
        self.here, self.there = folder / "astapor", folder / "braavos"
        for etc in self.here, self.there:
            for name in "corosync", "drbd.d", "zcsmgr":
                (etc / name).mkdir(parents=True)
        self.tools = folder / "tools"
        self.tools.mkdir()
        self.script("drbdadm", DRBDADM)
        (self.tools / "diff").symlink_to("/usr/bin/diff")
        self.script("ssh", f'#!/bin/sh\necho "$@" >>{folder}/called\n'
                    'while [ $# -gt 1 ]; do shift; done\n'
                    f'PATH=/usr/bin:/bin exec {folder}/enter "$1"\n')
        self.write(folder / "enter", ENTER.format(name="braavos", etc=self.there,
                                                  command='eval "$1"'), 0o755)
        self.write(folder / "zcsmgr", ENTER.format(
            name="astapor.example.org", etc=self.here,
            command=f'exec {command.ZCSMGR} "$@"'), 0o755)
        monkeypatch.setattr(command, "ZCSMGR", folder / "zcsmgr")
        self.environment = {"PATH": str(self.tools)}
        self.fill(self.here)

    @staticmethod
    def write(path, text, mode=0o644):
        path.write_text(text)
        path.chmod(mode)

    def script(self, name, text):
        self.write(self.tools / name, text, 0o755)

    def fill(self, etc, token=1000, password="hidden-1", secret="hidden-2", key="hidden-3"):
        self.write(etc / "corosync/corosync.conf", COROSYNC.format(token=token))
        self.write(etc / "corosync/authkey", key + "\0\n\x7f", 0o400)
        self.write(etc / "drbd.d/optzimbra.res", RESOURCE.format(secret=secret))
        self.write(etc / "zcsmgr/zcsmgr.conf", CONFIG.format(password=password), 0o600)

    def copy(self, *arguments):
        return run("copy-config", *arguments, environment=self.environment)

    def texts(self, etc):
        return {path: (etc / path.removeprefix("/etc/")).read_bytes() for path in PATHS}
