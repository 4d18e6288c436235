# SPDX-License-Identifier: GPL-2.0-or-later
"""STATUS objects as the daemon sends them, in a few situations; control.h documents the shape."""
import copy

RESOURCES = [("drbd", "drbd"), ("filesystem", "filesystem"), ("address", "address"),
             ("zimbra", "zimbra")]


def storage(role, disk, link, peer_role, peer_disk, **more):
    return {"role": role, "disk": disk, "link": link, "peer_role": peer_role,
            "peer_disk": peer_disk, "syncing": False, "percent": 0, "suspended": False,
            "split_brain": False} | more


def node(name, nodeid, **more):
    return {"name": name, "id": nodeid, "self": False, "member": True, "present": True,
            "heard": True, "silent": False, "standby": False, "fencing": False, "fenced": False,
            "confirmed": False, "same_config": True, "since_s": 8000.0} | more


def answer(text: str = "", code: str = "WHY_MISSING") -> dict:
    """The daemon's answer to "would it work?": no with that reason, or yes."""
    return {"ready": not text, "reasons": [{"code": code, "text": text}] if text else []}


def answers(text: str = "", code: str = "WHY_MISSING") -> dict:
    return {"failover": answer(text, code), "switchover": answer(text, code)}


NOT_ACTIVE = answers("zimbra: not active. For the reason, run `zcsmgr why zimbra`", "WHY_NOT_ACTIVE")
BLOCKED = ("zimbra: failover is blocked: astapor may still run it, and has no fence agent. Make "
           "sure that astapor is powered off, then run `zcsmgr confirm-down astapor`")


def healthy():
    return {
        "version": "0.1.0", "node": "astapor", "cluster": "zcs", "time": 1764126555.1,
        "connected": True, "quorate": True, "settled": True, "ring": "1.2a", "mode": "fencing",
        "config": {"path": "/etc/zcsmgr/zcsmgr.conf", "digest": "0011223344556677"},
        "fencing": {"two_node": True, "token_ms": 1000, "delay_ms": 21000},
        "nodes": [node("astapor", 1, self=True), node("braavos", 2, since_s=7990.0)],
        "services": [{
            "name": "zimbra", "phase": "active", "holder": "astapor", "epoch": 7, "step": None,
            "since_s": 7983.0, "target": None, "stopped": False, "until": None,
            "maintenance": False, "failures": 0, **answers(),
            "users": {"state": "served", "since_s": 7983.0, "at_least": False},
            "resources": [{"name": n, "type": t, "state": "up", "detail": ""} |
                          ({"address": "192.0.2.10/24"} if t == "address" else {})
                          for n, t in RESOURCES],
            "nodes": [
                {"name": "astapor", "phase": "active", "step": None, "barred": False,
                 "current": True, "storage": storage("Primary", "UpToDate", "Connected",
                                                     "Secondary", "UpToDate")},
                {"name": "braavos", "phase": "stopped", "step": None, "barred": False, **answers(),
                 "current": True, "storage": storage("Secondary", "UpToDate", "Connected",
                                                     "Primary", "UpToDate")}],
            "why": [{"code": "WHY_ACTIVE", "level": "info",
                     "text": "zimbra: active on astapor"}]}],
        "attention": []}


def on_standby() -> dict:
    """The healthy cluster, seen from braavos."""
    status = healthy() | {"node": "braavos"}
    status["nodes"][0]["self"], status["nodes"][1]["self"] = False, True
    for resource in status["services"][0]["resources"]:
        resource["state"] = "down"
    status["services"][0]["resources"][3]["detail"] = "zmcontrol shutdown exited with 0"
    return status


def holder_lost():
    """braavos' view: astapor is gone without a fence agent, only the operator can help."""
    status = healthy()
    status |= {"node": "braavos", "mode": "manual", "ring": "2.2e"}
    status["nodes"] = [node("astapor", 1, member=False, present=False, heard=False, since_s=754.0),
                       node("braavos", 2, self=True)]
    service = status["services"][0]
    service |= {"phase": "unknown", "holder": "astapor", "since_s": 754.0} | NOT_ACTIVE
    service["users"] = {"state": "unknown", "since_s": 754.0, "at_least": False}
    for resource in service["resources"]:
        resource["state"] = "down"
    del service["nodes"][0]["storage"]
    service["nodes"][0] |= {"phase": "active", "current": False}
    service["nodes"][1]["storage"] = storage("Secondary", "UpToDate", "Connecting", "Unknown",
                                             "DUnknown")
    service["why"] = [
        {"code": "WHY_HOLDER_ABSENT", "level": "warning",
         "text": "zimbra: was active on astapor when contact was lost"},
        {"code": "WHY_CLEARANCE_MANUAL", "level": "warning",
         "text": BLOCKED}]
    status["attention"] = [
        {"level": "error", "text": BLOCKED, "service": "zimbra"},
        {"level": "warning", "text": "astapor is offline"}]
    return status


def starting_servers() -> dict:
    """Zimbra's driver reports on its servers."""
    status = starting()
    status["services"][0]["progress"] = {
        "resource": "zimbra", "since_s": 12.0, "note": "conf/<x>.conf is missing",
        "servers": [{"name": "ldap", "state": "up", "after_s": 2.1, "usual_s": 2.4},
                    {"name": "clamd", "state": "failed", "after_s": 9.0, "usual_s": None},
                    {"name": "mailboxd", "state": "starting", "after_s": 4.0, "usual_s": 31.0},
                    {"name": "nginx", "state": "waiting", "after_s": 0.0, "usual_s": None}]}
    return status


