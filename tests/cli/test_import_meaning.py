# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import` keeps the meaning of a CIB or has a to-do, and zcsmgr accepts the result in both cases."""
import pathlib
import re
from typing import Dict, Optional, Tuple

import pytest

from support.cli.cibs import NODES, cib, disk, imported, meta, pairs, primitive, tag, unit
from support.cli.conversions import (BMCS, ON_DISK, UNREACHABLE, WIKI, WITH_DISK, Convert,  # noqa: F401
                                     colocation, convert, group, mount, op, options, order, ping, ping_rule,
                                     prefer, stack, topology, types, vip)


def ban(resource: str, node: str) -> str:
    return tag("rsc_location", id=f"ban-{resource}-{node}", rsc=resource, node=node, score="-INFINITY")


# ---- the default is a to-do --------------------------------------------------------------------

def test_an_unknown_attribute_or_element_is_a_todo_wherever_it_is(tmp_path: pathlib.Path) -> None:
    rule = tag("rule", tag("expression", id="e", attribute="site", operation="eq", value="east"), id="r",
               score=5)
    members = tag("resource_set", tag("resource_ref", id="front") + tag("resource_ref", id="job"), id="s")
    text = cib(disk("r0") + ON_DISK + BMCS + tag("template", op("start", timeout=9), id="t", type="job",
                                                 **{"class": "systemd"})
               + tag("primitive", id="job", template="t"),
               WITH_DISK + tag("rsc_location", rule, id="l", rsc="app") + colocation("job", "app")
               + tag("rsc_order", members, id="o"), pairs("p", {"cluster-name": "wiki"}),
               tag("tags", tag("tag", tag("obj_ref", id="ip"), id="front")) + topology("bmc1").replace(
                   'target="myr" index="1" devices="bmc1"', 'target="myr" index="1" devices="bmc2"')
               + tag("op_defaults", meta("d", timeout=30)))
    assert imported(tmp_path, text).todos == []
    ends = [match.end() - 1 for match in re.finditer(r"<(?!cib|status)\w[^>]*>", text)]
    assert len(ends) > 60
    for end in ends:
        for novelty in ' novel="1">', "><novel/>":
            (todo,) = imported(tmp_path, text[:end] + novelty + text[end + 1:]).todos
            assert "novel" in todo


@pytest.mark.parametrize("resources, constraints, todo", [
    (unit("a", meta("a", migration_threshold="many")), "", "meta attribute 'migration-threshold'"),
    (unit("a", meta("a", is_managed="maybe")), "", "meta attribute 'is-managed'"),
    (unit("a", op("stop", timeout="1d")), "", "stop operation option 'timeout'"),
    (unit("a", op("stop", on_fail="block")), "", "option 'on-fail'"),
    (unit("a", op("backup", interval="1h")), "", "operation 'backup'"),
    (unit("a", op("stop", timeout="3h")), "", "was cut to the limit"),
    (primitive("a", "ocf:local:app", op("monitor", interval=30, start_delay=120)), "", "'start-delay'"),
    (primitive("a", "ocf:local:app", **{"target-role": "Stopped"}), "", "parameter 'target-role'"),
    (primitive("a", "ocf:heartbeat:LVM-activate", vgname="vg", vg_access_mode="lvmlockd"), "", "by tags or"),
    (primitive("a", "ocf:heartbeat:LVM-activate", vgname="vg", vg_access_mode="tagging"), "", "by tags or"),
    (unit("a"), colocation("a", "wiki", node_attribute="site"), "attribute 'node-attribute'"),
    (unit("a"), colocation("a", "wiki", influence="false"), "attribute 'influence'"),
    (unit("a"), colocation("a", "wiki", "red"), "attribute 'score'"),
    (unit("a"), colocation("a", "nothing"), "'nothing', which is not a resource"),
    (unit("a"), order("a", "wiki", kind="Serialize"), "from starting at once"),
    (unit("a"), order("a", "wiki", kind="Optional"), "start independently"),
    (unit("a"), colocation("a", "wiki") + order("wiki", "a", then_action="stop"), "a start and a stop"),
    ("", tag("rsc_location", id="l", rsc_pattern="[[:alpha:]]", node="lys", score=1), "the pattern"),
    ("", tag("rsc_location", id="l", rsc="wiki", node="lys", score=1, resource_discovery="exclusive"),
     "attribute 'resource-discovery'"),
], ids=lambda value: "" if "<" in value else value)
def test_a_value_without_an_equivalent_is_a_todo(convert: Convert, resources: str, constraints: str,
                                                 todo: str) -> None:
    convert(WIKI + resources, constraints, todos=(todo,))


