# SPDX-License-Identifier: GPL-2.0-or-later
"""The filesystem driver on real disks: loop devices, mounted in a mount namespace of the test's."""
import os
import time

import pytest

from support.drivers.netfs_util import Disk, Namespace, command
from support.drivers.place import _ext4, _place, _xfs  # noqa: F401
from support.manual import advice


# ---- coming and going ---------------------------------------------------------------------------

def test_it_comes_and_goes(place):
    driver = place.driver()
    assert driver.outcome("probe") == ("down", "")
    assert driver.outcome("start") == ("ok", "")
    ((target, options),) = place.mounts()
    assert target == place.directory and options.startswith("rw,")
    assert driver.outcome("probe") == ("up", "")
    assert driver.outcome("monitor") == ("ok", "")
    place.host.run("sh", "-c", f"echo kept > {place.directory}/mail")
    assert driver.outcome("stop") == ("ok", "")
    assert place.mounts() == [] and place.disk.is_free()
    assert driver.outcome("probe") == ("down", "")
    assert driver.outcome("monitor")[0] == "gone"
    assert driver.outcome("start")[0] == "ok"
    assert place.host.run("cat", f"{place.directory}/mail") == "kept\n"


def test_starting_and_stopping_twice_is_no_error(ext4):
    driver = ext4.driver()
    assert driver.outcome("start") == driver.outcome("start") == ("ok", "")
    assert len(ext4.mounts()) == 1
    assert driver.outcome("stop") == driver.outcome("stop") == ("ok", "")


def test_mount_options_are_used(ext4):
    assert ext4.driver(options='options = "noatime,data=journal";').outcome("start")[0] == "ok"
    ((_, options),) = ext4.mounts()
    assert "noatime" in options and "data=journal" in options


def test_names_do_not_matter(ext4):
    """Mounted by one name of the device on one of the directory, found and stopped by others."""
    ext4.host.run("mount", ext4.disk.device, ext4.directory)
    os.symlink(ext4.disk.device, f"{ext4.folder}/by-id")
    os.symlink(ext4.directory, f"{ext4.folder}/opt")
    driver = ext4.driver(f"{ext4.folder}/by-id", f"{ext4.folder}/opt")
    assert driver.outcome("probe") == ("up", "")
    assert driver.outcome("start") == ("ok", "")
    assert driver.outcome("stop") == ("ok", "")
    assert ext4.mounts() == []


def test_a_device_without_its_name_is_found_and_stopped(ext4):
    os.mknod(f"{ext4.folder}/disk", 0o60600, os.stat(ext4.disk.device).st_rdev)
    driver = ext4.driver(f"{ext4.folder}/disk")
    assert driver.outcome("start")[0] == "ok"
    os.unlink(f"{ext4.folder}/disk")
    assert driver.outcome("probe") == ("up", "")
    assert driver.outcome("monitor") == ("ok", "")
    assert driver.outcome("stop") == ("ok", "")
    assert ext4.mounts() == [] and ext4.disk.is_free()
    assert driver.outcome("probe") == ("down", "")


@pytest.mark.parametrize("instead", (False, True))
def test_a_link_to_the_device_may_go_or_lead_elsewhere(ext4, instead):
    ext4.host.run("sh", "-ec", "mount -t tmpfs none /run; mkdir /run/zcsmgr")
    link, others = f"{ext4.folder}/by-res", f"{ext4.folder}/others"
    os.mkdir(others)
    other = Disk(others, "ext4")
    os.symlink(ext4.disk.device, link)
    driver = ext4.driver(link)
    assert driver.outcome("start")[0] == "ok"
    os.unlink(link)
    if instead:
        os.symlink(other.device, link)
    ext4.host.run("mount", other.device, others)
    assert driver.outcome("probe") == ("up", "")
    assert driver.outcome("monitor") == ("ok", "")
    assert driver.outcome("start") == ("ok", "")
    assert driver.outcome("stop", "--timeout", "5") == ("ok", "")
    assert ext4.mounts() == [] and ext4.disk.is_free()
    assert ext4.host.run("ls", "/run/zcsmgr") == ""
    ext4.host.run("umount", others)
    other.close()


# ---- what is in the way of starting -------------------------------------------------------------

