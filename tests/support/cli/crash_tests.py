# SPDX-License-Identifier: GPL-2.0-or-later
"""The mock daemon's answers during `zcsmgr crash-test`, and servers for its clients."""

import ctypes
import json
import os
import ssl
import subprocess
import threading

import pytest

from support.cli import situations
from support.cli.answers import OK, answer_with, record
from support.cli.command import run
from support.cli.machine import require
from support.paths import SOURCE

EXAMPLE = SOURCE / "conf" / "zcsmgr.conf"


def before(**more):
    """As seen from the node that does not have the service."""
    status = situations.healthy() | {"node": "braavos"} | more
    status["config"] = status["config"] | {"path": str(EXAMPLE)}
    status["nodes"][0]["self"], status["nodes"][1]["self"] = False, True
    del status["services"][0]["resources"][2]["address"]  # so that nothing is probed
    return status


def finding(level="ok", about="zimbra/zimbra", text="installed", node="astapor", **more):
    return {"finding": level, "object": about, "text": text, "node": node} | more


def checked(server, status, findings=None, earlier=None):
    """The command reads the status, has the nodes compared, and reads the status again."""
    server.answers(answer_with(earlier or status))
    server.answers(OK | {"findings": [finding()] if findings is None else findings})
    server.answers(answer_with(status))


def verbs(server):
    return [request["verb"] for request in server.requests]


CHECKS = ["status", "compare", "status"]


def lost():
    status = before()
    status["nodes"][0] |= {"member": False, "present": False, "heard": False}
    status["services"][0]["nodes"][0] |= situations.answers("astapor is missing; start it")
    status["services"][0] |= {
        "phase": "stopped",
        "why": [{"code": "WHY_CLEARANCE_DELAY", "level": "info",
                 "text": "astapor will be fenced in 3 s"}]}
    return status


def taken_over():
    status = lost()
    status["services"][0] |= {"phase": "active", "holder": "braavos", "epoch": 8}
    return status


def back():
    status = taken_over()
    status["nodes"][0] |= {"member": True, "present": True, "heard": True}
    status["services"][0]["nodes"][0] |= situations.answers()
    return status


def crash():
    """The event log of braavos after a crash test, with an earlier failover."""
    service = {"service": "zimbra"}
    return [
        record("ACQUIRED", "braavos has acquired zimbra, epoch 5", -900, **service),
        record("ACTIVE", "zimbra is active on braavos", -890, **service),
        record("OPERATOR_CRASH_TEST", "the operator requested a crash test of astapor", -5,
               about="astapor"),
        record("FENCING", "fencing astapor", -5, about="astapor"),
        record("POWER_CUT", "astapor was powered off for the test", 0, about="astapor"),
        record("DISK_DISCONNECTED", "zimbra: DRBD is disconnected", 3, **service),
        record("NODE_LOST", "astapor is unreachable", 7.1, about="astapor", number=7100),
        record("FENCING", "fencing astapor", 12.1, about="astapor"),
        record("FENCED", "astapor was fenced and is powered off", 14, about="astapor"),
        record("ACQUIRED", "braavos has acquired zimbra, epoch 8", 14.01, **service,
               about="braavos"),
        record("STARTED", "zimbra: resource drbd started", 14.4, **service, resource="drbd"),
        record("STARTED", "zimbra: resource address started", 14.41, **service, resource="address"),
        record("STARTED", "zimbra: resource zimbra started", 45.4, **service, resource="zimbra"),
        record("ACTIVE", "zimbra is active on braavos", 45.41, **service),
    ]


def looks(server, *statuses, records=()):
    """What the command reads at each poll while it waits."""
    for status in statuses:
        server.answers(answer_with(status))
        server.answers(OK | {"records": list(records)})


def order(server, *options, **more):
    return run("--socket", server.path, "crash-test", "--yes", *options, **more)


def move(there, back_again=None):
    service_name = {"service": "zimbra"}
    records = []
    for at, node_name in ((0, there), (100, back_again)):
        if node_name:
            records += [
                record("OPERATOR_MOVE", f"zimbra: move requested to {node_name}", at,
                       **service_name),
                record("STOPPED_STEP", "zimbra: resource zimbra stopped", at + 8, **service_name,
                       resource="zimbra"),
                record("ACQUIRED", f"{node_name} has acquired zimbra", at + 8.2, **service_name,
                       about=node_name),
                record("ACTIVE", f"zimbra is active on {node_name}", at + 40, **service_name)]
    return OK | {"records": records}


CLONE_NEWNET = 0x40000000


@pytest.fixture
def network():
    require("bridges")
    libc = ctypes.CDLL(None)
    with open("/proc/thread-self/ns/net", "rb") as original:
        assert libc.unshare(CLONE_NEWNET) == 0
        try:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
            yield f"/proc/{os.getpid()}/task/{threading.get_native_id()}/ns/net"
        finally:
            assert libc.setns(original.fileno(), CLONE_NEWNET) == 0


@pytest.fixture
def tls(tmp_path):
    require("program:curl", "program:openssl")
    subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=mail "
                   "-keyout key -out certificate".split(), cwd=tmp_path, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "certificate", tmp_path / "key")
    return context


def configure(tmp_path, resource):
    """Returns the path of a zcsmgr.conf whose service has that resource."""
    path = tmp_path / "zcsmgr.conf"
    path.write_text(f"""
        services = ({{ name = "zimbra"; nodes = ["astapor", "braavos"]; stack = (
            {{ type = "drbd"; resource = "optzimbra"; }},
            {{ type = "filesystem"; device = "/dev/drbd0"; directory = "{tmp_path}"; fstype = "ext4"; }},
            {resource}); }});
        fencing = ({{ node = "astapor"; agent = "fence_dummy"; }},
                   {{ node = "braavos"; agent = "fence_dummy"; }});""")
    return str(path)


def with_checks(tmp_path, *checks):
    return configure(tmp_path, f'{{ type = "zimbra"; directory = "{tmp_path}"; user = "root"; '
                               f'checks = {json.dumps(checks)}; }}')


def begin(server, config=None, **vip):
    status = before()
    status["config"]["path"] = config or status["config"]["path"]
    status["services"][0]["resources"][2].update(address="127.0.0.1/8", **vip)
    status["services"][0]["resources"][3]["start"] = "parallel"
    checked(server, status)
