# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/checks/advice and tests/support/manual/observed.py, on a small project."""

import pathlib
import re
import shutil
import subprocess
import sys

import pytest

from support.cli.command import BUILD, DEADLINE_S, ZCSMGR
from support.manual import command_lines

TESTS = pathlib.Path(__file__).resolve().parents[1]
CATALOGUE, TEST = "tests/manual/advised-commands", "tests/lab/cases/test_pair.py"
PROJECT = {
    "README.md": "Type:\n\n    zcsmgr reload    # a comment\n      its output\n    stall_grace = 30;\n\n",
    "zcsmgr/message.c": 'say("run `zcsmgr move %s`");\n',
    CATALOGUE: "zcsmgr move  lab/cases/test_pair.py::it\n[lab/cases/test_pair.py::it]\nzcsmgr reload\n",
    TEST: "import subprocess\ndef test_it():\n",
    "tests/vm/test_disk.py": 'def test_it():\n    type("zcsmgr grow mail --to 1G")\n',
}


def execute(*words):
    return subprocess.run(words, capture_output=True, text=True, timeout=DEADLINE_S)


def make_project(root, additions):
    for name in {*PROJECT, *additions}:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(PROJECT.get(name, "") + additions.get(name, ""))


def check(root, additions, code=1):
    make_project(root, additions)
    result = execute(TESTS / "checks" / "advice", root)
    assert (result.returncode, result.stderr) == (code, ""), result.stdout
    return result.stdout


def test_lines_are_counted_once_and_reasons_are_no_tests(tmp_path):
    page = "`zcsmgr reload`, `zcsmgr grow mail --to 8G`, `zcsmgr grow x`, `dnf up`, `umount -l`, `protocol C`"
    entries = """[vm/test_disk.py::it]\nzcsmgr grow mail --to {{8G}}\n[untested: needs dnf]\ndnf up
        [similar: vm/test_disk.py::it adds a size]\nzcsmgr grow x
        [mentioned]\numount -l\n[no program]\nprotocol"""
    assert "4 command lines; a test runs 2 (1 observed in the lab), 1 run in a similar form, 1 are untested" \
        in check(tmp_path, {"docs/page.md": page, CATALOGUE: entries}, 0)


@pytest.mark.parametrize("file, text", [
    ("README.md", "    new -x y\n"),
    ("docs/page.md", "1. Step:\n\n       new -x \\\n           y\n"),
    ("docs/page.md", "```sh\n$ new -x y\n```\n"),
    ("docs/page.md", "Use `new\n-x y`."),
    ("docs/page.md", "| to renew | `new -x y` |"),
    ("docs/page.md", "    zcsmgr reload   # or: new -x y\n"),
    ("docs/man/page.8", ".nf\nnew \\-x y\n.fi\n"),
    ("docs/man/page.8", 'Run\n.BR "new \\-x y" .\n'),
    ("zcsmgr/cli/verbs.c", '"Text.\\n\\nExample\\n"\n\t"  zcsmgr reload\\n  new -x y\\n",'),
    ("zcsmgr/main.c", '"Usage: main\\nSee `new -x y`.\\n"'),
    ("packaging/script", "#!/bin/sh\n# First run `new -x y`.\ncase $1 in --help) usage ;; esac\n")])
def test_an_unlisted_line_is_found(tmp_path, file, text):
    assert f"{file}: write a test that runs `new -x y`" in check(tmp_path, {file: text})


@pytest.mark.parametrize("rest", [" --force", " && reboot", " | tee log", "; reboot", "-all"])
def test_an_entry_covers_no_other_option_and_no_chain(tmp_path, rest):
    output = check(tmp_path, {"README.md": f"    zcsmgr reload{rest}\n",
                              "zcsmgr/message.c": f'say("`zcsmgr move{rest}`");'})
    assert f"runs `zcsmgr reload{rest}`" in output and f"follows `zcsmgr move{rest}`" in output


@pytest.mark.parametrize("entries, complaint", [
    ("[lab/cases/test_pair.py::other]\nzcsmgr stop", "there is no test"),
    ("[lab/cases/test_pair.py]\nzcsmgr stop", "there is no test"),
    ("[similar: vm/test_gone.py::it differs]\nzcsmgr stop", "there is no test"),
    ("[vm/test_disk.py::it]\nzcsmgr stop", "neither has `zcsmgr stop` nor reads its page"),
    ("[untested:]\nzcsmgr stop", "give the reason"),
    ("[similar: vm/test_disk.py::it]\nzcsmgr stop", "give the reason"),
    ("[mentioned]\nzcsmgr stop", "readers will type"),
    ("[reads]\nzcsmgr stop", "readers will type"),
    ("[no program]\nzcsmgr", "`zcsmgr` is a program"),
    ("zcsmgr stop\nzcsmgr stop", "listed twice"),
    ("zcsmgr stop\nzcsmgr start", "no longer has `zcsmgr start`")])
def test_a_wrong_entry_is_refused(tmp_path, entries, complaint):
    assert complaint in check(tmp_path, {"README.md": "    zcsmgr stop\n", CATALOGUE: entries})


def test_a_test_of_the_lab_fails_unless_it_runs_its_lines(tmp_path):
    cases = [("a b", ["a", "b", "--yes"], "PASSED"), ("a && b", ["cd /\na && b  # c"], "PASSED"),
             ("a NODE [DISK] -s {{8G}}", ["a astapor -s 1M"], "PASSED"), ("a b", ["c"], "FAILED"),
             ("a b", ["a", "b", "--force"], "FAILED"), ("a && b", ["a\nb"], "FAILED"),
             ("a [NODE]", ["a --help"], "FAILED"), ("a b", ["echo a b"], "FAILED")]
    make_project(tmp_path, {
        "tests/lab/cases/conftest.py": "from support.manual.observed import pytest_runtest_call\n",
        CATALOGUE: "".join(f"[lab/cases/test_pair.py::{n}]\n{case[0]}\n" for n, case in enumerate(cases)),
        TEST: "    pass\n" + "".join(f"def test_{n}():\n    subprocess.run(['true', *{case[1]}])\n"
                                     for n, case in enumerate(cases))})
    shutil.copytree(TESTS / "support", tmp_path / "tests/support")
    for name in "conftest.py", "pytest.ini":
        shutil.copy(TESTS / name, tmp_path / "tests")
    output = execute(sys.executable, "-m", "pytest", "-v", "--color=no", "--rootdir", tmp_path,
                     tmp_path / TEST).stdout
    assert re.findall(r"::test_\d ([A-Z]+)", output) == [case[2] for case in cases], output
    assert "has not run:\nzcsmgr reload\n" in output


def test_the_sources_give_every_line_that_a_real_help_prints():
    known = {line.text for line in command_lines.in_manual()}
    verbs = re.findall(r"^  ([a-z][a-z-]+) ", execute(ZCSMGR, "--help").stdout, re.M)
    assert "status" in verbs
    built = ("zcsmgr", "zcsmgrd", "zcsmgr-resource", "zcsmgr-web", "zimbra-enable-sync")
    scripts = ("monitoring/check_zcsmgr", "packaging/build", "packaging/tarball")
    for command in (*([ZCSMGR, verb] for verb in verbs), *([TESTS.parent / name] for name in scripts),
                    *([path] for path in (BUILD / "bin").iterdir() if path.name in built)):
        text = execute(*command, "--help").stdout
        lines = list(command_lines.in_help("", text))
        assert text and {line.text for line in lines} <= known
        assert len(command) == 1 or any(line.is_displayed for line in lines), "each verb has an example"
