# SPDX-License-Identifier: GPL-2.0-or-later
"""Two guests on two Proxmox hosts, with Debian's fence_pve. Each host's API is a mock (proxmox.py) with a
self-signed certificate, and dies with its host."""

import os
import signal
import subprocess
from typing import Dict, List

from support.hypervisors.guests import HOSTS, Guests, host_address
from support.lab.cluster import PROGRAMS, run
from support.waiting import until

PORT = 8006
PASSWORD = "valar-dohaeris"


class ProxmoxHosts(Guests):
    apis: Dict[int, "subprocess.Popen[bytes]"] = {}

    def pve_entry(self, node: int, **changes: str) -> str:
        """The line of docs/virtual-machines.md: it asks the host of the peer. "" removes an option."""
        options = {"ip": host_address(3 - node), "username": "zcsmgr@pve", "password": PASSWORD,
                   "plug": f"10{node}", "pve_node_auto": "1", "ssl_insecure": "1", **changes}
        return self.entry(node, "fence_pve",
                          " ".join(f'{name} = "{value}";' for name, value in options.items() if value))

    def fence_devices(self, node: int) -> List[str]:
        return [self.pve_entry(node)]

    def _build_network(self) -> None:
        super()._build_network()
        self.install_agent("fence_pve")
        run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=pve",
             "-keyout", self.path("pve.key"), "-out", self.path("pve.crt")])
        for host in HOSTS:
            self.add_machine(f"pve{host}", "lan", host_address(host) + "/24")
            self.boot_host(host)

    def boot_host(self, host: int) -> None:
        enter = ["nsenter", f"--net=/proc/{self.holder(f'pve{host}')}/ns/net"]
        self._switch("ip", "link", "set", f"lan-pve{host}", "up")
        mock = ["/usr/bin/python3", os.path.join(PROGRAMS, "proxmox.py"), self.base, str(host)]
        self.apis[host] = self._start_outside(f"pve{host}", enter + mock)
        until("the API listens", lambda: f":{PORT}" in run([*enter, "ss", "-Hltn"]).stdout)
        self.set_fault(host, "host-dead", False)

    def crash_host(self, host: int) -> None:
        self.set_fault(host, "host-dead")
        self._switch("ip", "link", "set", f"lan-pve{host}", "down")
        os.kill(self.apis[host].pid, signal.SIGKILL)
        self.apis[host].wait()
        self.crash(host)

    def restore(self) -> None:
        for node in self.nodes:
            for fault in ("moved", "locked", "ha"):
                self.set_fault(node, fault, False)
            if self.is_suspended(node):
                self.crash(node)
            if self.has_fault(node, "host-dead"):
                self.boot_host(node)
        super().restore()
