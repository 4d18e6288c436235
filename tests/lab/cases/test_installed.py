# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr as users install it, on nodes with systemd: from the packages, and from a git URL. Nothing of the
build directory runs there but the lab's stand-ins."""

import contextlib
import os
import shutil

import pytest

from support.lab.cluster import BASE, BUILD, SOURCE, run
from support.lab.releases import CURRENT, PREVIOUS, RELEASED, REMOVE_THE_LABS, VERSIONS, unpack_release
from support.lab.stage import audited
from support.lab.systemd_cluster import MAIL, UNITS, SystemdCluster, is_debian_12
from support.lab.undisturbed import assert_undisturbed, gather, invocations
from support.lab.users import Users

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, which the examples are for")

WORK = os.path.join(BUILD, "installed")  # the nodes see it, read-only
BUILD_S = 900
# Not a release with the version of this tree: rpm would refuse the upgrade, and --version would not show it.
PREVIOUS_COMMIT = [commit for commit, protocol in RELEASED.items() if VERSIONS[protocol] == PREVIOUS][-1]
# DRBD's tools are stand-ins here, and rpm does not know what dpkg has installed.
INSTALL = {"deb": "dpkg --ignore-depends=drbd-utils --install {}/zcsmgr_*.deb",
           "rpm": "rpm --force-debian --nodeps --upgrade {}/zcsmgr-[0-9]*.rpm"}


class InstalledCluster(SystemdCluster):
    sbin = installation = ""

    def search_path(self):
        return super().search_path().replace(f"{BUILD}/bin:", "")

    def drbd_res(self, resource):
        return super().drbd_res(resource).replace(f"{BUILD}/bin", self.sbin)

    def _enable_zcsmgr(self):
        for node in self.nodes:
            self.shell(node, f"{REMOVE_THE_LABS}\n{self.installation}")
        super()._enable_zcsmgr()

    def running_version(self, node):
        program = "/proc/$(systemctl show --value -p MainPID zcsmgr)/exe"
        assert self.shell(node, f"readlink {program}") == f"{self.sbin}/zcsmgrd\n"
        return self.shell(node, f"{program} --version").split()[1]


def build(script):
    run(["bash", "-ec", script], cwd=WORK, timeout=BUILD_S)


@pytest.fixture(scope="module", autouse=True)
def work():
    shutil.rmtree(WORK, ignore_errors=True)
    os.mkdir(WORK)
    yield
    shutil.rmtree(WORK)


@pytest.fixture(scope="module")
def previous_source():
    unpack_release(PREVIOUS_COMMIT, f"{WORK}/old-source")
    return f"{WORK}/old-source"


@contextlib.contextmanager
def installed(sbin, installation):
    """A pair that serves its users on node 1."""
    lab = InstalledCluster(f"{BASE}-{os.getpid()}")
    lab.sbin, lab.installation = sbin, installation
    try:
        lab.up()
        lab.wait_settled()
        users = Users(lab)
        gather(lab, 1)
        users.use_both()
        lab.mark()
        with audited(lab):
            yield lab, users
    finally:
        lab.down()


def assert_fails_over(lab, users):
    assert [lab.running_version(node) for node in lab.nodes] == [CURRENT, CURRENT]
    lab.crash(1)
    for service in lab.services:
        lab.wait_active(2, service, 120)
    # Dovecot would wait two minutes for its stale lock; see docs/examples.md.
    lab.exec(2, "find", MAIL.directory, "-name", "dovecot-uidlist.lock", "-delete")
    users.use_both()  # also finds all that was acknowledged before


@pytest.mark.parametrize("form", INSTALL)
def test_the_previous_package_is_upgraded_under_the_services_and_fails_over(previous_source, form):
    def configuration():
        return [lab.shell(node, "stat -c '%a %U' /etc/zcsmgr/*; cat /etc/zcsmgr/zcsmgr.conf\n"
                          "systemctl is-enabled zcsmgr") for node in lab.nodes]

    previous_packages = f"{WORK}/old"
    for source, output in (previous_source, previous_packages), (SOURCE, WORK):
        run([f"{source}/packaging/build", f"--{form}", "--output", output], timeout=BUILD_S)
    with installed("/usr/sbin", INSTALL[form].format(previous_packages)) as (lab, users):
        before = configuration(), invocations(lab, 1, *UNITS)
        for node in 2, 1:
            assert lab.running_version(node) == PREVIOUS
            lab.shell(node, INSTALL[form].format(WORK))
            lab.wait_back(node)
            users.use_both()
        assert (configuration(), invocations(lab, 1, *UNITS)) == before
        assert_undisturbed(lab, 1)
        assert_fails_over(lab, users)


def test_an_installation_from_a_git_url_fails_over():
    if not os.path.exists(f"{SOURCE}/.git"):
        pytest.skip("needs a git clone")
    build(f"""git config --file trusting safe.directory '*'
        GIT_CONFIG_GLOBAL=$PWD/trusting git clone --depth 1 'file://{SOURCE}' clone
        (cd clone; cmake -B build; cmake --build build -j "$(nproc)"; DESTDIR=../root cmake --install build)
        rm -r clone""")
    with installed("/usr/local/sbin", f"cp -a {WORK}/root/. /; groupadd -rf zcsadm; groupadd -rf zcsview\n"
                   "systemctl daemon-reload") as (lab, users):
        assert_fails_over(lab, users)
