# SPDX-License-Identifier: GPL-2.0-or-later
"""Zimbra's users, installer, packages, and its files outside the replicated disk."""
import os
import re
import shlex
import sys
from typing import Dict, List, Sequence

from base.changes import SLOW_COMMAND_S, Changes
from base.console import Console
from base.host import LONG_S, Host, absolute, lies_in, quote
from base.outcome import Failure, Refusal
from base.plan import Action, Step, never
from base.review import Review
from node import cluster, daemon, disks, filesystems, systemd
from node.accounts import Accounts
from node.replica import HAS_DATA
from zimbra import installer_state

HOME, USER, UNIT = "/opt/zimbra", "zimbra", "zimbra"
PACKAGE_FILES = f"{HOME}.packages"  # on the standby; an upgrade of the packages needs them
ENABLE_SYNC = "zimbra-enable-sync"
INSTALLER_COPY = "/var/cache/zcsmgr-zimbra-installer"
# zmsyslogsetup edits these files. It cannot run on the standby, which lacks /opt/zimbra.
SYSLOG_FILES = ("/etc/rsyslog.conf", "/etc/rsyslog.d/*.conf", "/etc/logrotate.d/zimbra")
CRON_GUARD = "/etc/zimbra-cron"  # ends each job of the crontab unless HOME is mounted
LOGS = ("/var/log/zimbra.log", "/var/log/zimbra-stats.log")


def as_user(*argv: str, home: str = HOME, user: str = USER) -> List[str]:
    """The command line for one of Zimbra's tools. Zimbra's user owns them, so root never runs them."""
    return ["runuser", "-u", user, "--", "env",
            f"PATH={home}/bin:{home}/common/bin:{home}/common/sbin:/usr/bin:/bin", *argv]


def installer_directory(path: str) -> str:
    """For --installer, which may also name install.sh itself."""
    return absolute(os.path.dirname(path) if os.path.basename(path) == "install.sh" else path)


def helper_program(name: str) -> str:
    """A program in the folder that also holds setup/main.py."""
    return os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(sys.argv[0]))), name)


def data_findings(host: Host) -> List[cluster.Json]:
    """What `zcsmgr check` would say of this server's data, if HOME were on the replicated disk."""
    result = host.attempt(helper_program("zcsmgr-check"), "--zimbra", HOME, timeout_s=LONG_S)
    return list(result.parsed(Refusal(f"Zimbra's data could not be checked: {result.message}")))


def enable_sync(hosts: Sequence[Host]) -> Action:
    """When setup is repeated, Zimbra may run on any of the hosts."""
    script = helper_program(ENABLE_SYNC)

    def apply() -> None:
        active = next((host for host in hosts if host.exists(f"{HOME}/bin/zmcontrol")), hosts[0])
        active.run(script, timeout_s=LONG_S)
    return Action(hosts[0], f"{script}  # MariaDB and OpenLDAP sync each commit", never, apply)


def add_accounts(accounts: Accounts) -> None:
    for group in (USER, "postfix", "postdrop"):
        accounts.add_group(group)
    accounts.add_user(USER, USER, HOME, "/bin/bash", ["tty"])
    accounts.add_user("postfix", "postfix", f"{HOME}/postfix", "/usr/sbin/nologin")


def has_dpkg(host: Host) -> bool:
    return bool(host.which("dpkg-query"))


def _list_packages(host: Host) -> str:
    query = (["dpkg-query", "-W", "-f", "${db:Status-Status} ${Package} ${Version}\n"]
             if has_dpkg(host) else
             ["rpm", "-qa", "--qf", "installed %{NAME} %{VERSION}-%{RELEASE}\n"])
    return host.attempt(*query, "zimbra-*").output


def packages(host: Host) -> Dict[str, str]:
    """The version of each installed package."""
    return dict(re.findall(r"^installed (\S+) (\S+)$", _list_packages(host), re.M))


def known_packages(host: Host) -> Dict[str, str]:
    """As packages(), with those whose installation is unfinished."""
    return dict(re.findall(r"^(?!not-installed|config-files)\S+ (\S+) (\S+)$", _list_packages(host), re.M))


def dns_cache_packages(host: Host) -> List[str]:
    """zimbra-dnscache, and those that only it needs."""
    return [name for name in known_packages(host) if name.startswith(("zimbra-dnscache", "zimbra-unbound"))]


def runs_dns_cache(host: Host) -> bool:
    """A cache that is installed but disabled leaves the resolver alone, and so does the system's Unbound."""
    return bool(host.attempt("pgrep", "-f", f"^{HOME}/common/sbin/unbound( |$)").output)


def dns_cache_advice(more_commands: str = "") -> str:
    return ("zimbra-dnscache would leave a wrong name server in /etc/resolv.conf after a power failure. If "
            "you have entered 127.0.0.1 as the name server yourself, replace it. Then remove the cache, "
            "while Zimbra runs: `su - zimbra -c 'zmprov ms $(zmhostname) -zimbraServiceEnabled dnscache "
            f"-zimbraServiceInstalled dnscache && zmdnscachectl stop'{more_commands}`")


