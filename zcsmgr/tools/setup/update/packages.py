# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs apt, dnf or Zimbra's installer, with the administrator's terminal."""
from contextlib import contextmanager
from typing import Iterator, List, Sequence

from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import Host, quote
from base.outcome import Failure
from node import holds, zimbra


class Packages:
    def __init__(self, host: Host, console: Console, prefix: Sequence[str] = ()) -> None:
        """prefix: the command that each script runs under."""
        self._host, self._console, self._prefix = host, console, prefix
        self._has_dpkg = zimbra.has_dpkg(host)

    def _attempt(self, script: str) -> bool:
        self._console.heading(f"{self._host.name}: {script}")
        return self._host.run_attached(quote([*self._prefix, "sh", "-c", script]), self._console.fd) == 0

    def _run(self, script: str) -> None:
        if not self._attempt(script):
            raise Failure(f"`{script}` failed. Fix the cause, and repeat the command")

    @contextmanager
    def released(self) -> Iterator[None]:
        """The installer breaks Zimbra if it meets a hold. An earlier run may have been interrupted."""
        holds.release(self._host, list(zimbra.known_packages(self._host))).apply()
        try:
            if self._has_dpkg and (self._host.attempt("dpkg", "--audit").output.strip() or
                                   self._host.entries("/var/lib/dpkg/updates")):
                self._attempt("dpkg --configure -a")  # If that fails, a newer package may still succeed.
            yield
        finally:
            holds.hold(self._host, list(zimbra.known_packages(self._host)))
            self._host.run("sync", "--file-system", "/var/lib", timeout_s=SLOW_COMMAND_S)

    def patch(self, more: List[str]) -> None:
        if self._has_dpkg:
            self._run("apt-get update")
            self._run("apt-get install -y --only-upgrade 'zimbra-*'")
        else:
            self._run("dnf upgrade -y --refresh 'zimbra-*'")
        self.install(more)

    def install(self, names: List[str]) -> None:
        if names:
            self._run(quote(["apt-get" if self._has_dpkg else "dnf", "install", "-y", *names]))

    def reinstall(self, names: List[str]) -> None:
        if names:
            command = ["apt-get", "install", "--reinstall"] if self._has_dpkg else ["dnf", "reinstall"]
            self._run(quote([*command, "-y", *names]))

    def run_installer(self, installer: str, *options: str) -> None:
        self._run(zimbra.installer_script(installer, *options))
