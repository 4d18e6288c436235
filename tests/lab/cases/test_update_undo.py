# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update --undo`. The tests follow each other on one pair; each ends with a good update."""

import json
import re

import pytest

from support.lab.by_hand import ssh_to
from support.zimbra.package_cluster import PROGRAMS, UPDATE
from support.zimbra.release import Package
from support.zimbra.updates import PACKAGES, UPGRADE, finish, installed, kind, mail  # noqa: F401

UNDO = f"{UPDATE} --undo"
HOME, COPIES = "/opt/zimbra", "/opt/zimbra/.zcsmgr-undo"
MTA = f"{HOME}/libexec/zmmtactl"
BREAK_START = f"[ ! -e {MTA} ] || {{ rm {MTA}; printf '#!/bin/sh\\nexit 1\\n' >{MTA}; chmod 755 {MTA}; }}\n"


def patch(lab, script="", files=None):
    """On both nodes, without a restart. The script and the files are those of a second patch package."""
    version = str(lab.version + 1)
    lab.publish_patch(Package("zimbra-mta-patch", version, files or {}, scripts={"postinst": script + ":\n"}))
    for node in (2, 1):
        lab.type(node, f"{UPDATE} --package zimbra-mta-patch")
    return version


def next_patch_installs(lab):
    lab.publish_patch(Package("zimbra-mta-patch", str(lab.version + 1)))
    finish(lab, lab.wait_holder())


def without_yes(line):
    return line.replace("zimbra-update", "zimbra-''update")


def refusal(lab, node, line=UNDO):
    """The JSON answer. The servers must be the same afterwards."""
    servers = lab.suite(1)
    answer = json.loads(lab.type(node, f"{line} --json 2>/dev/null", 1))
    assert lab.suite(1) == servers and not lab.service(1)["until"]
    return answer


def words(text):
    return " ".join(text.split())


def test_there_is_nothing_to_undo_before_the_first_update(lab):
    assert "No new patch" in lab.type(1, UPDATE)
    assert refusal(lab, 1)["code"] == "NOTHING_TO_UNDO"
    lab.type(1, f"{UNDO} .", 3)


def test_a_patch_after_which_zimbra_starts_on_no_node_is_undone(lab, mail):
    before = lab.type(1, PROGRAMS)
    version = patch(lab, "[ ! -e /opt/zimbra/bin/zmcontrol ] || " + f"{{ {BREAK_START}}}\n")
    mail.flows()
    lab.type(1, "zcsmgr move --force zimbra braavos", 2)
    lab.until("a node is banned", lambda: any(one["barred"] for one in lab.service(1)["nodes"]), 90)
    lab.type(2, without_yes(UNDO), 1)
    output = lab.type(2, UNDO)
    assert f"zimbra-patch: {version}" in output and "healthy on braavos" in words(output)
    assert lab.type(2, PROGRAMS) == before
    mail.flows()

    found = lab.problems()
    assert list(found) == [("braavos", PACKAGES)]
    assert "was undone" in found["braavos", PACKAGES] and "zimbra-update" not in found["braavos", PACKAGES]
    servers = lab.suite(2)
    assert "already undone" in lab.type(2, UNDO)
    assert "no newer patch" in lab.type(2, UPDATE, 1)
    assert lab.suite(2) == servers and lab.type(2, PROGRAMS) == before
    next_patch_installs(lab)


def test_the_standby_shows_the_plan_and_the_active_node_restarts_once(lab, mail):
    """Neither a repetition nor a run without a new patch replaces the copy."""
    before, epoch = lab.type(1, PROGRAMS), lab.service(1)["epoch"]
    patch(lab)
    lab.type(1, UPDATE)
    assert lab.type(1, f"find {COPIES} -name 'unchanged-*'") == "", "the copy has only what was changed"
    servers, line = lab.suite(1), f"PATH={lab.path('by-hand')}:$PATH {UNDO}"
    with ssh_to(lab, 1):
        for node in lab.nodes:
            assert "zimbra-openssl" in lab.type(node, without_yes(line), 1)
            assert refusal(lab, node, without_yes(line))["code"] == "NOT_CONFIRMED"
        lab.mark()
        assert "healthy on astapor" in words(lab.type(2, line))
    assert lab.type(1, PROGRAMS) == before and lab.suite(1) != servers
    assert len(lab.news(1, "STARTED")) == 1 and lab.service(1)["epoch"] == epoch

    option, = re.findall(r"--package \S+", refusal(lab, 1, UPDATE)["text"])
    finish(lab, 1, f"{UPDATE} {option}")


def test_later_changes_and_data_among_the_programs_stay(lab):
    blob, work = f"{HOME}/lib/mail/0/7/msg/0", f"{HOME}/jetty/work"
    lab.type(1, f"mkdir -p {blob} {work}; cd {HOME}/conf; "
             f"echo old | tee {blob}/1.msg nginx.crt own a.in b.in")
    patch(lab, f"cd {HOME}; [ -e conf/own ] || exit 0\n"
          f"echo patch | tee conf/nginx.crt conf/a.in conf/b.in {blob}/2.msg {work}/page\n"
          "echo '<!-- patch -->' >>conf/localconfig.xml; chmod 600 conf/own\n")
    assert lab.type(1, f"find {COPIES} -name msg -o -name '*.crt' -o -name work") == ""
    lab.type(1, f"cd {HOME}/conf; echo later | tee nginx.crt b.in new; "
             "echo '<!-- later -->' >>localconfig.xml")
    plan = words(lab.type(1, UNDO))
    assert "stay, because they may have been changed since: conf/localconfig.xml." in plan
    assert "will have them: conf/b.in." in plan
    assert lab.type(1, f"cd {HOME}/conf; cat nginx.crt new a.in b.in {COPIES}/replaced/*/conf/b.in {blob}/* "
                    f"{work}/page; stat -c %a own; tail -1 localconfig.xml").split() == [
        "later", "later", "old", "old", "later", "old", "patch", "patch", "644", "<!--", "later", "-->"]
    lab.type(1, f"cd {HOME}; rm -r lib/mail {work} conf/{{nginx.crt,own,new,a.in,b.in}}")
    next_patch_installs(lab)


