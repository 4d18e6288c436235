# SPDX-License-Identifier: GPL-2.0-or-later
"""What `zcsmgr setup` has left on a machine."""


TRACES = ("find /etc /var/lib/zcsmgr/setup.json -path /etc/lvm -prune -o -printf '%p %T@\\n' || true\n"
          "pidof corosync master || true; cat /proc/sys/kernel/random/boot_id; wipefs /dev/vdb; lvs")


def traces(lab):
    return [lab.shell(node, TRACES) for node in lab.nodes]
