# SPDX-License-Identifier: GPL-2.0-or-later
"""What DRBD itself answers to changes of role, in each state of disks and link that matters: the same
from the kernel and from the lab's stand-in for it, so that what is proved in the lab holds."""

from support.lab import stories

LAB = {"mode": "fencing"}


def test_the_kernel_and_its_stand_in_answer_alike(lab, active):
    stories.the_kernel_and_its_stand_in_answer_alike(lab, active)
