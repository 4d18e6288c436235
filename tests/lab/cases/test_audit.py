# SPDX-License-Identifier: GPL-2.0-or-later
"""The audit that every cluster test relies on."""

import subprocess

import pytest

from support.lab.cluster import serves_mail
from support.lab.watched import VIP


@pytest.mark.parametrize("address, is_server", [("0.0.0.0", True), (VIP, True), ("172.17.18.192", False)])
def test_only_the_firewall_probe_of_setup_is_no_mail_server(address, is_server):
    listen = f"""import socket
server = socket.socket()
server.setsockopt(socket.SOL_IP, socket.IP_TRANSPARENT, 1)  # binds any address
server.bind(("{address}", 25))
server.listen()
print(open("/proc/net/tcp").read(), end="")"""
    sockets = subprocess.check_output(["unshare", "--net", "/usr/bin/python3", "-c", listen], text=True)
    assert serves_mail(sockets, 2) == is_server
