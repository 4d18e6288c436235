# SPDX-License-Identifier: GPL-2.0-or-later
"""Skips a test that this machine cannot run. tests/runner/needs has the probes."""
import functools
import subprocess

import pytest

from support.paths import TESTS

NEEDS = TESTS / "runner" / "needs"
UNMET = 77


@functools.lru_cache(maxsize=None)
def why_not(*needs: str) -> str:
    result = subprocess.run([NEEDS, *needs], capture_output=True, text=True, timeout=300, check=False)
    assert result.returncode in (0, UNMET), result.stderr
    return result.stdout.strip()


def require(*needs: str) -> None:
    __tracebackhide__ = True  # pytest then names the caller's file
    if why_not(*needs):
        pytest.skip(why_not(*needs))
