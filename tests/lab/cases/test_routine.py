# SPDX-License-Identifier: GPL-2.0-or-later
"""What it costs to stop, start, restart and crash zcsmgr, Corosync and corosync-qdevice under systemd, in the
recommended installation with the times of conf/.

Each cell of TABLE is a test. All run on one cluster, which must recover from each without an operator."""

import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.lab.cluster import read
from support.lab.shipped import LEASE_S, WATCHDOG_S
from support.lab.stage import audited
from support.lab.systemd_cluster import UNITS, SystemdCluster, is_debian_12
from support.lab.users import Users
from support.lab.watched import NAMES
from support.waiting import LabError

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, which the examples are for")

ZCSMGR, COROSYNC, QDEVICE = "zcsmgr", "corosync", "corosync-qdevice"
IN_ORDER = f"{ZCSMGR} {COROSYNC}"  # systemd stops zcsmgr first
ALL = f"{ZCSMGR} {COROSYNC} {QDEVICE}"

FREE: set[str] = set()
MOVE = {"the services move"}
STOP = {"the services stop"}  # until the units are started again
RESTART = {"the services restart"}
ACTIVE_OFF, STANDBY_OFF = {"active: power-off"}, {"standby: power-off"}
ACTIVE_RESET = {"active: reset"}

# What is missing: action, units, and the cost on the active node, on the standby, and on both at once.
TABLE = {
    "nothing": [
        ("restart", ZCSMGR, FREE, FREE, FREE),
        ("restart", COROSYNC, FREE, FREE, FREE),
        ("restart", QDEVICE, FREE, FREE, FREE),
        ("restart", ALL, FREE, FREE, FREE),
        ("restart_with_abort", ALL, None, None, FREE),
        ("crash", ZCSMGR, FREE, FREE, FREE),
        ("crash", COROSYNC, FREE, FREE, FREE),
        ("crash", QDEVICE, FREE, FREE, FREE),
        ("stop_briefly", COROSYNC, FREE, FREE, FREE),
        ("stop", QDEVICE, FREE, FREE, FREE),
        ("stop", ZCSMGR, MOVE, FREE, STOP),
        ("stop", IN_ORDER, MOVE, FREE, STOP),
        ("shut_down", ALL, None, None, STOP),
        ("restart_slowly", ZCSMGR, ACTIVE_OFF),
        ("stop", COROSYNC, ACTIVE_OFF, STANDBY_OFF, ACTIVE_RESET),
    ],
    "quorum_host": [
        ("restart", ZCSMGR, FREE, FREE, FREE),
        ("restart", COROSYNC, FREE, FREE, FREE),
        ("restart", QDEVICE, FREE, FREE, FREE),
        ("restart", ALL, FREE, FREE, FREE),
        ("restart_with_abort", ALL, None, None, FREE),
        ("crash", ZCSMGR, FREE, FREE, FREE),
        ("crash", COROSYNC, FREE, FREE, FREE),
        ("crash", QDEVICE, FREE, FREE, FREE),
        ("stop_briefly", COROSYNC, FREE, FREE, FREE),
        ("stop", QDEVICE, FREE, FREE, FREE),
        ("stop", ZCSMGR, MOVE, FREE, STOP),
        # Without the move, the standby may lose quorum before it has started the services.
        ("move_and_stop", IN_ORDER, MOVE),
        ("stop", IN_ORDER, None, FREE, STOP),
        ("shut_down", ALL, None, None, STOP),
        ("stop", COROSYNC, ACTIVE_RESET, ACTIVE_RESET, ACTIVE_RESET),
    ],
    # zcsmgr and Corosync are stopped there, and DRBD stays connected.
    "standby_daemons": [
        # Only before Corosync restarts. Afterwards the standby's clean exit is no proof, and the active node
        # resets itself: see "Limits of a third vote" in docs/fencing.md.
        ("stop", QDEVICE, FREE),
        ("restart", ZCSMGR, FREE),
        ("restart", COROSYNC, FREE),
        ("restart", QDEVICE, FREE),
        ("restart", ALL, FREE),
        ("crash", ZCSMGR, FREE),
        ("crash", COROSYNC, FREE),
        ("crash", QDEVICE, FREE),
    ],
    # It was shut down.
    "standby": [
        ("restart_slowly", ZCSMGR, FREE),
        ("restart", ZCSMGR, FREE),
        ("restart", COROSYNC, FREE),
        ("restart", QDEVICE, FREE),
        ("restart", ALL, FREE),
        ("crash", ZCSMGR, FREE),
        ("crash", COROSYNC, FREE),
        ("crash", QDEVICE, FREE),
        ("stop_briefly", COROSYNC, FREE),
        ("stop", QDEVICE, FREE),
        ("stop", ZCSMGR, STOP),
        ("stop", IN_ORDER, STOP),
        ("stop", COROSYNC, FREE),
    ],
}
CELLS = [pytest.param(missing, action, units, where, cost,
                      id=f"without_{missing}-{action}-{units.replace(' ', '+')}-on_{where}")
         for missing, rows in TABLE.items() for action, units, *costs in rows
         for where, cost in zip(("active", "standby", "both"), costs) if cost is not None]

