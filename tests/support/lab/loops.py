# SPDX-License-Identifier: GPL-2.0-or-later
"""The loop devices of each lab: numbers of its own, however many run side by side.

The kernel keeps the list of who has which. A range is taken by adding its first device, which
nobody uses and which cannot be added twice; that holds between namespaces, too.

`mount -o loop` and `losetup --find` get the lowest device that exists and is unused. That must never
be one of a lab, whose node could then not promote its disk, or which might remove the device at that
moment. So enough devices with low numbers are added first."""

import contextlib
import fcntl
import os

FIRST = 200  # far from what others take
RANGE = 40
SPARE = 96
LOOP_CTL_ADD = 0x4C80
LOOP_CTL_REMOVE = 0x4C81


def _control(order, number):
    control = os.open("/dev/loop-control", os.O_RDWR | os.O_CLOEXEC)
    try:
        fcntl.ioctl(control, order, number)
    finally:
        os.close(control)


def take():
    """The first number of a free range."""
    for number in range(SPARE):
        with contextlib.suppress(FileExistsError):
            _control(LOOP_CTL_ADD, number)
    number = FIRST
    while True:
        try:
            _control(LOOP_CTL_ADD, number)
            return number
        except FileExistsError:
            number += RANGE


def give_back(number):
    try:
        _control(LOOP_CTL_REMOVE, number)
    except OSError:  # somebody uses it after all, or has removed it
        pass
