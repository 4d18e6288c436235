# SPDX-License-Identifier: GPL-2.0-or-later
"""The installations that tests/bench/pacemaker compares: zcsmgr and Pacemaker, each on two nodes alone and
with a quorum device. All have the same machines, Corosync times, BMCs and fence agent. zcsmgr has the times
of conf/, and Pacemaker gives a stalled active node as long to come back."""

import json
import os
import re
import subprocess
import time
from dataclasses import dataclass, field
from typing import Callable, Optional

from support.lab import cluster, qnetd, shipped
from support.lab.cluster import NAMES, read, run, write
from support.vm import machines, pacemaker_cluster
from support.waiting import until

from managers import BY_HAND, ByHand, Stage, Zcsmgr
from on_machines import say

HERE = os.path.dirname(os.path.abspath(__file__))


TRIES = 2  # of a case, and of an installation's set-up
BMC_S = 4  # from the request until the power is off
GATEWAY = "172.17.18.10"  # the client's host stands in for the router
# A fenced node stays off, since a reboot would make the failover wait for the power-on, too. An emulated
# machine looks overloaded, and Pacemaker would run only one action at a time.
PROPERTIES = ("property stonith-enabled=true stonith-action=off load-threshold=1000% "
              f"priority-fencing-delay={shipped.STALL_GRACE_S}s")
TWO_NODES_CRM = f"{PROPERTIES}\n"
# stonith-timeout must cover the delay, the silent BMC and the wait for the watchdog, or fencing never ends.
QDEVICE_CRM = f"""{PROPERTIES} stonith-watchdog-timeout={2 * shipped.WATCHDOG_S}s \
stonith-timeout={shipped.STALL_GRACE_S + 60 + 2 * shipped.WATCHDOG_S}s
primitive watchdog stonith:fence_watchdog
fencing_topology astapor: fence_astapor watchdog braavos: fence_braavos watchdog
"""


class Servers(Stage):
    """Machines that behave like servers: the BMC needs some seconds to cut the power, and a machine that is
    switched on again stays in its firmware for longer than a case lasts. An emulated boot would also take
    half of the host's processors from the survivor."""

    def _service_and_fencing(self) -> str:
        """With the default time limits, which Pacemaker has, too."""
        return re.sub(r"\s*(start|stop)_timeout = \d+;", "", super().zcsmgr_conf())

    def zcsmgr_conf(self) -> str:
        return (self._service_and_fencing() + f'gateway = "{GATEWAY}";\n'
                f"continue_alone_after = {shipped.CONTINUE_ALONE_S};\n")

    def qdevice_files(self) -> dict[str, str]:
        return {"/etc/corosync/corosync.conf":
                self.corosync_conf().replace("\ttwo_node: 1\n", qnetd.device(short=True)),
                "/etc/zcsmgr/zcsmgr.conf": self._service_and_fencing() +
                f"watchdog = {{ timeout = {shipped.WATCHDOG_S}; lease = {shipped.LEASE_S}; }};\n"}

    def _make_disks(self) -> None:
        super()._make_disks()
        # Postfix runs alone: it accepts mail without LDAP, and delivers it nowhere.
        text = run(["debugfs", "-R", "cat /conf/main.cf", self.path("opt.img")]).stdout
        text = re.sub("(?m)^virtual_(mailbox_maps = ldap|transport).*\n", "", text)
        write(self.path("main.cf"), text + "virtual_transport = discard\n")
        self._replace_on_opt("/conf/main.cf", self.path("main.cf"))

    def begin(self) -> None:
        self.up(token=shipped.TOKEN_MS)
        self.options.update(bmc_s=BMC_S, slow_boot=True)
        write(self.path("lab.json"), json.dumps(self.options))
        for node in self.nodes:
            self.wait_up(node, 600)
        # zmcontrol believes the pid files that the other node has left, and two machines that have just
        # booted use the same pids. That would make a start fail by chance.
        self.put(2, "/proc/sys/kernel/ns_last_pid", "1000000")

    def boot(self, node: int, *more: str) -> None:
        # Otherwise the hardware clock of a restored machine would have run on without it.
        super().boot(node, "-rtc", "clock=vm", *more)

    def switch_off(self) -> None:
        """The BMCs go first, together with the requests that they have not carried out yet."""
        self._kill_cgroup("bmcs")
        self._kill_cgroup("qnetd")
        super().switch_off()

    def _start_devices(self) -> None:
        for node in self.nodes:
            self.bmc_plug(node)
            self._start_bmc(node)
        with open(self.path("qnetd.log"), "a", encoding="utf-8") as log:
            subprocess.Popen(["nsenter", f"--net=/proc/{self.holder('arbiter')}/ns/net",
                              *qnetd.server(cluster.PACKAGES, self.base)],
                             stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True,
                             preexec_fn=self.enter_cgroup("qnetd"))

    def has_three_votes(self, node: int) -> bool:
        text = self.exec(node, "corosync-quorumtool", "-s", check=False).stdout
        return bool(re.search(r"^Total votes: +3", text, re.MULTILINE))

    def wait_votes(self) -> None:
        until("the quorum device votes", lambda: all(map(self.has_three_votes, self.nodes)), 90, 1)

    def add_qdevice(self) -> None:
        """No manager runs."""
        self.both("systemctl", "stop", "corosync-qdevice", "corosync")
        for node in self.nodes:
            for path, text in self.qdevice_files().items():
                self.put(node, path, text)
        self.both("systemctl", "start", "corosync", "corosync-qdevice")
        self.wait_votes()

    def serves(self, node: int) -> bool:
        return all(self.facts(node).values())


