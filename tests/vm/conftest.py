# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests that need kernels of their own."""


import pytest

from support.lab.stage import (active, built, burst, lab, mail, passive,  # noqa: F401
                               pytest_runtest_makereport, pytest_terminal_summary)
from support.vm.machines import Machines


@pytest.fixture(scope="session")
def kind():
    return Machines
