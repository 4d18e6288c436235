# SPDX-License-Identifier: GPL-2.0-or-later
"""Two hosts with Debian's libvirtd, which Debian's fence_virsh reaches over ssh.

Each node has a domain: a tiny QEMU without a disk, which is really started, migrated, saved and
destroyed. libvirt's hook passes its start and its end on to the node."""

import contextlib
import os
import socketserver
import threading
from typing import Any, Dict, Iterator, List

from support.hypervisors.guests import HOSTS, Guests, host_address
from support.lab.cluster import NAMES, PACKAGES, PROGRAMS, read, require_programs, run, write
from support.waiting import until

DOMAIN = """<domain type="qemu">
  <name>{name}</name>
  <uuid>00000000-0000-4000-8000-00000000000{node}</uuid>
  <memory unit="MiB">8</memory>
  <os><type arch="x86_64" machine="pc">hvm</type></os>
  <devices><controller type="usb" model="none"/><memballoon model="none"/></devices>
</domain>
"""
QEMU_CONF = """user = "root"
group = "root"
security_driver = "none"
stdio_handler = "file"
remember_owner = 0
namespaces = []
cgroup_controllers = []
"""
SSHD_CONFIG = """HostKey {key}
AuthorizedKeysFile {key}.pub
StrictModes no
UsePAM no
KexAlgorithms curve25519-sha256
"""
HOOK = """#!/usr/bin/python3 -S
import socket, sys
if sys.argv[2] in ("started", "stopped"):
    with socket.socket(socket.AF_UNIX) as lab:
        lab.connect("{socket}")
        lab.sendall(" ".join(sys.argv[1:3]).encode())
        lab.recv(1)
"""


class LibvirtHosts(Guests):
    """Both domains are defined on both hosts, and `fencing` names both hosts for each node."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.inits: Dict[int, str] = {}
        self.hooks: Any = None
        self.is_linked = False

    def virsh_entry(self, node: int, host: int, level: int = 1) -> str:
        return self.entry(node, "fence_virsh", f'ip = "{host_address(host)}"; username = "root"; '
                          f'identity_file = "{self.path("key")}"; plug = "{NAMES[node - 1]}";', level)

    def fence_devices(self, node: int) -> List[str]:
        return [self.virsh_entry(node, host, level=host) for host in HOSTS]

    # ---- the administrator's commands -----------------------------------------------------

    def virsh(self, host: int, *arguments: str, check: bool = True) -> str:
        return str(run(["nsenter", "--target", self.inits[host], "--net", "--mount", "--pid", "--uts",
                        "env", "LC_ALL=C", "virsh", "--quiet", *arguments], check=check, timeout=120).stdout)

    def running_on(self, node: int) -> List[int]:
        return [host for host in HOSTS if NAMES[node - 1] in self.virsh(host, "list", "--name").split()]

    def migrate(self, node: int, host: int) -> None:
        with self._unlinked():
            self.virsh(3 - host, "migrate", "--live", "--persistent", NAMES[node - 1],
                       f"qemu+ssh://kvm{host}/system")

    def managed_save(self, node: int) -> None:
        self.suspend(node)
        with self._unlinked():
            self.virsh(self.running_on(node)[0], "managedsave", NAMES[node - 1])

    def disconnect_host(self, host: int) -> None:
        """Nobody can log in any more. Its guests keep their network."""
        self._switch("ip", "link", "set", f"lan-kvm{host}", "down")

    def connect_host(self, host: int) -> None:
        self._switch("ip", "link", "set", f"lan-kvm{host}", "up")

    # ---- domains and nodes ----------------------------------------------------------------

    @contextlib.contextmanager
    def _unlinked(self) -> Iterator[None]:
        """Meanwhile a QEMU starts or ends without a boot or a crash of its node."""
        self.is_linked = False
        try:
            yield
        finally:
            self.is_linked = True

    def _on_hook(self, connection: Any, *_: Any) -> None:
        name, event = connection.recv(100).decode().split()
        if self.is_linked and event == "stopped":
            self.crash(self.number(name))
        elif self.is_linked:
            threading.Thread(target=self.start_guest, args=(self.number(name),)).start()

    # ---- the hosts ------------------------------------------------------------------------

    def _write_host(self, host: int) -> None:
        key = self.path("key")
        files = {
            "passwd": "root:x:0:0::/var/root:/bin/bash\nsshd:x:6001:6001::/run/sshd:/bin/false\n"
                      "libvirt-qemu:x:6002:6002::/nonexistent:/bin/false\n",
            "group": "root:x:0:\nlibvirt-qemu:x:6002:\n",
            "shadow": "root:*:19000::::::\n",
            "hosts": "".join(f"{host_address(one)} kvm{one}\n" for one in HOSTS),
            "ssh/sshd_config": SSHD_CONFIG.format(key=key),
            "ssh/ssh_config": f"IdentityFile {key}\n",
            "ssh/ssh_known_hosts": f"* {read(key + '.pub')}",
            "libvirt/libvirtd.conf": 'auth_unix_rw = "none"\nauth_unix_ro = "none"\n'
                                     f'host_uuid = "10000000-0000-4000-8000-00000000000{host}"\n',
            "libvirt/qemu.conf": QEMU_CONF,
            **{f"libvirt/qemu/{NAMES[node - 1]}.xml": DOMAIN.format(name=NAMES[node - 1], node=node)
               for node in self.nodes}}
        for name, text in files.items():
            write(self.path(f"kvm{host}", "etc", "upper", name), text)
        write(self.path(f"kvm{host}", "etc", "upper", "libvirt", "hooks", "qemu"),
              HOOK.format(socket=self.path("hook.sock")), 0o755)
        os.makedirs(self.path(f"kvm{host}", "var", "upper", "root"))

    def _boot_host(self, host: int) -> None:
        name = f"kvm{host}"
        self.add_machine(name, "lan", host_address(host) + "/24")
        pid = self._start_outside(name, [  # a real host does not compete with other tests for its CPU
            "nice", "-n", "-10", "nsenter", f"--net=/proc/{self.holder(name)}/ns/net", "unshare", "--mount",
            "--pid", "--uts", "--ipc", "--fork", "--kill-child=KILL", os.path.join(PROGRAMS, "libvirt_host"),
            self.path(name), name, PACKAGES]).pid
        self.inits[host] = until(f"{name} boots", lambda: read(f"/proc/{pid}/task/{pid}/children").strip())

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        write(self.node_path(node, "etc", "upper", "ssh", "ssh_known_hosts"),
              f"* {read(self.path('key.pub'))}")

    def _build_network(self) -> None:
        super()._build_network()
        require_programs("libvirt", "stock-server")
        self.install_agent("fence_virsh")
        run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.path("key")])
        self.hooks = socketserver.ThreadingUnixStreamServer(self.path("hook.sock"), self._on_hook)
        threading.Thread(target=self.hooks.serve_forever, daemon=True).start()
        for host in HOSTS:
            self._write_host(host)
            self._boot_host(host)
        with self._unlinked():
            for host in HOSTS:
                until(f"libvirtd on kvm{host} knows its domains",
                      lambda: NAMES[host - 1] in self.virsh(host, "list", "--all", check=False), 120, 0.5)
                self.virsh(host, "start", NAMES[host - 1])

    def down(self) -> None:
        if self.hooks:
            self.hooks.shutdown()
            self.hooks.server_close()
        super().down()
