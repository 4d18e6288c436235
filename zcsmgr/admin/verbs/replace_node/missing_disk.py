# SPDX-License-Identifier: GPL-2.0-or-later
"""What to do about a new machine that lacks the old node's disk."""
import re

from base.host import Host
from base.outcome import Refusal
from base.units import MIB, round_up
from node import disks, drbd


def refusal(host: Host, volume: drbd.Volume, data_size: int) -> Refusal:
    needed = data_size if volume.meta_disk else drbd.disk_size_for(data_size, drbd.peer_slots(host))
    size_mib = round_up(needed, MIB) // MIB
    logical = re.fullmatch(r"/dev/([^/]+)/([^/]+)", volume.disk)
    if logical and host.succeeds("vgs", logical[1]):
        create = f"Run `lvcreate --size {size_mib}m --name {logical[2]} {logical[1]}`"
    else:
        create = f"Create it with {size_mib} MiB or more"
    return Refusal(f"{volume.disk} does not exist. {create}, or give another with --disk. Empty disks: "
                   f"{', '.join(disks.list_empty(host)) or 'none'}")