def numbers(version: str) -> List[int]:
    """The key by which Zimbra's versions are compared."""
    return [int(number) for number in re.findall(r"\d+", version)]


def is_configured(host: Host) -> bool:
    return "CONFIG SESSION COMPLETE" in host.text(f"{HOME}/.install_history")


def has_only_packages(host: Host) -> bool:
    """As `install.sh -s` leaves it, also if it was interrupted. The installer does not sync its history, so
    a power cut can leave that file empty."""
    history = host.read(f"{HOME}/.install_history")
    if history is None or "CONFIG SESSION" in history or host.entries(f"{HOME}/store"):
        return False
    return "INSTALL SESSION" in history or not host.entries(f"{HOME}/db/data")


def disable_boot_service(host: Host) -> Action:
    """zimbra-core copies and enables its init script without a sync. If a power cut has left the script
    empty, update-rc.d refuses to disable it, so its links are removed."""
    def is_disabled() -> bool:
        return not systemd.look(host, UNIT).is_enabled

    def apply() -> None:
        result = host.attempt("systemctl", "disable", UNIT, timeout_s=SLOW_COMMAND_S)
        if result.code != 0:
            host.run("rm", "-f", *host.matches(f"/etc/rc?.d/S[0-9][0-9]{UNIT}"))
            if not is_disabled():
                raise Failure(f"Zimbra would start at boot on {host.name}, beside zcsmgr: {result.message}")
    return Action(host, f"systemctl disable {UNIT}", is_disabled, apply)


def check_installer(review: Review, host: Host, installer: str) -> None:
    if installer and not host.which(f"{installer}/install.sh"):
        review.obstacle("installer", host, f"{installer}/install.sh is missing or not executable. Give "
                        "--installer the directory of an unpacked Zimbra release")


def _require_no_mail(host: Host) -> None:
    """On a machine without the packages, the installer offers to delete /opt/zimbra."""
    if any(lies_in(mount.directory, [HOME]) for mount in disks.mounts(host)):
        raise Refusal(f"a file system is mounted on or below {HOME}. Unmount it on {host.name}")
    if not has_only_packages(host):
        installer_state.require_no_data(host, HOME)


def _standby_history(host: Host) -> str:
    return host.text(f"{HOME}/.install_history") or host.text(f"{PACKAGE_FILES}/.install_history")


def purge_command(host: Host, names: Sequence[str] = ()) -> str:
    """Without names, for all of Zimbra's packages."""
    remove = "dpkg --purge --force-hold,remove-reinstreq" if has_dpkg(host) else "rpm --erase"
    return " ".join([remove, *sorted(names or packages(host))])


def purge_interrupted_installation(console: Console, host: Host, installer: str) -> None:
    """Before install.sh is repeated. It would take the packages for an older release, and fail to upgrade
    them. Without --installer, the administrator's own install.sh may still be running."""
    names = list(known_packages(host))
    if not names or not has_only_packages(host):
        return
    command = purge_command(host, names)
    if not installer:
        raise Refusal(f"Zimbra's installer has not finished on {host.name}. If it was interrupted, remove "
                      f"its packages there, and repeat the command: `{command}`", "INSTALLER_NEEDED")
    console.line("    Zimbra's installer was interrupted. Removing its packages, so that it can start again.")
    host.run(*command.split(), timeout_s=LONG_S)


def _check_package_files(review: Review, host: Host) -> None:
    """With packages but no history, the installer attempts an upgrade, and writes the history of a configured
    server. HOME would then look as if it held mail."""
    if "zimbra-core" in packages(host) and not _standby_history(host):
        review.obstacle("installer", host, "Zimbra's packages are installed, but their files are neither in "
                        f"{HOME} nor in {PACKAGE_FILES}, so the installer would attempt an upgrade. Remove "
                        f"them: `{purge_command(host)}`")


def check_standby(review: Review, host: Host) -> None:
    with review.collecting("data", host):
        _require_no_mail(host)
        _check_package_files(review, host)  # Its advice is only for a machine without mail.


def installer_script(installer: str, *options: str) -> str:
    return f"cd {shlex.quote(installer)} && {quote(['./install.sh', *options])}"


