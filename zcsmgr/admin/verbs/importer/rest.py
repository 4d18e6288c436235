# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds a note for each Pacemaker setting that the conversion has not taken. It is a to-do, unless
the tables here know that the setting or its value has no effect, or that the difference needs no action."""
import re
from typing import Dict, Optional, Tuple

from verbs.importer.notes import Say, differs, todo
from verbs.importer.pacemaker import Pacemaker, Settings
from verbs.importer.values import flag_of, seconds_of

Meanings = Dict[str, Tuple[Optional[str], Optional[Say], str]]


def mean(names: str, say: Optional[Say] = None, text: str = "") -> Meanings:
    """The note for some settings; the text follows the setting's name. "NAME=VALUE": no note for that value.
    Without a text there is never a note: the setting has no effect on what is imported."""
    pairs = (name.partition("=") for name in names.split())
    return {name: (usual or None, say, text) for name, _, usual in pairs}


UNKNOWN = "is not imported: zcsmgr.conf has no equivalent for it, or for its value. Check whether you need it"
INNER = "tunes Pacemaker's internals, and has no equivalent in zcsmgr"
LOAD = "zcsmgr assumes that each node can run all of its services"
REQUIRES = mean("requires=fencing", differs, "is ignored. zcsmgr starts a service only with quorum and with "
                "proof that no other node runs it")

PROPERTIES: Meanings = {
    **mean("cluster-infrastructure cluster-name dc-version have-watchdog last-lrm-refresh "
           "concurrent-fencing"),
    # These have an effect only with node-health-strategy.
    **mean("node-health-base node-health-green node-health-red node-health-yellow"),
    **mean("enable-startup-probes=true", todo, UNKNOWN),
    **mean("batch-limit cluster-delay cluster-ipc-limit cluster-recheck-interval crmd-transition-delay "
           "dc-deadtime election-timeout expected-quorum-votes fencing-reaction=stop load-threshold "
           "migration-limit node-action-limit pe-error-series-max pe-input-series-max pe-warn-series-max "
           "remove-after-stop shutdown-escalation stop-orphan-actions=true stop-orphan-resources=true "
           "transition-delay join-finalization-timeout join-integration-timeout", differs, INNER),
    **mean("crmd-finalization-timeout crmd-integration-timeout network-delay transition-idle-timeout "
           "transition_timeout", differs, INNER),  # of earlier versions
    **mean("no-quorum-policy=stop", differs, "is ignored. zcsmgr starts a service only with quorum and with "
           "proof that no other node runs it. A two-node cluster needs two_node in corosync.conf"),
    **mean("maintenance-mode=false", todo, "is not imported. To stay in maintenance mode, run `zcsmgr "
           "maintenance on` as soon as the daemons are up"),
    **mean("stop-all-resources=false", todo, "is not imported, so zcsmgr will start the services. To keep "
           "one stopped, run `zcsmgr stop SERVICE`"),
    **mean("start-failure-is-fatal=true", differs, "is ignored. zcsmgr counts a failed start like any other "
           "failure (restart)"),
    **mean("fencing-max-attempts", differs, "is ignored. zcsmgr retries fencing until the node is confirmed "
           "off"),
    **mean("startup-fencing=true", differs, "is ignored. zcsmgr fences only nodes that it has been in "
           "contact with"),
    **mean("enable-acl=false", todo, "is not imported. Add your users to the group zcsadm (full control) or "
           "zcsview (read-only)"),
    **mean("node-health-strategy=none", todo, "is not supported: zcsmgr does not monitor node health. Have "
           "your health monitor run `zcsmgr standby`"),
    **mean("placement-strategy=default", todo, f"is not supported: {LOAD}. Check that it can"),
    **mean("shutdown-lock=false", todo, "is not supported: a service moves when its node reboots. To prevent "
           "that, run `zcsmgr stop SERVICE` before the reboot and `zcsmgr start SERVICE` after it"),
    **mean("resource-stickiness", differs, "had no effect as a cluster property. "
           "In zcsmgr a service stays on its node unless failback is set"),
    **mean("migration-threshold", differs, "had no effect as a cluster property. The equivalent in zcsmgr is "
           "'restart'"),
}
METAS: Meanings = {
    **REQUIRES,
    **mean("notify interleave allow-unhealthy-nodes description"),
    **mean("clone-node-max=1 master-node-max=1 promoted-node-max=1 globally-unique=false clone-min=0 "
           "promotable=false collocated=true", todo, UNKNOWN),
    **mean("master-max=1 "
           "promoted-max=1", todo, "is not supported: zcsmgr promotes DRBD on one node only. Set "
           "allow-two-primaries no in /etc/drbd.d"),
    **mean("target-role=started is-managed=true "
           "maintenance=false", todo, "is not imported, so zcsmgr will start and manage the resource"),
    **mean("ordered=true", differs, "is ignored. A stack starts from top to bottom"),
    **mean("priority=0", differs, f"is ignored. {LOAD}"),
    **mean("allow-migrate=false", todo, "is not supported: there is no live migration. zcsmgr stops the "
           "resource on one node and starts it on the other"),
    **mean("multiple-active=stop_start", differs, "is ignored. zcsmgr never starts a resource that may be "
           "running on another node"),
    **mean("critical=true", todo, "is not supported: a resource that fails too often moves its whole "
           "service. If the other resources do not need this one, put it in a separate service"),
    **mean("remote-node", todo, "is not supported: zcsmgr runs the virtual machine, but no resources inside "
           "it"),
}
OPERATIONS: Meanings = {
    **REQUIRES,
    **mean("record-pending"),
    **mean("interval=0", todo, UNKNOWN),
    **mean("interval-origin", differs, "is ignored. The monitor interval counts from the start"),
    **mean("on-fail=restart "
           "on_fail=restart", todo, "is not supported. zcsmgr restarts a failed resource, and moves the "
           "service if that does not help (restart). A node that fails to stop a resource self-fences"),
    **mean("enabled=true", todo, "is not imported: the operation was disabled in Pacemaker, but is enabled "
           "in zcsmgr"),
    **mean("start-delay=0", todo, "is not supported: zcsmgr starts a resource without delay, and monitors "
           "it as soon as it has started. Check that the agent's start waits until the resource is ready"),
    **mean("OCF_CHECK_LEVEL=0", differs, "is ignored. zcsmgr has built-in checks for this resource type"),
}
PARAMETERS: Meanings = {  # of agents for which zcsmgr has a driver
    **mean("broadcast", todo, "is not imported: the broadcast address follows from the prefix length, and "
           "will be another one. Check 'ip'"),
    **mean("lvs_support=false clusterip_hash", todo, "is not supported: the VIP is on one node only"),
    **mean("drbdconf=/etc/drbd.conf", todo, "is not supported: zcsmgr always uses /etc/drbd.conf"),
    **mean("lvname", todo, "is not supported: zcsmgr activates the whole volume group. Check that no other "
           "service or node uses a volume of it"),
    **mean("vg_access_mode=system_id", todo, "is not supported: zcsmgr protects a volume group by its "
           "system id, not by tags or locks. Convert the group: see 'lvm' in `man zcsmgr.conf`"),
    **mean("activation_mode=exclusive exclusive=true", todo, "is not supported: zcsmgr activates the volume "
           "group on one node only. Check that no other node uses it"),
    **mean("fast_stop", differs, "is ignored. zcsmgr has its own unmount procedure"),
    **mean("run_fsck", todo, "is not supported: zcsmgr runs no fsck. Check that the file system has a "
           "journal"),
    **mean("force_unmount", todo, "is not supported: zcsmgr ends the processes that keep it from unmounting "
           "the file system. Check that they may be killed"),
}


def is_usual(value: str, usual: Optional[str]) -> bool:
    if usual in ("true", "false"):
        return flag_of(value) == flag_of(usual)
    return seconds_of(value) == 0 if usual == "0" else value.lower() == usual


def note_settings(settings: Settings, meanings: Meanings, about: str, what: str) -> None:
    """A value may be a password, so none is shown."""
    for name, value, _ in settings:
        usual, say, text = meanings.get(name, (None, todo, UNKNOWN))
        if say and name not in settings.taken and not is_usual(value, usual):
            say(about, f"{what} '{name}' {text}")


def note_nodes(pacemaker: Pacemaker) -> None:
    for index, (name, attributes) in enumerate(pacemaker.nodes):
        if not is_usual(attributes.take_for("standby", index) or "false", "false"):
            todo(name, f"the node was in standby mode. To keep it so, run `zcsmgr standby {name}` as soon as "
                 "the daemons are up")
        if not is_usual(attributes.take_for("maintenance", index) or "false", "false"):
            todo(name, "the node was in maintenance mode. zcsmgr has maintenance mode for services, not "
                 "nodes: `zcsmgr maintenance on`")
        for attribute in (one for one in attributes.values if one not in attributes.taken):
            if re.match("(master|promoted)-", attribute):
                todo(name, "a permanent promotion score (node attribute master-*) is not imported. Check the "
                     "order of 'nodes'")
            elif attribute in ("terminate", "resource-discovery-enabled"):
                todo(name, f"node attribute '{attribute}' {UNKNOWN}")
            else:
                differs(name, f"node attribute '{attribute}' is ignored: only Pacemaker's rules and agents "
                        "use it")


def note_rest(pacemaker: Pacemaker) -> None:
    """Notes all settings that were not taken."""
    # The agents of replicating databases keep their state there. Such a resource has a to-do.
    pacemaker.properties.ignore(*(one for one in pacemaker.properties.values if one.endswith("_REPL_INFO")))
    note_settings(pacemaker.properties, PROPERTIES, "cluster", "property")
    note_settings(pacemaker.resource_defaults, METAS, "rsc_defaults", "default")
    note_settings(pacemaker.operation_defaults, OPERATIONS, "op_defaults", "default")
    note_nodes(pacemaker)
    primitives = [one for one in pacemaker.resources if one.kind == "primitive" and not one.is_dismissed]
    devices = {outer.name for one in primitives if one.agent.standard == "stonith" for outer in one.lineage}
    for location in pacemaker.locations:  # placement.py has applied those on services
        if location.resource in devices:
            differs(location.name, "location constraints on fence devices are ignored. Any node but the "
                    "target may use a fence device")
    imported = {outer for one in primitives for outer in one.lineage}
    for resource in (one for one in pacemaker.resources if one in imported):
        has_driver = resource.kind == "primitive" and resource.agent.standard != "stonith"
        note_settings(resource.parameters, PARAMETERS if has_driver else {}, resource.name, "parameter")
        note_settings(resource.meta, METAS, resource.name, "meta attribute")
        for operation, settings in resource.operations:
            note_settings(settings, OPERATIONS, resource.name, f"{operation} operation option")