def test_every_spelling_of_false_is_false(convert: Convert) -> None:
    convert(vip(), "", pairs("p", {"maintenance-mode": "off", "stop-all-resources": "no", "enable-acl": 0}))


# ---- fencing -----------------------------------------------------------------------------------

def fixed_plugs(**more: object) -> str:
    return "".join(primitive(f"vm{number}", "stonith:fence_virsh", ip="198.51.100.9", plug=f"vm-{node}",
                             **more)
                   for number, node in enumerate(NODES))


def test_a_fixed_plug_fences_only_the_node_that_the_device_is_banned_from(convert: Convert) -> None:
    result = convert(WIKI, ban("vm0", "lys") + ban("vm1", "myr"), fencing=fixed_plugs())
    assert options(result, "plug") == [("lys", "vm-lys"), ("myr", "vm-myr")]


@pytest.mark.parametrize("devices, todo", [
    (fixed_plugs(), "does not say which node"),
    (fixed_plugs(pcmk_host_list="lys myr"), "would cut the wrong one"),
    (primitive("bmc", "stonith:fence_ipmilan", ip="198.51.100.1", pcmk_host_list="lys,myr"), "the wrong one"),
], ids=["no list", "one plug", "one BMC"])
def test_no_device_may_cut_the_wrong_machine(convert: Convert, devices: str, todo: str) -> None:
    assert "fencing" not in convert(WIKI, fencing=devices, todos=(todo, "no usable fence device")).conf


def test_the_id_of_a_device_is_only_a_hint(convert: Convert) -> None:
    devices = "".join(primitive(f"bmc-{node}", "stonith:fence_ilo4", ip=node) for node in NODES)
    result = convert(WIKI, fencing=devices, todos=("the node in its id",))
    assert options(result, "ip") == [("lys", "lys"), ("myr", "myr")]


@pytest.mark.parametrize("agent, more", [("fence_drac5", {}), ("fence_virsh", {"plug": "dynamic"})])
def test_a_host_map_gives_the_plug(convert: Convert, agent: str, more: Dict[str, str]) -> None:
    result = convert(WIKI, fencing=primitive("chassis", f"stonith:{agent}", ip="198.51.100.9",
                                             pcmk_host_map=r"lys:server\ 1;myr=2,3", **more))
    assert options(result, "plug") == [("lys", "server 1"), ("myr", "2,3")]


def test_a_password_file_is_not_the_password(convert: Convert) -> None:
    devices = "".join(primitive(f"b-{node}", "stonith:external/ipmi", hostname=node, ipaddr=node,
                                passwd="/etc/ipmi.secret", passwd_method="file") for node in NODES)
    result = convert(WIKI, fencing=devices, todos=("the password is in the file",))
    assert options(result, "password") == [("lys", "change-me"), ("myr", "change-me")]


def test_a_value_of_cibsecret_is_not_the_password(convert: Convert) -> None:
    result = convert(primitive("sql", "ocf:heartbeat:mysql", test_passwd="lrm://"),
                     fencing=primitive("power", "stonith:fence_apc", password="lrm://"),
                     todos=("/var/lib/pacemaker/lrm/secrets",))
    assert len(result.todos) == 2 and "lrm://" not in str(result.conf)


def test_two_devices_alike_are_one_entry(convert: Convert) -> None:
    result = convert(WIKI, fencing=primitive("f1", "stonith:fence_xvm")
                     + primitive("f2", "stonith:fence_xvm"))
    assert options(result, "port") == [("lys", "lys"), ("myr", "myr")]


@pytest.mark.parametrize("second, todos", [
    ("a,c", ("also in a lower level",)),
    ("c,dump", ("fencing levels are dropped too: 'lys2', 'myr2'",)),
])
def test_a_level_is_imported_whole_or_not_at_all(convert: Convert, second: str, todos: Tuple[str]) -> None:
    devices = "".join(primitive(name, "stonith:fence_kdump" if name == "dump" else "stonith:fence_apc",
                                ip=name)
                      for name in sorted({"a", "b", *second.split(",")}))
    result = convert(WIKI, "", "", topology("a,b", second), fencing=devices, todos=todos)
    assert options(result, "ip") == [(node, name) for node in NODES for name in "ab"]


@pytest.mark.parametrize("prefix", ["stonith", "fencing"])
def test_the_fencing_properties_have_two_names(convert: Convert, prefix: str) -> None:
    result = convert(WIKI, "", pairs("p", {f"{prefix}-action": "off", f"{prefix}-enabled": "true",
                                           f"{prefix}-timeout": "120s"}))
    assert [(entry["power_on"], entry["timeout"]) for entry in result.conf["fencing"]] == [(False, 120)] * 2


