# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures of docs/zimbra.md for patches and upgrades, run as printed there."""

import re

import pytest

from support.lab.cluster import run, write
from support.manual import manual
from support.manual.manual import steps
from support.zimbra.package_cluster import UPDATE, PackageCluster
from support.zimbra.release import Package
from support.zimbra.updates import assert_patched, database, mail  # noqa: F401

PATCH, UPGRADE, MONTH = "patches", "upgrading-zimbra", "a-month-in-one-move"
PACKAGES = "Zimbra's packages"
HOLD = manual.quoted("holding-the-packages", "apt-mark hold")


@pytest.fixture(scope="module")
def kind():
    return PackageCluster


@pytest.fixture(scope="module", autouse=True)
def installed(built):
    built.install()
    built.publisher.publish(Package("tool", "1"))
    for node in built.nodes:
        built.type(node, "apt-get update && apt-get install tool")


def follow(lab, commands):
    for node, line in commands:
        if line == "zcsmgr check":
            assert lab.problems() == {}
        else:
            lab.type(node, line)


def lose(lab, node):
    lab.crash(node)
    lab.confirm_loss(node)


def run_cron_job(lab, node):
    """As cron does: with the variables that precede the job in the crontab. Output would be mailed."""
    before, job = lab.type(node, "crontab -u zimbra -l").split("*/10 * * * * ")
    variables = dict(re.findall(r"^(\w+)=(.*)$", before, re.M))
    result = lab.exec(node, "setpriv", "--reuid=zimbra", "--regid=zimbra", "--init-groups", "env", "-i",
                      "PATH=/usr/bin:/bin", *(f"{name}={value}" for name, value in variables.items()),
                      variables["SHELL"], "-c", job.splitlines()[0], check=False)
    return result.stdout + result.stderr


def test_check_names_the_command_that_holds_the_packages(lab):
    assert lab.problems() == {}
    lab.type(2, "apt-mark unhold zimbra-patch")
    found = lab.problems()
    assert list(found) == [("braavos", PACKAGES)]
    assert re.match(r"1 of \d+ not held, such as zimbra-patch", found["braavos", PACKAGES])
    assert re.findall("`(.*)`", found["braavos", PACKAGES]) == [HOLD]
    lab.type(2, HOLD)
    assert lab.problems() == {}


def test_a_system_upgrade_leaves_zimbra_alone_and_the_procedure_patches_it(lab, mail):
    before, version = database(lab, 1), lab.publish_patch()
    for node in lab.nodes:
        lab.type(node, "apt update && apt upgrade && apt full-upgrade && apt autoremove")
        assert lab.type(node, "dpkg-query -Wf '${Version}' tool") == version
        assert database(lab, node) == before
    assert lab.type(2, "ls -A /opt/zimbra") == ""

    servers = lab.suite(1)
    follow(lab, steps(PATCH, 1, 1))
    found = lab.problems()
    assert list(found) == [(None, PACKAGES)], "held packages are compared"
    assert f"zimbra-patch ({int(version) - 1} on astapor, {version} on braavos)" in found[None, PACKAGES]
    follow(lab, steps(PATCH, 2, 2) * 2)
    assert lab.suite(1) == servers, "only the move causes downtime"
    follow(lab, steps(PATCH, 3))
    assert_patched(lab, version)


def test_a_rolling_update_leaves_the_replica_behind_until_the_advised_command(lab):
    """The first node also lacks /opt/zimbra.packages."""
    version = lab.publish_patch()
    lab.type(2, f"{UPDATE} && zcsmgr move zimbra braavos")
    lab.type(1, UPDATE)
    assert "the replicated disk and the active node differ" in lab.zcsmgr(1, "status", check=False).stdout
    advice, = re.findall("`(.*)`", lab.problems()["braavos", PACKAGES])
    lab.type(2, advice)
    assert "differ" not in lab.zcsmgr(1, "status", check=False).stdout
    lab.assert_like_single_server(2)
    assert_patched(lab, version)


def test_a_month_has_one_move(lab, mail):
    """Without the rehearsal, which test_snapshot.py has. A reboot is a power cycle of an idle node."""
    version, epoch = lab.publish_patch(), lab.service(1)["epoch"]
    for node, line in steps(MONTH):
        if line == "reboot":
            lab.crash(node)
            lab.bring_back(node)
        elif line != "zcsmgr rehearse":
            lab.type(node, line)
    assert len(steps(MONTH)) == 11 and lab.service(1)["epoch"] == epoch + 1
    assert [lab.type(node, "dpkg-query -Wf '${Version}' tool") for node in lab.nodes] == [version] * 2
    assert_patched(lab, version)


def test_an_upgrade_also_renews_the_standbys_crontab(lab, mail):
    version = lab.publish_release()
    follow(lab, steps(UPGRADE))
    assert "zimbra-update" not in lab.type(1, "cat /etc/hosts")
    assert run_cron_job(lab, 2) == "" and f"zmqueuelog {version}" in lab.type(2, "crontab -u zimbra -l")
    assert database(lab, 2)["zimbra-core"] == f"hold installed 10.{version}.0.GA.{lab.build}"
    assert_patched(lab, version)
    assert lab.type(2, "cat /opt/zimbra/jetty/webapps/service/version") == version


