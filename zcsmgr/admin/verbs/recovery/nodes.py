# SPDX-License-Identifier: GPL-2.0-or-later
"""The cluster's nodes by name. Each other node is logged in to once, when it is first needed."""
from typing import Dict, List

from base.console import Console
from base.host import Host
from node import peers


class Nodes:
    def __init__(self, console: Console, here: Host, own_name: str, login: str) -> None:
        self.here, self.own_name, self.login = here, own_name, login
        self._console = console
        self._hosts: Dict[str, Host] = {own_name: here}

    def __getitem__(self, name: str) -> Host:
        if name not in self._hosts:
            self._hosts[name] = peers.connect(self._console, self.here, name, self.login)
        return self._hosts[name]

    @property
    def connected(self) -> List[Host]:
        return list(self._hosts.values())