MARGIN_S = 5  # beyond a timer
BRIEF_S = 10  # half of corosync_grace
BOOT_S = 15  # until a node that has reset itself is back
# zcsmgr.service is ordered after a unit of this name.
SLOW_RESTART = f"[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=sleep {WATCHDOG_S + MARGIN_S}\n"
SLOW_STOP = f"[Service]\nExecStopPost=sleep {LEASE_S + 2 * MARGIN_S}\n"
ABORTED = "Job for corosync.service failed because a fatal signal"
ABORT_ONCE = "[Service]\nExecStartPre=sh -c 'if rm /run/abort; then kill -ABRT $$$$; fi'\n"
# Stops after Corosync. The sleep keeps DRBD connected, and the file shows that the node did not reset itself.
LAST_UNIT = """[Unit]
Before=corosync.service
[Service]
RemainAfterExit=yes
ExecStart=true
ExecStop=sleep {}
ExecStop=touch {}
"""


class Routine:
    """Performs the actions of TABLE, and observes from outside what they cost."""

    def __init__(self, lab: SystemdCluster) -> None:
        self.lab = lab
        self.users = Users(lab)
        self.missing = "nothing"
        self.is_whole = False  # the last test has ended with a recovered cluster
        self.active = self.standby = 0
        self.cost: set[str] = set()
        self.boots: dict[int, int | None] = {}
        self.lost: dict[int, float] = {}
        self.servers: list[str] = []
        self.bmc_read = 0

    # ---- observing ------------------------------------------------------------------------

    @property
    def present(self) -> list[int]:
        return [self.active] if self.missing.startswith("standby") else list(self.lab.nodes)

    def role(self, node: int) -> str:
        return "active" if node == self.active else "standby"

    def invocations(self, node: int, *units: str) -> list[str]:
        """Of those that are active."""
        shown = self.lab.exec(node, "systemctl", "show", "-p", "ActiveState,InvocationID", *units,
                              check=False).stdout
        return [unit.strip() for unit in shown.split("\n\n") if "ActiveState=active" in unit]

    def is_powered_off(self, node: int) -> bool:
        return f"off {NAMES[node - 1]} -> accepted" in read(self.lab.path("bmc.log"))[self.bmc_read:]

    def note_losses(self) -> None:
        for node, boot in self.boots.items():
            if node not in self.lost and self.lab.init_pid(node) != boot:
                self.lost[node] = time.monotonic()
                self.cost.add(f"{self.role(node)}: {'power-off' if self.is_powered_off(node) else 'reset'}")

    def watch(self, seconds: float, is_over=lambda: False) -> None:
        """Lets the timers run."""
        end = time.monotonic() + seconds
        while time.monotonic() < end and not is_over():
            time.sleep(0.5)
            self.note_losses()

    def has_renewed(self, node: int, since: float) -> bool:
        """Whether the daemon has proved the majority since then, so that its lease is not running out."""
        left_s = (self.lab.status(node) or {}).get("lease_left_s") or 0
        return left_s > max(LEASE_S + 1 - (time.monotonic() - since), LEASE_S - MARGIN_S)

    def is_ready(self, node: int, since: float) -> bool:
        status = self.lab.status(node)
        if not (status and status["settled"] and status["quorate"] and self.has_renewed(node, since)):
            return False
        peers = [status["nodes"][peer - 1] for peer in self.present]
        votes = len(peers) + (self.missing != "quorum_host")
        return (all(peer["present"] and peer["watchdog"] for peer in peers) and
                not any(peer["fencing"] for peer in status["nodes"]) and
                all(service["phase"] == "active" for service in status["services"]) and
                len(self.invocations(node, *ALL.split())) == 3 and
                f"Total votes:      {votes}" in
                self.lab.exec(node, "corosync-quorumtool", check=False).stdout)

    def wait_recovered(self) -> None:
        """No timer runs afterwards: every daemon renews its lease, sees its peers, and fences nobody."""
        since = time.monotonic()

        def is_recovered() -> bool:
            self.note_losses()
            for node, at in self.lost.items():
                if time.monotonic() > at + BOOT_S and not self.lab.is_on(node):
                    self.lab.switch_on(node)
            return (all(self.is_ready(node, since) for node in self.present) and
                    (len(self.present) == 1 or all(map(self.lab.in_sync, self.lab.services))))
        self.lab.until("the cluster has recovered", is_recovered, 240, 0.125)

    def note_services(self) -> None:
        """While the units are stopped."""
        if self.lost:
            return
        serving = [node for node in self.present if len(self.invocations(node, *UNITS)) == len(UNITS)]
        if serving:
            self.users.use_both()
        if serving != [self.active]:
            self.cost |= MOVE if serving else STOP

    # ---- the actions ----------------------------------------------------------------------

    def run(self, nodes: list[int], script: str) -> None:
        """On all of them at once. Corosync can abort when both nodes start it together (troubleshooting.md).
        systemctl then fails, and the cluster must still recover by itself, at the cost in TABLE."""
        def run_on(node: int) -> None:
            try:
                self.lab.shell(node, script)
            except LabError as error:
                if len(nodes) == 1 or ABORTED not in str(error):
                    raise
        with ThreadPoolExecutor() as pool:
            list(pool.map(run_on, nodes))

    def restart(self, nodes: list[int], units: str) -> None:
        self.run(nodes, f"systemctl restart {units}")

    def restart_with_abort(self, nodes: list[int], units: str) -> None:
        """The first start of Corosync on the active node ends with SIGABRT."""
        lab, drop_ins = self.lab, "/run/systemd/system/corosync.service.d"
        lab.shell(self.active, f"mkdir -p {drop_ins}; touch /run/abort")
        lab.put(self.active, f"{drop_ins}/abort.conf", ABORT_ONCE)
        lab.shell(self.active, "systemctl daemon-reload")
        self.restart(nodes, units)
        lab.shell(self.active, f"test ! -e /run/abort; rm {drop_ins}/abort.conf; systemctl daemon-reload")

    def restart_slowly(self, nodes: list[int], units: str) -> None:
        """Together with a unit that takes longer than the watchdog's timeout, as needrestart may."""
        for node in nodes:
            self.lab.put(node, "/run/systemd/system/libvirtd.service", SLOW_RESTART)
        self.run(nodes, f"systemctl daemon-reload; systemctl --no-block restart libvirtd {units}")
        self.watch(WATCHDOG_S + MARGIN_S)

    def crash(self, nodes: list[int], unit: str) -> None:
        before = {node: self.invocations(node, unit) for node in nodes}
        self.run(nodes, f"systemctl kill --kill-who=main --signal=KILL {unit}")
        self.lab.until(f"systemd has restarted {unit}",
                       lambda: all(self.invocations(node, unit) not in ([], before[node]) for node in nodes))

    def stop_briefly(self, nodes: list[int], units: str) -> None:
        self.run(nodes, f"systemctl stop {units}; sleep {BRIEF_S}; systemctl start {units}")

    def stop(self, nodes: list[int], units: str) -> None:
        """Starts the units again only after every timer that runs has expired."""
        self.run(nodes, f"systemctl stop {units}")
        stopped = time.monotonic()
        if units == COROSYNC:  # the watchdog is fed until the lease ends
            self.watch(LEASE_S + WATCHDOG_S + MARGIN_S, lambda: set(nodes) <= set(self.lost))
        else:
            has_daemon = [node for node in self.present if node not in nodes or units == QDEVICE]
            self.watch(MARGIN_S + (0 if units == QDEVICE else WATCHDOG_S))
            since = time.monotonic()
            self.watch(stopped + LEASE_S + 2 * MARGIN_S - since,
                       lambda: all(self.has_renewed(node, since) for node in has_daemon))
        self.note_services()
        self.run([node for node in nodes if node not in self.lost], f"systemctl start {units}")

    def move_and_stop(self, nodes: list[int], units: str) -> None:
        """As docs/operating.md advises while the quorum server is away."""
        for service in self.lab.services:
            self.lab.zcsmgr(self.active, "move", service, NAMES[self.standby - 1])
        self.stop(nodes, units)

    def shut_down(self, nodes: list[int], _units: str) -> None:
        """As a UPS does. The mail takes longer to stop than the lease lasts, and so does the standby."""
        lab = self.lab
        ends = {node: lab.node_path(node, f"shut-down-{time.monotonic_ns()}") for node in nodes}
        for node in nodes:
            last_s = LEASE_S + 2 * MARGIN_S if node == self.standby else 0
            lab.put(node, "/run/systemd/system/last.service", LAST_UNIT.format(last_s, ends[node]))
            lab.shell(node, "mkdir -p /run/systemd/system/dovecot.service.d")
            lab.put(node, "/run/systemd/system/dovecot.service.d/slow.conf", SLOW_STOP)
        self.run(nodes, "systemctl daemon-reload; systemctl start last")
        self.run(nodes, "systemctl --no-block start poweroff.target")
        lab.until("the nodes are off", lambda: not any(map(lab.is_on, nodes)), 240, 0.125)
        self.cost |= STOP | {f"{self.role(node)}: {'power-off' if self.is_powered_off(node) else 'reset'}"
                             for node in nodes if read(ends[node]) is None}
        for node in nodes:
            lab.boot(node)
            self.boots[node] = lab.init_pid(node)

    # ---- a test ---------------------------------------------------------------------------

    def make_whole(self) -> None:
        lab = self.lab
        if self.missing == "quorum_host":
            lab.start_qnetd()
        self.missing, self.boots, self.lost = "nothing", {}, {}
        for node in lab.nodes:
            lab.switch_on(node)
            lab.shell(node, f"systemctl reset-failed; systemctl start {ALL}")
        self.wait_recovered()

    def gather(self) -> None:
        """Both services run on one node."""
        self.active = self.lab.wait_holder("mail")
        self.standby = 3 - self.active
        if self.lab.wait_holder("postgresql") != self.active:
            self.lab.zcsmgr(self.active, "move", "postgresql", NAMES[self.active - 1])

    def take_away(self, missing: str) -> None:
        if missing == "quorum_host":
            self.lab.stop_qnetd()
        elif missing == "standby_daemons":
            self.lab.shell(self.standby, f"systemctl stop {IN_ORDER}")
        elif missing == "standby":
            self.lab.shut_down(self.standby)
        self.missing = missing
        self.wait_recovered()

    def begin(self, missing: str) -> None:
        if not self.is_whole or missing != self.missing:
            self.make_whole()
            self.gather()
            self.take_away(missing)
        self.gather()
        self.is_whole = False
        # Tests follow each other faster than systemd's start limit allows.
        self.run(self.present, "systemctl reset-failed")
        self.cost, self.lost = set(), {}
        self.boots = {node: self.lab.init_pid(node) for node in self.lab.nodes}
        self.bmc_read = len(read(self.lab.path("bmc.log")))
        self.servers = self.invocations(self.active, *UNITS)
        assert len(self.servers) == len(UNITS)

    def end(self) -> set[str]:
        self.wait_recovered()
        if not self.cost & (MOVE | STOP) and self.active not in self.lost:
            self.cost |= FREE if self.invocations(self.active, *UNITS) == self.servers else RESTART
        self.cost |= {f"{self.role(node)}: power-off" for node in self.lab.nodes
                      if node not in self.lost and self.is_powered_off(node)}
        self.users.use_both()
        # A standby that was away is back after a power-off.
        self.is_whole = len(self.present) == 2 or not self.cost & STANDBY_OFF
        return self.cost


@pytest.fixture(scope="module")
def kind() -> type[SystemdCluster]:
    return SystemdCluster


@pytest.fixture(scope="module")
def shared(built: SystemdCluster) -> Routine:
    return Routine(built)


@pytest.fixture
def routine(built: SystemdCluster, shared: Routine) -> Iterator[Routine]:
    with audited(built):
        yield shared


@pytest.mark.parametrize("missing, action, units, where, cost", CELLS)
def test_cost(routine: Routine, missing: str, action: str, units: str, where: str, cost: set[str]) -> None:
    routine.begin(missing)
    nodes = [node for node in routine.lab.nodes if where in (routine.role(node), "both")]
    getattr(routine, action)(nodes, units)
    assert routine.end() == cost
