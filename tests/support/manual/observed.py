# SPDX-License-Identifier: GPL-2.0-or-later
"""Fails a lab test that has not run the manual's lines that tests/manual/advised-commands lists for it.

It records the processes that the test starts. Those of fixtures do not count, because a fixture checks no
effect."""

import os
import subprocess
import sys

import pytest

from support.manual import advised


def _record(patch, starter, commands):
    """A command is either a script in the last argument, or the last arguments themselves."""
    start = starter.__init__

    def recording(self, *arguments, **options):
        start(self, *arguments, **options)
        words = [os.fsdecode(word) for word in ([self.args] if isinstance(self.args, str) else self.args)]
        commands.update(" ".join(words[first:]) for first in range(len(words)))

    patch.setattr(starter, "__init__", recording)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item):
    name = f"lab/cases/{os.path.basename(item.module.__file__)}::{item.name.removeprefix('test_')}"
    due = [entry for entry in advised.read().manual if name.startswith(entry.proof)]
    run_test, commands = item.runtest, set()

    def run_and_compare():
        with pytest.MonkeyPatch.context() as patch:
            _record(patch, subprocess.Popen, commands)
            if pexpect := sys.modules.get("pexpect"):  # The short suite does not install it.
                _record(patch, pexpect.spawn, commands)
            run_test()
        script = "\n".join(commands)
        if missing := "\n".join(entry.text for entry in due if not entry.is_in(script)):
            pytest.fail(f"{advised.NAME} lists lines that this test has not run:\n{missing}", pytrace=False)

    if due:
        item.runtest = run_and_compare
    yield
