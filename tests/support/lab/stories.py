# SPDX-License-Identifier: GPL-2.0-or-later
"""The failures of tests/scenarios that are played with DRBD 8.4 and with DRBD 9."""

from support.lab.watched import NAMES


def the_passive_loses_one_cable_after_the_other(lab, mail, active, passive):
    before = lab.suite(active)
    lab.unplug(passive, "lan")
    mail.flows()
    lab.plug(passive)
    lab.unplug(passive, "disk")
    lab.wait_disk(passive, "Outdated")
    mail.flows()
    # The kernel asked, and the other copy had been marked by then.
    assert [record["number"] for record in lab.news(active, "FENCE_PEER_ANSWERED")] in ([4], [4, 4])
    assert lab.news(passive, "OUTDATING")
    # A copy that lacks mail is not taken, not even on the operator's order.
    assert not lab.service(active)["nodes"][passive - 1]["current"]
    assert lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1], check=False).returncode == 1
    lab.plug(passive)
    lab.wait_sync()
    assert not lab.news(active, "FENCING")
    assert lab.suite(active) == before
    lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1])
    mail.flows()


ANSWER_S = 20  # after which the kernel's handler gives up


def answers(lab, node):
    return [record["number"] for record in lab.news(node, "FENCE_PEER_ANSWERED")]


def first(lab, node, code):
    return lab.news(node, code)[0]["time"]


def the_active_loses_its_power_in_a_burst_of_mail(lab, burst, active, passive):
    lab.crash(active)
    burst.calm()
    lab.wait_active(passive)
    burst.flows()
    codes = [record["code"] for record in lab.news(passive)]  # in order: their times may be equal
    assert codes.index("FENCED") < codes.index("ACQUIRED")
    # The kernel asks before it promotes, and need not wait for the answer.
    assert answers(lab, passive) == [7]
    assert first(lab, passive, "FENCE_PEER_ANSWERED") - first(lab, passive, "ACQUIRED") < ANSWER_S / 2
    lab.until("the power switch has switched it on again", lambda: lab.is_on(active))
    lab.wait_back(active)
    assert lab.service(active)["holder"] == NAMES[passive - 1]
    assert not lab.facts(active)["primary"]


# On whom, the command, its exit code; then what that node says of its link, the roles, the disks.
STORY = """
a primary     0  Connected   Primary/Secondary    UpToDate/UpToDate
b primary    11  Connected   Secondary/Primary    UpToDate/UpToDate
b secondary   0  Connected   Secondary/Primary    UpToDate/UpToDate
a secondary   0  Connected   Secondary/Secondary  UpToDate/UpToDate
b detach      0  Connected   Secondary/Secondary  Diskless/UpToDate
b primary     0  Connected   Primary/Secondary    Diskless/UpToDate
a primary    11  Connected   Secondary/Primary    UpToDate/Diskless
b secondary   0  Connected   Secondary/Secondary  Diskless/UpToDate
b attach      0  Connected   Secondary/Secondary  UpToDate/UpToDate
b disconnect  0  StandAlone  Secondary/Unknown    UpToDate/DUnknown
b outdate     0  StandAlone  Secondary/Unknown    Outdated/DUnknown
b mark        0  StandAlone  Secondary/Unknown    Outdated/DUnknown
b primary    17  StandAlone  Secondary/Unknown    Outdated/DUnknown
b connect     0  Connected   Secondary/Secondary  UpToDate/UpToDate
"""
# What DRBD 9 answers otherwise: its drbdadm cannot outdate, so zcsmgr calls drbdsetup ("mark").
STORY_9 = {"b outdate": "20 StandAlone Secondary/Unknown UpToDate/DUnknown"}


def expected(line, nine):
    who, command, *answer = line.split()
    if nine:
        answer = STORY_9.get(f"{who} {command}", " ".join(answer)).split()
        answer[2] = answer[2].split("/")[0]  # it names its own role only
    return int(answer[0]), answer[1:]


def run(lab, node, command):
    arguments = ["drbdsetup", "outdate", "0"] if command == "mark" else \
        ["drbdadm", command, "optzimbra"]
    return lab.exec(node, *arguments, check=False)


def state(lab, node):
    return [lab.exec(node, "drbdadm", verb, "optzimbra").stdout.strip()
            for verb in ("cstate", "role", "dstate")]


def the_kernel_and_its_stand_in_answer_alike(lab, active):
    lab.zcsmgr(active, "stop", "zimbra")
    lab.zcsmgr(1, "maintenance", "on", "zimbra")
    nine = lab.exec(active, "cat", "/sys/module/drbd/version").stdout.startswith("9.")
    for line in STORY.strip().splitlines():
        code, after = expected(line, nine)
        node = "ab".index(line[0]) + 1
        done = run(lab, node, line.split()[1])
        assert done.returncode == code, f"{line}\n{done.stderr}"
        lab.until(line, lambda n=node, a=after: state(lab, n) == a, 10)
