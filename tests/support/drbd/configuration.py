# SPDX-License-Identifier: GPL-2.0-or-later
"""Resource files, fake tools and findings for the tests of the DRBD driver."""

import re

from support.drbd import nodes
from support.drbd.driver import Driver
from support.drbd.nodes import Node


def fake_tool(node, name, script):
    """A drbdsetup or drbdadm of the test's own, in a directory that comes first in PATH."""
    directory = node.dir / "fake"
    directory.mkdir(exist_ok=True)
    tool = directory / name
    tool.write_text(f"#!/bin/sh\n{script}\n")
    tool.chmod(0o755)
    return str(directory)


def findings(driver, level, **more):
    return [found["text"] for found in driver.call("validate", **more)
            if found["finding"] == level]


HANDLER = f'"{nodes.BUILD}/bin/zcsmgr drbd-fence-peer"'


def dump_of(node, text, version=8):
    """A drbdadm whose dump is this, one statement a line; the rest is the real one's. The kernel tells
    nothing of its options."""
    lines = re.sub(r"([{};])", r"\1\n", "resource r0 { " + text + " }")
    (node.dir / "dump").write_text(lines)
    fake_tool(node, "drbdsetup", f'[ "$1" = show ] && exit 10; exec {nodes.LAB}/drbdsetup "$@"')
    return fake_tool(node, "drbdadm", f"""
[ $1 = --version ] && [ {version} = 9 ] && echo DRBD_KERNEL_VERSION_CODE=0x09020d && exit
[ "$1 $2" = "-v dump" ] && exec cat {node.dir}/dump
exec {nodes.LAB}/drbdadm "$@" """)


def configure(node: Node, common: str, own: str, adjust: bool = True) -> Driver:
    """The resource says nothing but this; global_common.conf says the rest."""
    hosts = "".join(f"on {other.name} {{ {other.node_id()}disk {other.image()}; "
                    f"address {other.ip}:7788; }}\n"
                    for other in node.pair.nodes)
    (node.dir / "drbd.d" / "global_common.conf").write_text(
        f"global {{ usage-count no; }}\ncommon {{\n{common}\n}}\n")
    (node.dir / "drbd.d" / "r0.res").write_text(
        f"resource r0 {{\n{own}\ndevice /dev/drbd0 minor 0; meta-disk internal;\n{hosts}}}\n")
    if adjust:
        node.adm("adjust")
    return Driver(node)


FENCED_9 = f"""net {{ fencing resource-and-stonith; ping-int 1; connect-int 1; timeout 8; }}
handlers {{ fence-peer {HANDLER}; }}"""
