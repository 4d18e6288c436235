# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update` with an installer that gives up, with records of 0.4.0, and with planted links."""

import json
import re
import shlex

import pytest

from support.lab.stage import own_cluster
from support.lab.watched import NAMES
from support.zimbra.description import FACTS
from support.zimbra.package_cluster import UPDATE
from support.zimbra.release import Package
from support.zimbra.updates import (FILES, PACKAGES, UPGRADE, VERSIONS, finish, installed, kind,  # noqa: F401
                                    record_as_setup_does)

TO_BRAAVOS = "zcsmgr move --force zimbra braavos"


def answering(answers, line=UPGRADE):
    return f"{line} < <(printf '%s\\n' {answers})"


def fails_harmlessly(lab, line, exit_code=2):
    record, servers = lab.type(1, f"cat {VERSIONS}"), lab.suite(1)
    output = lab.type(1, line, exit_code)
    assert not lab.service(1)["until"], "failover is off"
    assert lab.type(1, f"cat {VERSIONS}") == record and lab.suite(1) == servers
    return output


def test_a_repository_that_fails_leaves_failover_on(lab):
    repository = lab.path("repository")
    lab.type(1, f"mv {repository} {repository}.away")
    try:
        assert "failover stays on" in fails_harmlessly(lab, UPDATE)
    finally:
        lab.type(1, f"mv {repository}.away {repository}")
    assert "No new patch" in lab.type(1, UPDATE)


def test_an_installer_that_gives_up_is_no_success_and_leaves_failover_on(lab):
    lab.publish_release()
    assert "has installed nothing" in lab.type(2, f"{UPGRADE} </dev/null", 2)
    for line in (f"{UPGRADE} </dev/null", f"{UPGRADE} -- --unknown",
                 f"touch /run/lab/database-damaged; {UPGRADE}"):
        assert "has installed nothing" in fails_harmlessly(lab, line)
    lab.type(1, "rm /run/lab/database-damaged")
    assert lab.problems() == {}
    assert "database integrity?: no" in lab.type(2, answering("y '' '' y"))
    lab.type(1, answering("y '' '' '' y"))
    lab.assert_like_single_server(1)


def test_ctrl_c_at_the_installers_question_leaves_failover_on(lab):
    script = f"""set -m; mkfifo /run/answers
        env --default-signal=INT {UPGRADE} <>/run/answers >/run/asked 2>&1 &
        timeout 60 sh -c 'until grep -qs agreement /run/asked; do sleep 0.1; done'
        kill -INT -$!; wait $!"""
    fails_harmlessly(lab, f"bash -c {shlex.quote(script)}")
    assert lab.problems() == {}


def test_the_installer_never_offers_to_delete_mail(lab):
    assert "Delete users" not in fails_harmlessly(lab, answering("y n y n n n y n y"))
    for arguments in (". -- -u", ". -- -s", ". -- /root/defaults", "-- --force-upgrade"):
        fails_harmlessly(lab, f"{UPDATE} {arguments}", 3)


def test_options_reach_the_installer_and_the_module_that_it_removes_leaves_the_replica(lab):
    """The manual's hold has also held zimbra-drive, which was not installed."""
    lab.type(1, f"{lab.HOLD} 'zimbra-*'; {UPDATE} --package zimbra-drive && {TO_BRAAVOS}")
    lab.type(2, f"{UPDATE} && test -e /opt/zimbra/lib/ext/drive/drive.jar")
    lab.type(2, re.findall("`(.*)`", lab.problems()["braavos", PACKAGES])[0])
    lab.type(2, "zcsmgr move zimbra astapor")
    lab.publish_release()
    assert "NG Modules" in fails_harmlessly(lab, UPGRADE)
    lab.type(2, f"{UPGRADE} -- --skip-ng-check && {TO_BRAAVOS}")
    finish(lab, 2, f"{UPGRADE} -- --skip-ng-check")


def test_failover_is_not_ready_until_the_standbys_installer_has_finished(lab):
    lab.publish_release(same_build=True)
    with lab.stuck(2, UPGRADE, "purge"):
        assert "failover may fail" in lab.zcsmgr(1, "status", check=False).stdout
        lab.type(1, "zcsmgr move zimbra braavos", 1)
        if lab.KIND == "rpm":
            assert lab.problems()["braavos", PACKAGES].startswith("not checked"), "rpm is not queried"
        lab.crash(2)
    lab.bring_back(2)
    assert "directory of the installer" in lab.type(2, UPDATE, 1)
    advice, = re.findall("`(.*)`", lab.problems()["braavos", "zimbra/zimbra"])
    finish(lab, 1, advice.replace("INSTALLER", "."))


def test_a_node_with_older_packages_does_not_downgrade_the_replica(lab):
    lab.type(2, "cp -a . /srv/older")
    lab.publish_release()
    lab.type(1, f"{UPGRADE} && {TO_BRAAVOS}")
    assert "has the newer Zimbra" in lab.type(2, f"{UPDATE} /srv/older", 1)
    assert "directory of the installer" in lab.type(2, UPDATE, 1)
    assert not lab.service(2)["until"]
    finish(lab, 2, UPGRADE)


