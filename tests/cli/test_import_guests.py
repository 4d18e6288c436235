# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import` of a cluster whose nodes are virtual machines."""
import re

from support.cli.cibs import NODES, cib, primitive, run, tag, unit

GUESTS = primitive("guests", "stonith:fence_pve", ip="192.0.2.21", pve_node_auto=1,
                   pcmk_host_map="lys:101;myr:102")


def imported(folder, fencing, more=""):
    """The file, and the to-dos in one line."""
    (folder / "cib.xml").write_text(cib(unit("wiki") + fencing, more=more))
    result = run("import", folder / "cib.xml")
    return result.stdout, " ".join(result.stderr.partition("For information")[0].split())


def test_guests_survive_their_host_only_with_a_lease(tmp_path):
    assert "only a hypervisor fences the node" in imported(tmp_path, GUESTS)[1]
    assert "hypervisor" not in imported(tmp_path, GUESTS + primitive("sbd", "stonith:fence_sbd"))[1]


def test_a_single_libvirt_host_gets_a_todo_about_migration(tmp_path):
    _, todos = imported(tmp_path, primitive("guests", "stonith:fence_virsh", ip="192.0.2.21"))
    assert "Add an entry for every host that it may run on, or never migrate myr" in todos


def test_the_bmc_of_a_host_stays_level_2_with_a_todo(tmp_path):
    bmcs = "".join(primitive(f"bmc-{node}", "stonith:fence_ipmilan", ip=node, pcmk_host_list=node)
                   for node in NODES)
    levels = tag("fencing-topology", "".join(
        tag("fencing-level", id=f"{node}{index}", target=node, index=index, devices=device)
        for node in NODES for index, device in enumerate(("guests", f"bmc-{node}"), 1)))
    text, todos = imported(tmp_path, GUESTS + bmcs, levels)
    assert re.findall(r"level = \d|fence_\w+", text) == ["fence_pve", "level = 2", "fence_ipmilan"] * 2
    assert todos.count("fence_ipmilan powers off the whole host") == 2
    assert "only a hypervisor" not in todos
