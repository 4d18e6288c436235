# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes the times that ride out a stall: those of `zcsmgr setup`, or longer ones if Pacemaker waited longer.

Pacemaker's fencing delays and stall_grace both begin when Corosync reports the loss, and the migration keeps
corosync.conf. So Corosync's token is not part of the comparison."""
import math

from base.conf import Group
from node.daemon import WATCHDOG
from node.timing import TIMINGS, Timing
from verbs.importer.limits import STALL_GRACE_S
from verbs.importer.notes import differs, todo
from verbs.importer.pacemaker import Pacemaker
from verbs.importer.values import seconds_of

SETUP = TIMINGS["patient"]


def timing_for(wait_s: float, what: str) -> Timing:
    """Returns times that ride out a stall of wait_s, as far as zcsmgr.conf allows."""
    stall_s = math.ceil(wait_s)
    if stall_s > STALL_GRACE_S:
        todo("cluster", f"{what} was {stall_s} s, but the imported times ride out a stall of only "
             f"{STALL_GRACE_S} s. Check that this is enough")
    return SETUP.lengthened(min(stall_s, STALL_GRACE_S))


def write_watchdog(pacemaker: Pacemaker, conf: Group) -> None:
    """The CIB has only an upper limit for SBD's watchdog, and does not say how many links Corosync has."""
    limit_s = pacemaker.properties.read("fencing-watchdog-timeout", seconds_of) or 0
    timing = timing_for(max(limit_s, conf.get("stall_grace", 0)), "the wait for SBD's watchdog")
    conf["watchdog"] = {"device": WATCHDOG, "timeout": timing.watchdog_s,
                        "lease": timing.lease_for(has_second_link=False, has_agents="stall_grace" in conf)}
    differs("SBD", "the watchdog's lease is that of `zcsmgr setup` for one Corosync link. With two links, a "
            "shorter lease speeds up failover (docs/fencing.md)")


def write_graces(pacemaker: Pacemaker, conf: Group, device_delay_s: float) -> None:
    """Adds carrier_grace, and stall_grace if every node has a fence agent. Otherwise no node is fenced."""
    delay_s = device_delay_s + (pacemaker.properties.read("priority-fencing-delay", seconds_of) or 0)
    fenced = {entry["node"] for entry in conf.get("fencing", [])}
    for service in conf["services"]:
        service["carrier_grace"] = SETUP.carrier_grace_s
    if all(fenced.issuperset(service["nodes"]) for service in conf["services"]):
        conf["stall_grace"] = timing_for(delay_s, "the fencing delay").stall_grace_s
        differs("cluster", f"a lost active node that has power gets {conf['stall_grace']} s to come back "
                "(stall_grace). This replaces Pacemaker's fencing delays. In a fence race, zcsmgr lets the "
                "active node fence first")
    elif delay_s:
        differs("cluster", f"the fencing delay of {math.ceil(delay_s)} s is not imported. Its equivalent, "
                "stall_grace, applies only when every node has a fence agent")
