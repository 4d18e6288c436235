# SPDX-License-Identifier: GPL-2.0-or-later
"""The systemd driver's monitor and findings in a Box."""

import json
import subprocess
import threading
import time

import pytest

from support.init.box import Box
from support.waiting import until

SLEEPER = "[Service]\nExecStart=sleep 1000\n"


class Watch:
    """What the watch tells, and when."""

    def __init__(self, box, function):
        self.told = []
        self.process = subprocess.Popen(box.driver_command(function), stdout=subprocess.PIPE, text=True)
        self.reader = threading.Thread(target=self.read, daemon=True)
        self.reader.start()
        self.until("ok", "")

    def read(self):
        for line in self.process.stdout:
            verdict = json.loads(line)
            self.told.append((verdict["verdict"], verdict["text"], time.monotonic()))

    def until(self, verdict, text, seconds=20):
        """When that was told, after what was asked for before."""
        def find():
            while self.told:
                told = self.told.pop(0)
                if told[0] == verdict and text in told[1]:
                    return told[2]
            return None
        return until(f"{verdict}: {text}", find, seconds)

    def close(self):
        self.process.kill()
        self.process.wait()
        self.reader.join()


@pytest.fixture(scope="module")
def box(tmp_path_factory):
    box = Box(tmp_path_factory.mktemp("systemd"))
    yield box
    box.close()


@pytest.fixture
def watch():
    watches = []

    def begin(box, function="watch"):
        watches.append(Watch(box, function))
        return watches[-1]
    yield begin
    for each in watches:
        each.close()


def findings(box, kind):
    return "\n".join(each["text"] for each in box.driver("validate") if each["finding"] == kind)
