# SPDX-License-Identifier: GPL-2.0-or-later
"""What setup and replace-node say about a standby's packages and disk."""

import sys
from unittest import mock

import pytest

from base.outcome import Refusal
from base.units import MIB
from node import drbd
from verbs.replace_node import missing_disk
from zimbra import zimbra

sys.dont_write_bytecode = True

ACTIVE = {"zimbra-core": "10.1", "zimbra-core-components": "4.0.9"}


def compare(present, *waived):
    active, standby = mock.Mock(), mock.Mock()
    active.name, standby.name = "astapor", "braavos"
    with mock.patch.object(zimbra, "packages", {active: ACTIVE, standby: present}.get):
        zimbra.Standby(mock.Mock(waived=waived), mock.Mock(), active, standby, "")._compare()


def test_a_newer_package_is_not_missing_and_can_be_waived():
    present = {"zimbra-core": "10.1", "zimbra-core-components": "4.0.10"}
    with pytest.raises(Refusal, match="newer packages.*4.0.10 instead of 4.0.9. Patch astapor"):
        compare(present)
    compare(present, "zimbra-packages")


def test_a_missing_package_cannot_be_waived():
    with pytest.raises(Refusal, match="lacks these packages of astapor: zimbra-core-components=4.0.9. "):
        compare({"zimbra-core": "10.1"}, "zimbra-packages")


@pytest.mark.parametrize("disk, advice", [("/dev/vg0/mail", "`lvcreate --size 301m --name mail vg0`"),
                                          ("/dev/vdb", "Create it with 301 MiB or more")])
def test_a_missing_disk_is_named_with_its_size(disk, advice):
    with mock.patch.object(drbd, "peer_slots", lambda host: 1), \
            mock.patch.object(missing_disk.disks, "list_empty", lambda host: []):
        refusal = missing_disk.refusal(mock.Mock(), drbd.Volume("mail", 0, 0, disk, ""), 300 * MIB)
    assert advice in str(refusal)
