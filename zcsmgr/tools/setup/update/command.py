# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update`: patches or upgrades Zimbra on this node. Every step can be repeated."""
import argparse
import re
import shlex
from contextlib import contextmanager
from typing import Iterator

from base import ssh
from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import LONG_S, Host
from base.outcome import Failure, Refusal
from base.units import matching
from node import cluster, network, peers, private_mounts, zimbra, zimbra_settings
from node.cluster import Json
from node.zimbra import HOME, PACKAGE_FILES
from update import versions
from update.packages import Packages

LOGROTATE = "/etc/logrotate.d/zimbra"
# Zimbra's installer kills processes by their user, and the service may fail over to this node meanwhile.
OWN_PROCESSES = ["unshare", "--pid", "--fork", "--mount-proc"]
ADDED, HIDDEN = " # zcsmgr zimbra-update", "#zcsmgr zimbra-update: "  # in /etc/hosts


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("installer", nargs="?", type=zimbra.installer_directory)
    parser.add_argument("--package", action="append", default=[],
                        type=lambda text: matching(text, r"\w[\w.+-]*", "the name of a package"))
    parser.add_argument("--login", type=ssh.parse_user)
    parser.add_argument("--yes", action="store_true")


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
    def __init__(self, options: argparse.Namespace, console: Console, host: Host) -> None:
        self._options, self._console, self._host = options, console, host
        status = cluster.status(host)
        self._node = status["node"]
        self._services = cluster.layout(host, status["config"]["path"], self._node)["services"]
        self._service = cluster.choose(self._services, None, "zimbra", self._node)
        self._name = self._service["name"]
        self._peers = [node for node in self._service["nodes"] if node != self._node]
        self._state = cluster.named(status["services"], self._name)
        self._present = [node["name"] for node in status["nodes"] if node["present"]]
        if cluster.resources([self._service], "zimbra")[0]["directory"] != HOME:
            raise Refusal(f"Zimbra's packages install into {HOME}, but {self._name} uses another directory")

    def takes_replica(self) -> bool:
        """After an interrupted update, the service waits for whichever node finishes it."""
        holder = self._state["holder"]
        return bool(holder == self._node or (self._state["until"] and holder not in self._present))

    def _disable_boot_service(self) -> None:
        """Zimbra's package enables it."""
        result = self._host.attempt("systemctl", "disable", zimbra.UNIT)
        if result.code != 0 and self._host.matches(f"/etc/rc?.d/S*{zimbra.UNIT}"):
            raise Failure(f"Zimbra would start at boot, beside zcsmgr: {result.message}")

    def update_standby(self) -> str:
        host, options = self._host, self._options
        if not host.entries(PACKAGE_FILES):
            peer = (self._peers or ["NODE"])[0]
            raise Refusal(f"{PACKAGE_FILES} is missing, where a standby keeps the files of Zimbra's "
                          f"packages. Copy it: `ssh {peer} tar -cP {PACKAGE_FILES} | tar -xP`")
        self._console.confirm(f"Update Zimbra's packages on the standby {self._node}?", options.yes)
        versions.remember_before_update(host)
        packages = Packages(host, self._console, OWN_PROCESSES)
        try:
            with private_mounts.entered(host, self._services), packages.released():
                host.run("mount", "--bind", PACKAGE_FILES, HOME)
                if options.installer:
                    packages.run_installer(options.installer, "-s")
                    packages.install(options.package)
                else:
                    packages.patch(options.package)
        finally:
            self._disable_boot_service()
        return (f"Zimbra's packages on {self._node} are up to date. Run the same command on the active node, "
                "unless you have already.")

    def _share_settings(self) -> None:
        """Zimbra's setup has rewritten these on this node only."""
        host = self._host
        host.write(zimbra.CRON_GUARD, zimbra_settings.GUARD_SCRIPT)
        zimbra_settings.guard_crontab(host)
        for node in self._peers:
            peer = peers.connect(self._console, host, node, self._options.login or "")
            for path in filter(host.exists, (zimbra.CRON_GUARD, LOGROTATE)):
                peer.write(path, host.text(path))
            peer.run("crontab", "-u", zimbra.USER, "-", stdin=host.run("crontab", "-u", zimbra.USER, "-l"))

    def _take_out_of_control(self) -> None:
        """Zimbra keeps running, but no node will start it half-changed."""
        stack = self._service["stack"]
        below: Json = stack[[one["type"] for one in stack].index("zimbra") - 1]
        cluster.command(self._host, "start", self._name, "--until", below["name"], "--on", self._node)
        if self._state["until"] and not self._options.installer:  # Package scripts use a running Zimbra.
            self._console.line("Continuing an interrupted update.")
            self._host.attempt("su", "-", zimbra.USER, "-c", "zmcontrol status || zmcontrol start",
                               timeout_s=SLOW_COMMAND_S)

    def _change_replica(self) -> None:
        host, options = self._host, self._options
        packages, before = Packages(host, self._console), zimbra.known_packages(host)
        versions.begin(host, bool(options.installer))
        with packages.released():
            if options.installer:
                with _named_as_server(host, cluster.resources([self._service], "address")[0]["ip"]):
                    packages.run_installer(options.installer)
                packages.install(options.package)
            else:
                packages.patch(options.package)
            packages.reinstall([name for name in versions.left_out(host, before)
                                if not options.installer or not zimbra.has_package(options.installer, name)])
        self._disable_boot_service()
        host.run("sync", "--file-system", HOME, timeout_s=SLOW_COMMAND_S)
        versions.finish(host)

    def update_active(self) -> str:
        host, installer = self._host, self._options.installer
        if not installer and self._state["holder"] == self._node:
            versions.require_no_installer(host)
        effect = "Mail is down meanwhile" if installer else "There is no failover meanwhile"
        self._console.confirm(f"Update Zimbra on the replicated disk? {effect}.", self._options.yes)
        self._take_out_of_control()
        try:
            if not installer:
                versions.require_no_installer(host)
            self._change_replica()
        except Failure as failure:
            raise type(failure)(f"{failure}. Until it succeeds, zcsmgr neither monitors Zimbra nor starts it "
                                "on another node", failure.code) from None
        cluster.command(host, "start", self._name)
        # The update may have reset the settings that protect mail.
        host.run(zimbra.helper_program("zimbra-enable-sync"), timeout_s=LONG_S)
        if installer:
            self._share_settings()
            return "Zimbra is upgraded. Run `zcsmgr check` when all nodes are."
        return (f"Zimbra is patched. The patch takes effect with `zcsmgr move {shlex.quote(self._name)}`, "
                "or with any other move or restart.")


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    if options.installer and not host.which(f"{options.installer}/install.sh"):
        raise Refusal(f"{options.installer}/install.sh is missing or not executable. Give the directory of "
                      "an unpacked Zimbra release")
    if not zimbra.known_packages(host):
        raise Refusal(f"Zimbra's packages are not installed on {host.name}")
    host.lock()
    _restore_hosts(host)
    update = Update(options, console, host)
    return update.update_active() if update.takes_replica() else update.update_standby()
