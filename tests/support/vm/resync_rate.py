# SPDX-License-Identifier: GPL-2.0-or-later
"""Sets DRBD's resync rate on the machines."""

from support.vm.machines import DRBD_9


def rate(lab, megabytes):
    for node in lab.nodes:
        # The other one's node-id counts from 0.
        which = ["peer-device-options", "optzimbra", str(2 - node), "0"] if DRBD_9 else \
            ["disk-options", "0"]
        lab.exec(node, "drbdsetup", *which, "--c-plan-ahead=0", f"--resync-rate={megabytes}M")
