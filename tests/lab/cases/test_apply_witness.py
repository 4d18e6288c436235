# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply` with a third node that only votes."""

import signal

from support.lab.applying import COROSYNC, IN_FORCE, ZCSMGR, apply, edit, text

LAB = {"mode": "third-vote", "nodes": 3, "token": 3000}


def test_only_a_change_of_corosync_needs_the_administrator_on_the_witness(lab):
    lab.kill(3, "zcsmgrd", signal.SIGTERM)
    lab.wait_unsupervised(3)
    edit(lab, 1, ZCSMGR, "window = 600", "window = 700")
    edit(lab, 1, COROSYNC, "token: 3000", "token: 3500")
    assert "does not run zcsmgr" in apply(lab, 1, "OBSTACLES")["obstacles"][0]["text"]
    for node in (2, 3):
        lab.put(node, COROSYNC, text(lab, 1, COROSYNC))
    lab.exec(1, "corosync-cfgtool", "-R")
    apply(lab, 1)
    assert "window = 700" in text(lab, 2, IN_FORCE)
