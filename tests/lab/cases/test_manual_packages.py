# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's lines that install and update packages, as far as test_patches.py does not have them. The
tests run in this order."""

import pytest

from support.manual.reader import Installed
from support.zimbra.package_cluster import PackageCluster
from support.zimbra.release import Package
from support.zimbra.updates import assert_patched, database


class Pair(Installed, PackageCluster):
    pass


@pytest.fixture(scope="module")
def kind():
    return Pair


def test_zimbra_is_installed(built):
    built.install()
    assert database(built, 1) == database(built, 2)
    assert database(built, 2)["zimbra-core"].startswith("hold installed")
    assert "installer" not in built.type(1, "cat /etc/hosts")
    assert built.facts(1)["mail"] and built.problems() == {}


def test_a_release_is_installed_from_its_directory(lab):
    version = lab.publish_release()
    for node in 2, 1:
        lab.type(node, "cp -a . /root/zcs-10.1; cd /; zcsmgr zimbra-update /root/zcs-10.1")
    assert_patched(lab, version)


def test_the_system_is_upgraded_in_standby(lab):
    lab.publisher.publish(Package("tool", "1"))
    lab.type(1, "apt-get update && apt-get install tool")
    before, version = database(lab, 1), lab.publish_patch()
    lab.type(1, "apt update")
    lab.type(1, "zcsmgr standby && apt upgrade && zcsmgr online")
    assert lab.type(1, "dpkg-query -Wf '${Version}' tool") == version and database(lab, 1) == before
    assert lab.facts(2)["mail"]
    lab.zcsmgr(1, "move", "zimbra", "astapor")
