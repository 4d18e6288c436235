# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests that are the same in the lab and, with --machines, on real kernels."""


import pytest

from support.lab.stage import (active, built, burst, lab, mail, passive,  # noqa: F401
                               pytest_runtest_makereport, pytest_terminal_summary)


def pytest_addoption(parser):
    parser.addoption("--machines", action="store_true",
                     help="in machines with kernels of their own, not in namespaces")


def pytest_configure(config):
    config.addinivalue_line("markers", "lab: not run on real kernels, where each test takes a "
                            "minute and others show the same")


@pytest.fixture(scope="session")
def kind(request):
    if request.config.getoption("--machines"):
        from support.vm.machines import Machines
        return Machines
    from support.lab.cluster import Cluster
    return Cluster
