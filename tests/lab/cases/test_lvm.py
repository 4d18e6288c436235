# SPDX-License-Identifier: GPL-2.0-or-later
"""The lvm driver with the real LVM tools on loop devices. Each host has its own /dev, /run and lvm.conf.

There is no device-mapper: LVM runs with activation = 0, and a successful `vgchange --activate` changes a
stand-in for /sys/block. A DRBD device is a second loop device on the file of its backing device.
tests/vm/test_storage.py has both for real.

ZCSMGR_LVM is a command that runs another version of `lvm`."""
import json
import os
import re
from pathlib import Path
from typing import Dict, Iterator, List, Tuple

import pytest

from support.drivers.dangers import Dangers
from support.drivers.lvm import lvm_command
from support.drivers.netfs_util import RESOURCE_PROGRAM, Namespace, command
from support.paths import BUILD

TOOL = """#!/bin/sh
name=${{0##*/}}
[ "$name" = lvm ] || set -- "$name" "$@"
{lvm} "$@" || exit
case "$*" in
*"--activate y"*)
    echo "$*" >/run/activation
    mkdir -p /sys/block/dm-0/dm
    echo LVM-1 >/sys/block/dm-0/dm/uuid
    echo vgmail-mail >/sys/block/dm-0/dm/name ;;
*"--activate n"*) rm -r /sys/block/dm-0 ;;
esac
"""
CONF = """global {{ activation = 0 system_id_source = "lvmlocal" }}
local {{ system_id = "{name}" }}
backup {{ backup = 0 archive = 0 }}
devices {{ obtain_device_list_from_udev = 0 {devices} }}
activation {{ monitoring = 0 udev_sync = 0 {activation} }}
"""
ON_DRBD = '{ type = "drbd"; resource = "mail"; }, '
# The device of a Secondary exists, and cannot be opened.
SECONDARY = "mount --bind /dev/drbd1 /dev/drbd1; mount -o remount,bind,nodev /dev/drbd1"
DEVICES_FILE = 'use_devicesfile = 1 search_for_devnames = "none"'


class Host:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.devices_file = folder / "devices" / "system.devices"
        (folder / "bin").mkdir(parents=True)
        (folder / "bin" / "lvm").write_text(TOOL.format(lvm=lvm_command()))
        (folder / "bin" / "lvm").chmod(0o755)
        for name in ("lvmconfig", "pvs", "vgs", "vgchange"):
            (folder / "bin" / name).symlink_to("lvm")
        self.space = Namespace("--mount")
        self.run("for d in /dev /run /sys/block; do mount -t tmpfs none $d; done; mkdir /run/lock /run/lvm\n"
                 "mknod /dev/null c 1 3; mknod /dev/urandom c 1 9")
        self.configure()
        self.stack("")

    def run(self, script: str) -> str:
        return self.space.run("sh", "-ec", script, env={
            **os.environ, "PATH": f"{self.folder}/bin:{os.environ['PATH']}",
            "LVM_SYSTEM_DIR": str(self.folder)})

    def configure(self, devices: str = "", activation: str = "") -> None:
        (self.folder / "lvm.conf").write_text(
            CONF.format(name=self.folder.name, devices=devices, activation=activation))

    def stack(self, below: str, settings: str = "") -> None:
        (self.folder / "conf").write_text('services = ( { name = "mail"; nodes = [ "a", "b" ]; stack = ( ' +
                                          below + '{ type = "lvm"; group = "vgmail"; ' + settings +
                                          '} ); } );\n')

    def attach(self, name: str, loop: str) -> None:
        number = os.stat(loop).st_rdev
        self.run(f"mknod /dev/{name} b {os.major(number)} {os.minor(number)}")

    def call(self, function: str) -> List[Dict[str, str]]:
        output = self.run(f"{RESOURCE_PROGRAM} --json --node a --config {self.folder}/conf "
                          f"{function} mail lvm || [ $? -le 2 ]")
        return [json.loads(line) for line in output.splitlines()]

    def outcome(self, function: str) -> Tuple[str, str]:
        (line,) = self.call(function)
        return line["outcome"], line["text"]

    def faults(self) -> List[Tuple[str, str]]:
        return [(line["finding"], line["text"]) for line in self.call("validate") if line["finding"] != "ok"]

    def dangers(self, **flags: bool) -> Dangers:
        return Dangers(self.run, f"{self.folder}/conf", "mail", "a", str(BUILD), **flags)

    def owner(self) -> str:
        return self.run("vgs --foreign --noheadings -o systemid vgmail").split()[-1]

    def version(self) -> Tuple[int, ...]:
        return tuple(map(int, re.findall(r"\d+", self.run("lvm version 2>&1 || true").split(
            "LVM version:")[1])[:3]))


