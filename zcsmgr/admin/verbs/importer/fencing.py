# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes 'fencing': which devices fence which node, in which order. A level is imported whole or not at
all, since one of two power supplies does not prove a node off."""
from typing import Dict, List, NamedTuple, Optional, Set, Tuple

from base.conf import Group
from node.query import Guest
from verbs.importer.daemon_rules import DaemonRules
from verbs.importer.devices import Device, delay_of, read_device, write_device
from verbs.importer.limits import ENTRIES, LEVELS
from verbs.importer.notes import add_consequence, differs, todo
from verbs.importer.pacemaker import Level, Pacemaker
from verbs.importer.values import flag_of, seconds_of

ACTIONS = ("off", "poweroff", "reboot")
SBD_AGENTS = ("external/sbd", "fence_sbd")
SBD = ("zcsmgr replaces SBD with its own self-fencing (watchdog), which needs a third vote "
       "(docs/fencing.md). Only one program can open the watchdog, and sbd stops only with Corosync. "
       "After stopping Pacemaker on all nodes, run `systemctl disable sbd` and `systemctl restart corosync`. "
       "If sbd's watchdog timeout was longer than watchdog.timeout, add the difference to timeout and lease")
Identity = Tuple[str, Tuple[Tuple[str, str], ...]]


class Step(NamedTuple):
    """A fencing level of one node."""
    entries: List[Group]
    leaves_off: bool


def identity_of(entry: Group) -> Identity:
    """Entries with the same agent and options switch the same machine."""
    options = ((name, "1" if value is True else value) for name, value in entry.get("options", {}).items())
    return entry["agent"], tuple(sorted(options))


def uses_sbd(pacemaker: Pacemaker) -> bool:
    timeout = pacemaker.properties.take("fencing-watchdog-timeout")
    return seconds_of(timeout or "0") != 0 or any(one.agent.type in SBD_AGENTS for one in pacemaker.resources)


class Fencing:
    def __init__(self, pacemaker: Pacemaker, rules: DaemonRules) -> None:
        self.pacemaker = pacemaker
        self.devices: Dict[str, Device] = {}
        for resource in pacemaker.resources:
            if resource.agent.type in SBD_AGENTS:
                todo(resource.name, SBD)
                resource.dismiss()
            elif resource.kind == "primitive" and resource.agent.standard == "stonith":
                device = read_device(pacemaker, rules, resource)
                if device:
                    self.devices[resource.name] = device
                else:
                    resource.dismiss()
        self.entries: List[Group] = []
        self.delay_s = 0.0  # of the slowest level, whose devices Pacemaker calls one after another
        self.unused = dict(self.devices)
        self.targets: Dict[Identity, Set[int]] = {}
        for node in range(len(pacemaker.nodes)):
            for device in (one for level in self.levels_of(node) for one in self.usable(level, node)):
                self.targets.setdefault(identity_of(write_device(pacemaker, device, node)), set()).add(node)

    def levels_of(self, node: int) -> List[Level]:
        """If the node has no fencing level, its devices are tried one after another until one succeeds."""
        levels = [one for one in self.pacemaker.levels if node in one.nodes]
        return sorted(levels, key=lambda one: one.number) or [
            Level(name, 0, device.nodes, [name])
            for name, device in self.devices.items() if node in device.nodes]

    def usable(self, level: Level, node: int) -> List[Device]:
        return [self.devices[name] for name in level.devices
                if name in self.devices and node in self.devices[name].nodes]

    def leaves_off(self, devices: List[Device]) -> bool:
        """With several devices in a level, Pacemaker powers all off, then on again. Older configurations
        list each device twice for that, with the actions off and on."""
        known = ACTIONS if len(devices) == 1 else (*ACTIONS, "on")
        own = [device.resource.parameters.choice(name, *known)
               for device in devices for name in ("pcmk_reboot_action", "action")]
        actions = {self.pacemaker.properties.choice("fencing-action", *ACTIONS),
                   (own[0] or own[1]) if len(devices) == 1 else None}
        return bool(actions & {"off", "poweroff"})

    def obstacle(self, step: Step, earlier: List[Step]) -> Optional[str]:
        identities = set(map(identity_of, step.entries))
        if any(len(self.targets[one]) > 1 for one in identities):
            return "a device has the same address and plug for several nodes, so it would cut the wrong one"
        if any(identity_of(entry) in identities for other in earlier for entry in other.entries):
            return "a device is also in a lower level, which zcsmgr.conf does not allow"
        if len(step.entries) > 1 and any("action" in entry for entry in step.entries):
            return "a device that can only reboot must be alone in its level"
        count = len(self.entries) + sum(len(other.entries) for other in [*earlier, step])
        if len(earlier) == LEVELS or count > ENTRIES:
            return f"'fencing' is limited to {ENTRIES} entries, and {LEVELS} levels per node"
        return None

    def steps_of(self, node: int) -> List[Step]:
        steps: List[Step] = []
        for level in self.levels_of(node):
            devices = self.usable(level, node)
            self.delay_s = max(self.delay_s, sum(map(delay_of, devices)))
            for device in devices:
                self.unused.pop(device.resource.name, None)
            entries = {identity_of(entry): entry
                       for entry in (write_device(self.pacemaker, device, node) for device in devices)}
            step = Step(list(entries.values()), bool(devices) and self.leaves_off(devices))
            omitted = [name for name in level.devices if name not in self.devices]
            if add_consequence(omitted, "These fencing levels are dropped too: {}", level.name):
                continue
            if len(devices) < len(level.devices):
                why: Optional[str] = "a device of the level was not imported, or does not fence this node"
            elif any(set(entries) == set(map(identity_of, other.entries)) for other in steps):
                differs(level.name, "omitted: it repeats an earlier fence device or level, and zcsmgr "
                        "retries fencing by itself")
                continue
            else:
                why = self.obstacle(step, steps)
            if why:
                todo(level.name, f"not imported for {self.pacemaker.nodes[node].name}: {why}. Add the "
                     "'fencing' entries by hand")
            else:
                steps.append(step)
        return steps

    def add_node(self, node: int) -> None:
        name, steps = self.pacemaker.nodes[node].name, self.steps_of(node)
        off = [step.leaves_off for step in steps]
        if not steps and not uses_sbd(self.pacemaker):  # SBD has a to-do with the same advice
            todo(name, "no usable fence device. If the node fails, failover waits until you check that it is "
                 "powered off and run `zcsmgr confirm-down`. Add a 'fencing' entry, or a third vote "
                 "(docs/fencing.md)")
        if any(off) and not all(off):
            todo(name, "the node's fence devices mix the actions off and reboot. zcsmgr powers the node on "
                 "again after fencing. To leave it off, set power_on = false")
        for number, step in enumerate(steps, 1):
            for entry in step.entries:
                self.entries.append({"node": name, **({"level": number} if number > 1 else {}), **entry})
                if all(off) and "action" not in entry:
                    self.entries[-1]["power_on"] = False


def write_fencing(pacemaker: Pacemaker, rules: DaemonRules, served: Set[str]) -> Tuple[List[Group], float]:
    """Returns the fencing entries for the nodes that run a service, and their longest delay in seconds."""
    fencing = Fencing(pacemaker, rules)
    for index, node in enumerate(pacemaker.nodes):
        if node.name in served:
            fencing.add_node(index)
        else:
            differs(node.name, "the node runs no zcsmgr service, so zcsmgr never fences it")
    for name, device in fencing.unused.items():
        differs(name, "not imported: the fence device is in no fencing level, or fences no node that runs a "
                "service")
        device.resource.dismiss()
    if not fencing.entries:
        pacemaker.properties.ignore("fencing-action", "fencing-timeout")
    if pacemaker.properties.read("fencing-enabled", flag_of) is False and fencing.entries:
        todo("cluster", "fencing was disabled in Pacemaker, but is enabled in this configuration. Test the "
             "fence devices with `zcsmgr check`, or remove 'fencing'")
    return fencing.entries, fencing.delay_s


def note_guests(guests: Dict[str, Guest], has_lease: bool) -> None:
    """The to-dos for nodes that are virtual machines."""
    for name, guest in guests.items():
        for risk in guest.risks:
            todo(name, f"{risk} (docs/virtual-machines.md)")
        if guest.needs_host and not has_lease:
            todo(name, "only a hypervisor fences the node. If its host hangs or loses power, failover waits "
                 "for `zcsmgr confirm-down`. Add a quorum device and a watchdog (docs/virtual-machines.md)")


def has_watchdog(pacemaker: Pacemaker) -> bool:
    """Whether the cluster uses SBD, which self-fences by watchdog as zcsmgr does with a third vote."""
    if uses_sbd(pacemaker):
        todo("SBD", SBD)
    return uses_sbd(pacemaker)
