# SPDX-License-Identifier: GPL-2.0-or-later
"""The released versions of zcsmgr, and upgrades from them."""

import os

import pytest

from support.lab.cluster import BUILD, SOURCE, run

# Commits and their wire protocols. The source comes from the project's history. The last one may have the
# protocol of this tree.
RELEASED = {"b76d892": 3, "e8e4092": 4, "b4627880": 5, "83fd60ce": 6, "86b21c00": 7, "3d24ee6d": 8,
            "d5126bd1": 9, "e9e14b45": 10}
# The released versions, by protocol.
VERSIONS = {3: "0.1.0", 4: "0.1.0", 5: "0.1.0", 6: "0.2.0", 7: "0.3.0", 8: "0.4.0", 9: "0.5.0", 10: "0.6.0"}


def unpack_release(commit, source):
    os.makedirs(source, exist_ok=True)
    # The clone may belong to another user than root, who runs this.
    archive = run(["git", "-c", "safe.directory=*", "-C", SOURCE, "archive", "--output",
                   source + ".tar", commit], check=False, timeout=60)
    if archive.returncode != 0:
        pytest.skip(f"needs commit {commit}; run git fetch --unshallow ({archive.stderr.strip()})")
    run(["tar", "-x", "-C", source, "-f", source + ".tar"], timeout=60)


@pytest.fixture(scope="module")
def released(commit):
    """Its programs."""
    folder = os.path.join(BUILD, f"released-{commit}")
    programs = ["zcsmgrd", "zcsmgr"]
    if not all(os.path.exists(os.path.join(folder, "bin", name)) for name in programs):
        source = os.path.join(folder, "source")
        unpack_release(commit, source)
        # Without optimisation, it builds in a fraction of the time.
        run(["cmake", "-G", "Ninja", "-S", source, "-B", folder, "-DZCSMGR_TESTS=OFF",
             "-DCMAKE_BUILD_TYPE=Debug", "-DCMAKE_C_FLAGS_DEBUG=-g0"], timeout=60)
        run(["cmake", "--build", folder, "--target", *programs], timeout=600)
    return os.path.join(folder, "bin")


@pytest.fixture
def cluster(lab, released):
    """Both nodes run the released version."""
    for node in lab.nodes:
        lab.replace_daemon(node, os.path.join(released, "zcsmgrd"))
        assert runs_daemon_from(lab, node, released)
    lab.wait_settled()
    return lab


def runs_daemon_from(lab, node, folder):
    """The status cannot tell two builds of one version apart."""
    return os.path.samefile(f"/proc/{lab.pids(node, 'zcsmgrd')[0]}/exe", os.path.join(folder, "zcsmgrd"))


def upgrade(lab, node):
    lab.replace_daemon(node, None)
    assert runs_daemon_from(lab, node, os.path.join(BUILD, "bin"))


PREVIOUS, CURRENT = list(VERSIONS.values())[-1], "0.7.0"
REMOVE_THE_LABS = """rm -r /usr/local/sbin/zcsmgr* /usr/local/libexec/zcsmgr \\
    /etc/systemd/system/{zcsmgr*.service,corosync*.service.d}"""