class Site:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.loops: List[str] = []
        self.a, self.b = Host(folder / "a"), Host(folder / "b")

    def loop(self, name: str, *options: str) -> str:
        with open(self.folder / name, "ab") as file:
            file.truncate(32 << 20)
        self.loops.append(command("losetup", "--find", "--show", *options, str(self.folder / name)).strip())
        return self.loops[-1]

    def share(self, disks: int, used: int) -> None:
        """Both hosts see the disks; the first ones are a group of host a."""
        for number in range(disks):
            loop = self.loop(f"disk{number}")
            for host in (self.a, self.b):
                host.attach(f"disk{number}", loop)
        self.a.run("lvm vgcreate --setautoactivation n vgmail " +
                   " ".join(f"/dev/disk{number}" for number in range(used)))

    def close(self) -> None:
        for host in (self.a, self.b):
            host.space.close()
        for loop in self.loops:
            command("losetup", "--detach", loop)


@pytest.fixture(name="site")
def _site(tmp_path: Path) -> Iterator[Site]:
    site = Site(tmp_path)
    yield site
    site.close()


@pytest.fixture(name="drbd")
def _drbd(site: Site) -> Host:
    """A host with the group on /dev/drbd1, which is in the devices file. /dev/backing is below it."""
    host = site.a
    host.stack(ON_DRBD)
    host.configure(DEVICES_FILE)
    host.attach("drbd1", site.loop("disk", "--sizelimit", "31M"))
    host.run("mkdir -p /dev/drbd/by-res/mail; ln -s /dev/drbd1 /dev/drbd/by-res/mail/0")
    # LVM knows a DRBD device only by its name, but would know a loop device by its file.
    host.run("lvm vgcreate --devices /dev/drbd1 --setautoactivation n vgmail /dev/drbd1\n"
             "lvm lvmdevices --adddev /dev/drbd1 --deviceidtype devname")
    host.attach("backing", site.loop("disk"))
    return host


# ---- shared storage -----------------------------------------------------------------------------

def test_a_group_that_the_peer_has_extended_is_taken_over(site: Site) -> None:
    site.share(disks=2, used=1)
    hints = site.b.run("vgs --foreign; vgs --foreign; cat /run/lvm/hints")
    assert "/dev/disk0" in hints and "/dev/disk1" not in hints
    site.a.run("lvm vgextend vgmail /dev/disk1")
    assert site.b.outcome("start") == ("ok", "")
    assert site.a.owner() == "b"
    assert site.b.outcome("stop") == ("ok", "")
    assert site.b.outcome("probe") == ("down", "")


def test_a_group_without_a_system_id_is_fixed_as_advised(site: Site) -> None:
    site.share(disks=1, used=1)
    site.a.run("vgchange --yes --systemid '' vgmail; vgchange --setautoactivation y vgmail")
    fixes = [re.findall("`(.*)`", text)[0] for _, text in site.a.faults()]
    assert len(fixes) == 2
    site.a.run("\n".join(fixes))
    assert site.a.faults() == []


def test_the_daemons_checks_follow_a_shared_group(site: Site) -> None:
    site.share(disks=1, used=1)
    assert site.a.outcome("start") == ("ok", "")
    assert site.a.dangers().texts == []
    assert "active on a standby" in site.a.dangers(standby=True).texts[0]
    site.a.run("vgchange --yes --systemid '' vgmail")
    assert "has no system ID" in site.a.dangers().texts[0]
    site.b.run("rm /dev/disk0")
    assert (site.b.dangers().texts, site.b.dangers().unreadable) == ([], ["mail/lvm"])


def test_a_majority_of_the_disks_is_enough_only_with_majority_pvs(site: Site) -> None:
    site.share(disks=3, used=3)
    site.b.run("rm /dev/disk2")
    lacks = "volume group vgmail lacks 1 of its 3 physical volumes"
    assert [finding for finding, _ in site.b.faults()] == ["error"]
    outcome, text = site.b.outcome("start")
    assert outcome == "failed" and "needs all of them, or majority_pvs = true" in text
    assert site.a.owner() == "a"
    site.b.stack("", "majority_pvs = true; ")
    ((finding, text),) = site.b.faults()
    assert finding == "warning" and text.startswith(lacks)
    if site.b.version() >= (2, 3, 20):
        assert site.b.outcome("start") == ("ok", lacks)
        assert site.b.owner() == "b"
    else:
        assert site.b.outcome("start") == ("failed", f"{lacks}; taking it over from 'a' needs all of them, "
                                           "or LVM 2.03.20; see `pvs --foreign`")


def test_preflight_finds_that_the_standby_lacks_the_disk(site: Site) -> None:
    site.share(disks=1, used=1)
    site.b.run("mv /dev/disk0 /run")
    outcome, text = site.b.outcome("preflight")
    assert outcome == "busy" and "volume group vgmail not found on this host" in text
    site.b.run("mv /run/disk0 /dev")
    assert site.b.outcome("preflight") == ("ok", "")
    assert site.a.owner() == "a"