def test_a_setting_that_only_the_patch_has_changed_goes_back(lab):
    settings = lab.type(1, f"cat {HOME}/conf/localconfig.xml")
    patch(lab, f"[ ! -e {HOME}/bin/zmcontrol ] || echo '<!-- bad -->' >>{HOME}/conf/localconfig.xml\n")
    lab.type(1, UNDO)
    assert lab.type(1, f"cat {HOME}/conf/localconfig.xml") == settings
    next_patch_installs(lab)


@pytest.mark.parametrize("finisher", (1, 2))
def test_an_update_that_was_interrupted_twice_is_undone(lab, mail, finisher):
    before = lab.type(1, PROGRAMS)
    lab.publish_patch()
    lab.type(2, UPDATE)
    with lab.stuck(1):
        lab.crash(1)
    lab.bring_back(1)
    lab.until("astapor has the disk again", lambda: lab.facts(1)["addresses"])
    lab.mark()
    with lab.stuck(1):
        lab.crash(1)
    if finisher == 1:
        lab.bring_back(1)
    else:
        lab.confirm_loss(1)
    lab.type(finisher, UNDO)
    assert lab.type(finisher, PROGRAMS) == before
    mail.flows()
    if finisher == 2:
        lab.bring_back(1)
    assert "no newer patch" in lab.type(finisher, UPDATE, 1)
    next_patch_installs(lab)


def test_nothing_starts_after_a_power_cut_in_the_undo_and_a_repetition_finishes_it(lab, mail):
    """A wrapper of runuser holds the undo after its last rename, and the test takes two renames back."""
    before = lab.type(1, PROGRAMS)
    patch(lab)
    hang = "while [ -e /run/lab/sync-hang ]; do touch /run/lab/sync-hangs; sleep 0.1; done"
    lab.type(1, "mkdir /run/lab/bin")
    lab.put(1, "/run/lab/bin/runuser", f'#!/bin/sh\n[ "$6" = timeout ] || {hang}\nexec /sbin/runuser "$@"\n')
    with lab.stuck(1, f"chmod +x /run/lab/bin/runuser; PATH=/run/lab/bin:$PATH {UNDO}", "sync"):
        lab.type(1, f"cd {HOME}; for name in bin/zmcontrol lib/patch-level; do "
                 f"mv $name {COPIES}/last/tree/$name; done; sync -f .")
        lab.crash(1)
    lab.confirm_loss(1)
    assert "WHY_UNTIL" in lab.why(2) and not lab.facts(2)["mail"]
    assert "Finish it with `zcsmgr zimbra-update --undo`" in lab.type(2, UPDATE, 1)
    assert "Continuing" in lab.type(2, UNDO)
    assert lab.type(2, PROGRAMS) == before
    mail.flows()
    lab.bring_back(1)
    next_patch_installs(lab)


@pytest.mark.parametrize("script, named", [
    ("sed -i s/118/119/ db/versions-init.sql", "db.version from 118 to 119"),
    ("echo 10.11.6-MariaDB >db/data/mysql_upgrade_info", "from 10.1 to 10.11"),
    ("mkdir -p data/ldap/mdb.prev", "reloads of LDAP")])
def test_converted_data_is_a_refusal(lab, script, named):
    lab.type(1, f"cd {HOME}; mkdir -p db/data; printf 10.1.25-MariaDB >db/data/mysql_upgrade_info; "
             "echo \"('db.version', '118', 'db schema version'),\" >db/versions-init.sql")
    patch(lab, f"cd {HOME}; [ ! -e db ] || {script}\n")
    answer = refusal(lab, 1)
    assert answer["code"] == "DATA_CONVERTED" and named in answer["text"] and "backup.md" in answer["text"]


def test_a_lack_of_space_is_said_before_anything_changes(lab):
    before = lab.type(1, PROGRAMS)
    lab.publish_patch(Package("zimbra-mta-patch", str(lab.version + 1)))
    lab.type(1, f"fallocate -l $(($(df -B1 --output=avail {HOME} | tail -1) / 2)) {HOME}/lib/large")
    assert refusal(lab, 1, UPDATE)["code"] == "NO_SPACE"
    assert lab.type(1, f"rm {HOME}/lib/large; {PROGRAMS}") == before
    finish(lab, 1)


def test_an_upgrade_is_undone_and_the_next_release_installs(lab, mail):
    before = lab.type(1, PROGRAMS)
    lab.publish_release()
    for node in (2, 1):
        lab.type(node, UPGRADE)
    mail.flows()
    assert "zimbra-core" in lab.type(1, UNDO)
    assert lab.type(1, PROGRAMS) == before
    assert "was undone" in lab.problems()["astapor", PACKAGES]
    lab.publish_release()
    finish(lab, 1, UPGRADE)
