# SPDX-License-Identifier: GPL-2.0-or-later
"""Lets the programs of a node read files that are not installed there.

Each command runs in a mount namespace of its own, in which the staged files cover the installed ones. So the
real programs try the files at their real paths, with their includes and keys, and nobody else sees them."""
import itertools
from contextlib import suppress
from typing import Any, Dict, List, Optional

from base.host import COMMAND_S, Host, Result, quote
from base.outcome import Failure

DIRECTORY = "/run/zcsmgr-staged"
_numbers = itertools.count()


class Staged(Host):
    def __init__(self, host: Host, files: Dict[str, str]) -> None:
        """A file that the host lacks, such as a new alert command, is not staged."""
        super().__init__("")
        self.zcsmgr, self.uname, self._host, self._files = host.zcsmgr, host.uname, host, files
        self._mounts: List[str] = []
        for path, text in files.items():
            installed, copy = host.describe(path), f"{DIRECTORY}/{next(_numbers)}"
            if installed and host.call("read", path) != text:
                host.write(copy, text, installed.mode & 0o700)
                self._mounts.append(quote(["mount", "--no-mtab", "--bind", copy, path]))

    def _exchange(self, request: List[Any], timeout_s: float) -> Dict[str, Any]:
        return self._host._exchange(request, timeout_s)

    def attempt(self, *argv: str, stdin: str = "", timeout_s: float = COMMAND_S) -> Result:
        # As a slave, the namespace follows the unmounts of a failover.
        enter = ["unshare", "--mount", "--propagation", "slave", "sh", "-ec",
                 "\n".join([*self._mounts, 'exec "$@"']), "sh"] if self._mounts else []
        return self._host.attempt(*enter, *argv, stdin=stdin, timeout_s=timeout_s)

    def read(self, path: str) -> Optional[str]:
        return self._files[path] if path in self._files else self._host.read(path)


def clean(hosts: List[Host]) -> None:
    """What an unreachable node keeps is readable only by root, and goes with its next boot or change."""
    for host in hosts:
        with suppress(Failure):
            host.run("rm", "-rf", DIRECTORY)