def test_half_of_the_disks_is_not_enough(site: Site) -> None:
    site.share(disks=2, used=2)
    site.b.run("rm /dev/disk1")
    ((finding, text),) = site.b.faults()
    assert finding == "error" and "cannot fail over to this host" in text
    outcome, text = site.b.outcome("start")
    assert outcome == "failed" and "needs more than half of them" in text
    assert site.a.owner() == "a"


def test_volume_lists_that_exclude_the_group_are_found(site: Site) -> None:
    site.share(disks=1, used=1)
    site.a.run("vgchange --addtag one --addtag mail vgmail")
    for setting, expected in (('volume_list = [ "system", "vgmail2" ]', ["error"]),
                              ("volume_list = [ ]", ["error"]),
                              ('volume_list = [ "vgmail/log", "@pacemaker" ]', ["warning"]),
                              ('volume_list = [ "system", "vgmail" ]', []),
                              ('volume_list = [ "@one" ]', []),
                              ('read_only_volume_list = [ "vgmail" ]', ["warning"])):
        site.b.configure(activation=setting)
        faults = site.b.faults()
        assert [finding for finding, _ in faults] == expected, setting
        assert all(text.startswith(setting.split()[0]) for _, text in faults)


# ---- on DRBD ------------------------------------------------------------------------------------

def test_check_on_a_standby_leaves_the_devices_file_alone(drbd: Host) -> None:
    assert drbd.faults() == []
    drbd.run(f"{SECONDARY}; vgs")
    assert "IDNAME=/dev/drbd1 " in drbd.devices_file.read_text()
    drbd.configure('use_devicesfile = 1 search_for_devnames = "all"')
    ((finding, text),) = drbd.faults()
    assert finding == "error" and 'set search_for_devnames = "none"' in text
    assert "/dev/backing" not in drbd.devices_file.read_text()
    drbd.configure(DEVICES_FILE)
    assert drbd.run("umount /dev/drbd1; pvs --noheadings -o pv_name").split() == ["/dev/drbd1"]


def test_the_daemons_checks_follow_lvms_files_and_change_none(drbd: Host) -> None:
    """A check that wrote to a watched file would start the next one."""
    drbd.run(SECONDARY)
    found = drbd.dangers()
    before = drbd.devices_file.stat().st_mtime_ns
    assert found.texts == drbd.dangers().texts == []
    assert found.unreadable == ["mail/drbd"]  # this host has no drbdadm
    assert drbd.devices_file.stat().st_mtime_ns == before
    assert found.watches(str(drbd.devices_file)) and found.watches(f"{drbd.folder}/lvm.conf")
    drbd.devices_file.unlink()
    assert "may bypass DRBD" in drbd.dangers().texts[0]


def test_preflight_passes_on_a_standby_that_cannot_read_its_replica(drbd: Host) -> None:
    drbd.run(SECONDARY)
    assert drbd.outcome("preflight") == ("ok", "")


def test_the_group_is_started_on_drbd_whatever_the_devices_file_says(drbd: Host) -> None:
    rejected = 'global_filter = [ "r|^/dev/backing$|" ]'
    drbd.configure(f'use_devicesfile = 1 search_for_devnames = "all" {rejected}')
    drbd.run("mv /dev/drbd1 /run; vgs; mv /run/drbd1 /dev")
    assert "IDNAME=/dev/backing " in drbd.devices_file.read_text()
    assert drbd.outcome("start") == ("ok", "")
    assert "--devices /dev/drbd1 " in drbd.run("cat /run/activation")
    assert drbd.outcome("stop") == ("ok", "")
    drbd.configure(f"{DEVICES_FILE} {rejected}")
    advice = [re.findall("`(.*)`", text)[0] for _, text in drbd.faults()]
    assert advice == ["lvmdevices --adddev /dev/drbd1", "lvmdevices --deldev /dev/backing"]
    drbd.run(f"lvm {advice[0]} --yes --deviceidtype devname; lvm {advice[1]}")
    assert drbd.faults() == []


def test_a_group_beside_drbd_is_started(site: Site) -> None:
    site.share(disks=1, used=1)
    host = site.a
    host.stack(ON_DRBD)
    host.configure(DEVICES_FILE)
    host.attach("drbd1", site.loop("other"))
    host.run("mkdir -p /dev/drbd/by-res; ln -s /dev/drbd1 /dev/drbd/by-res/mail\n"
             "lvm lvmdevices --adddev /dev/disk0")
    assert host.outcome("start") == ("ok", "")


def test_the_filters_count_only_without_a_devices_file(drbd: Host) -> None:
    drbd.configure(DEVICES_FILE + ' filter = [ "r|.*|" ]')
    assert drbd.faults() == []
    drbd.devices_file.unlink()
    ((finding, text),) = drbd.faults()
    assert finding == "error" and text.startswith("filter in /etc/lvm/lvm.conf rejects /dev/drbd1")
    drbd.configure(DEVICES_FILE)
    drbd.run("rm /dev/drbd1")
    ((finding, text),) = drbd.faults()
    assert finding == "error" and 'in global_filter in /etc/lvm/lvm.conf with "r|^/dev/backing$|"' in text
