# SPDX-License-Identifier: GPL-2.0-or-later
"""A real systemd for the driver for units: see tests/init/systemd."""

import contextlib
import json
import pathlib
import signal
import subprocess

from support.paths import BUILD, TESTS
from support.waiting import until


class Box:
    """A system of its own, by default with what is installed on this host."""
    service, resource = "mail", "systemd"

    def __init__(self, folder, system="/"):
        self.outside = subprocess.Popen([TESTS / "init" / "systemd", folder, BUILD, system],
                                        stdin=subprocess.DEVNULL)
        self.init = until("it has a process 1", self.find_init, 20)
        until("systemd takes orders", lambda: self.exec(
            "systemctl", "--quiet", "is-active", "lab.target", check=False).returncode == 0, 20)

    def find_init(self):
        children = pathlib.Path(f"/proc/{self.outside.pid}/task/{self.outside.pid}/children")
        pids = children.read_text().split()
        # The script's first child is a short-lived readlink.
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            if pids and b"--unit=lab.target" in pathlib.Path(f"/proc/{pids[0]}/cmdline").read_bytes():
                return pids[0]
        return None

    def command(self, *command):
        return ["nsenter", "-t", self.init, "-a", "env", "-i", "PATH=/usr/sbin:/usr/bin", *command]

    def exec(self, *command, check=True):
        return subprocess.run(self.command(*command), check=check, timeout=60, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=None if check else subprocess.DEVNULL)

    def write(self, path, text):
        subprocess.run(self.command("sh", "-c", f"cat >'{path}'"), input=text, text=True, check=True,
                       timeout=60)

    def unit(self, name, text):
        self.write(f"/etc/systemd/system/{name}", text)
        self.exec("systemctl", "daemon-reload")

    def configure(self, unit, settings=""):
        name = unit.replace("\\", "\\\\")
        self.write("/root/zcsmgr.conf", f"""services = ( {{ name = "mail"; nodes = [ "astapor" ];
            stack = ( {{ type = "systemd"; unit = "{name}"; {settings} }} ); }} );""")

    def driver_command(self, function, *options, resource=None):
        return self.command("setpriv", "--pdeathsig", "KILL", "/build/bin/zcsmgr-resource", "--json",
                            "--node", "astapor", "--config", "/root/zcsmgr.conf", *options, function,
                            self.service, resource or self.resource)

    def driver(self, function, *options, resource=None):
        result = subprocess.run(self.driver_command(function, *options, resource=resource),
                                stdout=subprocess.PIPE, check=False, text=True, timeout=120)
        assert result.returncode == 0 or (result.returncode in (1, 2) and result.stdout), result
        return [json.loads(line) for line in result.stdout.splitlines()]

    def outcome(self, function, *options, resource=None):
        result, = self.driver(function, *options, resource=resource)
        return result["outcome"], result["text"]

    def active(self, unit):
        return self.exec("systemctl", "is-active", unit, check=False).stdout.strip()

    def kill(self, unit, number=signal.SIGKILL):
        self.exec("systemctl", "kill", "--signal", str(int(number)), unit)

    def close(self):
        self.outside.kill()
        self.outside.wait()
