# SPDX-License-Identifier: GPL-2.0-or-later
"""Labs side by side."""

import subprocess

from support.lab import loops


def test_no_lab_takes_the_loop_devices_of_another():
    first, second = loops.take(), loops.take()
    try:
        assert abs(second - first) >= loops.RANGE
    finally:
        loops.give_back(first)
    third = loops.take()  # what is given back may be taken again
    loops.give_back(second)
    loops.give_back(third)
    assert third != second


def test_whoever_asks_for_any_loop_device_gets_none_of_a_lab(tmp_path):
    image = tmp_path / "image"
    image.write_bytes(bytes(4096))
    first, devices = loops.take(), []
    try:
        for _ in range(24):  # as many as the labs of one test run hold together
            devices.append(subprocess.check_output(["losetup", "--find", "--show", image], text=True).strip())
    finally:
        subprocess.run(["losetup", "--detach", *devices], check=False)
        loops.give_back(first)
    assert max(int(device.removeprefix("/dev/loop")) for device in devices) < loops.FIRST
