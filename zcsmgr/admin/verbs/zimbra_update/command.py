# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update`: patches or upgrades Zimbra on this node. Every step can be repeated."""
import argparse
import re
import shlex
from contextlib import contextmanager, suppress
from typing import Dict, Iterator, List, Optional

from base import ssh
from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal, UsageError
from base.units import matching
from node import cluster, network, peers, private_mounts
from verbs.zimbra_update import contents, database, history, localconfig, prepare, saved, undo
from verbs.zimbra_update.installer import UNFINISHED, Installer
from verbs.zimbra_update.packages import Packages
from verbs.zimbra_update.service import Service
from zimbra import zimbra, zimbra_settings
from zimbra.zimbra import HOME, PACKAGE_FILES

LOGROTATE = "/etc/logrotate.d/zimbra"
QUERY_LOCK = "/run/zcsmgr-packages.lock"  # host_packages.c says why
# Zimbra's installer kills processes by their user, and the service may fail over to this node meanwhile.
OWN_PROCESSES = ["flock", "--wait", "60", QUERY_LOCK, "unshare", "--pid", "--fork", "--mount-proc"]
# su would send a PID of that namespace to logind, which takes it for one of the node's.
WITHOUT_BUS = ["sh", "-ec", '[ ! -d /run/dbus ] || mount -t tmpfs none /run/dbus; exec "$@"', "sh"]
WAY_BACK = "`zcsmgr zimbra-update --undo` puts the earlier programs back"
ADDED, HIDDEN = " # zcsmgr zimbra-update", "#zcsmgr zimbra-update: "  # in /etc/hosts


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("installer", nargs="?", type=zimbra.installer_directory)
    parser.add_argument("--package", action="append", default=[],
                        type=lambda text: matching(text, r"\w[\w.+-]*", "the name of a package"))
    parser.add_argument("--login", type=ssh.parse_user)
    parser.add_argument("--undo", action="store_true")
    parser.add_argument("--yes", action="store_true")


def check_options(options: argparse.Namespace) -> None:
    if options.undo and (options.installer or options.package or options.command):
        raise UsageError("--undo takes no installer and no package")
    if options.command and not options.installer:
        raise UsageError("the options after -- are for Zimbra's installer. Give its directory before them")


def _restore_hosts(host: Host) -> None:
    text = host.text(network.HOSTS)
    restored = re.sub(f"^{HIDDEN}|^.*{ADDED}\n", "", text, flags=re.M)
    if restored != text:
        host.write(network.HOSTS, restored)


@contextmanager
def _named_as_server(host: Host, vip: str) -> Iterator[None]:
    """The installer takes the server's name from `hostname --fqdn`. The VIP's own line is hidden meanwhile,
    because slapd does not start if its name resolves twice."""
    names = host.attempt("getent", "hosts", vip).output.split()[1:]
    if not names:
        raise Refusal(f"the VIP {vip} has no name. Add Zimbra's name to {network.HOSTS}")
    text = re.sub(rf"^(?=[ \t]*{re.escape(vip)}\s)", HIDDEN, host.text(network.HOSTS), flags=re.M)
    try:
        host.write(network.HOSTS, f"{vip} {' '.join([*names, host.uname])}{ADDED}\n{text}")
        yield
    finally:
        _restore_hosts(host)