def test_mounted_elsewhere_is_partly_up_and_not_mounted_twice(ext4):
    os.mkdir(f"{ext4.folder}/other")
    ext4.host.run("mount", ext4.disk.device, f"{ext4.folder}/other")
    driver = ext4.driver()
    outcome, text = driver.outcome("probe")
    assert outcome == "partial" and f"{ext4.folder}/other" in text
    outcome, text = driver.outcome("start")
    assert outcome == "failed" and f"umount {ext4.folder}/other" in text
    assert driver.outcome("stop") == ("ok", "also removed (restore manually): "
                                      f"{ext4.disk.device} on {ext4.folder}/other")
    assert ext4.mounts() == []
    ext4.host.run("mount", ext4.disk.device, f"{ext4.folder}/other")
    ext4.host.run("sh", "-ec", advice.script(driver.outcome("start")[1]))
    assert driver.outcome("start") == ("ok", "")


def test_a_missing_mount_point_is_made_by_the_advised_command(ext4):
    driver = ext4.driver(directory=f"{ext4.folder}/Anna's mail")
    ext4.host.run("sh", "-ec", advice.script(*driver.findings("error")))
    assert driver.findings("error") == [] and driver.outcome("start") == ("ok", "")


def test_something_else_on_the_directory_is_left_alone(ext4):
    ext4.host.run("mount", "-t", "tmpfs", "intruder", ext4.directory)
    driver = ext4.driver()
    for function, expected in (("probe", "partial"), ("start", "failed")):
        outcome, text = driver.outcome(function)
        assert outcome == expected
        assert "intruder" in text and ext4.directory in text
    assert driver.outcome("stop") == ("ok", "")
    assert "intruder" in ext4.host.run("findmnt", "-rn", ext4.directory)


def test_mounted_over_is_no_longer_right(ext4):
    driver = ext4.driver()
    assert driver.outcome("start")[0] == "ok"
    ext4.host.run("mount", "-t", "tmpfs", "intruder", ext4.directory)
    assert driver.outcome("probe")[0] == "partial"
    verdict, text = driver.outcome("monitor")
    assert verdict == "failed" and "intruder" in text
    assert driver.outcome("stop") == (
        "ok", f"also removed (restore manually): intruder on {ext4.directory}")
    assert ext4.mounts() == [] and ext4.disk.is_free()


def test_what_is_missing_is_named_with_the_cure(ext4):
    outcome, text = ext4.driver(directory=f"{ext4.folder}/none").outcome("start")
    assert outcome == "failed" and f"mkdir -p {ext4.folder}/none" in text
    outcome, text = ext4.driver(device=f"{ext4.folder}/none").outcome("start")
    assert outcome == "failed" and f"{ext4.folder}/none is missing or not a block device" in text
    outcome, text = ext4.driver(device=ext4.disk.image).outcome("start")
    assert outcome == "failed" and f"{ext4.disk.image} is missing or not a block device" in text


def test_a_wrong_filesystem_type_is_said(ext4):
    ext4.fstype = "xfs"
    outcome, text = ext4.driver().outcome("start")
    assert outcome == "failed"
    assert ext4.disk.device in text and "'fstype'" in text


def test_a_device_that_refuses_writes_is_not_mounted_read_only_instead(ext4):
    command("blockdev", "--setro", ext4.disk.device)
    outcome, text = ext4.driver().outcome("start")
    command("blockdev", "--setrw", ext4.disk.device)
    assert outcome == "failed" and ext4.disk.device in text
    assert ext4.mounts() == []


def test_in_use_in_another_mount_namespace_is_partly_up(place):
    other = Namespace("--mount")
    other.run("mount", place.disk.device, place.directory)
    outcome, text = place.driver().outcome("probe")
    other.close()
    assert outcome == "partial"
    if place.fstype != "btrfs":  # whose number in the mount table is not known then
        assert f"({other.holder.pid}: mount in its own mount namespace)" in text


# ---- while it is up -----------------------------------------------------------------------------

def test_a_watch_sees_an_unmount_behind_our_back(place):
    driver = place.driver()
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    watch.expect("ok")
    place.host.run("umount", place.directory)
    unmounted = time.monotonic()
    when, text = watch.expect("gone")
    assert when - unmounted < 0.1
    assert place.directory in text
    assert driver.outcome("start")[0] == "ok"
    watch.expect("ok", 1)


def test_a_watch_sees_it_become_read_only(place):
    driver = place.driver()
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    watch.expect("ok")
    place.host.run("mount", "-o", "remount,ro", place.directory)
    remounted = time.monotonic()
    when, text = watch.expect("failed", 7)
    assert when - remounted < 6
    assert "read-only" in text and place.directory in text
    assert driver.outcome("probe")[0] == "partial"
    assert driver.outcome("start")[0] == "failed"


