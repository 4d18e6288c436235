# SPDX-License-Identifier: GPL-2.0-or-later
"""Conditions that a running service tolerates, and a stop or a start does not.

Each is a context manager. `run` runs a command, given as words, on the machine concerned: it is
Namespace.run, Cluster.client, on_node() or on_switch()."""

import contextlib
import functools

from support.drivers.netfs_util import command


def on_node(lab, node):
    return functools.partial(lab.exec, node)


def on_switch(lab):
    return functools.partial(command, "nsenter", f"--net=/proc/{lab.holder('switch')}/ns/net")


@contextlib.contextmanager
def duplicate_vip(run, vip):
    """The host has the VIP too, and does not announce it."""
    address = f"{vip}/128" if ":" in vip else f"{vip}/32"
    run("ip", "address", "add", address, "dev", "eth0", *(["nodad"] if ":" in vip else []))
    try:
        yield
    finally:
        run("ip", "address", "del", address, "dev", "eth0")


@contextlib.contextmanager
def answering_switch(run, vip, bridge="lan", ports=("lan1", "lan2")):
    """The bridge answers ARP requests for the VIP from its cache. The VIP must be up, in a /24. The
    defaults are those of the lab's cluster."""
    def set_ports(state):
        for port in ports:
            run("ip", "link", "set", "dev", port, "type", "bridge_slave", "proxy_arp_wifi", state)

    own = vip.rsplit(".", 1)[0] + ".250/24"
    run("ip", "address", "add", own, "dev", bridge)
    try:
        set_ports("on")
        run("bash", "-c", f"(: <>/dev/tcp/{vip}/9) 2>&1 | grep -q refused")  # fills the cache
        yield
    finally:
        set_ports("off")
        run("ip", "address", "del", own, "dev", bridge)


@contextlib.contextmanager
def overlay(run, disk, target="/run/overlay"):
    """An overlay whose lower layer is below the mount point `disk`. The test may unmount it."""
    layers = [f"{disk}/layer", f"{target}.layer"]
    run("mkdir", "-p", target, *layers)
    run("mount", "-t", "overlay", "overlay", "-o", "lowerdir=" + ":".join(layers), target)
    try:
        yield target
    finally:
        run("sh", "-c", f"! mountpoint -q {target} || umount {target}")
