# SPDX-License-Identifier: GPL-2.0-or-later
"""A healthy, a degraded and a broken cluster with any number of services, for the status page. Each
function returns the status and the event log of braavos."""
import copy

from support.cli import situations
from support.cli.answers import record, takeover

Cluster = tuple[dict, list[dict]]


def healthy(count: int) -> Cluster:
    """braavos is the standby."""
    status = situations.on_standby()
    first = status["services"][0]
    status["services"] += [copy.deepcopy(first) | {"name": f"mail{i}"} for i in range(1, count)]
    for i, service in enumerate(status["services"]):
        service["resources"][2]["address"] = f"192.0.2.{10 + i}/24"
    return status, [
        record("NODE_JOINED", "astapor joined the cluster", -7990, level="notice", about="astapor"),
        record("QUORATE", "this partition has quorum", -7990, level="notice"),
        record("DISK_CONNECTED", "zimbra: DRBD is connected", -7985, service="zimbra")]


def degraded(count: int) -> Cluster:
    """astapor is dead, and braavos has taken over."""
    status, _ = healthy(count)
    status["time"] += 635
    status["nodes"][0] |= {"member": False, "present": False, "heard": False, "fenced": True,
                           "since_s": 635.0}
    status["attention"] = [{"level": "warning", "text": "astapor is offline: it was fenced"}]
    lost = situations.answers("astapor is offline, or zcsmgrd is not running there. Start the node, "
                              "and zcsmgr on it")
    for service in status["services"]:
        service |= {"holder": "braavos", "since_s": 600.0} | lost
        service["users"]["since_s"] = 600.0
        for resource in service["resources"]:
            resource |= {"state": "up", "detail": ""}
        service["nodes"] = [
            {"name": "astapor", "phase": "unknown", "step": None, "barred": False, "current": False,
             **lost},
            {"name": "braavos", "phase": "active", "step": None, "barred": False, "current": True,
             "storage": situations.storage("Primary", "UpToDate", "Connecting", "Unknown", "Outdated")}]
        status["attention"].append({
            "level": "warning", "service": service["name"],
            "text": f"{service['name']}: DRBD on braavos is not connected: Connecting"})
    return status, takeover()


def broken(count: int) -> Cluster:
    """In addition, the last service but one, or the only one, does not start on braavos."""
    status, records = degraded(count)
    service = status["services"][max(count - 2, 0)]
    name, detail = service["name"], "mount: /opt/zimbra: can't read superblock on /dev/drbd0"
    service |= {"phase": "stopped", "holder": None, "since_s": 95.0, "failures": 3,
                "users": {"state": "not served", "since_s": 110.0, "at_least": False},
                **situations.answers(f"{name}: not active", "WHY_NOT_ACTIVE")}
    for resource in service["resources"]:
        resource["state"] = "down"
    service["resources"][1] |= {"state": "failed", "detail": detail}
    service["nodes"][1] |= {"phase": "stopped", "barred": True}
    service["nodes"][1]["storage"]["role"] = "Secondary"
    banned = f"{name}: banned from braavos until you run `zcsmgr cleanup {name}`"
    status["attention"].insert(0, {
        "level": "error", "service": name,
        "text": f"{name}: not running on any node; {banned.partition(': ')[2]}"})
    return status, records + [
        record("START_FAILED", f"{name}: resource filesystem failed to start", 500, level="error",
               service=name, resource="filesystem", detail=detail),
        record("BARRED", banned, 501, level="warning", service=name)]


ALL = {f.__name__: f for f in (healthy, degraded, broken)}
