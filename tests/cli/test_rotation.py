# SPDX-License-Identifier: GPL-2.0-or-later
"""The rotation of slow tests, through tests/run and .ci/run. CTest is real, and its tests are scripts."""
import os
import re
import shutil
import signal
import subprocess

import pytest

from support.cli.machine import require
from support.cli.project import Project
from support.paths import SOURCE
from support.waiting import until

GIT = "git -c user.name=test -c user.email=test@example.org"
HANGS = "echo $$ >../pid.new; mv ../pid.new ../pid; exec sleep 200"
CHANGELOG = "".join(f"zcsmgr ({version}) unstable; urgency=medium\n\n  * A change.\n\n"
                    f" -- developers <zcsmgr@example.org>  {date}\n\n"
                    for version, date in (("3", "Fri, 01 Jan 2021 00:00:00 +0000"),
                                          ("2", "Mon, 01 Jun 2020 14:00:00 +0200")))


class Rotation(Project):
    def __init__(self, top):
        super().__init__(top)
        self.script("tests/runner/needs", "")
        self.record = top / "tests/runner/last-passed"
        self.record.write_text("# A comment.\n")
        (top / "tests/runner/slow-tests").touch()
        (top / "build").mkdir()
        (top / ".gitignore").write_text("build\nran\n")

    def add(self, name, script="", minutes=1, kind="rotation"):
        """A slow test whose input is the directory inputs/NAME."""
        (self.top / "inputs" / name).mkdir(parents=True)
        self.edit(name)
        self.script(f"build/{name}", f"echo {name} >>../ran\n{script}")
        with open(self.top / "tests/runner/slow-tests", "a") as table:
            table.write(f"{name} {minutes} {kind}\n    inputs/{name}\n")
        with open(self.top / "build/CTestTestfile.cmake", "a") as tests:
            tests.write(f'add_test({name} "{self.top}/build/{name}")\n'
                        f"set_tests_properties({name} PROPERTIES LABELS slow "
                        'SKIP_REGULAR_EXPRESSION "^SKIPPED: ")\n')

    def edit(self, name):
        with open(self.top / "inputs" / name / "source.c", "a") as file:
            file.write("more\n")

    def ran(self):
        """The tests that have run since the last call."""
        log = self.top / "ran"
        log.touch()
        names = log.read_text().split()
        log.unlink()
        return names

    def entries(self):
        return {row[0]: row[1:] for row in map(str.split, self.record.read_text().splitlines()[1:])}

    def backdate(self, name, date):
        self.record.write_text(re.sub(rf"(?m)^({name} +\S+ \S+ +)\S+", rf"\g<1>{date}",
                                      self.record.read_text()))

    def commit(self):
        for command in ("init -q", "add .", "commit -qm message"):
            self.run(f"{GIT} {command}")
        return self.run("git rev-parse --short=12 HEAD").strip()


@pytest.fixture
def project(tmp_path):
    return Rotation(tmp_path)


def has_ended(project):
    command = subprocess.run(["cat", f"/proc/{int((project.top / 'pid').read_text())}/cmdline"],
                             capture_output=True, check=False)
    return command.stdout == b""


def test_changed_tests_run_first_and_then_the_oldest(project):
    for name in ("recent", "old", "changed", "never"):
        project.add(name)
    project.run("tests/run --slow recent old changed")
    assert project.ran() == ["recent", "old", "changed"]
    project.backdate("old", "2020-01-01T00:00Z")
    project.edit("changed")
    project.run("tests/run --due 10")
    assert project.ran() == ["changed", "never", "old", "recent"]


def test_ci_runs_gates_and_changed_tests_but_not_the_backlog(project):
    project.has_tests("build", regular="echo regular >>../ran")
    for name in ("unchanged", "changed", "backlog"):
        project.add(name)
    project.add("gate", kind="gate")
    project.add("too_long", minutes=70, kind="gate")
    project.run("tests/run --slow unchanged changed")
    project.ran()
    project.edit("changed")
    (project.top / "inputs/unchanged/cache.pyc").touch()
    output = project.run(".ci/run")
    assert project.ran() == ["regular", "gate", "changed"]
    assert re.search(r"Not run, for lack of time.*\n +too_long +70 min", output)
    project.run(".ci/run")
    assert project.ran() == ["regular"]


def test_renaming_an_input_is_a_change(project):
    project.add("one")
    project.run("tests/run --slow")
    assert "no slow test is due" in project.run("tests/run --changed 5 --list")
    (project.top / "inputs/one/source.c").rename(project.top / "inputs/one/other.c")
    assert "inputs changed" in project.run("tests/run --changed 5 --list")


def test_a_list_fills_the_budget_and_runs_nothing(project):
    for name, minutes in (("first", 20), ("second", 20), ("third", 5)):
        project.add(name, minutes=minutes)
    project.script("tests/install", "exit 1")
    output = project.run("tests/run --due 30 --list")
    assert re.findall(r"(?m)^ *(\w+)", output) == ["Would", "first", "third", "Not", "second"]
    assert project.ran() == [] and project.entries() == {}


def test_a_test_longer_than_the_budget_runs_by_name_and_is_then_measured(project):
    project.add("long", minutes=500)
    assert "tests/run --slow NAME" in project.run("tests/run --due 30")
    assert project.ran() == []
    project.run("tests/run --slow long")
    project.run("tests/run --due 30")
    assert project.ran() == ["long", "long"]


@pytest.mark.parametrize("script, code, heading", [
    ("exit 1", 1, "FAILED"),
    ("echo 'SKIPPED: needs root'", 0, "was skipped"),
    ("echo 'SKIPPED [1] test_one.py:3: not applicable: DRBD 9'", 0, "was skipped"),
    ("echo more >>../inputs/bad/source.c", 0, "changed during the run")])
