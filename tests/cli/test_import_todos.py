# SPDX-License-Identifier: GPL-2.0-or-later
"""The to-dos of `zcsmgr import`: each visible change has one, each cause has only one, and it names that
cause."""
import pytest

from support.cli.cibs import NODES, disk, meta, pairs, primitive, tag, unit
from support.cli.conversions import (ON_DISK, UNREACHABLE, WIKI, WITH_DISK, colocation, convert,  # noqa: F401
                                     group, mount, op, order, ping, prefer, stack, topology, types, vip)

MONITOR = op("monitor", interval=30)


def cloned(member, **metas):
    return tag("clone", meta("all", **metas) + member, id="all")


# ---- a visible change is a to-do ---------------------------------------------------------------

def test_the_cluster_of_the_zimbra_how_tos(convert):
    """They create the agent zimbractl, remove its monitor, and give the VIP a label."""
    result = convert(
        disk("r0") + mount(device="/dev/drbd0", directory="/opt/zimbra") + vip(nic="eth0:0", cidr_netmask=32)
        + primitive("mail", "ocf:heartbeat:zimbractl"),
        colocation("mail", "ip") + order("ip", "mail") + colocation("mail", "fs") + order("fs", "mail")
        + colocation("fs", "r0-clone", with_rsc_role="Master"),
        todos=("mail: Pacemaker did not monitor Zimbra", "ip: zcsmgr adds the VIP without a label"))
    assert types(result) == [["drbd", "filesystem", "address", "zimbra"]]
    assert stack(result)[-1] == {"type": "zimbra", "directory": "/opt/zimbra", "user": "zimbra"}


def test_mail_keeps_its_source_address(convert):
    zimbra = primitive("mail", "lsb:zimbra", MONITOR)
    assert "source" not in stack(convert(group(vip(), zimbra)))[0]
    source = primitive("from", "ocf:heartbeat:IPsrcaddr", ipaddress="192.0.2.10")
    assert stack(convert(group(vip(), source, zimbra)))[0]["source"] is True


@pytest.mark.parametrize("same, changed, todo", [
    (vip(nic="eth0"), vip(iflabel="mail"), "without a label"),
    (vip(broadcast="192.0.2.255"), vip(broadcast="192.0.2.127"), "will be another one"),
    (mount(run_fsck="auto"), mount(run_fsck="force"), "runs no fsck"),
    (mount(force_unmount="safe"), mount(force_unmount="false"), "may be killed"),
    (primitive("vg", "ocf:heartbeat:LVM-activate", vgname="vg"),
     primitive("vg", "ocf:heartbeat:LVM-activate", vgname="vg", lvname="mail"), "the whole volume group"),
    (primitive("sql", "systemd:mysql", MONITOR), primitive("sql", "lsb:mysql", MONITOR), "Add 'checks'"),
], ids=lambda value: "" if "<" in value else value)
def test_a_setting_is_a_todo_if_its_effect_is_lost(convert, same, changed, todo):
    convert(same)
    convert(changed, todos=(todo,))


# ---- one cause gives one to-do -----------------------------------------------------------------

DATABASE = cloned(primitive("sql", "ocf:heartbeat:pgsql"), promotable="true")


@pytest.mark.parametrize("resources, constraints, properties, ending", [
    (DATABASE + vip() + WIKI,
     colocation("ip", "all") + order("all", "ip") + order("all", "wiki") + order("wiki", "sql"),
     pairs("p", {"sql_REPL_INFO": "lys"}), "Constraints with 'ip', 'wiki' are dropped too: check that each "
     "of these still works"),
    (WIKI + cloned(primitive("a", "ocf:local:a")) + tag("clone", primitive("b", "ocf:local:b"), id="more"),
     colocation("all", "more") + order("more", "all"), "", "of the services that depend on it"),
    (WIKI + cloned(primitive("load", "ocf:pacemaker:SysInfo")),
     colocation("wiki", "all") + order("all", "wiki"), "", "'all' is in no stack. Constraints with 'wiki' "
     "are dropped too: check that each of these still works"),
    (WIKI + cloned(vip()) + ping(), UNREACHABLE, "", "The ping rule 'l' is dropped too"),
    (WIKI + unit("a"), "".join(tag("rsc_ticket", id=f"t-{name}", rsc=name, ticket="site")
                               for name in ("wiki", "a")), "", "This applies to 'wiki', 'a'"),
    (WIKI + unit("a"), "", pairs("p", {"is-managed-default": "false"}), "`zcsmgr maintenance on SERVICE`"),
    (WIKI, "", pairs("p", {"node-health-strategy": "custom", "node-health-red": -9, "node-health-green": 1}),
     "run `zcsmgr standby`"),
    (group(vip("a", "mail"), vip("b", "www")), "", "", "an address in 192.0.2.0/24"),
], ids=["constraints", "both omitted", "no to-do of its own", "ping rule", "tickets", "default", "health",
        "placeholders"])