class Standby:
    """Gives a node what it needs to take Zimbra over. Its daemon starts only after this step, so nothing can
    mount the replica below the installer."""

    def __init__(self, review: Review, changes: Changes, active: Host, host: Host, installer: str) -> None:
        self._changes, self._active, self._host, self._installer = changes, active, host, installer
        self._any_version = "zimbra-packages" in review.waived

    def _is_installed(self) -> bool:
        is_complete = _standby_history(self._host).rpartition("INSTALL SESSION ")[2].startswith("COMPLETE")
        return is_complete and "zimbra-core" in packages(self._host)

    def _install(self) -> None:
        host, console = self._host, self._changes.console
        _require_no_mail(host)
        if systemd.is_wanted(host, daemon.UNIT):
            raise Refusal(f"zcsmgr could mount the mail below the installer. Disable it on {host.name}")
        self._changes.record.mark(HAS_DATA)
        purge_interrupted_installation(console, host, self._installer)
        console.paragraph(f"Choose the same packages as on {self._active.name}: "
                          f"{' '.join(sorted(packages(self._active)))}", "    ")
        if not self._installer:
            raise Refusal(f"run `./install.sh -s` of the same Zimbra release on {host.name}, then repeat the "
                          "command. Or repeat it with --installer DIRECTORY", "INSTALLER_NEEDED")
        host.run("mkdir", "-p", INSTALLER_COPY)
        host.run_with_input_from(f"tar -c -C {shlex.quote(self._installer)} .",
                                 f"tar -x --no-same-owner -C {INSTALLER_COPY}")
        code = host.run_attached(installer_script(INSTALLER_COPY, "-s"), console.fd)
        if code != 0 or not self._is_installed():
            raise installer_state.failure(host, code)
        host.run("rm", "-rf", INSTALLER_COPY)

    def _remove_dns_cache(self) -> None:
        """The installer selects it by default. It has never run on this node."""
        names = dns_cache_packages(self._host)
        if names and not dns_cache_packages(self._active):
            self._host.run(*purge_command(self._host, names).split(), timeout_s=LONG_S)

    def _add_patches(self) -> None:
        """The open-source installer leaves them out. _compare() reports what the repository lacks."""
        host, present = self._host, packages(self._host)
        manager, separator = ("apt-get", "=") if has_dpkg(host) else ("dnf", "-")
        patches = [f"{name}{separator}{version}" for name, version in packages(self._active).items()
                   if numbers(present.get(name, "")) < numbers(version)]
        if patches and has_only_packages(host):
            host.run_attached(quote([manager, "install", "-y", *patches]), self._changes.console.fd)

    def _compare(self) -> None:
        """Only one node's files are on the replicated disk, so a version may differ. But a package brings
        users, sudo rules and libraries of the system, so it may not be missing."""
        wanted, present = packages(self._active), packages(self._host)
        name, source = self._host.name, self._active.name
        missing = [f"{one}={version}" for one, version in wanted.items() if one not in present]
        if missing:
            raise Refusal(f"{name} lacks these packages of {source}: {' '.join(missing)}. Install them "
                          "there, and repeat the command")
        different = [one for one, version in wanted.items() if present[one] != version]
        if different and not self._any_version:
            versions = ", ".join(f"{one} {present[one]} instead of {wanted[one]}" for one in different)
            is_newer = all(numbers(present[one]) > numbers(wanted[one]) for one in different)
            raise Refusal(f"{name} has {'newer' if is_newer else 'other'} packages than {source}: "
                          f"{versions}. Patch {source if is_newer else 'the node with the older ones'}, or "
                          "add `--waive zimbra-packages`, and repeat the command")

    def _clear_mount_point(self) -> None:
        _require_no_mail(self._host)
        filesystems.set_aside(self._host, HOME, PACKAGE_FILES)

    def _copy_crontab(self) -> None:
        crontab = self._active.attempt("crontab", "-u", USER, "-l")
        if self._active.exists(CRON_GUARD):
            self._changes.copy(self._active, self._host, CRON_GUARD).apply()
        if crontab.code == 0:
            self._host.run("crontab", "-u", USER, "-", stdin=crontab.output)

    def _copy_syslog_rules(self) -> None:
        for path in self._active.matches(*SYSLOG_FILES):
            if re.search(rf"{USER}|local0\.none", self._active.text(path)):  # its rules, or its exceptions
                self._changes.copy(self._active, self._host, path).apply()
        for path in self._active.matches(*LOGS):  # rsyslog may lack the right to create them
            owner, group, mode = self._active.run("stat", "-c", "%U %G %a", path).split()
            if not self._host.exists(path):
                self._host.run("install", "-o", owner, "-g", group, "-m", mode, "/dev/null", path)
        if systemd.look(self._host, "rsyslog").is_active:
            self._host.run("systemctl", "restart", "rsyslog")

    def step(self) -> Step:
        host, source = self._host, self._active.name
        install = (f"(copy {self._installer} from {source}, and run `./install.sh -s`)"
                   if self._installer else
                   "(pause, so that you can run `./install.sh -s`)")
        later = [disable_boot_service(host),
                 Action(host, f"(remove zimbra-dnscache, unless {source} has it)",
                        lambda: disks.mount_at(host, HOME), self._remove_dns_cache),
                 Action(host, f"(install the patches that {source} has)", never, self._add_patches),
                 Action(host, f"(compare the packages with those of {source})", never, self._compare),
                 Action(host, f"mv {HOME} {PACKAGE_FILES} && mkdir {HOME}", never, self._clear_mount_point),
                 Action(host, f"(copy the crontab of {USER} from {source})", never, self._copy_crontab),
                 Action(host, f"(copy Zimbra's syslog rules from {source})", never, self._copy_syslog_rules)]
        record = self._changes.record
        return Step(f"Install Zimbra's packages on {host.name}", [
            Action(host, install, lambda: record.has(daemon.start_mark(host)) or self._is_installed(),
                   self._install),
            *self._changes.each_once(later)])
