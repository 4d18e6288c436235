# SPDX-License-Identifier: GPL-2.0-or-later
"""Maps a Pacemaker resource to a zcsmgr resource type, or notes why it cannot be imported."""
import re
from typing import Dict, Optional, Tuple

from verbs.importer.limits import is_agent, is_unit
from verbs.importer.notes import Say, differs, todo
from verbs.importer.pacemaker import Resource

# In default start order. "source" is not a resource, but a setting of a VIP.
TYPES = ("drbd", "lvm", "filesystem", "address", "systemd", "ocf", "zimbra", "source")
AGENTS = {"drbd": "drbd", "LVM": "lvm", "LVM-activate": "lvm", "Filesystem": "filesystem",
          "IPaddr": "address", "IPaddr2": "address", "IPv6addr": "address", "IPsrcaddr": "source"}
PLAIN = {"primitive", "group"}  # the kinds that run on one node
CLASSES = {"ocf": "ocf", "systemd": "systemd", "lsb": "systemd", "service": "systemd", "upstart": "systemd"}

REMOTE_NODE = ("remote nodes are not supported. Make the machine a Corosync node, or run its services "
               "outside the cluster")
CLUSTER_STORAGE = ("not imported: zcsmgr mounts a disk on one node only, and does not support cluster file "
                   "systems. Use ext4 or xfs. Mount a network share that every node needs from /etc/fstab")
OTHERS: Dict[str, Tuple[Say, str]] = {  # agents that serve Pacemaker, or do not work without it
    **dict.fromkeys(("ping", "pingd"), (
        todo, "not imported: only a clone of ocf:pacemaker:ping becomes 'gateway'. To move services away "
        "from a node that cannot reach the router, set 'gateway'")),
    **dict.fromkeys(("SysInfo", "HealthCPU", "HealthSMART", "NodeUtilization", "ethmonitor", "lxd-info",
                     "machine-info", "openstack-info", "ovsmonitor", "storage-mon"), (
        differs, "node monitor is not imported. zcsmgr does not move services based on node attributes")),
    **dict.fromkeys(("azure-events", "azure-events-az", "openstack-cinder-volume", "openstack-floating-ip",
                     "openstack-virtual-ip", "rabbitmq-cluster"), (
        todo, "not imported: the agent needs Pacemaker's tools. Replace it with a systemd unit in the "
        "stack")),
    **dict.fromkeys(("controld", "o2cb", "clvm", "lvmlockd"), (todo, CLUSTER_STORAGE)),
    "ClusterMon": (todo, "ClusterMon is not imported. To act on events, pipe `zcsmgr monitor --json` into "
                   "your program"),
    "remote": (todo, REMOTE_NODE),
}
SPREAD = {  # resources that run on several nodes
    "master": "promotable clones are supported only for DRBD. Put the data on DRBD and run the resource in "
              "the same service, or use the application's own replication and failover",
    "clone": "only anonymous clones of systemd units are supported. Start the resource from a unit on each "
             "node (`systemctl enable`), and list the unit in 'needs' of the services that depend on it",
}
CLONED = {  # types that a unit on each node must not replace
    "address": "a cloned IP address is not supported: only one node may have it. Make it a VIP: add an "
               "address resource to the stack of the service that uses it",
    "filesystem": CLUSTER_STORAGE, "lvm": CLUSTER_STORAGE}


def unit_of(resource: Resource) -> str:
    """systemd makes a unit of each script in /etc/init.d."""
    name = re.sub("^/etc(/rc.d)?/init.d/", "", resource.agent.type)
    return name if name.endswith((".service", ".target")) else f"{name}.service"


def is_zimbra(resource: Resource) -> bool:
    """Zimbra has no standard agent. Its script and the known agents have one of these names."""
    return unit_of(resource).lower() in ("zimbra.service", "zcs.service", "zimbractl.service")


def is_cloned_unit(resource: Resource) -> bool:
    """Whether the resource is a unit that runs on every node, as those of 'needs' do."""
    return (CLASSES.get(resource.agent.standard) == "systemd" and resource.is_anonymous_clone()
            and unit_obstacle(resource) is None)


def is_drbddisk(resource: Resource) -> bool:
    """Heartbeat's agent, which promotes at its start and so is not cloned."""
    return resource.agent.type == "drbddisk" and resource.lineage[-1].kind in PLAIN


def driver_of(resource: Resource) -> Optional[str]:
    """The type that replaces a standard OCF agent."""
    standard, provider, name = resource.agent
    return AGENTS.get(name) if standard == "ocf" and provider in ("heartbeat", "linbit") else None


def obstacle(resource: Resource) -> Optional[str]:
    """Why the resource cannot be in a stack."""
    standard, provider, name = resource.agent
    if resource.lineage[-1].kind not in PLAIN:
        usual = SPREAD["master" if resource.is_promotable() else "clone"]
        return CLONED.get(driver_of(resource) or "", usual)
    if standard not in CLASSES or not name:
        return f"resource class '{standard}' is not supported. Write a systemd unit, and add it to the stack"
    if standard == "ocf":
        return None if is_agent(f"{provider}:{name}") else (
            "not imported: the agent's provider or name is invalid. Add an ocf resource to the stack")
    return unit_obstacle(resource)


def unit_obstacle(resource: Resource) -> Optional[str]:
    if re.search(r"\.(socket|timer|path|mount|automount|swap|slice|device|scope)$", resource.agent.type):
        return ("only systemd services and targets are supported. Add the service that this unit starts to "
                "the stack, or a filesystem resource for a mount")
    if not is_unit(unit_of(resource)):
        return ("not imported: the name is not that of a systemd unit. For a script outside /etc/init.d, "
                "write a unit that runs it, and add the unit to the stack")
    return None


def type_of(resource: Resource) -> Optional[str]:
    """Returns None, and adds a note, if the resource cannot be in a stack."""
    standard, provider, name = resource.agent
    found = driver_of(resource)
    if resource.lineage[-1].kind == "bundle":  # which has a to-do
        return None
    if found == "drbd" and not resource.is_promotable():
        todo(resource.name, "Pacemaker did not promote this DRBD resource, but zcsmgr will. Check that it is "
             "in the stack that uses it, and set auto-promote no in /etc/drbd.d")
    if found == "drbd" or is_drbddisk(resource):
        return "drbd"
    say, text = OTHERS[name] if standard == "ocf" and name in OTHERS else (todo, obstacle(resource) or "")
    if text:
        say(resource.name, text)
        return None
    if re.search("zimbra|zmcontrol", f"{provider}:{name}", re.I) and not is_zimbra(resource):
        todo(resource.name, f"'{name}' was imported as a resource of type {CLASSES[standard]}. If it "
             'starts Zimbra, replace it with { type = "zimbra"; }, which has health checks for its servers')
    return found or ("zimbra" if is_zimbra(resource) else CLASSES[standard])
