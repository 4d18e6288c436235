# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests that need kernels of their own."""

import os
import sys

import pytest

pytest.register_assert_rewrite("sequences")
sys.path.insert(0, os.path.dirname(os.path.abspath(__file__)))
from machines import Machines  # noqa: E402
from stage import (active, built, burst, lab, mail, passive,  # noqa: E402, F401
                   pytest_runtest_makereport, pytest_terminal_summary)


@pytest.fixture(scope="session")
def kind():
    return Machines
