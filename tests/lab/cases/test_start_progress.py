# SPDX-License-Identifier: GPL-2.0-or-later
"""Both nodes show and log Zimbra's servers as they come up."""
import subprocess

LAB = {"mode": "fencing"}
HANG = "/run/lab/zmcontrol-start-hang"


def postfix(lab, node):
    progress = lab.service(node, "zimbra")["progress"] or {"servers": []}
    return next((server for server in progress["servers"] if server["name"] == "postfix"), None)


def test_the_standby_follows_a_start_and_learns_its_times(lab):
    lab.exec(1, "sh", "-c", "echo mta >/opt/zimbra/log/.zmcontrol.cache")
    assert "postfix is up on braavos after" in lab.zcsmgr(1, "move", "zimbra", "braavos").stderr
    for node in (1, 2):
        event, = (event for event in lab.history(node) if event.get("server") == "postfix")
        assert (event["code"], event["level"], event["about"]) == ("SERVER_UP", "info", "braavos")

    lab.exec(1, "touch", HANG)
    with subprocess.Popen(lab.command(2, ["zcsmgr", "move", "zimbra", "astapor"])) as move:
        try:
            lab.until("both nodes list postfix", lambda: postfix(lab, 1) and postfix(lab, 2))
            for node in (1, 2):
                assert postfix(lab, node)["state"] == "waiting"
                assert postfix(lab, node)["usual_s"] == event["number"] / 1000
                assert lab.service(node, "zimbra")["users"]["state"] != "served"
        finally:
            lab.exec(1, "rm", HANG)
    assert move.returncode == 0
    lab.until("the list is gone", lambda: not postfix(lab, 1) and not postfix(lab, 2))
