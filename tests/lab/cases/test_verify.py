# SPDX-License-Identifier: GPL-2.0-or-later
"""What the daemons make of a result of `zcsmgr verify`. The DRBD stand-in cannot verify."""

import json

WARNING = "differing replicas of zimbra"


def set_result(lab, node, result):
    lab.exec(node, "sh", "-ec", 'mkdir -p "$1"; echo "$2" >"$1"/zimbra.json', "sh", "/var/lib/zcsmgr-verify",
             json.dumps({"result": result}))
    lab.zcsmgr(node, "check", check=False)


def test_a_difference_is_a_warning_on_both_nodes_and_prevents_no_move(lab):
    set_result(lab, 1, "different")
    for target in "braavos", "astapor":
        lab.zcsmgr(1, "move", "zimbra", target)
        assert all(lab.is_told(node, WARNING) for node in lab.nodes)
    assert lab.news(2, "TAKEOVER_IN_DOUBT")
    set_result(lab, 1, "resynced")
    lab.until("the warning has ended", lambda: not any(lab.is_told(node, WARNING) for node in lab.nodes))