def test_an_interrupted_upgrade_is_not_finished_by_a_patch(lab):
    version = lab.publish_release()
    follow(lab, steps(UPGRADE, 1, 1))
    with lab.stuck(1, f"{UPDATE} ."):
        lab.crash(1)
    lab.bring_back(1)
    lab.until("astapor has the disk again", lambda: lab.facts(1)["addresses"])
    assert "directory of the installer" in lab.type(1, UPDATE, exit_code=1)
    assert "zimbra-update" not in lab.type(1, "cat /etc/hosts")
    follow(lab, steps(UPGRADE, 2))
    assert_patched(lab, version)


def test_cron_jobs_run_on_the_active_node_and_are_silent_on_the_standby(lab):
    assert run_cron_job(lab, 1) == "the job ran\n"
    assert run_cron_job(lab, 2) == ""
    lab.type(2, "crontab -u zimbra -l | grep -v ^BASH_ENV= | crontab -u zimbra -")
    assert "No such file or directory" in run_cron_job(lab, 2)
    follow(lab, manual.commands(manual.section("cron-and-logrotate")))
    assert run_cron_job(lab, 2) == ""


def test_the_active_node_is_lost_during_a_patch_and_its_peer_finishes_it(lab, mail):
    version = lab.publish_patch()
    lab.type(2, UPDATE)
    with lab.stuck(1):
        lose(lab, 1)
    assert "WHY_UNTIL" in lab.why(2) and not lab.facts(2)["mail"]
    lab.type(2, UPDATE)
    assert lab.type(2, "cat /opt/zimbra/lib/patch-level") == version
    mail.flows()

    lab.bring_back(1)
    assert any("is unfinished" in one["text"] for one in lab.findings() if one.get("node") == "astapor")
    lab.type(1, UPDATE)
    assert_patched(lab, version)


def test_the_service_fails_over_while_the_standby_is_patched(lab, mail):
    version = lab.publish_patch()
    with lab.stuck(2) as update:
        lose(lab, 1)
        lab.wait_active(2)
        lab.exec(2, "rm", "/run/lab/postinst-hang")
        assert update.wait(120) == 0, update.stdout.read()
    assert lab.type(2, "cat /opt/zimbra/lib/patch-level") == str(int(version) - 1)
    lab.bring_back(1)
    for node in lab.nodes:
        lab.type(node, UPDATE)
    assert_patched(lab, version)


def test_a_script_that_needs_a_running_zimbra_is_finished_on_the_active_node(lab):
    version = lab.publish_patch()
    lab.put(2, "/run/lab/postinst-needs-zimbra", "")
    lab.type(2, UPDATE, exit_code=2)
    lab.type(1, UPDATE)
    found = lab.problems()
    assert list(found) == [("braavos", PACKAGES)]
    assert "zimbra-patch is unfinished" in found["braavos", PACKAGES]
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    lab.type(2, f"{UPDATE} && rm /run/lab/postinst-needs-zimbra")
    assert_patched(lab, version)


@pytest.fixture
def status_file(lab):
    """Replaces dpkg's database on braavos for one test."""
    saved = lab.type(2, "cat /var/lib/dpkg/status")
    yield lambda text: lab.put(2, "/var/lib/dpkg/status", text)
    lab.put(2, "/var/lib/dpkg/status", saved)


def test_a_damaged_database_is_reported_and_not_compared(lab, status_file):
    status_file("damaged\n")
    found = lab.problems()
    assert list(found) == [("braavos", PACKAGES)]
    assert found["braavos", PACKAGES].startswith("not checked or compared")


def test_an_rpm_is_held_by_a_version_lock_of_the_installed_version(lab, status_file, tmp_path):
    write(f"{tmp_path}/spec", "Name: zimbra-core\nVersion: 10.1.0\nRelease: 1.el9\nSummary: a dummy\n"
          "License: none\nBuildArch: noarch\n%description\n%files\n")
    run(["rpmbuild", "-bb", "-D", f"_topdir {tmp_path}", "-D", f"_dbpath {tmp_path}/db",
         "-D", f"_rpmdir {lab.path('release')}", f"{tmp_path}/spec"])
    status_file("")
    lab.type(2, "rpm -i noarch/*.rpm && mkdir -p /etc/dnf/plugins")
    locks = "/etc/dnf/plugins/versionlock.list"
    lab.put(2, locks, "# zimbra-core-0:10.1.0-1.el9.*\nzimbra-core-0:10.1.1-1.el9.*\n")
    found = lab.problems()
    assert manual.quoted("holding-the-packages", "dnf versionlock add") in found["braavos", PACKAGES]
    assert "10.1.0-1.el9 on braavos" in found[None, PACKAGES]
    lab.put(2, locks, "\r\n# a comment\r\nzimbra-core-0:10.1.0-1.el9.*")
    assert list(lab.problems()) == [(None, PACKAGES)]
    lab.type(2, "rpm -e zimbra-core")