def starting():
    status = healthy()
    status["node"] = "braavos"
    status["nodes"] = [node("astapor", 1, member=False, present=False, heard=False, fenced=True,
                            since_s=14.0), node("braavos", 2, self=True)]
    service = status["services"][0]
    service |= {"phase": "starting", "holder": "braavos", "step": "zimbra", "since_s": 42.0,
                "failures": 1, "users": {"state": "not served", "since_s": 56.0,
                                         "at_least": False}}
    service |= NOT_ACTIVE
    service["resources"][3] |= {"state": "unknown"}
    service["nodes"][0] |= {"phase": "unknown", "current": False, "storage": None}
    service["nodes"][1] |= {"phase": "starting", "step": "zimbra",
                            "storage": storage("Primary", "UpToDate", "Connecting", "Unknown",
                                               "Outdated")}
    service["why"] = [{"code": "WHY_STARTING", "level": "info",
                       "text": "zimbra: starting resource zimbra on braavos for 42 s"}]
    status["attention"] = [
        {"level": "warning", "text": "zimbra: not up yet: starting resource zimbra on braavos, "
                                     "step 4 of 4"},
        {"level": "warning", "text": "astapor is offline: it was fenced"}]
    return status


def split():
    """Every DRBD problem at once, and a long message from a driver."""
    status = healthy()
    status |= {"quorate": False, "settled": False, "mode": "third-vote"}
    status["nodes"][1] |= {"standby": True, "same_config": False}
    service = status["services"][0]
    service |= {"maintenance": True, "target": "braavos", "failures": 2,
                "users": {"state": "in doubt", "since_s": 12.0, "at_least": True}}
    service |= answers("zimbra: in maintenance mode. To end it, run `zcsmgr maintenance off "
                       "zimbra`",
                       "WHY_MAINTENANCE")
    service["resources"][1] |= {
        "state": "failed",
        "detail": "/opt/zimbra: the kernel has remounted it read-only after an I/O error on "
                  "/dev/drbd0; look at dmesg, then `zcsmgr cleanup zimbra`"}
    service["nodes"][0]["storage"] |= {"link": "StandAlone", "split_brain": True,
                                       "peer_disk": "DUnknown", "peer_role": "Unknown"}
    service["nodes"][1]["storage"] |= {"link": "Connecting", "disk": "Inconsistent",
                                       "syncing": True, "percent": 37, "suspended": True}
    service["nodes"][1] |= {"current": False, "barred": True}
    service["why"] = [
        {"code": "WHY_SPLIT_BRAIN", "level": "error",
         "text": "zimbra: DRBD split brain: each replica has writes that the other lacks"},
        {"code": "WHY_STUCK", "level": "error",
         "text": "zimbra: an operation on resource filesystem is hung on astapor and cannot be "
                 "killed; the node must be rebooted",
         "detail": "umount: /opt/zimbra: target is busy"}]
    status["attention"] = [{"level": "error", "text": service["why"][0]["text"]},
                           {"level": "info", "text": "zimbra: in maintenance mode"}]
    return status


def disconnected():
    status = healthy()
    status |= {"connected": False, "quorate": False, "settled": False}
    status["nodes"][1] |= {"present": False, "member": False, "heard": False, "since_s": None}
    service = status["services"][0]
    service["nodes"][1]["phase"] = "unknown"
    service["why"] = [{"code": "WHY_NO_COROSYNC", "level": "error",
                       "text": "this node is not connected to corosync. Start it: `systemctl "
                               "start corosync`"}]
    status["attention"] = [{"level": "error", "text": service["why"][0]["text"]}]
    return status


def many_nodes():
    """Six nodes, of which two do not respond."""
    status = healthy()
    names = ["astapor", "braavos", "cape-wrath", "dorne", "essos", "a-rather-long-node-name"]
    status["nodes"] = [node(n, i + 1, self=i == 0) for i, n in enumerate(names)]
    status["nodes"][3] |= {"silent": True}
    status["nodes"][4] |= {"present": False, "heard": False}
    service = status["services"][0]
    service["failover"] = answer("dorne is offline. Start the node, and zcsmgr on it")
    side = service["nodes"][1]
    service["nodes"] = [service["nodes"][0]] + [copy.deepcopy(side) | {"name": n}
                                                for n in names[1:]]
    return status


def installing():
    """The operator has started the stack up to the VIP, and is installing Zimbra."""
    status = healthy()
    service = status["services"][0]
    service |= {"target": "astapor", "until": "address"}
    service["users"] |= {"state": "unknown"}
    service["resources"][3] |= {"state": "unknown"}
    service["why"] = [{"code": "WHY_UNTIL", "level": "notice",
                       "text": "zimbra: started by the operator only up to resource address. To "
                               "start the rest, run `zcsmgr start zimbra`"}]
    status["attention"] = [{"level": "notice", "text": service["why"][0]["text"]}]
    return status


def measured() -> dict:
    """The recommended installation, as a daemon reports it that measures votes and links."""
    status = healthy() | {"votes": {"total": 3, "expected": 3, "needed": 2}}
    for one in status["nodes"]:
        one |= {"watchdog": 45.0, "fence_device": "answers", "quorum_device": "votes", "links": None}
    status["nodes"][1]["fence_device_time"] = status["time"] - 724  # astapor's was tested by an older daemon
    status["nodes"][1]["links"] = [{"link": 0, "up": True}, {"link": 1, "up": True}]
    return status


ALL = {f.__name__: f for f in (healthy, holder_lost, starting, split, disconnected, many_nodes,
                               installing, on_standby, measured)}
