# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs apt, dnf or Zimbra's installer, with the administrator's terminal."""
import re
from contextlib import contextmanager
from typing import Iterator, List, Sequence

from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import Host, quote
from base.outcome import Failure, Refusal
from verbs.zimbra_update import database, history
from zimbra import holds, zimbra

CACHE = "/var/cache/zcsmgr-zimbra-update"  # exists within released()
# zimbra-postfix would overwrite them with Postfix's defaults, which skip the filters and may bounce mail.
POSTFIX_FILES = [f"{zimbra.HOME}/common/conf/{name}" for name in ("main.cf", "master.cf")]
RPM_MACROS = "/etc/rpm/macros.zcsmgr"


class Packages:
    def __init__(self, host: Host, console: Console, prefix: Sequence[str] = ()) -> None:
        """prefix: the command that each script runs under."""
        self._host, self._console, self._prefix = host, console, prefix
        self._has_dpkg = zimbra.has_dpkg(host)
        self._manager = (f"apt-get -y -o Dir::Cache::archives={CACHE}" if self._has_dpkg else
                         f"dnf -y --setopt=destdir={CACHE}")

    def _attempt(self, script: str) -> bool:
        self._console.heading(f"{self._host.name}: {script}")
        command = quote(["exec", *self._prefix, "sh", "-c", script])
        return self._host.run_attached(command, self._console.fd) == 0

    def run(self, script: str) -> None:
        if not self._attempt(script):
            raise Failure(f"`{script}` failed. Fix the cause, and repeat the command")

    @contextmanager
    def released(self) -> Iterator[None]:
        """The installer breaks Zimbra if it meets a hold."""
        host = self._host
        host.run("rm", "-rf", CACHE)
        host.run("mkdir", "-p", f"{CACHE}/partial")
        self._protect([])  # after a power failure
        holds.release_all(host)
        try:
            yield
        finally:
            host.run("rm", "-rf", CACHE)
            holds.hold(host, list(zimbra.known_packages(host)))
            host.run("sync", "--file-system", "/var/lib", timeout_s=SLOW_COMMAND_S)

    def _protect(self, paths: List[str]) -> None:
        """From now on, packages leave exactly these of POSTFIX_FILES alone."""
        host = self._host
        if self._has_dpkg:
            for path in POSTFIX_FILES:
                host.run("dpkg-divert", "--local", "--no-rename", "--divert", f"{path}.zcsmgr-unused",
                         "--add" if path in paths else "--remove", path)
                host.remove(f"{path}.zcsmgr-unused")
        elif paths:
            host.write(RPM_MACROS, f"%_netsharedpath {':'.join(paths)}\n")
        else:
            host.remove(RPM_MACROS)

    @contextmanager
    def sparing_postfix(self) -> Iterator[None]:
        """While Postfix runs. Each of its new processes reads the files."""
        self._protect(list(filter(self._host.exists, POSTFIX_FILES)))
        try:
            yield
        finally:
            self._protect([])

    def last_transaction(self) -> int:
        """Of dnf; 0 with apt."""
        listing = "" if self._has_dpkg else self._host.attempt("dnf", "history", "info").output
        return int((re.findall(r"^Transaction ID *: (\d+)", listing, re.M) or [0])[0])

    def failed_scripts(self, after: int) -> List[str]:
        """The packages whose script has failed after that transaction. rpm only warns of that, and dnf exits
        with 0. With Zimbra it is the script that puts a fix in place."""
        numbers = list(map(str, range(after + 1, self.last_transaction() + 1)))
        listing = "".join(self._host.run("dnf", "history", "info", number) for number in numbers)
        return sorted(set(re.findall(r"%post(?:trans)?\((zimbra-\S+)-[^\s-]+-[^\s-]+\)", listing)))

    def _duplicates(self) -> List[str]:
        """rpm erases the old versions only at the end of a transaction."""
        rpms = database.rpms(self._host)
        newest = {name: full for _, name, full in rpms}
        return [full for _, name, full in rpms if full != newest[name]]

    def is_unfinished(self) -> bool:
        host = self._host
        if not self._has_dpkg:
            return bool(self._duplicates())
        return bool(host.entries("/var/lib/dpkg/updates") or
                    zimbra.packages(host) != zimbra.known_packages(host))

    def repair(self) -> None:
        """After an interrupted run. If dpkg fails, a newer package may still succeed."""
        if not self.is_unfinished():
            return
        if self._has_dpkg:
            self._attempt("dpkg --configure -a")
        else:
            self.run(quote(["rpm", "--erase", "--nodeps", *self._duplicates()]))

    def purge(self) -> None:
        """For dpkg. It removes only the packages' own files, as the installer's purge does."""
        self._attempt(f"su - {zimbra.USER} -c 'zmcontrol stop' </dev/null")
        self.run(quote(["dpkg", "--purge", "--force-remove-reinstreq,depends",
                        *zimbra.known_packages(self._host)]))

    def download(self, more: List[str]) -> List[str]:
        """Fetches what patch() needs, and returns the archives."""
        if self._has_dpkg:
            self._host.run("dpkg", "--set-selections")  # replays dpkg's journal, and runs no script
            self.run("apt-get update")
        self.patch(more, " --download-only" if self._has_dpkg else " --downloadonly --refresh")
        archives = self._host.matches(f"{CACHE}/zimbra-*")
        release = history.versions_in("\n".join(archives)).get(history.CORE)
        if release:
            raise Refusal(f"a repository offers {history.CORE} {release}, which only Zimbra's installer can "
                          "set up. Give the command the directory of that release's installer, or disable "
                          "the repository", "INSTALLER_NEEDED")
        return archives

    def patch(self, more: List[str], options: str = "") -> None:
        """more: further packages to install."""
        if self._has_dpkg:
            self.run(f"{self._manager}{options} install --only-upgrade 'zimbra-*'")
        else:
            self.run(f"{self._manager}{options} upgrade 'zimbra-*'")
        self.install(more, options)

    def install(self, names: List[str], options: str = "") -> None:
        if names:
            self.run(f"{self._manager}{options} install {quote(names)}")

    def install_each(self, names: List[str]) -> None:
        """As far as the repository has them."""
        for name in names:
            self._attempt(f"{self._manager} install {quote([name])}")

    def reinstall(self, names: List[str]) -> None:
        """The patches follow, because their scripts replace files of the other packages."""
        patches = [name for name in zimbra.packages(self._host) if name.endswith("-patch")]
        others = [name for name in names if name not in patches]
        self._reinstall(others)
        self._reinstall(patches if others else names)

    def _reinstall(self, names: List[str]) -> None:
        """Both skip a version that the repository lacks; dnf fails if that leaves nothing."""
        if names and self._has_dpkg:
            self.install(names, " --reinstall")
        elif names:
            self.run(f"{self._manager} upgrade {quote(names)} && {self._manager} reinstall {quote(names)}")
