# SPDX-License-Identifier: GPL-2.0-or-later
"""The status shows what has changed since the setup, and stays OK on an unusual but healthy pair."""

import contextlib
import json

import pytest

from support.lab.cluster import SOURCE
from support.lab.comparison import check, differences, put  # noqa: F401
from support.lab.reloading import reloaded

LAB = {"mode": "fencing", "board_s": 0.5}
COROSYNC = "/etc/corosync/corosync.conf"
ZCSMGR = "/etc/zcsmgr/zcsmgr.conf"
RESOURCE = "/etc/drbd.d/optzimbra.res"


@pytest.fixture(name="write")
def write_until_the_test_ends(request):
    return request.getfixturevalue("put")


@pytest.fixture
def edit(lab, write):
    def replace(nodes, path, old, new):
        for node in nodes:
            text = lab.exec(node, "cat", path).stdout
            assert old in text
            write(node, path, text.replace(old, new))
    return replace


def warnings(lab):
    """The problems in the status after a check. Both nodes must show the same."""
    check(lab, 1)
    first, second = ([one["text"] for one in lab.status(node)["attention"]
                      if one["level"] in ("warning", "error")] for node in lab.nodes)
    assert first == second
    return first


def assert_warns_but_is_ready(lab, *texts):
    found = warnings(lab)
    assert len(found) == len(texts) and all(text in "\n".join(found) for text in texts), found
    assert lab.zcsmgr(2, "status", check=False).returncode == 1
    assert lab.service(1)["failover"]["ready"]


def test_every_error_of_check_is_a_warning(lab, edit):
    with reloaded(lab, lab.zcsmgr_conf() + 'alerts = ( { command = "/etc/zcsmgr/alert"; } );\n'):
        lab.exec(1, "cp", "/bin/true", "/etc/zcsmgr/alert")
        edit([2], RESOURCE, ":7788", ":7799")
        assert_warns_but_is_ready(lab, "/etc/zcsmgr/alert on braavos: alert command not found",
                                  "DRBD resource optzimbra: differs between astapor and braavos")


def test_the_cause_of_a_finding_reaches_the_peer(lab, write):
    write(2, "/etc/fstab", "/dev/drbd0 /opt/zimbra ext4 defaults 0 0\n")
    findings = json.loads(lab.zcsmgr(1, "check", "--json", check=False).stdout)
    assert [(one["node"], one["cause"]) for one in findings if "cause" in one] == [("braavos", "in-fstab")]


def test_another_authkey_is_a_warning(lab, write):
    write(2, "/etc/corosync/authkey", "another key " * 30)
    assert_warns_but_is_ready(lab, "/etc/corosync/authkey: differs")


def test_the_dns_cache_of_zimbra_is_a_warning_but_that_of_the_system_is_not(lab):
    @contextlib.contextmanager
    def running(program):
        pid = lab.exec(1, "bash", "-c", f"exec -a {program} sleep 600 &>/dev/null & echo $!").stdout.strip()
        try:
            lab.until("the cache runs", lambda: lab.exec(1, "pgrep", "-f", f"^{program}", check=False).stdout)
            yield
        finally:
            lab.exec(1, "kill", pid)

    with running("/opt/zimbra/common/sbin/unbound"):
        assert_warns_but_is_ready(lab, "zimbra-dnscache would leave a wrong name server")
    with running("/usr/sbin/unbound"):
        assert warnings(lab) == []


def test_an_invalid_zcsmgr_conf_is_a_warning_at_once(lab, edit):
    def levels():
        return [one["level"] for one in lab.status(1)["attention"] if "configuration in force" in one["text"]]

    edit([1], ZCSMGR, "window = 600", "window = 601")
    assert lab.until("the edit is seen", levels) == ["notice"]
    edit([1], ZCSMGR, "window = 601", "window = ")
    lab.until("the error is a warning", lambda: levels() == ["warning"], 10)


def test_equal_files_that_would_break_the_next_boot_are_warnings(lab, edit, write):
    edit(lab.nodes, COROSYNC, "10.77.1.", "10.99.1.")
    edit(lab.nodes, RESOURCE, "10.77.2.1:", "10.77.2.11:")
    edit(lab.nodes, RESOURCE, lab.node_path(2, "disk", "optzimbra.img"), "/dev/gone/zimbra")
    write(2, "/etc/network/interfaces", "iface eth0 inet static\n\taddress 172.17.18.190/24\n")
    assert_warns_but_is_ready(
        lab, "on astapor: differs from the running Corosync in nodelist.node.0.ring0_addr",
        "on braavos: differs from the running Corosync", "on braavos: assigns the VIP",
        "on astapor: drbd optzimbra: this node has none of the addresses",
        "on braavos: drbd optzimbra: the backing disk /dev/gone/zimbra does not exist")


