# SPDX-License-Identifier: GPL-2.0-or-later
"""Causes a split brain."""

from support.lab.daemons import start_daemon, stop_daemon
from support.lab.watched import NAMES
from support.waiting import until

LOST = 12  # mails that only braavos has
# What a person does who trusts neither the cluster nor DRBD: without a daemon that could object, and
# without the policy that makes DRBD ask.
WRITE_BY_HAND = f"""
drbdadm down optzimbra
sed -i.kept s/resource-and-stonith/dont-care/ /etc/drbd.d/optzimbra.res
drbdadm up optzimbra
drbdadm primary optzimbra
mkdir -p /mnt/hand
mount /dev/drbd0 /mnt/hand
mkdir -p /mnt/hand/store/0/7/msg/0
for number in $(seq 1 {LOST}); do
    printf 'Received: by hand\\r\\nDate: Thu, 1 Jan 2026 03:%02d:00 +0100\\r\\nFrom: customer@got.com\\r
Subject: order %d\\r\\n\\r\\nurgent\\r\\n' $number $number >/mnt/hand/store/0/7/msg/0/$number-1.msg
done
echo index >/mnt/hand/store/0/7/index
umount /mnt/hand
drbdadm secondary optzimbra
drbdadm down optzimbra
mv /etc/drbd.d/optzimbra.res.kept /etc/drbd.d/optzimbra.res
drbdadm up optzimbra
"""


def storages(lab, seen_from):
    none = {"link": None, "disk": None, "split_brain": False, "suspended": True}
    return [side.get("storage") or none for side in lab.service(seen_from)["nodes"]]


def part(lab):
    """braavos is written to by hand while astapor serves on. With both daemons there its copy would be
    marked outdated."""
    stop_daemon(lab, 1)
    lab.cut("disk")
    until("braavos has lost its peer", lambda: storages(lab, 2)[1]["link"] == "Connecting")
    stop_daemon(lab, 2)
    start_daemon(lab, 1)
    until("astapor writes alone", lambda: not storages(lab, 1)[0]["suspended"])
    lab.exec(2, "sh", "-ec", WRITE_BY_HAND)
    start_daemon(lab, 2)
    lab.heal()
    for node in lab.nodes:
        until(f"{NAMES[node - 1]} sees the split brain",
              lambda n=node: any(side["split_brain"] for side in storages(lab, n)))
