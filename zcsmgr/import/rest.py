# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds a note for each Pacemaker setting that the conversion has not used."""
from typing import Dict, Optional, Tuple

from notes import Say, differs, todo
from pacemaker import Pacemaker, Settings, is_true

Meanings = Dict[str, Tuple[Optional[str], Optional[Say], str]]


def mean(names: str, say: Optional[Say] = None, text: str = "") -> Meanings:
    """The note for some settings; the text follows the setting's name. "NAME=VALUE": no note for that value.
    Without a text there is never a note: the setting is Pacemaker's bookkeeping, or is handled elsewhere."""
    pairs = (name.partition("=") for name in names.split())
    return {name: (usual or None, say, text) for name, _, usual in pairs}


INNER = "tunes Pacemaker's internals, and has no equivalent in zcsmgr"
LOAD = "zcsmgr assumes that each node can run all of its services"
REQUIRES = mean("requires=fencing", differs, "is ignored. zcsmgr starts a service only with quorum and with "
                "proof that no other node runs it")

PROPERTIES: Meanings = {
    **mean("cluster-infrastructure cluster-name dc-version have-watchdog last-lrm-refresh stonith-enabled "
           "stonith-timeout concurrent-fencing symmetric-cluster"),
    **mean("batch-limit cluster-delay cluster-ipc-limit cluster-recheck-interval crmd-transition-delay "
           "dc-deadtime election-timeout expected-quorum-votes fence-reaction=stop load-threshold "
           "migration-limit node-action-limit pe-error-series-max pe-input-series-max pe-warn-series-max "
           "remove-after-stop shutdown-escalation stop-orphan-actions=true stop-orphan-resources=true "
           "transition-delay", differs, INNER),
    **mean("no-quorum-policy=stop", differs, "is ignored. zcsmgr starts a service only with quorum and with "
           "proof that no other node runs it. A two-node cluster needs two_node in corosync.conf"),
    **mean("maintenance-mode=false", todo, "is not imported. To stay in maintenance mode, run `zcsmgr "
           "maintenance on` as soon as the daemons are up"),
    **mean("stop-all-resources=false", todo, "is not imported, so zcsmgr will start the services. To keep "
           "one stopped, run `zcsmgr stop SERVICE`"),
    **mean("start-failure-is-fatal=true", differs, "is ignored. zcsmgr counts a failed start like any other "
           "failure (restart)"),
    **mean("stonith-action=reboot", differs, "is ignored: it applies to no imported fence device"),
    **mean("stonith-max-attempts", differs, "is ignored. zcsmgr retries fencing until the node is confirmed "
           "off"),
    **mean("startup-fencing=true", differs, "is ignored. zcsmgr fences only nodes that it has been in "
           "contact with"),
    **mean("priority-fencing-delay=0", differs, "is ignored. In a fence race, zcsmgr lets the active node "
           "fence first (fencing_delay)"),
    **mean("enable-acl=false", todo, "is not imported. Add your users to the group zcsadm (full control) or "
           "zcsview (read-only)"),
    **mean("node-health-strategy=none", todo, "is not supported: zcsmgr does not monitor node health. Have "
           "your health monitor run `zcsmgr standby`"),
    **mean("placement-strategy=default", differs, f"is ignored. {LOAD}"),
    **mean("shutdown-lock=false", todo, "is not supported: a service moves when its node reboots. To prevent "
           "that, run `zcsmgr stop SERVICE` before the reboot and `zcsmgr start SERVICE` after it"),
    **mean("resource-stickiness default-resource-stickiness", differs, "had no effect as a cluster property. "
           "In zcsmgr a service stays on its node unless failback is set"),
    **mean("migration-threshold", differs, "had no effect as a cluster property. The equivalent in zcsmgr is "
           "'restart'"),
}
METAS: Meanings = {
    **REQUIRES,
    **mean("resource-stickiness migration-threshold failure-timeout notify interleave promotable clone-max "
           "clone-node-max master-node-max promoted-node-max allow-unhealthy-nodes"),
    **mean("master-max=1 "
           "promoted-max=1", todo, "is not supported: zcsmgr promotes DRBD on one node only. Set "
           "allow-two-primaries no in /etc/drbd.d"),
    **mean("target-role=started is-managed=true "
           "maintenance=false", todo, "is not imported, so zcsmgr will start and manage the resource"),
    **mean("clone-min globally-unique=false", differs, "is ignored: it applies only to clones"),
    **mean("ordered=true "
           "collocated=true", differs, "is ignored. A stack runs on one node, and starts from top to bottom"),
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
    **mean("interval timeout role record-pending interval-origin"),
    **mean("on-fail=restart "
           "on_fail=restart", todo, "is not supported. zcsmgr restarts a failed resource, and moves the "
           "service if that does not help (restart). A node that fails to stop a resource self-fences"),
    **mean("enabled=true", todo, "is not imported: the operation was disabled in Pacemaker, but is enabled "
           "in zcsmgr"),
    **mean("start-delay=0", differs, "is ignored. zcsmgr monitors a resource as soon as it has started"),
    **mean("OCF_CHECK_LEVEL=0", differs, "is ignored. zcsmgr has built-in checks for this resource type"),
}
PARAMETERS: Meanings = {  # of agents for which zcsmgr has a driver
    **mean("nic cidr_netmask"),
    **mean("broadcast", differs, "is ignored. The broadcast address follows from the prefix length"),
    **mean("iflabel", differs, "is ignored. The VIP has no label; `ip address` shows it"),
    **mean("lvs_support=false clusterip_hash", todo, "is not supported: the VIP is on one node only"),
    **mean("drbdconf=/etc/drbd.conf", todo, "is not supported: zcsmgr always uses /etc/drbd.conf"),
    **mean("lvname", differs, "is ignored. zcsmgr activates the whole volume group"),
    **mean("vg_access_mode", differs, "is ignored. zcsmgr activates the volume group on one node only"),
    **mean("run_fsck force_unmount fast_stop", differs, "is ignored. zcsmgr has its own mount and unmount "
           "procedure"),
}


