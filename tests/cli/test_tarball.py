# SPDX-License-Identifier: GPL-2.0-or-later
"""packaging/tarball, in a small repository. tests/package builds the packages from the real tarball."""
import shutil
import subprocess

import pytest

from support.cli.command import DEADLINE_S, ENVIRONMENT
from support.cli.machine import require
from support.paths import SOURCE

UNPACK = "mkdir ../unpacked; tar -xf \"$(packaging/tarball)\" -C ../unpacked; cd ../unpacked/*"
CHECKSUM = 'cat "$(packaging/tarball).sha256"'


@pytest.fixture
def shell(tmp_path):
    require("program:git")
    top = tmp_path / "a clone"
    shutil.copytree(SOURCE / "packaging", top / "packaging")
    for name in "CMakeLists.txt", ".gitignore":
        shutil.copy(SOURCE / name, top)

    def run(script, code=0):
        result = subprocess.run(["bash", "-ec", script], cwd=top, env=ENVIRONMENT, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=DEADLINE_S)
        assert result.returncode == code, result.stdout
        return result.stdout
    run("git init; git add .; git -c user.name=test -c user.email=test@example.org commit -m first")
    return run


@pytest.mark.parametrize("elsewhere", [
    "umask 077; export TZ=Asia/Tokyo; git clone -q . ../other; cd ../other; touch -d 2001-01-01 *",
    "mkdir build packaging/__pycache__; touch build/zcsmgrd packaging/__pycache__/one.pyc",
    "packaging/tarball . >/dev/null", UNPACK, f"{UNPACK}; packaging/tarball . >/dev/null"])
def test_the_same_source_gives_the_same_bytes(shell, elsewhere):
    assert shell(CHECKSUM) == shell(f"{elsewhere}; {CHECKSUM}")
    assert shell("cd build-package; sha256sum --check *.sha256").endswith(".tar.gz: OK\n")


def test_a_new_dependency_and_the_maintainer_reach_both_packages(shell):
    output = shell("echo 'requires  new (>= 1)  /usr/bin/new' >>packaging/dependencies\n"
                   f"export ZCSMGR_MAINTAINER='R&D / Köln <ha@example.org>'; {UNPACK}\n"
                   "cat debian/control zcsmgr.spec")
    assert "drbd-utils, new (>= 1), " in output and "/usr/sbin/drbdadm, /usr/bin/new\n" in output
    assert output.count("R&D / Köln <ha@example.org>") == 2


def test_uncommitted_changes_are_included_with_a_warning(shell):
    output = shell(f"touch new.c; rm packaging/links.sed; {UNPACK}; test -e new.c; cat .commit")
    assert "uncommitted changes:\n D packaging/links.sed\n?? new.c\n" in output
    assert output.endswith(shell("git rev-parse --short=8 HEAD"))


def test_a_changelog_of_another_version_is_refused(shell):
    assert "make them equal" in shell("sed -i '1s/(.*)/(9.9.9)/' packaging/changelog; packaging/tarball", 1)
