# SPDX-License-Identifier: GPL-2.0-or-later
"""The status of both nodes mentions a saved tree until it is removed."""

import re

from support.lab.daemons import restart
from support.lab.watched import NAMES

LAB = {"mode": "manual"}
NAME = "20270110-083015-astapor"
ON_REPLICA, STAGING = "/opt/zimbra/.zcsmgr-saved", "/var/lib/zcsmgr/saved/zimbra"


def make_tree(lab, node, directory, is_complete=True):
    lab.exec(node, "mkdir", "-p", f"{directory}/{NAME}/files", f"{directory}/.no-tree")
    if is_complete:
        lab.exec(node, "touch", f"{directory}/{NAME}/tree.json")
    return {"node": NAMES[node - 1], "path": f"{directory}/{NAME}", "complete": is_complete}


def wait_shown(lab, *trees):
    for node in lab.nodes:
        lab.until(f"node {node} shows {trees}", lambda n=node: lab.service(n)["saved"] == list(trees))


def notice(lab, node):
    found, = [one["text"] for one in lab.status(node)["attention"] if one["code"].startswith("WHY_SAVED")]
    return found


def remove_as_advised(lab, asked):
    command, name = re.search(r"`(rm -r .+)` on (\w+)$", notice(lab, asked)).groups()
    lab.exec(lab.number(name), "sh", "-c", command)
    wait_shown(lab)


def test_a_tree_on_the_replica_is_shown_until_it_is_removed(lab, active, passive):
    tree = make_tree(lab, active, ON_REPLICA)
    wait_shown(lab, tree)
    shown = lab.zcsmgr(passive, "status").stdout
    assert "`zcsmgr recover-mail zimbra`" in " ".join(shown.split()) and tree["path"] in shown
    assert "zimbra: OK" in shown

    lab.zcsmgr(active, "move", "zimbra")
    wait_shown(lab, tree | {"node": NAMES[passive - 1]})
    restart(lab, passive)
    wait_shown(lab, tree | {"node": NAMES[passive - 1]})
    remove_as_advised(lab, active)


def test_a_tree_on_the_system_disk_is_shown_on_a_standby_too(lab, active, passive):
    wait_shown(lab, make_tree(lab, passive, STAGING, is_complete=False))
    assert "repeat `zcsmgr recover-split-brain`" in notice(lab, active)
    remove_as_advised(lab, active)

    elsewhere = make_tree(lab, passive, "/var/lib/zcsmgr/ann's disk")
    lab.exec(passive, "ln", "-s", elsewhere["path"], STAGING)
    wait_shown(lab, elsewhere)
    remove_as_advised(lab, active)


def test_the_directory_of_another_user_is_not_shown(lab, active):
    wait_shown(lab, make_tree(lab, active, ON_REPLICA))
    lab.exec(active, "chown", "nobody", ON_REPLICA)
    wait_shown(lab)
    lab.exec(active, "rm", "-r", ON_REPLICA)