def note_settings(settings: Settings, meanings: Meanings, about: str, what: str) -> None:
    """A value may be a password, so none is shown."""
    for name, value, _ in settings:
        usual, say, text = meanings.get(name, (
            None, todo, "has no equivalent in zcsmgr.conf. Check whether you need it"))
        if say and name not in settings.taken and value.lower() != usual:
            say(about, f"{what} '{name}' {text}")


def note_rest(pacemaker: Pacemaker) -> None:
    """Notes all settings that were not taken."""
    note_settings(pacemaker.properties, PROPERTIES, "cluster", "property")
    note_settings(pacemaker.resource_defaults, METAS, "rsc_defaults", "default")
    note_settings(pacemaker.operation_defaults, OPERATIONS, "op_defaults", "default")
    standards = {resource.name: resource.agent.standard for resource in pacemaker.resources}
    for location in pacemaker.locations:  # those on services have already sorted their 'nodes'
        if location.resource not in standards:
            differs(location.name,
                    f"the constraint had no effect: resource '{location.resource}' does not exist")
        elif standards[location.resource] == "stonith":
            differs(location.name, "location constraints on fence devices are ignored. Any node but the "
                    "target may use a fence device")
    for index, (name, attributes) in enumerate(pacemaker.nodes):
        if is_true(attributes.take("standby", index)):
            todo(name, f"the node was in standby mode. To keep it so, run `zcsmgr standby {name}` as soon as "
                 "the daemons are up")
        if is_true(attributes.take("maintenance", index)):
            todo(name, "the node was in maintenance mode. zcsmgr has maintenance mode for services, not "
                 "nodes: `zcsmgr maintenance on`")
        for attribute in attributes.values:
            if attribute not in attributes.taken:
                differs(name, f"node attribute '{attribute}' is ignored: only Pacemaker's rules and agents "
                        "use it")
    for resource in pacemaker.resources:
        note_settings(resource.parameters, PARAMETERS, resource.name, "parameter")
        note_settings(resource.meta, METAS, resource.name, "meta attribute")
        for operation, settings in resource.operations:
            note_settings(settings, OPERATIONS, resource.name, f"{operation} operation option")
