# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures of docs/changes.md, in a row on one pair, under mail load, with a failover after each.

The commands and the expected counts come from the page. The tests make the edits that its prose describes.
Any selection of them runs too, as with `-k "drbd or os_release"`; `-s` shows the terminal."""

import re

import pytest

from support.lab import qnetd
from support.lab.cluster import PACKAGES, VIP_FILES
from support.lab.stage import own_cluster
from support.lab.systemd_cluster import CONFIG, example_file
from support.lab.watched import VIP
from support.manual import manual
from support.zimbra import procedures
from support.zimbra.description import FACTS
from support.zimbra.procedures import (COROSYNC, PAGE, RESOURCE, admin, continue_without, lab,  # noqa: F401
                                       on_both, pytestmark)
from support.zimbra.years_cluster import YearsCluster, converse

NEW_VIP = VIP_FILES  # which the audit looks for too


def for_drbd_9(text):
    """The page's edit of a resource file."""
    fencing = "fencing resource-and-stonith;"
    section = manual.section("drbd-9", PAGE)
    options = re.search(r"`(options \{.*?)`", section)[1]
    for line, host in re.findall(r"`(node-id \d+;)` to `(on \w+)`", section):
        text = text.replace(f"{host} {{", f"{host} {{\n\t\t{line}")
    return text.replace(fencing, "").replace("net {", f"{options}\n\tnet {{\n\t\t{fencing}")


@pytest.fixture(scope="module")
def kind():
    return YearsCluster


def test_a_timeout(lab, admin):
    procedures.a_timeout(lab, admin)


def test_an_alert(lab, admin):
    def edit(node):
        lab.put(node, "/etc/zcsmgr/alert", "#!/bin/sh\ncat >>/var/log/alerts\n")
        lab.shell(node, "chmod 755 /etc/zcsmgr/alert")
        lab.edit(node, CONFIG, r"\Z", 'alerts = ( { command = "/etc/zcsmgr/alert"; level = "notice"; } );\n')

    with admin.changing("a-setting", "an alert"):
        admin.follow({1: edit})
    assert "FENC" in lab.shell(lab.wait_holder(), "cat /var/log/alerts")


def test_a_bmc_password(lab, admin):
    """The failover needs the new password."""
    with admin.changing("a-setting", "a BMC's password"):
        lab.set_bmc_password("second")
        admin.follow({1: lambda node: lab.edit(node, CONFIG, '"first"', '"second"')})


def test_the_authkey(lab, admin):
    procedures.the_authkey(lab, admin)


def test_the_quorum_host(lab, admin):
    new = "10.77.3.10"
    with admin.changing("the-quorum-host", "the quorum host"):
        admin.follow({1: lambda _: lab.add_quorum_host(new),
                      2: lambda node: lab.edit(node, COROSYNC, qnetd.ADDRESS, new),
                      3: lambda _: lab.remove_old_quorum_host()})
        assert all(f"{new}:5403" in text for text in on_both(lab, "ss -Htn state established"))


def test_the_vip(lab, admin):
    def rename(node):
        lab.edit(node, "/etc/hosts", VIP, NEW_VIP)
        lab.set_a_record(NEW_VIP)

    with admin.changing("the-vip", "the VIP"):
        admin.follow({2: rename, 3: lambda node: lab.edit(node, CONFIG, VIP, NEW_VIP)})
        assert [address for node in lab.nodes for address in lab.facts(node)["addresses"]] == [NEW_VIP]


def test_a_mount_option(lab, admin):
    def options():
        return lab.shell(lab.wait_holder(), "findmnt -no OPTIONS /opt/zimbra")

    assert "nodev" not in options()
    with admin.changing("a-mount-option", "a mount option"):
        admin.follow({1: lambda node: lab.edit(node, CONFIG, '"ext4";', '"ext4"; options = "nodev";')})
        assert "nodev" in options()
    assert "nodev" in options()


def test_a_setting_while_a_node_is_away(lab, admin):
    procedures.a_setting_while_a_node_is_away(lab, admin)


def test_the_node_addresses(lab, admin):
    procedures.the_node_addresses(lab, admin)