class Update:
    def __init__(self, options: argparse.Namespace, console: Console, host: Host,
                 installer: Optional[Installer]) -> None:
        self._options, self._console, self._host, self._installer = options, console, host, installer
        self._service = Service(console, host)

    def takes_replica(self) -> bool:
        """After an interrupted update, the service waits for whichever node finishes it."""
        service, holder = self._service, self._service.state["holder"]
        return bool(holder == service.node or (service.state["until"] and holder not in service.present))

    def update_standby(self) -> str:
        host, options, service = self._host, self._options, self._service
        self._console.confirm(f"Update Zimbra's packages on the standby {service.node}?", options.yes)
        if not host.entries(PACKAGE_FILES):
            source = (service.peers or [service.node])[0]
            peer = peers.connect(self._console, host, source, options.login or "")
            with self._console.busy(f"Copying {PACKAGE_FILES} from {peer.name}"):
                prepare.copy_package_files(host, peer)
        localconfig.require_unconfigured(host)
        contents.remember_own_files(host)
        host.run("mkdir", "-p", HOME)  # Removing the packages removes the empty mount point too.
        host.write(QUERY_LOCK, "", 0o600)
        packages = Packages(host, self._console, OWN_PROCESSES + WITHOUT_BUS)
        rules = host.text(LOGROTATE)  # zimbra-core installs placeholders, which nothing fills in here.
        try:
            with private_mounts.entered(host, self._service.all_layouts), packages.released():
                host.run("mount", "--bind", PACKAGE_FILES, HOME)
                packages.repair()
                if self._installer:
                    self._installer.run_on_standby(packages)
                    packages.install(options.package)
                else:
                    packages.download(options.package)
                    packages.patch(options.package)
        finally:
            if rules:
                host.write(LOGROTATE, rules)
            zimbra.disable_boot_service(host).apply()
        return (f"Zimbra's packages on {service.node} are up to date. The running Zimbra changes only when a "
                "node runs this command while it is active; `zcsmgr check` shows whether that is still due.")

    def _share_settings(self) -> None:
        """Zimbra's setup has rewritten these on this node only."""
        host = self._host
        host.write(zimbra.CRON_GUARD, zimbra_settings.GUARD_SCRIPT)
        zimbra_settings.guard_crontab(host)
        for node in self._service.peers:
            if node not in self._service.present:
                self._console.paragraph(f"{node} is down, and lacks the new crontab and logrotate rules. "
                                        "Copy them once it is upgraded, as zimbra.md in the manual shows.")
                continue
            peer = peers.connect(self._console, host, node, self._options.login or "")
            for path in filter(host.exists, (zimbra.CRON_GUARD, LOGROTATE)):
                peer.write(path, host.text(path))
            peer.run("crontab", "-u", zimbra.USER, "-", stdin=host.run("crontab", "-u", zimbra.USER, "-l"))

    @contextmanager
    def _handed_back_if_unchanged(self, record: contents.Record, copy: saved.Copy) -> Iterator[None]:
        """After a signal a package manager may still be running, unless the installer was only asking."""
        before, sessions = record.fingerprint(), history.text(self._host)
        try:
            yield
        except Failure as failure:
            was_asking = self._installer and history.text(self._host) == sessions
            if (was_asking or not isinstance(failure, Interrupted)) and record.fingerprint() == before:
                record.save()
                if not self._service.state["until"]:
                    if copy.is_new:
                        copy.discard()
                    self._service.hand_back()
            raise

    def _patch(self, packages: Packages, record: contents.Record, archives: Optional[List[str]]) -> None:
        host, more = self._host, self._options.package
        record.require_same_release()
        localconfig.preserve(host)
        record.save()
        if self._service.state["until"]:  # Package scripts use a running Zimbra.
            self._console.line("Continuing an interrupted update.")
            host.attempt("su", "-", zimbra.USER, "-c", "zmcontrol status || zmcontrol start",
                         timeout_s=SLOW_COMMAND_S)
        packages.repair()
        record.expect(database.files_in(host, packages.download(more) if archives is None else archives))
        record.save()
        with packages.sparing_postfix():
            packages.patch(more)
            packages.reinstall(record.left_out())

    def _upgrade(self, packages: Packages, record: contents.Record, installer: Installer) -> None:
        with _named_as_server(self._host, cluster.resources([self._service.layout], "address")[0]["ip"]):
            installer.run_on_replica(packages, record)
        packages.install(self._options.package)

    def _keep_copy(self, record: contents.Record, offered: Dict[str, str]) -> saved.Copy:
        """offered: the versions that this run will install, as far as they are known."""
        found = saved.newest(self._host)
        if found and "plan" in found.state:
            raise Refusal("an undo was interrupted. Finish it with `zcsmgr zimbra-update --undo`")
        if not self._installer:
            record.require_newer_than_undone(offered, self._options.package)
        copy = saved.Copy(self._host, saved.OPEN)
        if not copy.state and (self._installer or offered != record.versions):
            copy.make(self._console, record)
        return copy

    def _change_replica(self, packages: Packages) -> contents.Record:
        host, service, archives = self._host, self._service, None
        contents.remember_own_files(host)
        if not self._installer and (not packages.is_unfinished() or host.exists(contents.UNDONE)):
            archives = packages.download(self._options.package)
        offered = {**zimbra.known_packages(host), **history.versions_in("\n".join(archives or []))}
        if service.is_out_of_control:
            service.take_out_of_control()  # The replica may not be mounted here yet.
        # A missing record and the copy take a while, so they are made while failover still works.
        record = contents.Record(host)
        record.expect(database.files(host))
        copy = self._keep_copy(record, offered)
        service.require_ldap()
        if not service.is_out_of_control:
            if cluster.service(host, service.name)["epoch"] != service.state["epoch"]:
                raise Refusal(f"{service.name} has moved meanwhile. Repeat the command")
            service.take_out_of_control()
        if copy.state:
            copy.save(new={**copy.state["new"], **offered})
        transaction = packages.last_transaction()
        with self._handed_back_if_unchanged(record, copy):
            if self._installer:
                self._upgrade(packages, record, self._installer)
            else:
                self._patch(packages, record, archives)
        localconfig.preserve(host)
        zimbra.disable_boot_service(host).apply()
        failed = packages.failed_scripts(transaction)
        record.finish(failed)
        if failed:
            raise Failure(f"the script of {', '.join(failed)} has failed. Fix the cause, and repeat "
                          "the command")
        if not record.left_out():
            copy.close(self._console, record.versions)
        return record

    def update_active(self) -> str:
        host, packages = self._host, Packages(self._host, self._console)
        self._service.require_ldap()
        effect = "Mail is down meanwhile" if self._installer else "There is no failover meanwhile"
        self._console.confirm(f"Update Zimbra on the replicated disk? {effect}.", self._options.yes)
        unpacked = database.unpack_times(host)
        try:
            with packages.released():
                left_out = self._change_replica(packages).left_out()
        except Failure as failure:
            state = (f"Until it succeeds, zcsmgr neither monitors Zimbra nor starts it on another node. To "
                     f"give up, {WAY_BACK}" if self._service.is_out_of_control else
                     "Zimbra is unchanged, and failover stays on")
            raise type(failure)(f"{failure}. {state}", failure.code) from None
        try:
            self._service.hand_back()
        except Failure as failure:
            raise type(failure)(f"{failure}. If the update is the cause, {WAY_BACK}", failure.code) from None
        if self._installer:
            self._share_settings()
        if left_out:
            raise Failure(f"the replicated disk still lacks the files of {', '.join(left_out)}, which no "
                          "repository has. Add it, or give the command the directory of the installer")
        if self._installer:
            return "Zimbra is upgraded. Run `zcsmgr check` when all nodes are."
        if database.unpack_times(host) == unpacked:
            return "No new patch was found. The replicated disk has this node's packages."
        name = shlex.quote(self._service.name)
        return (f"Zimbra is patched. The patch takes effect with `zcsmgr move {name}`, "
                f"or with any other move or restart. If Zimbra fails then, {WAY_BACK}.")


def _update(options: argparse.Namespace, console: Console, host: Host) -> str:
    installer = Installer(host, options.installer, options.command) if options.installer else None
    host.lock()
    _restore_hosts(host)
    if not installer and host.exists(UNFINISHED):
        raise Refusal(f"Zimbra's installer was interrupted on {host.name}. Give the command the directory of "
                      "the installer", "INSTALLER_NEEDED")
    if not installer and not zimbra.known_packages(host):
        raise Refusal(f"Zimbra's packages are not installed on {host.name}")
    update = Update(options, console, host, installer)
    return update.update_active() if update.takes_replica() else update.update_standby()


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    try:
        return undo.run(options, console, host) if options.undo else _update(options, console, host)
    except OSError as error:
        raise Failure(f"{error}. Fix the cause, and repeat the command") from None
    finally:
        with suppress(Failure):
            cluster.ask(host, "check")  # renews the problems that the status shows