def test_an_error_that_made_ext4_read_only_is_seen(ext4):
    driver = ext4.driver(options='options = "errors=remount-ro";')
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    watch.expect("ok")
    with open(f"/sys/fs/ext4/{ext4.disk.name}/trigger_fs_error", "w", encoding="ascii") as file:
        file.write("a test's")
    watch.expect("failed", 7, "read-only")
    # Stopped and started again it serves, but the error stays on record until e2fsck.
    assert driver.outcome("stop") == ("ok", "")
    outcome, text = driver.outcome("start")
    assert outcome == "ok"
    assert f"e2fsck -f {ext4.disk.device}" in text


def test_a_filesystem_that_xfs_shut_down_is_seen(xfs):
    driver = xfs.driver()
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    watch.expect("ok")
    xfs.host.run("xfs_io", "-x", "-c", "shutdown", xfs.directory)
    watch.expect("failed", 7)
    assert driver.outcome("stop") == ("ok", "")
    assert driver.outcome("start") == ("ok", "")


def test_a_disk_that_fills_up_is_told_until_there_is_room_again(place):
    driver = place.driver()
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    assert watch.expect("ok")[1] == ""
    place.host.run("sh", "-c", "cat /dev/zero >$0/big 2>/dev/null || true", place.directory)
    assert watch.expect("ok", 12, "is full: no space is left")
    assert driver.outcome("monitor")[0] == "ok"  # the other node has the same disk
    place.host.run("rm", f"{place.directory}/big")
    while watch.expect("ok", 12)[1] != "":
        pass


def test_a_watch_tells_nothing_of_other_mounts(ext4):
    driver = ext4.driver()
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    watch.expect("ok")
    os.mkdir(f"{ext4.folder}/other")
    for _ in range(20):
        ext4.host.run("mount", "-t", "tmpfs", "tmpfs", f"{ext4.folder}/other")
        ext4.host.run("umount", f"{ext4.folder}/other")
    assert watch.told.empty()
    watch.expect("ok", 6)


def test_a_full_filesystem_is_no_failure(place):
    driver = place.driver()
    assert driver.outcome("start")[0] == "ok"
    place.host.run("sh", "-c", f"cat /dev/zero > {place.directory}/full", check=False)
    outcome, text = driver.outcome("monitor")
    assert outcome == "ok" and f"{place.directory} is full" in text
    assert driver.outcome("stop") == ("ok", "")
    assert driver.outcome("start")[0] == "ok"


def test_a_watch_does_not_keep_it_busy(place):
    driver = place.driver()
    assert driver.outcome("start")[0] == "ok"
    watch = driver.watch()
    watch.expect("ok")
    place.host.run("umount", place.directory)
    assert place.disk.is_free()
    watch.expect("gone")


# ---- check --------------------------------------------------------------------------------------

def test_check_finds_nothing_wrong(place):
    driver = place.driver()
    for _ in ("down", "up"):
        assert driver.findings("error") + driver.findings("warning") == []
        assert len(driver.findings("ok")) == 1
        assert driver.outcome("start")[0] == "ok"


def test_check_tells_what_would_not_work(ext4):
    (text,) = ext4.driver(directory=f"{ext4.folder}/none").findings("error")
    assert f"mkdir -p {ext4.folder}/none" in text
    (text,) = ext4.driver(device=ext4.disk.image).findings("error")
    assert f"{ext4.disk.image} is not a block device" in text
    (text,) = ext4.driver(directory=ext4.disk.image).findings("error")
    assert "is not a directory" in text
    with open(f"{ext4.directory}/stray", "w", encoding="ascii"):
        pass
    (text,) = ext4.driver().findings("warning")
    assert f"{ext4.directory} is not empty" in text
    os.unlink(f"{ext4.directory}/stray")
    assert ext4.driver().outcome("start")[0] == "ok"
    ext4.fstype = "xfs"
    (text,) = ext4.driver().findings("error")
    assert "'fstype' is xfs" in text and "ext4" in text


def test_check_knows_what_fstab_would_do(ext4):
    fstab = f"{ext4.folder}/fstab"
    for options, errors in (("defaults", 1), ("noauto", 0)):
        with open(fstab, "w", encoding="ascii") as file:
            file.write(f"{ext4.disk.device} {ext4.directory} ext4 {options} 0 0\n")
        ext4.host.run("mount", "--bind", fstab, "/etc/fstab")
        found = ext4.driver().findings("error")
        ext4.host.run("umount", "/etc/fstab")
        assert len(found) == errors
        assert all("/etc/fstab mounts" in text for text in found)