def test_one_cause_gives_one_todo(convert, resources, constraints, properties, ending):
    (todo,) = convert(resources, constraints, properties, schema="pacemaker-1.2", todos=(ending,)).todos
    assert todo.endswith(ending)


def test_sbd_is_one_todo(convert):
    result = convert(WIKI, "", "", topology("sbd"), fencing=primitive("sbd", "stonith:fence_sbd"),
                     todos=("needs a third vote",))
    assert len(result.todos) == 1 and "watchdog" in result.conf and "fencing" not in result.conf


def test_a_level_whose_device_fences_another_node_has_its_own_todo(convert):
    convert(WIKI, "", "", topology("bmc1"),
            todos=("not imported for myr: a device of the level", "myr: no usable fence device"))


# ---- the to-do names the cause -----------------------------------------------------------------

def test_a_vip_without_a_network_is_why_the_ping_rule_is_dropped(convert):
    convert(vip(cidr_netmask=32) + ping(), UNREACHABLE, todos=("the VIP 192.0.2.10/32 has no network",))


def test_stacked_drbd_is_not_a_matter_of_nodes(convert):
    """The constraints of LINBIT's guide."""
    result = convert(
        disk("low") + vip("link", "192.0.2.20") + disk("r0", clone_max=1) + ON_DISK,
        WITH_DISK + colocation("r0-clone", "low-clone", with_rsc_role="Master")
        + colocation("r0-clone", "link") + order("link", "r0-clone")
        + order("low-clone", "r0-clone", first_action="promote", then_action="start"),
        todos=("r0: this DRBD resource is stacked on 'low'",))
    assert [service["nodes"] for service in result.conf["services"]] == [list(NODES)]


def test_disks_that_are_promoted_together_are_not_stacked(convert):
    convert(disk("low") + disk("r0") + ON_DISK,
            WITH_DISK + colocation("r0-clone", "low-clone", rsc_role="Master", with_rsc_role="Master"))


@pytest.mark.parametrize("member, advice", [(vip(), "Make it a VIP"), (mount(fstype="gfs2"), "Use ext4")],
                         ids=["address", "file system"])
def test_a_clone_that_no_unit_may_replace(convert, member, advice):
    (todo,) = convert(WIKI + cloned(member), todos=(advice,)).todos
    assert "from a unit" not in todo


def test_one_location_score_does_not_conflict(convert):
    """As in Clusters from Scratch."""
    constraints = WITH_DISK + colocation("wiki", "app") + prefer("wiki", "myr")
    convert(disk("r0") + ON_DISK + WIKI, constraints, todos=("applies the location score of 'wiki' to",))
    convert(disk("r0") + ON_DISK + WIKI, constraints + prefer("app", "lys"),
            todos=("the location scores of 'fs', 'wiki' conflict",))


@pytest.mark.parametrize("served, name", [(group(mount(), vip()), "app"), (WIKI, "wiki")],
                         ids=["group", "resource"])
@pytest.mark.parametrize("agent", ["ocf:heartbeat:MailTo", "ocf:pacemaker:Dummy"])
def test_a_final_marker_does_not_name_the_service(convert, served, name, agent):
    result = convert(served + primitive("last", agent), colocation("last", name) + order(name, "last"))
    assert [service["name"] for service in result.conf["services"]] == [name]
