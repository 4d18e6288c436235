# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsim --lucks, --lonely, --focused, and the campaigns of tests/sim/campaign."""
import os
import pathlib
import re
import signal
import subprocess
import time

from support.cli.command import BUILD, DEADLINE_S

CAMPAIGN = pathlib.Path(__file__).parents[1] / "sim" / "campaign"


def play(tmp_path, story, *options):
    file = tmp_path / "x.scn"
    file.write_text(story)
    return subprocess.run([BUILD / "bin" / "zcsim", "--scenario", file, *options],
                          capture_output=True, text=True, timeout=DEADLINE_S, check=False)


def test_lucks_name_the_seeds_with_which_a_story_does_not_come(tmp_path):
    story = "boot all\nat 22500ms expect active mail\n"
    alone = {seed for seed in range(1, 9) if play(tmp_path, f"seed {seed}\n{story}").returncode}
    assert 0 < len(alone) < 8, "the result no longer depends on the seed"
    shown = play(tmp_path, story, "--lucks", "8")
    assert shown.returncode == 1
    failed = re.findall(r"seed (\d+): line 2: expectation not met", shown.stdout)
    assert {int(seed) for seed in failed} == alone
    assert f"not as expected with {len(alone)} of 8 seeds" in shown.stdout
    assert play(tmp_path, "boot all\nuntil 60s active mail\n", "--lucks", "8").returncode == 0


def test_a_service_is_back_unless_only_an_operator_could_help(tmp_path):
    boot, crash, back = "boot all\nuntil 60s active mail 1\n", "crash 1\n", "until 2m back mail\n"
    assert play(tmp_path, boot + crash + back + "expect not active mail\n").returncode == 0
    assert play(tmp_path, "fencing all\n" + boot + crash + back + "expect active mail 2\n"
                ).returncode == 0
    assert play(tmp_path, boot + "stop mail\nrun 10s\n" + back).returncode == 1


def test_after_all_faults_services_come_back_without_an_operator():
    shown = subprocess.run([BUILD / "bin" / "zcsim", "--lonely", "--seeds", "1..100", "--mode",
                            "two_node"], capture_output=True, text=True, timeout=120, check=False)
    assert shown.returncode == 0, shown.stdout
    dead, up = map(int, re.search(r"(\d+) end with a dead node, (\d+) of them", shown.stdout).groups())
    counts = {name: int(count) for count, name in re.findall(r"(\d+) excused: (.*)", shown.stdout)}
    assert 0 < dead < 100 and dead - up <= sum(counts.values())
    # Four clusters of ten have no fence agents.
    assert up > counts["no-proof"] > 0


def test_a_service_that_is_frozen_is_not_back(tmp_path):
    story = ("fencing all\nboot all\nuntil 60s active mail 1\nrun 20s\nfreeze 2\nrun 1s\n"
             "expect active mail 1\nexpect back mail\n")
    assert "line 8: expectation not met" in play(tmp_path, story).stdout


def test_repair_leaves_a_fenced_node_to_zcsmgr(tmp_path):
    story = ("fencing all\nboot all\nuntil 60s active mail 1\nfreeze 2\nuntil 60s not power 2\n"
             "{}\nexpect not power 2\nuntil 60s power 2\n")
    assert play(tmp_path, story.format("repair")).returncode == 0
    assert play(tmp_path, story.format("mend")).returncode == 1


def test_a_scenario_names_its_excuse(tmp_path):
    story = "boot all\nuntil 60s active mail 1\nrun 9s\ncrash 1\nuntil 2m back mail\n"
    shown = play(tmp_path, story, "--excuses")
    assert re.findall(r"excused: (.*)", shown.stdout) == ["no-proof"]


def test_the_promises_explain_each_excuse():
    shown = subprocess.run([BUILD / "bin" / "zcsim", "--seeds", "1..1", "--mode", "two_node", "--excuses"],
                           capture_output=True, text=True, timeout=DEADLINE_S, check=True)
    pairs = (CAMPAIGN.parent / "pairs").read_text()
    names = re.findall(r"excused: (.*)", shown.stdout) + re.findall(r'return "([a-z-]+)"', pairs)
    page = (CAMPAIGN.parents[2] / "docs" / "dev" / "exceptions.md").read_text()
    assert set(re.findall(r"^\| `([a-z-]+)` \|", page, re.M)) == set(names)


