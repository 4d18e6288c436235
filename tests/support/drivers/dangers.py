# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the checks that the daemon repeats after each change, without a daemon."""
import fnmatch
import json
import os
from typing import Callable


class Dangers:
    """run: runs a shell script on the host, and returns its output. flags: of the REQUEST in findings.h."""

    def __init__(self, run: Callable[[str], str], config: str, service: str, node: str,
                 build: str, **flags: bool) -> None:
        request = json.dumps({"node": node, "service": service, **flags})
        answer = json.loads(run(f"echo '{request}' | {build}/bin/zcsmgr-check --dangers {config}"))
        self.texts = [one["text"] for one in answer["findings"]]
        self.unreadable = list(answer["unreadable"])
        self._inputs = answer["inputs"]

    def watches(self, path: str) -> bool:
        directory, name = os.path.split(path)
        return any(fnmatch.fnmatch(name, pattern) for pattern in self._inputs.get(directory, []))
