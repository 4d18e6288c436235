# SPDX-License-Identifier: GPL-2.0-or-later
"""A copy of the project's entry scripts, with stubs for the build and the tests."""

import os
import pathlib
import shutil
import subprocess

from support.cli.command import BUILD
from support.paths import SOURCE

COPIED = (".ci/run tests/run tests/runner/rotation tests/demo tests/runner/needs tests/runner/skipped "
          "tests/lab/demo.scn conf/zcsmgr.conf packaging/build packaging/dependencies "
          "packaging/dependencies.sh").split()


class Project:
    def __init__(self, top: pathlib.Path) -> None:
        self.top = top
        for name in COPIED:
            (top / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(SOURCE / name, top / name)
        self.script("tests/install", "exit 77")
        self.script("tests/build", "")
        (top / "build-simulator").symlink_to(BUILD)

    def script(self, name: str, text: str) -> None:
        """Those in tools/ come first in PATH."""
        path = self.top / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(f"#!/bin/sh\n{text}\n")
        path.chmod(0o755)

    def has_tests(self, build: str = "build-quick", **scripts: str) -> None:
        for name, text in scripts.items():
            self.script(f"{build}/{name}", text)
        (self.top / build / "CTestTestfile.cmake").write_text("".join(
            f'add_test({name} "{self.top}/{build}/{name}")\n'
            f"set_tests_properties({name} PROPERTIES LABELS short SKIP_RETURN_CODE 77)\n"
            for name in scripts))

    def run(self, command: str, code: int = 0) -> str:
        result = subprocess.run(command.split(), cwd=self.top, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True, timeout=300, check=False,
                                env={"PATH": f"{self.top}/tools:{os.environ['PATH']}"})
        assert result.returncode == code, result.stdout
        return result.stdout