# ---- times -------------------------------------------------------------------------------------

def test_the_default_timeout_applies_to_operations_that_are_not_listed(convert: Convert) -> None:
    resources = group(mount(), primitive("sql", "ocf:heartbeat:pgsql", op("monitor", interval=30)))
    for result in (convert(resources, "", "", tag("op_defaults", meta("d", timeout="900s")), todos=("cut",)),
                   convert(resources, "", pairs("p", {"default-action-timeout": 900}), schema="pacemaker-1.2",
                           todos=("cut",))):
        assert [(one["start_timeout"], one["stop_timeout"]) for one in stack(result)] == [(900, 900)] * 2
        assert result.todos[0].startswith("sql: 'monitor_timeout'") and len(result.todos) == 1


@pytest.mark.parametrize("timeout, is_limited", [(120, True), (60, False)])
def test_a_file_systems_timeout_is_named_as_a_hard_limit(convert: Convert, timeout: int,
                                                         is_limited: bool) -> None:
    result = convert(mount(), "", "", tag("op_defaults", meta("d", timeout=timeout)))
    assert ("stop_timeout" in stack(result)[0]) == is_limited
    assert any("hard limits" in note for note in result.differences) == is_limited


@pytest.mark.parametrize("text, seconds",
                         [("90seconds", 90), ("2minutes", 120), ("1hour", 3600), (" 5 M", 300),
                          ("PT1M30S", 90), ("1500msec", 1.5), ("3000000usec", 3)])
def test_durations(convert: Convert, text: str, seconds: float) -> None:
    assert stack(convert(unit("wiki", op("stop", timeout=text))))[0]["stop_timeout"] == pytest.approx(seconds)


@pytest.mark.parametrize("operations",
                         ["", op("monitor", interval=0), op("monitor", interval=9, enabled="no"),
                          op("monitor", interval=9, role="Stopped")],
                         ids=["none", "probe", "disabled", "stopped"])
def test_an_unmonitored_agent_stays_unmonitored(convert: Convert, operations: str) -> None:
    assert stack(convert(primitive("mail", "ocf:heartbeat:MailTo", operations)))[0]["monitor_interval"] == 0


# ---- constraints -------------------------------------------------------------------------------

@pytest.mark.parametrize("web, more", [
    (unit("web"), tag("tags", tag("tag", tag("obj_ref", id="web"), id="front"))),
    (tag("template", id="front", type="web", **{"class": "systemd"})
     + tag("primitive", id="web", template="front"),
     "")], ids=["tag", "template"])
def test_constraints_by_tag_or_template(convert: Convert, web: str, more: str) -> None:
    result = convert(mount() + web, colocation("fs", "front") + order("front", "fs") + ban("front", "myr"),
                     "",
                     more)
    assert (types(result), result.conf["services"][0]["nodes"]) == ([["systemd", "filesystem"]], ["lys"])


def test_a_ban_on_a_dependent_does_not_take_failover_from_the_service(convert: Convert) -> None:
    result = convert(group(mount(), vip()) + unit("backup"), colocation("backup", "app")
                     + ban("backup", "myr"),
                     todos=("backup: the resource may not run on myr",))
    assert result.conf["services"][0]["nodes"] == ["lys", "myr"]


def test_what_runs_with_the_unpromoted_disk_is_not_in_the_stack(convert: Convert) -> None:
    result = convert(disk("r0") + ON_DISK + vip("spare", "192.0.2.11"),
                     WITH_DISK + colocation("spare", "r0-clone", with_rsc_role="Unpromoted"),
                     todos=("by the unpromoted role",))
    assert types(result) == [["drbd", "filesystem", "address"], ["address"]]


def test_a_stack_never_runs_with_the_unpromoted_disk_anyway(convert: Convert) -> None:
    convert(disk("r0") + ON_DISK, WITH_DISK
            + colocation("app", "r0-clone", "-INFINITY", with_rsc_role="Slave"))


def test_a_disk_that_is_held_unpromoted(convert: Convert) -> None:
    convert(disk("r0", target_role="Unpromoted") + ON_DISK, WITH_DISK, todos=("stopped or unpromoted",))


def test_drbd_cannot_replicate_over_a_vip(convert: Convert) -> None:
    convert(vip("link", "192.0.2.20") + disk("r0") + ON_DISK,
            WITH_DISK + colocation("r0-clone", "link") + order("link", "r0-clone"),
            todos=("applies to any instance", "starts 'r0-clone' after 'link'"))


