# SPDX-License-Identifier: GPL-2.0-or-later
"""The drbd driver on a node: its calls, and its watch."""

import json
import queue
import subprocess
import threading
import time

from support.drbd import nodes

CONFIG = """
services = (
  {{ name = "zimbra";
    nodes = [ "astapor", "braavos" ];
    stack = ( {{ type = "drbd"; resource = {resource}; {more} }} ); }} );
"""


def with_path(command, path):
    """Lets the command find its tools in the directory `path` first, if that is given."""
    return ["env", f"PATH={path}:{nodes.LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command] if path else command


class Driver:
    def __init__(self, node, more="", resource="r0"):
        self.node, self.config = node, node.dir / "zcsmgr.conf"
        node.run("mkdir", "-p", "/run/zcsmgr", check=True)  # as the daemon does
        self.config.write_text(CONFIG.format(resource=json.dumps(resource), more=more))

    def command(self, function, *options):
        return [str(nodes.BUILD / "bin" / "zcsmgr-resource"), "--json", "--config", str(self.config),
                function, "zimbra", "drbd", *options]

    def call(self, function, timeout=20, path=None):
        command = with_path(self.command(function, "--timeout", str(timeout)), path)
        done = self.node.run(*command, timeout=timeout + 20)
        assert done.code == 0 or (done.code in (1, 2) and done.out), f"{function}: {done}"
        lines = [json.loads(line) for line in done.out.splitlines()]
        assert all(line.pop("resource") == "drbd" for line in lines)
        return lines if function == "validate" else lines[0]

    def outcome(self, function, **more):
        return self.call(function, **more)["outcome"]


class Watch:
    """Reads what a watch tells, as it comes."""

    def __init__(self, driver, path=None):
        self.process = driver.node.start(*with_path(driver.command("watch"), path), stdout=subprocess.PIPE,
                                         stderr=subprocess.DEVNULL)
        self.lines = queue.Queue()
        self.told = []
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self):
        for line in self.process.stdout:
            self.lines.put((time.monotonic(), json.loads(line)))
        self.lines.put(None)

    def next(self, timeout):
        try:
            item = self.lines.get(timeout=timeout)
        except queue.Empty:
            raise AssertionError(f"nothing more was told; so far: {self.told}") from None
        assert item, f"the watch ended; so far: {self.told}"
        self.told.append(item[1])
        return item[1]

    def storage(self, timeout=10, **facts):
        """Waits for storage facts that include these."""
        end = time.monotonic() + timeout
        while True:
            told = self.next(max(0.01, end - time.monotonic())).get("storage")
            if told and all(told[key] == value for key, value in facts.items()):
                return told

    def verdict(self, verdict, timeout=10, text=""):
        """Waits for that verdict with that in its text."""
        end = time.monotonic() + timeout
        while True:
            told = self.next(max(0.01, end - time.monotonic()))
            if told.get("verdict") == verdict and text in told["text"]:
                return told

    def ended(self, timeout=10):
        end = time.monotonic() + timeout
        while True:
            item = self.lines.get(timeout=max(0.01, end - time.monotonic()))
            if item is None:
                return True

    def close(self):
        self.process.kill()
        self.process.wait()


def discard(driver, number, timeout=20):
    return driver.command("discard", "--number", number, "--timeout", str(timeout))
