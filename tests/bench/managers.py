# SPDX-License-Identifier: GPL-2.0-or-later
"""Who keeps the mail service running in the benchmark: zcsmgr, or nobody, with somebody who types the
commands. Each on the same machines, disks and cluster. Pacemaker is in installations.py."""

import os
import re
import time

from support.lab.cluster import read, run, write
from support.vm import guest_agent, machines
from support.vm.machines import NAMES
from support.waiting import LabError, until

HERE = os.path.dirname(os.path.abspath(__file__))

BY_HAND = "/usr/local/sbin/by-hand"


class Stage(machines.Machines):
    """Machines that go back into a saved state, memory and all, within seconds. Of the mail suite
    they run Postfix alone: databases take a minute to start in emulation, which would hide the
    rest."""
    # Else the fence agent that switches the other one on again takes the only processor from the
    # service that is being started.
    PROCESSORS = "2"

    def zcsmgr_conf(self):
        return re.sub("checks = .*?]", 'checks = [ "smtp" ]', super().zcsmgr_conf())

    def _make_disks(self):
        super()._make_disks()
        write(self.path("services"), "zmconfigd\nmta\n")
        self._replace_on_opt("/conf/services", self.path("services"))

    def _replace_on_opt(self, path: str, source: str) -> None:
        for command in (f"rm {path}", f"write {source} {path}"):
            run(["debugfs", "-w", "-R", command, self.path("opt.img")])

    def save(self, name):
        for node in self.nodes:
            self._monitor(node, "stop")
        for node in self.nodes:
            said = self._monitor(node, "human-monitor-command", timeout=120,
                                 **{"command-line": f"savevm {name}"})
            if said:
                raise LabError(f"{NAMES[node - 1]} cannot be saved: {said}")
        for node in self.nodes:
            self._monitor(node, "cont")

    def switch_off(self) -> None:
        for node in self.nodes:
            self.crash(node)

    def restore(self, name):
        self.switch_off()  # both: one that is left would talk to the other's past
        self._start_devices()
        for node in self.nodes:
            self.boot(node, "-S", "-loadvm", name)
        for node in self.nodes:  # it answers when all is loaded
            self._monitor(node, "query-status", timeout=120)
        self.client("ip", "neighbour", "flush", "all")
        for node in self.nodes:
            self._monitor(node, "cont")

    def _start_devices(self) -> None:
        """Starts what switch_off() has ended besides the machines."""

    def clock(self, node):
        """What to add to the machine's time to get the host's monotonic one."""
        looks = []
        for _ in range(10):
            begin = time.monotonic()
            there = guest_agent.agent(self.node_path(node, "agent"), "guest-get-time") / 1e9
            end = time.monotonic()
            looks.append((end - begin, end - there))
        return min(looks)[1]

    def install(self, name, path):
        for node in self.nodes:
            self.put(node, path, read(os.path.join(HERE, "guest", name)))
            self.exec(node, "chmod", "755", path)

    def both(self, *command):
        for node in self.nodes:
            self.exec(node, *command, timeout=180)


class Zcsmgr:
    name = "zcsmgr"
    processes = "zcsmgr|drbdsetup"

    @staticmethod
    def prepare(lab):
        for node in lab.nodes:
            lab.wait_back(node, seconds=180)
        lab.wait_holder(seconds=180)
        lab.zcsmgr(1, "move", "zimbra", NAMES[0], timeout=180)

    @staticmethod
    def move(lab, target, service="zimbra"):
        lab.start(target, "zcsmgr", "move", service, NAMES[target - 1])

    @staticmethod
    def may_start(lab, service="zimbra"):  # noqa: ARG004, it is the same moment for all
        """When the survivor knew that its peer is off, by its own clock. If the peer's lease ran out
        instead, that is when the survivor acquired the service."""
        history = lab.history(2)
        fenced, acquired = ([record["time"] for record in history if record["code"] == code]
                            for code in ("FENCED", "ACQUIRED"))
        return (fenced or acquired)[-1]


def by_hand(lab, node, verb, service, target=""):
    lab.start(node, "sh", "-c",
              f"{BY_HAND} {verb} {service} {target} >/run/by-hand-{service} 2>&1")


class ByHand:
    name = "by hand"
    processes = "-"  # none

    @staticmethod
    def prepare(lab, *services):
        lab.install("by-hand", BY_HAND)
        for node in reversed(lab.nodes):
            # `systemctl disable` would reload systemd, which takes long in emulation.
            lab.exec(node, "sh", "-ec", "systemctl stop zcsmgr; "
                     "rm /etc/systemd/system/multi-user.target.wants/zcsmgr.service", timeout=900)
        # Who types the commands has seen to it that a lost peer is off, and says so at once.
        lab.both("sh", "-c", """sed -i 's/fence-peer ".*/fence-peer "exit 7";/' /etc/drbd.d/*.res""")
        lab.both("drbdadm", "adjust", "all")  # stopping zcsmgr has disconnected DRBD
        until("the disks are connected",
              lambda: "cs:Connected" in lab.observed(1)["/proc/drbd"], 60)
        for service in services or ["zimbra"]:
            lab.exec(1, BY_HAND, "start", service, timeout=900)

    @staticmethod
    def move(lab, target, service="zimbra"):
        by_hand(lab, target, "take", service, target)
        lab.exec(target, "sh", "-c", "until ss -Hltn | grep -q :7000; do sleep 0.1; done")
        by_hand(lab, 3 - target, "give", service, target)

    @staticmethod
    def take_over(lab, *services):
        until("the disk has noticed",
              lambda: "cs:Connected" not in lab.observed(2)["/proc/drbd"], 60)
        for service in services or ["zimbra"]:
            by_hand(lab, 2, "start", service)

    @staticmethod
    def mend(lab, verb):
        by_hand(lab, 1, verb, "zimbra")

    @staticmethod
    def may_start(lab, service="zimbra"):
        return float(lab.exec(2, "cat", f"/run/by-hand-{service}").stdout.split()[0])
