# SPDX-License-Identifier: GPL-2.0-or-later
"""The ordinary faults of a pair, and the statements of a scenario in which two of them overlap.
Node 1 is active when the first fault begins."""

from typing import NamedTuple, Optional, Tuple

from support.sim.setups import TIMINGS

LONGEST_STALL_S = 25  # of the active node that the default times ride out
FOREVER = None  # until `mend`
# Repairing one link repairs all links of its kind, so these faults must then be applied again.
LINK_FAULTS = ("cut", "repl-cut", "qdevice-cut")


class Fault(NamedTuple):
    name: str
    steps: Tuple[Tuple[str, str], ...]  # each statement, with the statement that ends it, if any
    seconds: Optional[int] = 0
    is_harmless: bool = False  # alone, it must not restart the service (L3)
    vote: str = ""  # that Corosync misses meanwhile


def _cable(setup, node):
    """The clients' network also leads to the quorum host and the BMCs. The second link is a direct cable."""
    steps = [(f"unplug {node}", f"plug {node}"),
             (f"fence-fails {3 - node} on", f"fence-fails {3 - node} off")]
    steps += [(f"qdevice-cut {node}", "qdevice-heal")] * setup.has_qdevice
    return tuple(steps + [(f"cut {node}", "heal")] * (setup.links == 1))


def _of_node(setup, node):
    is_standby, vote = node == 2, f"node {node}"
    is_patient = TIMINGS[setup.timing].stall_grace_s is not None
    stall = ((f"{'pause' if setup.platform == 'vm' else 'freeze'} {node}", f"thaw {node}"),)
    outage = ((f"outage {node}", f"boot {node}"),)
    bmc = ((f"fence-fails {node} on", f"fence-fails {node} off"),)
    yield Fault("crashes", ((f"crash {node}", f"boot {node}"),), 20, is_standby, vote)
    yield Fault("dies", ((f"die {node}", ""),), FOREVER, is_standby, vote)
    yield Fault("loses-power", outage, FOREVER, is_standby, vote)
    yield Fault("hangs", ((f"freeze {node}", f"thaw {node}"),), FOREVER, is_standby, vote)
    yield Fault("reboots", ((f"reboot {node}", ""),), 0, is_standby, vote)
    yield Fault("stalls-6", stall, 6, is_standby or is_patient, vote)
    yield Fault(f"stalls-{LONGEST_STALL_S}", stall, LONGEST_STALL_S, is_standby or is_patient, vote)
    if setup.platform == "vm":
        yield Fault("pauses-240", stall, 240, is_standby, vote)
        yield Fault("is-suspended", ((f"suspend {node}", f"thaw {node}"),), 40, is_standby, vote)
    yield Fault("daemon-restarts", ((f"detach {node}", ""),), 0, True)
    yield Fault("daemon-crashes", ((f"kill-daemon {node}", ""),), 0, True)
    yield Fault("corosync-restarts", ((f"stop-corosync {node}", f"start-corosync {node}"),), 5,
                is_standby or is_patient, vote)
    yield Fault("cable-fails", _cable(setup, node), 100, is_standby, vote)
    if setup.has_agents:
        yield Fault("bmc-restarts", bmc, 12, True)
        yield Fault("bmc-fails", bmc, FOREVER, True)


def of(setup):
    """All ordinary faults that this pair can have."""
    faults = [fault._replace(name=f"{role}-{fault.name}")
              for node, role in ((1, "active"), (2, "standby")) for fault in _of_node(setup, node)]
    # DRBD drops the connection, and the disk does not take the mark "outdated".
    faults.append(Fault("standby-disk-hangs", (("fail 2 mail drbd outdate hangs 1000", ""), ("repl-cut", "")),
                        FOREVER, True, "node 2"))
    faults.append(Fault("standby-drbd-hangs", (("drbd-hang 2", ""),), FOREVER, True, "node 2"))
    faults.append(Fault("switch-restarts", _cable(setup, 1) + _cable(setup, 2), 40,
                        TIMINGS[setup.timing].carrier_grace_s is not None, "quorum host"))
    if setup.links == 2:
        faults.append(Fault("direct-link-fails", (("repl-cut", "repl-heal"),), 100, True))
    if setup.has_qdevice:
        faults.append(Fault("quorum-host-reboots", tuple((f"qdevice-cut {node}", "qdevice-heal")
                                                         for node in (1, 2)), 70, True, "quorum host"))
    return faults


def shutdown(node):
    """The statements of a clean shutdown: a reboot, which stops Corosync as promptly as systemd does, and a
    power-off before the boot has ended. A node without a daemon begins at `stop-corosync`."""
    return (f"reboot {node}", "run 30s", f"stop-corosync {node}", "run 2s", f"crash {node}")


def _ending(fault, lasting):
    """Ends what only this fault has caused. The other fault may still last."""
    repairs = dict.fromkeys(end for begin, end in fault.steps if end and (begin, end) not in lasting)
    yield from (end for end in repairs
                if end.startswith("qdevice") or end not in (other for _, other in lasting))
    yield from (begin for begin, _ in lasting if begin.split()[0] in LINK_FAULTS)


def statements(first, second, offset_s):
    """The second fault begins offset_s after the first. The last statement is the last change."""
    faults, begins = (first, second), (0, offset_s)
    changes = [(begins[index], True, index) for index in (0, 1)]
    changes += [(begins[index] + faults[index].seconds, False, index)
                for index in (0, 1) if faults[index].seconds]
    now_s, lasting = 0, {}
    for at_s, is_begin, index in sorted(changes):
        if at_s > now_s:
            yield f"run {round((at_s - now_s) * 1000)}ms"
        now_s = at_s
        if is_begin:
            lasting[index] = faults[index].steps if faults[index].seconds != 0 else ()
            yield from (begin for begin, _ in faults[index].steps)
        else:
            del lasting[index]
            yield from _ending(faults[index], lasting.get(1 - index, ()))