def test_only_a_complete_pass_is_recorded(project, script, code, heading):
    project.add("bad", script)
    project.add("good")
    assert f"{heading}:\n    bad " in project.run("tests/run --due 10", code)
    assert list(project.entries()) == ["good"]


def test_a_skip_fails_with_no_skips(project):
    project.add("one", "echo 'SKIPPED: needs root'")
    assert "Skipped, needs root" in project.run("tests/run --due 10 --no-skips", 1)


def test_a_failed_build_or_a_test_that_ctest_lacks_is_a_failure(project):
    project.add("one")
    project.script("tests/build", "exit 1")
    project.run("tests/run --slow", 1)
    project.script("tests/build", "")
    (project.top / "build/CTestTestfile.cmake").write_text("")
    project.run("tests/run --slow", 1)
    assert project.ran() == [] and project.entries() == {}


def test_a_test_is_stopped_at_the_end_of_the_budget(project):
    project.add("hangs", HANGS, minutes=0)
    project.add("next", minutes=0)
    output = project.run("tests/run --due 0.15")
    assert re.search(r"Stopped at the end of the budget.*\n +hangs", output)
    assert project.ran() == ["hangs"] and project.entries() == {}
    until("the test has ended", lambda: has_ended(project), 60)


def test_an_interrupted_run_keeps_earlier_passes_and_ends_its_test(project):
    project.add("first")
    project.add("hangs", HANGS)
    with subprocess.Popen(["tests/run", "--slow"], cwd=project.top, env={"PATH": os.environ["PATH"]}) as run:
        until("the test runs", (project.top / "pid").exists, 60)
        run.send_signal(signal.SIGTERM)
        assert run.wait(60) == 143
    assert list(project.entries()) == ["first"]
    until("the test has ended", lambda: has_ended(project), 60)


def test_the_record_names_the_commit_and_marks_a_dirty_tree(project):
    require("program:git")
    project.add("one")
    project.add("two")
    project.run("tests/run --slow")
    assert project.entries()["one"][1] == "-"
    commit = project.commit()
    project.run("tests/run --slow")
    assert [entry[1] for entry in project.entries().values()] == [commit, commit]
    project.edit("one")
    project.run("tests/run --slow one")
    assert project.entries()["one"][1] == commit + "+"
    project.run("git checkout inputs")
    assert "inputs changed" in project.run("tests/run --changed 5 --list")


@pytest.mark.parametrize("command, message", [
    ("tests/run --due soon", "not a number of minutes"),
    ("tests/run --due", "expected one argument"),
    ("tests/run --due 10 -R one", "unrecognized arguments: -R"),
    ("tests/run --slow two", "two is not a slow test"),
    ("env PYTEST_ADDOPTS=-kone tests/run --slow", "PYTEST_ADDOPTS cannot be recorded")])
def test_a_wrong_or_filtered_command_is_refused(project, command, message):
    project.add("one")
    assert message in project.run(command, 2)
    assert project.ran() == []


@pytest.mark.parametrize("file, line, message", [
    ("slow-tests", "two 1 gate inputs/gone", "no file matches inputs/gone"),
    ("slow-tests", "two 1 gate", "two needs one line"),
    ("slow-tests", "one 1 gate inputs", "one needs one line"),
    ("last-passed", "<<<<<<< HEAD", "damaged line")])
def test_a_damaged_file_is_reported(project, file, line, message):
    project.add("one")
    with open(project.top / "tests/runner" / file, "a") as damaged:
        damaged.write(line + "\n")
    assert message in project.run("tests/run --due 10", 2)


def test_a_release_needs_a_pass_of_each_test_since_the_previous_release(project):
    (project.top / "packaging/changelog").write_text(CHANGELOG)
    project.add("one")
    assert "never passed" in project.run("tests/run --check-release", 1)
    project.run("tests/run --slow")
    project.backdate("one", "2020-06-01T11:59Z")
    assert "Do not release 3" in project.run("tests/run --check-release", 1)
    project.backdate("one", "2020-06-01T12:01Z")
    project.run("tests/run --check-release")


def test_the_declarations_of_this_project_are_valid():
    subprocess.run([SOURCE / "tests/run", "--slow", "--list"], check=True, timeout=120)


def test_tidy_checks_what_changed_since_its_last_complete_pass(project):
    require("program:git")
    files = {"common/base.h": "", "common/middle.h": '#include "base.h"', "common/alone.c": "",
             "zcsmgr/user.c": '#include "common/middle.h"', "tests/test.c": ""}
    for name, text in files.items():
        project.script(name, text)
    (project.top / "tests/checks").mkdir()
    shutil.copy(SOURCE / "tests/checks/tidy", project.top / "tests/checks")
    project.script("tools/clang-tidy", 'for last; do :; done; echo "$last" >>ran')
    project.add("check.tidy.all")
    project.commit()

    def checked(option=""):
        project.ran()
        project.run(f"tests/checks/tidy {option}")
        return sorted(project.ran())
    everything = ["common/alone.c", "tests/test.c", "zcsmgr/user.c"]
    assert checked() == everything
    project.run("tests/run --slow")
    assert checked() == []
    assert checked("--all") == everything
    project.script("common/base.h", "changed")
    assert checked() == ["zcsmgr/user.c"]
    project.script("tests/new.c", "")
    assert checked() == ["tests/new.c", "zcsmgr/user.c"]
    shutil.rmtree(project.top / ".git")
    project.commit()
    assert checked() == sorted([*everything, "tests/new.c"])
