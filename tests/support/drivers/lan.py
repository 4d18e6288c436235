# SPDX-License-Identifier: GPL-2.0-or-later
"""A network with a switch, two nodes and a client, and the address driver on it."""

import pytest

from support.drivers.netfs_util import Driver, Lan

IP4 = "10.77.0.100"
IP6 = "fd77::100"
NODES = {"a": ("10.77.0.1/24", "fd77::1/64"), "b": ("10.77.0.2/24", "fd77::2/64"),
         "client": ("10.77.0.9/24", "fd77::9/64")}


@pytest.fixture(name="lan")
def _lan():
    lan = Lan()
    for name, addresses in NODES.items():
        lan.add(name, *addresses)
    yield lan
    lan.close()


def driver(lan, tmp_path, node="a", ip=f"{IP4}/24", interface="eth0", options=""):
    return Driver(lan.hosts[node], tmp_path / f"{node}-{ip.replace('/', '-')}.conf",
                  f'type = "address"; ip = "{ip}"; interface = "{interface}";', options)