@pytest.mark.parametrize("record", ["none", "true", "false", "damaged"])
def test_a_replica_of_0_4_0_gets_its_record_although_the_database_is_newer(lab, record):
    """A restored backup is in the same state. A backup on the standby lists that node's packages."""
    versions, version = json.loads(lab.type(1, f"cat {VERSIONS}")), lab.publish_patch()
    lab.type(2, f"{UPDATE} && {TO_BRAAVOS} && rm -f {VERSIONS} {FILES}")
    assert "no verified record" in lab.problems()["braavos", PACKAGES]
    if record == "false":
        versions["zimbra-openssl"] = re.sub(r"^\d+", version, versions["zimbra-openssl"])
    if record != "none":
        lab.put(2, VERSIONS, "[1" if record == "damaged" else json.dumps(versions))
    record_as_setup_does(lab, 2)
    assert "differ" in lab.problems()["braavos", PACKAGES]
    finish(lab, 2)
    written = json.loads(lab.type(2, f"cat {VERSIONS}"))
    assert all(name.startswith("zimbra-") and value[0].isdigit() for name, value in written.items())


def test_a_release_that_0_4_0_has_only_recorded_needs_the_installer(lab):
    version = lab.publish_release()
    lab.type(2, f"{UPGRADE} && {TO_BRAAVOS} && rm {FILES}")
    lab.type(2, rf"sed -Ei 's/10\.[0-9]+(.0.GA.)[0-9]+/10.{version}\1{lab.build}/' {VERSIONS}")
    assert "directory of the installer" in lab.type(2, UPDATE, 1)
    advice, = re.findall("`(.*)`", lab.problems()["braavos", PACKAGES])
    finish(lab, 2, advice.replace("INSTALLER", "."))


def test_leftovers_that_no_list_has_are_deleted_but_not_the_administrators_jar(lab, active):
    jars = "/opt/zimbra/lib/jars"
    lab.type(active, f"cd {jars}; touch -d yesterday spring-core-5.3.18.jar own-1.0.jar unchanged-2.0.jar "
             "unchanged-1.0.jar.dpkg-new 'unchanged-1.0.jar;65f1a2b3'")
    lab.type(active, f"{UPDATE} && rm {jars}/own-1.0.jar {jars}/unchanged-2.0.jar")
    lab.assert_like_single_server(active)


def test_deleting_follows_no_link_and_spares_mail_and_configuration(lab):
    names = ("extra/linked/marker", "extra/old", "extra/generated", "conf/extra", "store/extra")
    lab.publisher.publish(Package("zimbra-extra", "1", {f"/opt/zimbra/{name}": "" for name in names}))
    finish(lab, 1, f"{UPDATE} --package zimbra-extra")
    script = "mkdir -p /opt/zimbra/extra; echo >/opt/zimbra/extra/generated\n"
    lab.publisher.publish(Package("zimbra-extra", "2", scripts={"postinst": script}))
    lab.type(2, f"{UPDATE} && {TO_BRAAVOS}")
    lab.type(2, "echo intact >/etc/marker; touch -d yesterday /etc/marker; cd /opt/zimbra; "
             f"rm -r extra/linked; ln -s /etc extra/linked; ln -s /etc/marker {VERSIONS}.new; "
             "ln -sf /etc/marker conf/localconfig.xml")
    finish(lab, 2)
    assert lab.type(2, "cat /etc/marker; stat -c %U /etc/marker").split() == ["intact", "root"]
    lab.type(2, "cd /opt/zimbra; ls conf/extra store/extra extra/generated && test ! -e extra/old && "
             "grep '<key ' conf/localconfig.xml")


def test_a_further_package_survives_the_purge_of_a_former_standby(lab, active):
    lab.publisher.publish(Package("zimbra-further", "1", {"/opt/zimbra/further": ""}))
    finish(lab, active, f"{UPDATE} --package zimbra-further")
    lab.publish_release()
    lab.type(3 - active, f"{UPGRADE} && zcsmgr move --force zimbra {NAMES[2 - active]}")
    finish(lab, 3 - active, UPGRADE)
    lab.type(3 - active, "test -e /opt/zimbra/further")


@own_cluster("next-os-release")
def test_the_build_for_another_os_release_replaces_all_packages(lab, active):
    """The OS upgrade has left the old packages on both nodes."""
    for release in (12, 13):
        lab.publisher.platform = f"DEBIAN{release}_64"
        lab.publisher.publish(Package("perl", str(release)))
        lab.publish_release()
        for node in (3 - active, active):
            lab.exec(node, "rm", "/etc/os-release")  # a link into /usr
            lab.put(node, "/etc/os-release", f"ID=debian\nVERSION_ID={release}\n")
            assert ("Removing existing packages" in lab.type(node, UPGRADE)) == (release == 13)
    assert lab.type(active, f"cat {FACTS['PERL_MODULE']}") == "DEBIAN13_64\n"
    assert lab.problems() == {} and lab.facts(active)["mail"]