def test_a_stop_order_is_the_reverse_of_the_stack(convert: Convert) -> None:
    result = convert(unit("a") + unit("b"), colocation("a", "b") + order("a", "b", first_action="stop"))
    assert [entry["unit"] for entry in stack(result)] == ["b.service", "a.service"]


@pytest.mark.parametrize("resources, constraints", [
    (group(unit("a"), unit("b")), prefer("a", "lys") + prefer("b", "myr")),
    (unit("a") + unit("b") + WIKI, colocation("wiki", "a") + colocation("wiki", "b") + prefer("b", "myr")),
    (disk("r0") + ON_DISK + WIKI, WITH_DISK + colocation("wiki", "app") + prefer("wiki", "myr")),
    (disk("r0") + ON_DISK, WITH_DISK + prefer("r0-clone", "myr", role="Promoted")),
], ids=["conflict", "two primaries", "indirect dependent of a disk", "close to stickiness"])
def test_scores_that_pacemaker_does_not_add_up(convert: Convert, resources: str, constraints: str) -> None:
    sticky = tag("rsc_defaults", meta("d", resource_stickiness=200))
    convert(resources, constraints, "", sticky, todos=("Check the order of 'nodes'",))


def test_the_default_stickiness_of_pacemaker_1(convert: Convert) -> None:
    assert convert(WIKI, prefer("wiki", "lys")).conf["services"][0]["failback"]
    result = convert(WIKI, prefer("wiki", "lys"), pairs("p", {"default-resource-stickiness": 1000}),
                     schema="pacemaker-1.2")
    assert "failback" not in result.conf["services"][0]


# ---- resources ---------------------------------------------------------------------------------

@pytest.mark.parametrize("value, expected", [("true", True), ("false", None)])
def test_a_volume_group_may_lack_disks(convert: Convert, value: str, expected: Optional[bool]) -> None:
    result = convert(primitive("vg", "ocf:heartbeat:LVM-activate", vgname="vg", majority_pvs=value))
    assert stack(result)[0].get("majority_pvs") is expected


def test_an_agent_keeps_its_instance_name(convert: Convert) -> None:
    result = convert(group(primitive("job", "ocf:heartbeat:anything"), primitive("ocf", "ocf:local:app")))
    assert [entry["instance"] for entry in stack(result)] == ["job", "ocf"]
    convert(primitive("j" * 128, "ocf:local:app"), todos=("another OCF_RESOURCE_INSTANCE",))


def test_an_nfs_server_with_six_exports_is_one_stack(convert: Convert) -> None:
    exports = [primitive(f"export{number}", "ocf:heartbeat:exportfs", fsid=number) for number in range(6)]
    members = [mount(device="/dev/drbd0"), primitive("server", "ocf:heartbeat:nfsserver"), *exports, vip(),
               primitive("notify", "ocf:heartbeat:nfsnotify")]
    assert len(stack(convert(disk("r0") + group(*members), WITH_DISK))) == 11


def test_the_limits_of_a_stack_and_of_all_stacks(convert: Convert) -> None:
    result = convert(group(*(unit(f"u{number}") for number in range(33))), todos=("u32: not imported",))
    assert len(stack(result)) == 32
    groups = "".join(tag("group", "".join(unit(f"u{first}-{number}") for number in range(32)), id=f"g{first}")
                     for first in range(8))
    assert len(convert(groups + WIKI, todos=("wiki: not imported",)).conf["services"]) == 8


@pytest.mark.parametrize("agent, kind", [
    ("systemd:zimbra-backup", "systemd"), ("ocf:local:zimbra-dns", "ocf"), ("systemd:zimbra", "zimbra"),
    ("lsb:/etc/init.d/zimbra", "zimbra"), ("ocf:local:zimbra", "zimbra"),
    ("ocf:heartbeat:zimbractl", "zimbra"), ("ocf:zimbra:server", "ocf"), ("ocf:local:zmcontrol", "ocf")])
def test_only_zimbra_is_zimbra(convert: Convert, agent: str, kind: str) -> None:
    todos = () if kind == "zimbra" else ("If it starts Zimbra",)
    assert types(convert(primitive("job", agent, op("monitor", interval=120)), todos=todos)) == [[kind]]


@pytest.mark.parametrize("agent, parameter",
                         [("ocf:local:drbddisk", "resource"), ("heartbeat:drbddisk", "1")])
def test_the_drbd_agent_of_heartbeat(convert: Convert, agent: str, parameter: str) -> None:
    result = convert(group(primitive("disk", agent, **{parameter: "r7"}), mount(device="/dev/drbd0")))
    assert stack(result)[0] == {"type": "drbd", "resource": "r7"}


