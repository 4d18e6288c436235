# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/run, tests/demo, .ci/run and packaging/build on machines that lack something. The scripts
run in a small copy of the source, in which installing and building do nothing."""
import os
import pathlib
import shutil

import pytest

from support.cli.machine import require
from support.cli.project import Project
from support.paths import SOURCE


@pytest.fixture
def project(tmp_path: pathlib.Path) -> Project:
    return Project(tmp_path)


@pytest.fixture
def unprivileged(project: Project) -> Project:
    project.script("tools/unshare", "exit 1")
    project.script("tools/corosync-cmapctl", "exit 1")
    return project


def test_root_without_cap_sys_admin_has_no_cluster(project: Project) -> None:
    require("namespaces")
    assert "CAP_SYS_ADMIN" in project.run(
        "setpriv --bounding-set -sys_admin --inh-caps -sys_admin tests/runner/needs cluster", 77)


def test_an_unknown_need_is_an_error_and_no_skip(project: Project) -> None:
    assert "SKIPPED" not in project.run("tests/runner/needs nmaespaces -- true", 2)


def test_a_linter_runs_only_in_its_expected_version(project: Project) -> None:
    command = "tests/runner/needs linter:clang-format -- echo checked"
    project.script("tools/clang-format", "echo clang-format version 14.0.6")
    assert project.run(command) == "checked\n"
    project.script("tools/clang-format", "echo clang-format version 19.1.7")
    assert project.run(command, 77) == "SKIPPED: needs clang-format 14, as in Debian 12; this is 19.1.7\n"


def test_without_privileges_the_demo_is_simulated(unprivileged: Project) -> None:
    output = unprivileged.run("tests/demo")
    assert output.startswith("A real cluster needs ")
    assert "braavos" in output and "This was a simulation" in output
    assert "--keep needs " in unprivileged.run("tests/demo --keep", 1)


@pytest.mark.parametrize("other, code", [("true", 0), ("false", 8)])
def test_without_privileges_the_other_tests_decide(unprivileged: Project, other: str, code: int) -> None:
    unprivileged.has_tests(lab="exec ../tests/runner/needs cluster -- false", other=other)
    reason = unprivileged.run("tests/runner/needs cluster", 77).strip()
    assert f"Skipped, {reason}:\n    lab\n" in unprivileged.run("tests/run", code)


def test_without_privileges_ci_fails_at_once(unprivileged: Project) -> None:
    assert unprivileged.run(".ci/run", 1).startswith("tests/run: --no-skips, but a cluster needs ")


@pytest.mark.parametrize("reason, code", [("needs git", 1), ("not applicable: DRBD 9", 0)])
def test_ci_fails_on_a_skip_in_pytest_if_the_test_applies(project: Project, reason: str, code: int) -> None:
    project.script("tests/runner/needs", "")
    project.has_tests(cli="exec /usr/bin/python3 -m pytest -q -rs")
    (project.top / "build-quick/test_one.py").write_text(
        f"import pytest\ndef test(): pytest.skip({reason!r})\n")
    assert f"Skipped, {reason}:\n    cli/test_one.py\n" in project.run("tests/run --no-skips", code)


@pytest.mark.parametrize("call, reason, code", [
    ('skip_because("needs root")', "needs root", 1),
    ('skip_because("not applicable: sanitizer")', "not applicable", 0),
    ("skip()", "no reason given", 1)])
def test_ci_fails_on_a_skip_in_cmocka_if_the_test_applies(project: Project, call: str, reason: str,
                                                          code: int) -> None:
    project.script("tests/runner/needs", "")
    project.has_tests(unit="exec ../unit")
    (project.top / "unit.c").write_text(f"""#include "{SOURCE}/tests/unit/skip.h"
        static void one(void **state) {{ {call}; }}
        static const struct CMUnitTest tests[] = {{cmocka_unit_test(one)}};
        int main(void) {{ return cmocka_run_group_tests(tests, NULL, NULL); }}""")
    project.run("cc -o unit unit.c -lcmocka")
    output = project.run("tests/run --no-skips", code)
    assert f"Skipped, {reason}" in output and output.count("unit/one") == 1


def test_packaging_names_the_missing_dependencies_to_a_plain_user(project: Project) -> None:
    require("program:apt-get")
    project.script("tools/id", "echo 1000")
    project.script("tools/dpkg-query", "printf 'ii  %s\\n' \"$@\" | grep -v libqb-dev")
    assert "sudo apt-get install --no-install-recommends libqb-dev\n" in project.run("packaging/build", 1)
    assert project.run("packaging/build --help") == project.run("packaging/build --apk", 2) != ""


def test_packaging_on_enterprise_linux_asks_dnf_for_the_missing_dependencies(project: Project) -> None:
    require("namespaces")
    project.script("tools/rpm", 'case "$*" in *libqb-devel) exit 1 ;; esac')
    project.script("tools/dnf", 'echo "dnf $*"; exit 1')
    (project.top / "tools/awk").symlink_to(os.path.realpath(shutil.which("awk")))  # not through /etc
    project.script("elsewhere", "mount -t tmpfs tmpfs /etc && exec packaging/build")
    output = project.run("unshare --mount ./elsewhere", 1)
    assert output.startswith("dnf install -y libqb-devel\n") and "enable the repositories" in output
