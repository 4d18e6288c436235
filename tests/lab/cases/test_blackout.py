# SPDX-License-Identifier: GPL-2.0-or-later
"""All power is lost, and one node is lost for good. The third daemon knows whether the copies were
equal."""
LAB = {"nodes": 3, "mode": "fencing", "drbd": "9.2.16"}


def test_the_other_copy_serves(lab, mail, active, passive):
    mail.flows()
    for node in lab.nodes:
        lab.crash(node)
    lab.boot(passive)
    lab.boot(3)
    lab.wait_active(passive)
    mail.flows()
