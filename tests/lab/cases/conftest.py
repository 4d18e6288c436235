# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests in the lab."""

import os
import sys

import pytest

sys.path.insert(0, os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), "harness"))
from observed import pytest_runtest_call  # noqa: E402, F401
from cluster import Cluster  # noqa: E402
from stage import (active, built, burst, lab, mail, passive,  # noqa: E402, F401
                   pytest_runtest_makereport, pytest_terminal_summary)


@pytest.fixture(scope="session")
def kind():
    return Cluster
