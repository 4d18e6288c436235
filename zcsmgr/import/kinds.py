# SPDX-License-Identifier: GPL-2.0-or-later
"""Maps a Pacemaker resource to a zcsmgr resource type, or notes why it cannot be imported."""
import re
from typing import Dict, Optional, Tuple

from notes import Say, differs, todo
from pacemaker import Resource, is_true

# In default start order. "source" is not a resource, but a setting of a VIP.
TYPES = ("drbd", "lvm", "filesystem", "address", "systemd", "ocf", "zimbra", "source")
AGENTS = {"drbd": "drbd", "LVM": "lvm", "LVM-activate": "lvm", "Filesystem": "filesystem",
          "IPaddr": "address", "IPaddr2": "address", "IPv6addr": "address", "IPsrcaddr": "source"}
CLASSES = {"ocf": "ocf", "systemd": "systemd", "lsb": "systemd", "service": "systemd", "upstart": "systemd"}

OTHERS: Dict[str, Tuple[Say, str]] = {  # agents that serve Pacemaker, or do not work without it
    **dict.fromkeys(("ping", "pingd"), (
        differs, "connectivity monitor is not imported. zcsmgr moves a service when its interface loses "
        "carrier (carrier_grace), and reports clients that get no answer")),
    **dict.fromkeys(("SysInfo", "HealthCPU", "HealthSMART", "NodeUtilization", "ethmonitor", "lxd-info",
                     "machine-info", "openstack-info", "ovsmonitor", "storage-mon"), (
        differs, "node monitor is not imported. zcsmgr does not move services based on node attributes")),
    **dict.fromkeys(("azure-events", "azure-events-az", "openstack-cinder-volume", "openstack-floating-ip",
                     "openstack-virtual-ip", "rabbitmq-cluster"), (
        todo, "not imported: the agent needs Pacemaker's tools. Replace it with a systemd unit in the "
        "stack")),
    **dict.fromkeys(("controld", "o2cb", "clvm", "lvmlockd"), (
        todo, "not imported: zcsmgr mounts a disk on one node only, and does not support cluster file "
        "systems. Use ext4 or xfs")),
    "ClusterMon": (todo, "ClusterMon is not imported. To act on events, pipe `zcsmgr monitor --json` into "
                   "your program"),
    "remote": (todo, "not imported: zcsmgr has no remote nodes. Make the machine a Corosync node, or run its "
               "services outside the cluster"),
}
SPREAD = {  # resources that run on several nodes
    "bundle": "bundles are not supported. Run the container from a systemd unit (`podman generate systemd`), "
              "and add { type = \"systemd\"; unit = \"...\"; } to a stack",
    "master": "promotable clones are supported only for DRBD. Put the data on DRBD and run the resource in "
              "the same service, or use the application's own replication and failover",
    "clone": "clones are not supported: a service runs on one node. Start the resource at boot on each node "
             "instead (`systemctl enable`)",
}


def is_zimbra(resource: Resource) -> bool:
    """Zimbra has no standard agent, so this guesses from the agent's name and parameters."""
    return re.match("zcs|.*zimbra", resource.agent.type.lower()) is not None or any(
        "zmcontrol" in value or (key, value) == ("user", "zimbra") for key, value, _ in resource.parameters)


def type_of(resource: Resource) -> Optional[str]:
    """Returns None, and adds a note, if the resource cannot be in a stack."""
    standard, provider, name = resource.agent
    outermost = resource.lineage[-1]
    is_promoted = outermost.kind == "clone" and is_true(outermost.meta.take("promotable"))
    spread = SPREAD.get("master" if is_promoted else outermost.kind)
    found = AGENTS.get(name) if standard == "ocf" and provider in ("heartbeat", "linbit") else None
    if found == "drbd" and outermost.kind != "bundle":
        return found
    if standard == "ocf" and name in OTHERS:
        say, text = OTHERS[name]
        say(resource.name, text)
    elif spread:
        todo(resource.name, spread)
    elif standard not in CLASSES or not name:
        todo(resource.name, f"resource class '{standard}' is not supported. Write a systemd unit, and add it "
             "to the stack")
    elif re.search(r"\.(socket|timer|path|mount|automount|swap|slice)$", name):
        todo(resource.name, "only systemd services and targets are supported. Add the service that this unit "
             "starts to the stack, or a filesystem resource for a mount")
    else:
        return found or ("zimbra" if is_zimbra(resource) else CLASSES[standard])
    return None
