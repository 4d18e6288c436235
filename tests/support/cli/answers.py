# SPDX-License-Identifier: GPL-2.0-or-later
"""Exit codes of the zcsmgr command, and answers for the mock daemon."""

from support.cli.command import FakeServer, run

DONE, REFUSED, FAILED, USAGE, NO_DAEMON, TIMEOUT = range(6)
OK = {"result": "done", "code": "DONE", "text": "done"}


def answer_with(status):
    return OK | {"status": status}


def record(code, text, seconds, **more):
    return {"time": 1764126555.25 + seconds, "boot_ms": 9_000_000 + int(seconds * 1000),
            "node": "braavos", "level": "info", "code": code, "text": text} | more


def takeover():
    """A day's event log of braavos: an old move, a harmless node loss, a failover."""
    service = {"service": "zimbra"}
    return [
        record("OPERATOR_MOVE", "zimbra: the operator requested a move to astapor", -7000, **service),
        record("ACQUIRED", "zimbra: acquired by astapor (epoch 6)", -6990, **service,
               about="astapor"),
        record("ACTIVE", "zimbra: active on astapor", -6960, **service, about="astapor"),
        record("NODE_LOST", "astapor is unreachable", -500, level="warning",
               about="astapor"),
        record("NODE_JOINED", "astapor joined the cluster", -480, about="astapor"),
        record("NODE_LOST", "astapor is unreachable", 0, level="warning", about="astapor"),
        record("FENCING", "fencing astapor", 0.01, level="warning", about="astapor"),
        record("ACTIVE", "wiki: active on braavos after 2.0 s", 1.0, service="wiki"),
        record("FENCED", "astapor was fenced and is powered off", 3.2, level="warning",
               about="astapor"),
        record("CLEARED_FENCED", "zimbra: not running on astapor, which was fenced", 3.2,
               **service, about="astapor"),
        record("ACQUIRED", "zimbra: acquired by braavos (epoch 7)", 3.21, **service,
               about="braavos", number=7),
        record("STARTING", "zimbra: starting resource drbd", 3.22, **service, resource="drbd"),
        record("STARTED", "zimbra: resource drbd started in 0.4 s", 3.62, **service,
               resource="drbd", number=400),
        record("STARTING", "zimbra: starting resource zimbra", 3.63, **service,
               resource="zimbra"),
        record("STARTED", "zimbra: resource zimbra started in 31 s", 34.63, **service,
               resource="zimbra", number=31000, detail="zmcontrol: all 9 services run"),
        record("ACTIVE", "zimbra: active on braavos after 31 s", 34.64, **service,
               level="notice"),
        record("DISK_DISCONNECTED", "zimbra: DRBD is disconnected", 60, **service,
               level="warning"),
    ]


def history(server, *arguments, records=None):
    server.answers(OK | {"records": takeover() if records is None else records})
    return run("--socket", server.path, "history", *arguments)


def show(server: FakeServer, status: dict, *arguments: str) -> tuple[int, list[str]]:
    server.answers(answer_with(status))
    result = run("--socket", server.path, *(arguments or ["status"]))
    return result.returncode, result.stdout.splitlines()
