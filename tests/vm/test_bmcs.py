# SPDX-License-Identifier: GPL-2.0-or-later
"""The network of the machines' management boards. No machine is needed for it."""

import pathlib
from typing import Iterator

import pytest

from support.vm.machines import Machines


@pytest.fixture
def network(tmp_path: pathlib.Path) -> Iterator[Machines]:
    machines = Machines(str(tmp_path / "vm"))
    pathlib.Path(machines.base).mkdir()
    machines._build_network()
    yield machines
    machines.down()


def reached(network: Machines) -> list[int]:
    """The boards that answer in their network."""
    inside = f"--net=/proc/{network.holder('arbiter')}/ns/net"
    return [node for node in network.nodes if network._switch(
        "nsenter", inside, "arping", "-q", "-f", "-w", "2", "-I", "eth0", f"10.77.3.10{node}",
        check=False).returncode == 0]


@pytest.mark.parametrize("node", [1, 2])
def test_each_board_is_unplugged_alone(network: Machines, node: int) -> None:
    assert reached(network) == [1, 2]
    network.bmc_unplug(node)
    assert reached(network) == [3 - node]
    network.bmc_plug(node)
    assert reached(network) == [1, 2]
