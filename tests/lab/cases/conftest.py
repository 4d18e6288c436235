# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests in the lab."""


import pytest

from support.lab.cluster import Cluster
from support.lab.stage import (active, built, burst, lab, mail, passive,  # noqa: F401
                               pytest_runtest_makereport, pytest_terminal_summary)
from support.manual.observed import pytest_runtest_call  # noqa: F401


@pytest.fixture(scope="session")
def kind():
    return Cluster