class Pacemaker:
    name = "Pacemaker"
    processes = "pacemaker|sbd"

    @staticmethod
    def move(lab: Servers, target: int) -> None:
        lab.exec(target, "crm_standby", "--update", "off")  # since the move before
        lab.exec(target, "crm_resource", "--wait", timeout=300)
        lab.start(target, "crm_standby", "--node", NAMES[2 - target], "--update", "on")

    @staticmethod
    def may_start(lab: Servers) -> float:
        log = lab.exec(2, "journalctl", "-b", "-o", "short-unix", "-t", "pacemaker-controld").stdout
        return [float(line.split()[0]) for line in log.splitlines()
                if f"{NAMES[0]} was terminated" in line][-1]


def zcsmgr_with_qdevice(lab: Servers) -> None:
    lab.zcsmgr(1, "stop", "zimbra")
    lab.both("systemctl", "stop", "zcsmgr")
    lab.add_qdevice()
    lab.both("systemctl", "start", "zcsmgr")
    lab.wait_settled()
    lab.zcsmgr(1, "start", "zimbra", timeout=180)
    Zcsmgr.prepare(lab)
    lab.wait_sync()


def pacemaker(lab: Servers, qdevice: bool) -> None:
    lab.exec(1, BY_HAND, "stop", timeout=180)
    for node in reversed(lab.nodes):
        lab.exec(node, "drbdadm", "down", "optzimbra")
        pacemaker_cluster.set_handlers(lab, node)
    if qdevice:
        # `systemctl enable` would reload systemd three times, which takes long in emulation.
        lab.both("sh", "-ec", "systemctl add-requires corosync.service sbd.service; "
                 f"sed -i '/^SBD_WATCHDOG_TIMEOUT=/s/=.*/={shipped.WATCHDOG_S}/' /etc/default/sbd")
        lab.add_qdevice()
    text = read(os.path.join(HERE, "guest", "pacemaker-tuned.crm"))
    pacemaker_cluster.begin(lab, text=text + (QDEVICE_CRM if qdevice else TWO_NODES_CRM), at_boot=False)
    lab.exec(1, "crm_resource", "--wait", timeout=300)


@dataclass
class Installation:
    """It is set up when it is first needed, and then saved."""
    manager: type
    qdevice: bool
    idle_s: int  # enough to see all that it does from time to time
    origin: Optional["Installation"]  # from which it is made
    set_up: Optional[Callable[[Servers], None]]
    errors: list[Exception] = field(default_factory=list)  # of its set-up

    @property
    def snapshot(self) -> str:
        return self.manager.__name__ + ("-qdevice" if self.qdevice else "")

    def save(self, lab: Servers) -> None:
        until(f"{NAMES[0]} serves, and DRBD is in sync", lambda: lab.serves(1) and
              "ds:UpToDate/UpToDate" in lab.observed(1)["/proc/drbd"], 120, 1)
        # Once its services run, zcsmgr tries the fence devices. That is not part of idling.
        until("zcsmgr has tried the fence devices",
              lambda: not any(lab.pids(node, name) for node in lab.nodes
                              for name in ("zcsmgr-operate", "zcsmgr-search", "zcsmgr-fence")), 180, 1)
        lab.save(self.snapshot)
        write(lab.path("saved", self.snapshot), "")

    def prepare(self, lab: Servers) -> None:
        if os.path.exists(lab.path("saved", self.snapshot)):
            return
        if len(self.errors) >= TRIES:
            raise machines.LabError(f"{self.snapshot} could not be set up: {self.errors[-1]}")
        self.origin.restore(lab)
        say(f"setting up {self.snapshot} ...")
        try:
            self.set_up(lab)
            self.save(lab)
        except (machines.LabError, subprocess.TimeoutExpired) as error:
            self.errors.append(error)
            raise

    def restore(self, lab: Servers) -> None:
        self.prepare(lab)
        lab.restore(self.snapshot)
        if self.qdevice:
            # The quorum server is a new one. Until the nodes have noticed, they count the vote of the old.
            time.sleep(qnetd_timeout_s())
            lab.wait_votes()


def qnetd_timeout_s() -> float:
    return int(re.search(r"\ttimeout: (\d+)", qnetd.device(short=True)).group(1)) / 1000


ZCSMGR = Installation(Zcsmgr, False, 120, None, None)  # as the machines boot
BARE = Installation(ByHand, False, 30, ZCSMGR, ByHand.prepare)
INSTALLATIONS = (
    ZCSMGR,
    Installation(Pacemaker, False, 40, BARE, lambda lab: pacemaker(lab, qdevice=False)),
    BARE,
    Installation(Zcsmgr, True, 120, ZCSMGR, zcsmgr_with_qdevice),
    Installation(Pacemaker, True, 40, BARE, lambda lab: pacemaker(lab, qdevice=True)),
)
