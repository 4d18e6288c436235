# SPDX-License-Identifier: GPL-2.0-or-later
"""Failures of servers, BMCs and the gateway. A fault is a file in the node's directory, so that the
BMC server (bmc.py) and every run of `lab` see the same state."""

import contextlib
import json
import math
import os
import subprocess
import time
from typing import Any

SESSION_S = (0.3, 1.2)  # that ipmitool takes for one command
GATEWAY = "172.17.18.1"
OUTLETS = ("left", "right")  # of the PDUs, one for each power supply of a node


class Faults:
    """A part of Cluster."""

    # Cluster has these.
    nodes: Any
    node_path: Any
    holder: Any
    crash: Any
    switch_on: Any
    freeze: Any
    unplug: Any
    add_machine: Any
    _switch: Any

    def has_fault(self, node: int, name: str) -> bool:
        return os.path.exists(self.node_path(node, "fault-" + name))

    def set_fault(self, node: int, name: str, present: bool = True, text: str = "") -> None:
        path = self.node_path(node, "fault-" + name)
        if not present:
            with contextlib.suppress(FileNotFoundError):
                os.unlink(path)
            return
        with open(path + ".new", "w", encoding="ascii") as file:
            file.write(text)
        os.replace(path + ".new", path)

    def end_faults(self) -> None:
        """Boots no node."""
        for node in self.nodes:
            for name in ("no-power", "bmc-silent", "bmc-forgot", "migrated", "no-gateway", *OUTLETS):
                self.set_fault(node, name, False)
        if self.holder("gateway"):
            self.gateway_on()

    # ---- servers --------------------------------------------------------------------------

    def hang(self, node: int) -> None:
        """A kernel panic: nothing runs, nothing answers, not even ARP, and the BMC reports "on"
        until the power is switched off, also after the watchdog has fired."""
        self.set_fault(node, "hung")
        self.freeze(node)
        self.unplug(node)

    def lose_power(self, node: int) -> None:
        """The server dies together with its BMC, whose requests now time out. The PDUs still
        answer, and report their outlets as on."""
        self.set_fault(node, "no-power")
        self.crash(node)

    def restore_power(self, node: int) -> None:
        """The BMC answers only once the server is on. Otherwise the power-off that confirms a status
        of "off" may hit the server, which boots here within a second, and must be powered on again."""
        self.bmc_silence(node)
        self.set_fault(node, "no-power", False)
        if self.is_supplied(node):
            self.switch_on(node)
        self.bmc_plug(node)

    def is_supplied(self, node: int) -> bool:
        """Whether the server and its BMC get power."""
        return not (self.has_fault(node, "no-power") or
                    all(self.has_fault(node, outlet) for outlet in OUTLETS))

    # ---- BMCs -----------------------------------------------------------------------------

    def bmc_silence(self, node: int, seconds: float = math.inf) -> None:
        """Requests to the node's BMC get no answer for that long, or until bmc_plug(). One that
        is still waiting then is answered, as after a retransmission."""
        self.set_fault(node, "bmc-silent", text=str(time.monotonic() + seconds))

    def bmc_is_silent(self, node: int) -> bool:
        end = 0.0
        with contextlib.suppress(FileNotFoundError):
            with open(self.node_path(node, "fault-bmc-silent"), encoding="ascii") as file:
                end = float(file.read())
        return not self.is_supplied(node) or time.monotonic() < end

    def bmc_forget(self, node: int) -> None:
        """Until bmc_plug() the device does not find the machine. As with fence_xvm, `status` says off,
        `off` and `on` fail, and the node runs on."""
        self.set_fault(node, "bmc-forgot")

    def migrate_away(self, node: int) -> None:
        """Until bmc_plug() the device is the old host of a migrated guest. As with fence_virsh, `status`
        says off, `off` succeeds, and the node runs on. `on` starts a second copy, noted as a fault."""
        self.set_fault(node, "migrated")

    # ---- the gateway ----------------------------------------------------------------------

    def gateway_on(self) -> None:
        """A router on the clients' network answers at GATEWAY. Its interface is a macvlan that
        accepts listed senders only: port isolation at the switch is taken by cut()."""
        if not self.holder("gateway"):
            self.add_machine("gateway", "lan", GATEWAY + "/24")
            _ip(self.holder("gateway"), "address flush dev eth0", "link set eth0 arp off",
                "link add router link eth0 type macvlan mode source",
                f"address add {GATEWAY}/24 dev router", "link set router up")
        self._switch("ip", "link", "set", "lan-gateway", "up")
        self.update_gateway()

    def gateway_off(self) -> None:
        self._switch("ip", "link", "set", "lan-gateway", "down")

    def gateway_cut(self, node: int) -> None:
        """The gateway no longer hears this node, whose carrier and other paths stay."""
        self.set_fault(node, "no-gateway")
        self.update_gateway()

    def gateway_heal(self, node: int) -> None:
        self.set_fault(node, "no-gateway", False)
        self.update_gateway()

    def update_gateway(self) -> None:
        if not self.holder("gateway"):
            return
        senders = [lan_mac(node) for node in self.nodes if not self.has_fault(node, "no-gateway")]
        senders.append(json.loads(_ip(self.holder("client"), "link show eth0"))[0]["address"])
        _ip(self.holder("gateway"), "link set router type macvlan macaddr set " + " ".join(senders))


def lan_mac(node: int) -> str:
    """Of the node's interface on the clients' network; the same after every boot."""
    return f"02:00:00:77:00:{node:02x}"


def _ip(pid: int, *commands: str) -> str:
    """Runs commands of `ip` in the network namespace of that process."""
    return subprocess.run(["nsenter", f"--net=/proc/{pid}/ns/net", "ip", "-json", "-batch", "-"],
                          input="\n".join(commands) + "\n", stdout=subprocess.PIPE, text=True,
                          check=True).stdout
