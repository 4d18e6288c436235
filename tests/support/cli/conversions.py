# SPDX-License-Identifier: GPL-2.0-or-later
"""Parts of CIBs for the tests of `zcsmgr import`, and their converted configurations."""

import pathlib
from typing import Any, Callable, Dict, List, Optional, Tuple

import pytest

from support.cli.cibs import NODES, Imported, assert_is_read, cib, imported, primitive, tag, unit
from support.cli.command import run

DONE, REFUSED, FAILED, USAGE, NO_DAEMON, TIMEOUT = range(6)
UNIT = primitive("wiki", "systemd:wiki")


def import_text(tmp_path, text, *options):
    path = tmp_path / "cib.xml"
    path.write_bytes(text if isinstance(text, bytes) else text.encode())
    return run("import", path, *options)


Convert = Callable[..., Imported]
BMCS = "".join(primitive(f"bmc{number}", "stonith:fence_ipmilan", ip=f"198.51.100.{number}",
                         pcmk_host_list=node)
               for number, node in enumerate(NODES, 1))
WIKI = unit("wiki")


def vip(name: str = "ip", ip: str = "192.0.2.10", **more: object) -> str:
    return primitive(name, "ocf:heartbeat:IPaddr2", **{"ip": ip, "cidr_netmask": 24, "nic": "eth0", **more})


def mount(name: str = "fs", **more: object) -> str:
    return primitive(name, "ocf:heartbeat:Filesystem",
                     **{"device": "/dev/sdb1", "directory": "/srv", "fstype": "ext4", **more})


def group(*members: str) -> str:
    return tag("group", "".join(members), id="app")


def op(name: str, **attributes: object) -> str:
    return tag("operations", tag("op", id=f"op-{name}", name=name, **attributes))


def colocation(resource: str, primary: str, score: str = "INFINITY", **more: object) -> str:
    return tag("rsc_colocation", id=f"{resource}-with-{primary}", rsc=resource, with_rsc=primary, score=score,
               **more)


def order(first: str, then: str, **more: object) -> str:
    return tag("rsc_order", id=f"{first}-then-{then}", first=first, then=then, **more)


def topology(*levels: str) -> str:
    return tag("fencing-topology", "".join(
        tag("fencing-level", id=f"{node}{index}", target=node, index=index, devices=devices)
        for node in NODES for index, devices in enumerate(levels, 1)))


ON_DISK = group(mount(device="/dev/drbd0"), vip())
WITH_DISK = colocation("app", "r0-clone", with_rsc_role="Promoted") + order(
    "r0-clone", "app", first_action="promote", then_action="start")


@pytest.fixture
def convert(tmp_path: pathlib.Path) -> Convert:
    """todos: a part of each to-do that is expected; there must be no other."""
    def run(resources: str, *arguments: str, fencing: str = BMCS, todos: Tuple[str, ...] = (),
            **more: Any) -> Imported:
        result = imported(tmp_path, cib(resources + fencing, *arguments, **more))
        assert [part for part in todos if not any(part in todo for todo in result.todos)] == [], result.todos
        assert [todo for todo in result.todos if not any(part in todo for part in todos)] == []
        assert_is_read(tmp_path, result.conf)
        return result
    return run


def stack(result: Imported) -> List[Dict[str, Any]]:
    return result.conf["services"][0]["stack"]


def types(result: Imported) -> List[List[str]]:
    return [[entry["type"] for entry in service["stack"]] for service in result.conf["services"]]


def options(result: Imported, name: str) -> List[Tuple[str, Optional[str]]]:
    return [(entry["node"], entry["options"].get(name)) for entry in result.conf.get("fencing", [])]


def prefer(resource: str, node: str, **more: object) -> str:
    return tag("rsc_location", id=f"prefer-{resource}", rsc=resource, node=node, score=500, **more)


def ping(hosts: str = "192.0.2.1") -> str:
    return tag("clone", primitive("ping", "ocf:pacemaker:ping", op("monitor", interval=10), host_list=hosts,
                                  multiplier=1000, dampen="5s"), id="pings")


def ping_rule(*tests: str, **attributes: object) -> str:
    """Each test is an operation, and maybe a value."""
    expressions = "".join(tag("expression", id=f"e{number}", attribute="pingd",
                              **dict(zip(("operation", "value"), test.split())))
                          for number, test in enumerate(tests))
    return tag("rsc_location", tag("rule", expressions, id="r", boolean_op="or", **attributes), id="l",
               rsc="ip")


UNREACHABLE = ping_rule("not_defined", "lte 0", score="-INFINITY")
