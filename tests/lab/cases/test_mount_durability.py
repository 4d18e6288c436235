# SPDX-License-Identifier: GPL-2.0-or-later
"""Which mounts `check` reports as a risk to synced writes, on real file systems on loop devices."""
import pytest

from support.drivers.netfs_util import command, write_cache
from support.drivers.place import _ext4, _place  # noqa: F401


def risks(driver):
    found = [one for one in driver.call("validate") if "risk" in one]
    assert all(one["risk"] == "durability" for one in found)
    return [(one["finding"], one["text"]) for one in found]


def with_options(place, options):
    return place.driver(options=f'options = "{options}";')


def test_the_defaults_pass(place):
    assert risks(place.driver()) == risks(place.up()) == []


@pytest.mark.parametrize("options, level", [
    ("noatime,data=writeback,commit=600", None), ("barrier=1", None), ("nobarrier,barrier", None),
    ("ro,noload", None), ("noatime,nobarrier", "warning"), ("barrier,barrier=0", "warning"),
    ("noload", "error"), ("norecovery", "error")])
def test_options_count_on_the_standby_and_on_the_active_node(ext4, options, level):
    driver = with_options(ext4, options)
    with write_cache(ext4.disk.device, "write back"):
        before = risks(driver)
        assert driver.outcome("start")[0] == "ok"
        assert risks(driver) == before
    assert [found for found, _ in before] == ([level] if level else [])


def test_barriers_are_not_needed_without_a_volatile_cache(ext4):
    with write_cache(ext4.disk.device, "write through"):
        assert risks(with_options(ext4, "nobarrier")) == []


def test_barriers_that_the_superblock_turns_off_are_found_and_the_fix_works(ext4):
    command("tune2fs", "-o", "nobarrier", ext4.disk.device)
    driver = ext4.up()
    with write_cache(ext4.disk.device, "write back"):
        ((level, text),) = risks(driver)
        assert level == "warning" and "Add barrier to 'options'" in text
        ext4.host.run("sh", "-c", text.split("`")[1])
        assert risks(driver) == []


def test_a_file_system_without_a_journal_is_found_and_the_fix_works(ext4):
    command("tune2fs", "-O", "^has_journal", ext4.disk.device)
    driver = ext4.up()
    ((level, text),) = risks(driver)
    assert level == "error" and "has no journal" in text
    assert driver.outcome("stop")[0] == "ok"
    command("sh", "-c", text.split("`")[1])
    assert risks(ext4.up()) == []


def test_ext2_is_found_on_the_standby_too(ext4):
    ext4.fstype = "ext2"
    assert "has no journal" in risks(ext4.driver())[0][1]
