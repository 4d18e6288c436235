# SPDX-License-Identifier: GPL-2.0-or-later
"""Two VMs on two Proxmox hosts, with Debian's fence_pve, a quorum device and the watchdog. Each host's
API is a mock that dies with its host."""

import os
import signal
import subprocess
from typing import Any, Dict, List, Type

import pytest

import proxmox
from cluster import HERE, NAMES, PACKAGES, Cluster, require_programs, run, until, write

LAB = {"mode": "fencing", "token": 1000, "qdevice": {"algorithm": "ffsplit"}, "watchdog": 5}
AGENTS = os.path.join(PACKAGES, "fence-agents", "usr")


class Hosts(Cluster):
    apis: Dict[int, "subprocess.Popen[bytes]"] = {}

    def fence_devices(self, node: int) -> List[str]:
        return [f'  {{ node = "{NAMES[node - 1]}"; agent = "{self.path("fence_pve")}";\n'
                f'    options = {{ ip = "{proxmox.address(node)}"; username = "root@pam"; '
                f'password = "{proxmox.PASSWORD}"; ssl_insecure = true; pve_node = "pve{node}"; '
                f'plug = "10{node}"; disable_timeout = true; }} }}']

    def _build_network(self) -> None:
        super()._build_network()
        require_programs("fence-agents")
        write(self.path("fence_pve"),
              f"#!/bin/sh\nPYTHONPATH={AGENTS}/share/fence exec {AGENTS}/sbin/fence_pve\n", 0o755)
        run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=pve",
             "-keyout", self.path("pve.key"), "-out", self.path("pve.crt")])
        for node in self.nodes:
            self.add_machine(f"pve{node}", "lan", proxmox.address(node) + "/24")
            self.boot_host(node)

    def boot_host(self, node: int) -> None:
        enter = ["nsenter", f"--net=/proc/{self.holder(f'pve{node}')}/ns/net"]
        self._switch("ip", "link", "set", f"lan-pve{node}", "up")
        mock = ["/usr/bin/python3", os.path.join(HERE, "proxmox.py"), self.base, str(node)]
        self.apis[node] = self._start_outside(f"pve{node}", enter + mock)
        until("the API listens", lambda: f":{proxmox.PORT}" in run([*enter, "ss", "-Hltn"]).stdout)

    def crash_host(self, node: int) -> None:
        self._switch("ip", "link", "set", f"lan-pve{node}", "down")
        os.kill(self.apis[node].pid, signal.SIGKILL)
        self.apis[node].wait()
        self.crash(node)


@pytest.fixture(scope="module")
def kind() -> Type[Hosts]:
    return Hosts


def test_a_vm_is_powered_off_and_on_by_its_host(lab: Hosts, mail: Any) -> None:
    before = lab.init_pid(2)
    lab.zcsmgr(1, "fence", "braavos", "--yes")
    assert lab.news(1, "FENCED")
    until("braavos is powered on again", lambda: lab.init_pid(2) not in (None, before), 60)
    lab.wait_back(2)


def test_when_a_host_dies_the_lease_allows_the_failover(lab: Hosts, mail: Any) -> None:
    lab.crash_host(1)
    lab.wait_active(2, seconds=90)
    mail.flows()
    assert lab.news(2, "CLEARED_EXPIRED")
    assert not lab.news(2, "FENCED")
    lab.boot_host(1)
    lab.switch_on(1)
    lab.wait_back(1)
