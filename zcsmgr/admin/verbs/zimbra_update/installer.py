# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs Zimbra's installer over an existing installation, also one that it has left half-purged."""
import glob
import json
import shlex
from typing import Iterable, List, Sequence

from base.host import Host, quote
from base.outcome import Failure, Refusal, UsageError
from base.record import DIRECTORY
from node import cluster
from verbs.zimbra_update import history, localconfig
from verbs.zimbra_update.contents import Record
from verbs.zimbra_update.history import CORE
from verbs.zimbra_update.packages import CACHE, Packages
from zimbra import installer_state, zimbra

# This node's packages before an installer that has not finished. `zcsmgr check` reports the file.
UNFINISHED = f"{DIRECTORY}/zimbra-installer.json"
LINKS = f"{CACHE}/release"  # to each file of the release, which stays unchanged
FORCE = "--force-upgrade"  # purges all packages, and installs them as an upgrade
OWN_CHOICE = ("-s", "--softwareonly", "-u", "--uninstall")
TAKE_A_PATH = ("-a", "--activation", "-l", "--license", "-r", "--restore", "--config")
# install.sh sources util/modules/*sh, and asks each question with askYN.
MODULE = """eval "zcsmgr_$(declare -f askYN)"
askYN() {{
    case $1 in
    *[Dd]elete*) echo "zcsmgr does not let the installer delete mail."; exit 1 ;;
    {cases}
    *) zcsmgr_askYN "$@"; return ;;
    esac
    echo "$1: $response (answered by zcsmgr)"
}}
"""
WITHOUT_DATABASE = '*"database integrity"*) response=no ;; *"without a backup"*) response=yes ;;'
# As -s, but after the checks that -s would skip.
WITHOUT_SETUP = '*"will be modified"*) SOFTWAREONLY=yes; zcsmgr_askYN "$@"; return ;;'


class Installer:
    def __init__(self, host: Host, directory: str, options: List[str]) -> None:
        self._host, self._directory, self._options = host, directory, options
        for previous, option in zip(["", *options], options):
            if option in OWN_CHOICE or not (option.startswith("-") or previous in TAKE_A_PATH):
                raise UsageError(f"the installer does not get {option}: zcsmgr chooses -s itself, and -u or "
                                 "a defaults file could delete the mail")
        archives = host.matches(f"{glob.escape(directory)}/packages/{CORE}[_-][0-9]*")
        version = history.versions_in("\n".join(archives)).get(CORE, "")
        self._release, self._platform = zimbra.numbers(version)[:3], history.platform(version)
        if not host.which(f"{directory}/install.sh") or not self._release:
            raise Refusal(f"{directory} lacks an executable install.sh or the package {CORE}. Give the "
                          "directory of an unpacked Zimbra release")

    def _is_for_other_platform(self, version: str) -> bool:
        """Whether that version of CORE was built for another OS release. An ordinary upgrade would keep its
        libraries, and the installer's checks would fail in its Perl modules."""
        return history.platform(version) not in ("", self._platform)

    def _write_module(self, wanted: Iterable[str], cases: List[str]) -> None:
        """After a purge the installer takes each package for new, and its default is not to install it."""
        cases = cases + [f"{shlex.quote('Install ' + name)}) response=yes ;;" for name in wanted]
        self._host.run("cp", "--recursive", "--symbolic-link", f"{self._directory}/.", LINKS)
        self._host.write(f"{LINKS}/util/modules/zcsmgr.sh", MODULE.format(cases="\n".join(cases)))

    def _run(self, packages: Packages, options: List[str], cases: List[str],
             more: Sequence[str] = ()) -> None:
        """Runs install.sh, which exits with 0 also after a declined license, a failed check, or an unknown
        option. more: the packages to install besides those of this node."""
        host, sessions = self._host, history.text(self._host).count(history.INSTALLED)
        earlier, known = host.read_object(UNFINISHED), zimbra.known_packages(host)
        before = earlier or known
        self._write_module([*before, *more], cases)
        if earlier and packages.is_unfinished():
            packages.purge()  # apt would refuse to work.
        core = zimbra.known_packages(host).get(CORE)
        if (not core or self._is_for_other_platform(core)) and FORCE not in options:
            options = [*options, FORCE]
        command = quote(["./install.sh", *options, *self._options])
        try:
            host.write(UNFINISHED, json.dumps(before))
            if "-s" in options:
                cluster.ask(host, "check")  # so that the status no longer says that failover is ready
            packages.run(f"cd {LINKS} && exec {command}")
            if history.text(host).count(history.INSTALLED) <= sessions:
                raise Failure("Zimbra's installer has installed nothing; see its last lines. Fix the cause, "
                              "and repeat the command")
        finally:
            if zimbra.packages(host) == before:
                host.remove(UNFINISHED)
        after = zimbra.packages(host)
        # A repetition or a new OS release purges everything, also what an ordinary upgrade keeps.
        kept = {name for one in (before, known) for name in one
                if one.get(CORE) == after.get(CORE) or self._is_for_other_platform(one.get(CORE, ""))}
        packages.install_each(sorted(kept.union(more) - set(after)))
        host.remove(UNFINISHED)

    def run_on_standby(self, packages: Packages) -> None:
        self._run(packages, ["-s"], [WITHOUT_DATABASE])

    def run_on_replica(self, packages: Packages, record: Record) -> None:
        """The installer's own checks look at the package database, and need Zimbra's programs."""
        host = self._host
        present = history.versions_in(history.text(host)).get(CORE, "")
        if self._release < zimbra.numbers(present)[:3]:
            raise Refusal(f"the replicated disk has the newer Zimbra {present}. Give the command its "
                          "installer")
        settings, differs = localconfig.preserve(host), bool(record.left_out())
        is_continued = record.is_interrupted or host.exists(UNFINISHED) or CORE not in zimbra.packages(host)
        is_foreign = self._is_for_other_platform(present)
        # The peer's installer may have purged any file, so a continuation installs all packages again too.
        is_forced = is_continued or is_foreign
        record.save(is_installing=True)
        packages.repair()
        options, cases = ([FORCE, "--skip-upgrade-check"], [WITHOUT_DATABASE]) if is_forced else ([], [])
        if is_forced or {FORCE, FORCE[1:]}.intersection(self._options):
            # A forced upgrade saves nothing, and would restore the passwords and certificates of an old one.
            host.write(f"{CACHE}/saved/localconfig.xml", settings, 0o600)
            options += ["--restore", f"{CACHE}/saved"]
        if is_forced or differs:  # Zimbra must not be configured and started with two versions of a jar.
            self._run(packages, options, [*cases, WITHOUT_SETUP], list(record.versions) if is_foreign else [])
            packages.reinstall(record.left_out())
            record.delete_obsolete()
            packages.run(f"exec {zimbra.HOME}/{installer_state.CONFIGURE}")
        else:
            self._run(packages, options, cases)
        if history.configured(host).get(CORE) != zimbra.packages(host).get(CORE):
            raise Failure("Zimbra's installer has not configured the new release. Repeat the command")
