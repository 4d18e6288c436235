# SPDX-License-Identifier: GPL-2.0-or-later
"""Nodes that are virtual machines: what the labs for libvirt and Proxmox share."""

import os
from typing import Any, List

from support.lab.cluster import NAMES, PACKAGES, Cluster, require_programs, write

AGENTS = os.path.join(PACKAGES, "fence-agents", "usr")
HOSTS = (1, 2)


def host_address(host: int) -> str:
    return f"172.17.18.2{host}"


class Guests(Cluster):
    """At first node N runs on host N."""

    def install_agent(self, name: str) -> None:
        """Debian's agent, as self.path(name)."""
        require_programs("fence-agents")
        write(self.path(name), f"#!/bin/sh\nPYTHONPATH={AGENTS}/share/fence "
              f"PYTHONPYCACHEPREFIX={self.path('pycache')} exec {AGENTS}/sbin/{name}\n", 0o755)

    def entry(self, node: int, agent: str, options: str, level: int = 1) -> str:
        return (f'  {{ node = "{NAMES[node - 1]}"; agent = "{self.path(agent)}"; level = {level};\n'
                f"    options = {{ {options} }} }}")

    def suspend(self, node: int) -> None:
        """The node keeps its memory, but neither runs nor answers."""
        self.set_fault(node, "suspended")
        self.freeze(node)
        self.unplug(node)

    def is_suspended(self, node: int) -> bool:
        return self.has_fault(node, "suspended")

    def start_guest(self, node: int) -> None:
        """Like a hypervisor's start, it resumes a suspended guest."""
        if not self.is_suspended(node):
            self.switch_on(node)
            return
        self.set_fault(node, "suspended", False)
        self.plug(node)
        self.thaw(node)

    def crash(self, node: int) -> None:
        super().crash(node)
        self.set_fault(node, "suspended", False)

    def facts(self, node: int) -> Any:
        """What a suspended guest holds is only in its saved memory."""
        facts = super().facts(node)
        return {name: type(value)() for name, value in facts.items()} if self.is_suspended(node) else facts

    def findings(self, node: int, level: str) -> List[str]:
        """The lines of that level about fencing, from the check of this node alone. Those about an agent's
        speed are left out: they depend on the load of this machine."""
        lines = self.exec(node, "zcsmgrd", "--check", check=False, timeout=120).stdout.splitlines()
        return [line for line in lines if line.startswith(level) and ", but took " not in line and
                line.split(None, 1)[1].startswith(("fencing ", "power loss"))]
