# SPDX-License-Identifier: GPL-2.0-or-later
"""The stories in which DRBD 9 behaves in another way than 8.4: a Secondary whose Primary vanishes is
only Consistent at first, `drbdadm outdate` does not work, and some answers differ. Played
by the lab's stand-in."""

from support.lab import stories

LAB = {"mode": "fencing", "drbd": "9.2.16"}


def test_the_passive_loses_one_cable_after_the_other(lab, mail, active, passive):
    stories.the_passive_loses_one_cable_after_the_other(lab, mail, active, passive)


def test_the_active_loses_its_power_in_a_burst_of_mail(lab, burst, active, passive):
    stories.the_active_loses_its_power_in_a_burst_of_mail(lab, burst, active, passive)


def test_the_kernel_and_its_stand_in_answer_alike(lab, active):
    stories.the_kernel_and_its_stand_in_answer_alike(lab, active)
