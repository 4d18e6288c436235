# SPDX-License-Identifier: GPL-2.0-or-later
"""The pairs that `zcsmgr setup` builds, as the first lines of a scenario. Setup's own code writes the
configuration files, and this module translates them."""

import functools
import itertools
import os
import re
import sys
from typing import NamedTuple

from support.paths import SOURCE

from base import settings
from verbs.setup import files
from verbs.setup.spec import Node, Spec

ZCSIM = os.path.join(os.environ.get("ZCSMGR_BUILD", os.path.join(SOURCE, "build")), "bin", "zcsim")
TIMINGS = files.TIMINGS
# Whether setup was given --fence, and --qdevice.
INSTALLATIONS = {"recommended": (True, True), "two-nodes": (True, False), "unfenced": (False, True),
                 "manual": (False, False)}
BOOT_S = {"hardware": 120, "vm": 30}
BMC_S = 4  # from a request until the power is off
TIMES = ("stall_grace", "continue_alone_after")
SIMULATED = {"services", "fencing", "gateway", "watchdog", *TIMES}


class Setup(NamedTuple):
    installation: str = "recommended"
    timing: str = "patient"
    links: int = 2
    platform: str = "hardware"

    @property
    def name(self):
        return f"{self.installation}/{self.timing}/{self.links}-link/{self.platform}"

    @property
    def has_agents(self):
        return INSTALLATIONS[self.installation][0]

    @property
    def has_qdevice(self):
        return INSTALLATIONS[self.installation][1]

    def spec(self):
        spec = Spec([Node(name, name) for name in ("node1", "node2")])
        for number, node in enumerate(spec.nodes, 1):
            node.interface, node.address, node.disk = "eth0", f"192.0.2.{10 + number}", "/dev/vdb"
            node.link_address = f"198.51.100.{number}" if self.links == 2 else ""
            node.fence = f"fence_ipmilan,ip=203.0.113.{number}" if self.has_agents else ""
        spec.name, spec.timing = "mail", self.timing
        spec.vip, spec.network, spec.gateway = "192.0.2.10", "192.0.2.0/24", "192.0.2.1"
        spec.link = "198.51.100.0/24" if self.links == 2 else ""
        spec.qdevice = spec.qdevice_address = "192.0.2.9" if self.has_qdevice else ""
        return spec

    @functools.lru_cache(maxsize=None)
    def cluster(self):
        """The lines of a scenario that describe the cluster."""
        spec = self.spec()
        return [*_corosync_lines(files.corosync_conf(spec)), _drbd_line(files.drbd_resource(spec)),
                *_zcsmgr_lines(files.zcsmgr_conf(spec, {})), f"boot-time {BOOT_S[self.platform]}s"]

    def machines(self):
        """The statements that come before the first boot. Guests have an RTC."""
        guests = ["guest 1", "guest 2"] if self.platform == "vm" else []
        return [*guests, f"board 1 {BMC_S}s", f"board 2 {BMC_S}s"]


@functools.lru_cache(maxsize=None)
def newest_protocol():
    with open(os.path.join(SOURCE, "zcsmgr", "core", "model", "message.h"), encoding="utf-8") as file:
        return int(re.search(r"MESSAGE_VERSION = (\d+)", file.read())[1])


def all_setups():
    return [Setup(*values) for values in itertools.product(INSTALLATIONS, TIMINGS, (2, 1), BOOT_S)]


def _corosync_lines(text):
    conf = settings.sections(text).value
    yield f"token {conf['totem']['token']}ms"
    device = conf["quorum"].get("device")
    if not device:
        yield "quorum two_node"
        return
    yield "quorum qdevice" + " heuristics" * ("heuristics" in device)
    yield f"device-timeout {device['timeout']}ms"
    yield f"sync-timeout {device['sync_timeout']}ms"


def _drbd_line(text):
    """An idle DRBD notices a dead connection when a ping has timed out."""
    interval_s, tenths = (int(re.search(rf"{name} (\d+);", text)[1]) for name in ("ping-int", "ping-timeout"))
    return f"drbd-timeout {interval_s * 1000 + tenths * 100}ms"


def _zcsmgr_lines(text):
    conf = settings.libconfig(text).value
    unknown = sorted(set(conf) - SIMULATED)
    if unknown:
        sys.exit(f"setup writes {', '.join(unknown)}; add a translation to {__file__}")
    service, = conf["services"]
    carrier_grace = service.get("carrier_grace")
    yield "service mail" + (f" carrier-grace {carrier_grace}s" if carrier_grace else "")
    yield "fencing all" if "fencing" in conf else "fencing none"
    yield from (f"{name.replace('_', '-')} {conf[name]}s" for name in TIMES if name in conf)
    if "gateway" in conf:
        yield "gateway"
    if "watchdog" in conf:
        lease = conf["watchdog"].get("lease")
        yield f"watchdog {conf['watchdog']['timeout']}s" + (f" lease {lease}s" if lease else "")