def test_random_schedules_of_the_recommended_installation_have_the_times_of_setup():
    from support.sim.setups import Setup

    def settings(lines):
        text = re.sub(r"(\d+)s\b", r"\g<1>000ms", "\n".join(lines)).replace(" nodes node1 node2", "")
        return {line.replace(" failback", "") for line in text.splitlines() if "boot-time" not in line}

    wanted = [settings(Setup(links=links).cluster()) for links in (1, 2)]
    found = set()
    for seed in range(1, 8):
        shown = subprocess.run([BUILD / "bin" / "zcsim", "--seed", str(seed), "--mode", "recommended",
                                "--print"], capture_output=True, text=True, timeout=DEADLINE_S, check=True)
        matches = [index for index, one in enumerate(wanted) if one <= settings(shown.stdout.splitlines())]
        assert matches, shown.stdout
        found.update(matches)
    assert found == {0, 1}


def test_focused_schedules_repeat_their_faults():
    def most_of_a_kind(seed, *options):
        shown = subprocess.run([BUILD / "bin" / "zcsim", "--seed", str(seed), "--print", *options],
                               capture_output=True, text=True, timeout=DEADLINE_S, check=True)
        faults = re.split("repair|mend", shown.stdout)[0]
        verbs = re.findall(r"^at \S+ (?:when .* after \S+ )?(?:on \d )?(?!boot)(\S+)", faults, re.M)
        return max(map(verbs.count, verbs))

    usual = sum(most_of_a_kind(seed) for seed in range(1, 101))
    assert sum(most_of_a_kind(seed, "--focused") for seed in range(1, 101)) > 1.5 * usual


def start(build, folder, *options):
    return subprocess.Popen([CAMPAIGN, "--folder", folder, *options], stdout=subprocess.PIPE,
                            text=True, env=os.environ | {"ZCSMGR_BUILD": str(build)})


def test_a_campaign_plays_other_seeds_each_time(tmp_path):
    seeds = set()
    for _ in range(2):
        campaign = start(BUILD, tmp_path, "--minutes", "0.01", "--modes", "two_node")
        said, _ = campaign.communicate(timeout=120)
        assert campaign.returncode in (0, 1)  # fresh seeds may find a fault: that is their task
        assert re.search(r"two_node +[1-9]\d* schedules +[1-9][\d.]* cluster-hours", said), said
        seeds.add(re.search(r"seeds from (\d+) on", said)[1])
    assert len(seeds) == 2


# Breaks a promise with seed 1003.
ZCSIM = """#!/bin/sh
echo "$2" >>"${0%/*}/asked"
sums="schedules 9 faults 9 commands 9 moves 99 writes 0.5 h 0.1 s 87.5 h/s a core"
[ "$2" = 1000..1199 ] || { sleep 0.1; echo "majority 200 $sums kept"; exit; }
echo "story" >"$8"
echo "majority 4 $sums VIOLATION
majority seed 1003: S1 is broken at 40.100 s: mail runs on node2 and on node1
shrunk: S1 is broken at 30.200 s: mail runs on node1 and on node2"
exit 1
"""


def test_a_campaign_keeps_what_breaks_a_promise_and_goes_on_until_it_is_interrupted(tmp_path):
    (tmp_path / "bin").mkdir()
    zcsim = tmp_path / "bin" / "zcsim"
    zcsim.write_text(ZCSIM)
    zcsim.chmod(0o755)
    campaign = start(tmp_path, tmp_path, "--from", "1000", "--modes", "majority")
    assert campaign.stdout.readline() == "seeds from 1000 on\n"
    kept = tmp_path / "majority-1003.scn"
    assert campaign.stdout.readline() == \
        f"majority 1003 S1 {kept}: mail runs on node1 and on node2\n"
    assert kept.read_text() == "story\n"
    end = time.monotonic() + DEADLINE_S
    while "1004..1199" not in (tmp_path / "bin" / "asked").read_text():
        assert time.monotonic() < end, "it does not go on after the broken promise"
        time.sleep(0.01)
    campaign.send_signal(signal.SIGINT)
    said, _ = campaign.communicate(timeout=DEADLINE_S)
    assert campaign.returncode == 1
    assert re.search(r"majority +\d+4 schedules", said) and "1 broken promises" in said