def drift(lab):
    """One part of a check, which is much quicker than all of it."""
    return lab.exec(2, "python3", "-B", f"{SOURCE}/zcsmgr/admin/main.py", "zcsmgr", "check-drift",
                    "drbd").stdout


def test_the_fault_in_corosync_conf_is_named(lab, write):
    for old, new, text in [
            ("nodelist {", "nodelist", f"not start with this file. The reason: parser error: {COROSYNC}"),
            ("version: 2", "version: 2\nkeyfile: /etc/gone", "Could not open /etc/gone"),
            ("/var/log/", "/var/gone/", "/var/gone/corosync.log"),
            ("two_node: 1", "two_node: 1\ndevice {\nmodel: net\n}", "two_node cannot be combined"),
            ("two_node: 1", "", "differs from the running Corosync in quorum.two_node,")]:
        write(2, COROSYNC, lab.corosync_conf().replace(old, new))
        assert text in drift(lab)


def test_an_unusual_corosync_conf_that_is_in_force_is_no_problem(lab, write):
    unusual = ("# by hand\n" + lab.corosync_conf().replace(": ", " :  ") + "totem {\n  interface {\n"
               "knet_link_priority: 5\nlinknumber: 1\n}\ntoken_warning: 80\n}")
    try:
        for node in lab.nodes:
            write(node, COROSYNC, unusual)
        assert "totem.interface.1.knet_link_priority" in drift(lab)
        lab.exec(1, "corosync-cfgtool", "-R")
        lab.exec(2, "corosync-cmapctl", "-s", "totem.seqno_unchanged_const", "u32", "3")
        assert warnings(lab) == []
        assert "exiting normally" not in lab.exec(2, "cat", "/var/log/corosync.log").stdout
    finally:
        for node in lab.nodes:
            lab.put(node, COROSYNC, lab.corosync_conf())
        lab.exec(1, "corosync-cfgtool", "-R")


def test_drbd_9_on_the_standby_has_its_own_resource_file(lab, edit):
    edit([2], "/sys/module/drbd/version", "8.4.11", "8.4.7")
    assert warnings(lab) == []
    edit([2], "/sys/module/drbd/version", "8.4.7", "9.2.12")
    edit([2], RESOURCE, "\t}\n\tdisk {\n", "")
    edit([2], RESOURCE, "\thandlers {", "\toptions { auto-promote no; }\n\thandlers {")
    assert {name: one["finding"] for name, one in differences(lab, 1).items()
            if "DRBD" in name} == {"DRBD's major version": "warning"}
    assert lab.is_told(1, "DRBD's major version: 8 on astapor, 9 on braavos")


def test_a_renamed_node_is_checked_under_its_new_name(lab):
    def rename(name):
        for node in lab.nodes:
            lab.put(node, COROSYNC, lab.corosync_conf().replace("braavos", name))
            lab.put(node, ZCSMGR, lab.zcsmgr_conf().replace('"braavos" ]', f'"{name}" ]')
                    .replace('node = "braavos"', f'node = "{name}"'))
        lab.exec(1, "corosync-cfgtool", "-R")
        lab.until("both nodes have the name",
                  lambda: all(lab.is_told(node, "refers to node") for node in lab.nodes))
        lab.zcsmgr(1, "reload")

    rename("braavos.got.com")
    try:
        assert warnings(lab) == [] and lab.status(2)["node"] == "braavos.got.com"
        assert not any(lab.is_told(node, "refers to node") for node in lab.nodes)
    finally:
        rename("braavos")


def test_another_os_release_blocks_a_move_but_no_failover(lab):
    def install(*releases):
        for node, text in zip(lab.nodes, releases):
            lab.exec(node, "rm", "/etc/os-release")  # a link into the host's /usr
            lab.put(node, "/etc/os-release", text.replace(" ", "\n") + "\n")

    install('ID="rocky" VERSION_ID="9.4" PLATFORM_ID="platform:el9"',
            'ID="almalinux" VERSION_ID="9.6" PLATFORM_ID="platform:el9"')
    assert warnings(lab) == []
    install('ID="sles" VERSION_ID="15.5"', "VERSION_ID='15.6' ID=sles")
    assert warnings(lab) == [] and lab.service(1)["failover"]["ready"]

    install('ID=ubuntu VERSION_ID="22.04"', 'ID=ubuntu VERSION_ID="24.04"')
    assert list(differences(lab, 1)) == ["OS release"]
    assert not lab.service(1)["failover"]["ready"]
    for command in (("move", "zimbra"), ("standby", "astapor")):
        answer = json.loads(lab.zcsmgr(1, "--json", *command, check=False).stdout)
        assert answer["result"] == "refused" and "OS release" in answer["text"]
    lab.zcsmgr(1, "move", "zimbra", "braavos", "--force")
    lab.wait_active(2)
    lab.crash(2)
    lab.wait_active(1)