@pytest.mark.parametrize("resources, todo", [
    (primitive("a", "lsb:/opt/app/bin/initscript"), "not that of a systemd unit"),
    (primitive("a", "systemd:getty@"), "not that of a systemd unit"),
    (primitive("a", "systemd:wiki"), "the same 'unit'"),
    (vip("a") + vip("b"), "the same 'ip'"),
    (vip(ip="127.0.0.2"), "no usable value for 'ip'"),
    (mount("a") + mount("b", directory="/mnt"), "the same 'device'"),
    (mount(device="/dev/drbd3"), 'placeholder resource = "r3"'),
    (mount(fstype="nfs"), "does not fit its fstype"),
    (mount(fstype="none"), "needs the option bind"),
    (mount(options="a, b"), "parameter 'options'"),
    (group(mount("a", directory="/srv/a"), mount("b", device="/dev/sdc")), "or the mount points"),
    (primitive("a", "ocf:local:app", **{f"p{number}": "x" * 250 for number in range(9)}), "2048 bytes"),
], ids=lambda value: "" if "<" in value else value)
def test_what_zcsmgr_would_refuse_is_a_todo_instead(convert: Convert, resources: str, todo: str) -> None:
    convert(WIKI + resources, todos=(todo,))


# ---- clones ------------------------------------------------------------------------------------

def clone(*members: str, **metas: object) -> str:
    return tag("clone", meta("base", **metas) + tag("group", "".join(members), id="units"), id="base")


@pytest.mark.parametrize("constraints", [
    colocation("wiki", "base"), order("base", "wiki"), colocation("wiki", "base") + order("base", "wiki"),
], ids=["colocation", "order", "both"])
def test_an_anonymous_clone_of_units_becomes_needs(convert: Convert, constraints: str) -> None:
    result = convert(WIKI + vip() + clone(unit("a", op("monitor", interval=9)), unit("b"), clone_max=2),
                     constraints, todos=("`systemctl enable a.service`", "`systemctl enable b.service`"))
    assert [service.get("needs") for service in result.conf["services"]] == [["a.service", "b.service"], None]


@pytest.mark.parametrize("resources, constraints, todo", [
    (clone(unit("a")), colocation("wiki", "base", "-INFINITY"), "is in no stack"),
    (clone(unit("a")), order("wiki", "base"), "is in no stack"),
    (clone(unit("a")), ban("base", "myr"), "did not run on myr"),
    (clone(unit("a"), clone_max=1), "", "'clone-max'"),
    (clone(unit("a"), target_role="Stopped"), "", "'target-role'"),
    (clone(unit("a"), globally_unique="true"), "", "only anonymous clones"),
    (clone(primitive("a", "systemd:wiki")), order("base", "wiki"), "not in 'needs'"),
], ids=lambda value: "" if "<" in value else value)
def test_a_clone_that_means_something_else(tmp_path: pathlib.Path, resources: str, constraints: str,
                                           todo: str) -> None:
    result = imported(tmp_path, cib(WIKI + resources, constraints))
    assert any(todo in one for one in result.todos) and "needs" not in result.conf["services"][0]


# ---- ping --------------------------------------------------------------------------------------


@pytest.mark.parametrize("rule", [
    UNREACHABLE, ping_rule("lt 1", "not_defined", score="-INFINITY"), ping_rule("gt 0", score=500),
    ping_rule("defined", score_attribute="pingd"), UNREACHABLE + order("pings", "ip"),
], ids=["lte", "lt", "gt", "score-attribute", "ordered"])
def test_a_ping_rule_becomes_the_gateway(convert: Convert, rule: str) -> None:
    assert convert(vip() + ping(), rule).conf["gateway"] == "192.0.2.1"


@pytest.mark.parametrize("hosts, rule, todo", [
    ("192.0.2.1 192.0.2.2", UNREACHABLE, "not one IP address"),
    ("router", UNREACHABLE, "not one IP address"),
    ("198.51.100.1", UNREACHABLE, "no VIP in the network"),
    ("192.0.2.10", UNREACHABLE, "is a VIP"),
    ("192.0.2.1", ping_rule("gt 0", score="-INFINITY"), "the rule is not imported"),
    ("192.0.2.1", ping_rule("gt 0", score=50), "does not outweigh"),
], ids=lambda value: "" if "<" in value else value)
def test_a_ping_rule_that_means_something_else(convert: Convert, hosts: str, rule: str, todo: str) -> None:
    sticky = tag("rsc_defaults", meta("d", resource_stickiness=100))
    assert "gateway" not in convert(vip() + ping(hosts), rule, "", sticky, todos=(todo,)).conf
