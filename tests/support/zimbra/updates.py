# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters, steps and checks that the tests of `zcsmgr zimbra-update` share."""

import os

import pytest

from support.lab.cluster import SOURCE
from support.lab.stage import counted
from support.lab.watched import NAMES
from support.zimbra.package_cluster import UPDATE, PackageCluster, RpmCluster


@pytest.fixture
def mail(lab, request):
    with counted(lab, request.node.name, 5) as mails:
        yield mails


def database(lab, node):
    """{package: "hold installed VERSION"} for Zimbra's packages."""
    listing = lab.exec(node, "dpkg-query", "-Wf",
                       "${Package} ${db:Status-Want} ${db:Status-Status} ${Version}\n", "zimbra-*").stdout
    return dict(line.split(" ", 1) for line in listing.splitlines() if "not-installed" not in line)


def assert_patched(lab, version):
    """Both nodes have the version and hold it, and Zimbra runs with its files after a move."""
    packages = database(lab, 1)
    assert packages == database(lab, 2)
    assert all(state.startswith("hold installed ") for state in packages.values())
    assert "zimbra-drive" not in packages
    for name in ("zimbra-patch", "zimbra-openssl", f"zimbra-zimlet-{version}"):
        assert packages[name] == f"hold installed {version}"
    assert lab.problems() == {}
    standby = 3 - lab.wait_holder()
    assert lab.type(standby, "ls -A /opt/zimbra") == ""
    lab.wait_sync()
    lab.zcsmgr(1, "move", "zimbra", NAMES[standby - 1])
    assert lab.facts(standby)["mail"]
    for path in ("lib/patch-level", "common/lib/libssl"):
        assert lab.type(standby, f"cat /opt/zimbra/{path}") == version


@pytest.fixture(scope="module")
def kind():
    return {"apt": PackageCluster, "dnf": RpmCluster}[os.environ.get("PACKAGE_MANAGER", "apt")]


@pytest.fixture(scope="module", autouse=True)
def installed(built):
    built.install()


UPGRADE = f"{UPDATE} ."
VERSIONS, FILES = "/opt/zimbra/.zcsmgr-packages", "/opt/zimbra/.zcsmgr-files"
PACKAGES = "Zimbra's packages"


def finish(lab, active, line=UPDATE):
    for node in (active, 3 - active):
        lab.type(node, line)
    lab.assert_like_single_server(active)
    assert lab.problems() == {}


def record_as_setup_does(lab, node):
    lab.type(node, f"cd {SOURCE}/zcsmgr/admin && python3 -Bc 'from base.host import Host\n"
             "from verbs.zimbra_update.contents import Record; Record(Host(\"zcsmgr\")).save()'")