def test_drbd_9(lab, admin):
    def install(node):
        lab.install_drbd_9(node)
        lab.put(node, RESOURCE, for_drbd_9(lab.shell(node, f"cat {RESOURCE}")))

    def wait_ready(node):
        def is_ready():
            status = lab.zcsmgr(node, "status", check=False).stdout
            return status.count("  up to date\n") == 2 and not_ready not in status

        lab.until("the status is as the page says", is_ready, 120)

    not_ready = re.search('"(.*?)" is gone', manual.section("drbd-9", PAGE))[1]
    with admin.changing("drbd-9", "DRBD 8.4 to 9"):
        admin.follow({2: install, 4: wait_ready})
    assert all("DRBD_KERNEL_VERSION=9." in text for text in on_both(lab, "drbdadm --version"))
    assert not any("node-id" in text for text in on_both(lab, "zcsmgr check || true"))


def test_a_new_os_release(lab, admin):
    """In step 3 the administrator forgets a role on the first node. The replica must keep that role."""
    def forget_a_role(node):
        lab.shell(node, "dpkg --purge --force-hold zimbra-store; mkdir -p /opt/zimbra")
        lab.wait_back(node)
        lab.wait_sync()
        assert not lab.service(node)["failover"]["ready"]

    def settings():
        return lab.shell(lab.wait_holder(), "cat /opt/zimbra/conf/localconfig.xml")

    before = settings()
    lab.publish_build(13)
    with admin.changing("a-new-os-release", "a new OS release"):
        admin.follow({2: lambda node: lab.install_os(node, 13), 3: lab.wait_back, 4: forget_a_role})
        assert "Install zimbra-store: yes (answered by zcsmgr)" in admin.output
    assert lab.shell(lab.wait_holder(), f"cat {FACTS['PERL_MODULE']}") == "DEBIAN13_64\n"
    assert settings() == before
    assert all("DEBIAN13" in text for text in on_both(lab, "dpkg-query --show zimbra-store"))


def test_a_site_shutdown(lab, admin):
    procedures.a_site_shutdown(lab, admin)


@own_cluster("one-server")
def test_back_to_one_server(lab, admin):
    """The active node dies with its BMC."""
    dead = lab.wait_holder()
    lab.lose_power(dead)
    continue_without(lab, admin, dead)


def test_the_real_tools_convert_the_metadata(tmp_path):
    """With the page's edit and command. The file system reaches up to the metadata, as it does on DRBD."""
    generations = ":".join(f"{number:016X}" for number in (0xA0, 0, 0xB0, 0xC0))
    (tmp_path / "drbd.conf").write_text(
        "global { usage-count no; }\n" + for_drbd_9(example_file("optzimbra.res")))
    command, = (line for line in manual.lines("drbd-9", PAGE) if "create-md" in line)
    code, output = converse(["unshare", "--mount", "--uts", "--net", "bash", "-ec", f"""
        PATH={PACKAGES}/drbd-utils/sbin:$PATH; cd {tmp_path}; hostname braavos
        for directory in /run /var/lib; do mount -t tmpfs none $directory; done; mkdir /run/lock /var/lib/drbd
        truncate -s 1G disk; disk=$(losetup --find --show disk); trap "losetup --detach $disk" EXIT
        sed -i "s|/dev/vdb1|$disk|" drbd.conf
        drbdadm() {{ DRBD_DRIVER_VERSION_OVERRIDE=9.2.16 command drbdadm --config-file drbd.conf "$@"; }}
        drbdmeta --force 0 v08 $disk internal create-md
        drbdmeta --force 0 v08 $disk internal set-gi {generations}:1:1 >/dev/null
        mkfs.ext4 -q -F -E nodiscard $disk 1048508k
        {command}
        drbdadm --dry-run new-resource optzimbra
        e2fsck -fn $disk
        drbdmeta 0 v09 $disk internal get-gi --node-id 1"""])
    assert code == 0, output
    assert re.search("`(Valid v08.*?)`", manual.section("drbd-9", PAGE))[1] in output
    assert "drbdsetup new-resource optzimbra 1 " in output  # by these addresses it would be 0
    assert output.count("need to type 'yes'") == 2
    assert output.splitlines()[-1].startswith(f"{generations}:1:1:")
