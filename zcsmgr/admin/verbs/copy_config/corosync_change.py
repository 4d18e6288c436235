# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts corosync.conf and the authkey into effect, without a restart of Corosync.

A reload reports success for settings that it ignores, and a refused reload has already deleted settings. So
the file is compared with the running Corosync first, and only what a reload can change is accepted."""
import re
from typing import Dict, List, Sequence

from base.changes import wait
from base.host import Host
from base.outcome import Failure, Refusal
from base.plan import Action, never
from node import corosync, corosync_settings, network, query
from verbs.copy_config.job import Job

DEVICE = "quorum.device."
# Corosync reads these only when it starts, or they change who has quorum.
NEEDS_STOP = re.compile(r"totem\.(version|threads|ip_version|rrp_mode|netmtu|transport|cluster_name|"
                        r"interface\.\d+\.(mcastport|knet_transport|broadcast|ttl))|system\..*|nodelist\..*|"
                        r"quorum\.(\w+|device\.(model|votes))")
FURTHER_LINK = re.compile(r"nodelist\.node\.\d+\.ring[1-7]_addr")  # may be added or removed, but not changed
RELOAD_OK = "1"  # CS_OK
DEFAULT_TOKEN_MS = 3000


def _read_file(host: Host) -> Dict[str, str]:
    try:
        return corosync_settings.read(host)
    except ValueError as error:
        raise Refusal(f"Corosync on {host.name} refuses {corosync.CONFIG} or its key: {error}. Correct that, "
                      "and repeat the command", "BAD_CONFIG") from None


class CorosyncChange:
    def __init__(self, job: Job) -> None:
        self._job, self._wanted = job, _read_file(job.here)
        self._old = {key: value for host in job.hosts for key, value in self._differences(host).items()}
        self.lengthens_token = "totem.token" in self._old and (
            int(self._wanted.get("totem.token") or DEFAULT_TOKEN_MS) >
            int(self._old["totem.token"] or DEFAULT_TOKEN_MS))
        # corosync-qdevice reads its settings only when it starts. A client that is not running, or that has
        # other settings than Corosync, is left over from an interrupted change or from a reload by hand.
        self._restarts_clients = f"{DEVICE}model" in self._wanted and (
            any(key.startswith(DEVICE) for key in self._old) or
            not all(query.ask(host, "quorum-client")["is_current"] for host in job.hosts))

    def _differences(self, host: Host) -> Dict[str, str]:
        return corosync_settings.differences(host, self._wanted)

    def _describe(self, key: str) -> str:
        if ".exec_" in key:  # A command may have a password.
            return key
        return f"{key} from {self._old[key] or '(not set)'} to {self._wanted.get(key, '(not set)')}"

    # ---- obstacles ----------------------------------------------------------------------------

    def _needs_stop(self, key: str) -> bool:
        if FURTHER_LINK.fullmatch(key):
            return bool(self._old[key]) and key in self._wanted
        return bool(NEEDS_STOP.fullmatch(key))

    def _check_server(self) -> None:
        job, name = self._job, self._wanted.get(f"{DEVICE}net.host", "")
        port = self._wanted.get(f"{DEVICE}net.port", str(corosync.QNETD_PORT))
        addresses = {network.resolve(host, name) for host in job.hosts}
        own = {one.ip for host in job.hosts for one in network.addresses(host)}
        if len(addresses) > 1 or addresses & {"", *own} or not (port.isdigit() and int(port) < 1 << 16):
            job.review.obstacle("qdevice", None, f"the quorum host '{name}', port {port}, must be the same "
                                f"third machine for all nodes. Correct {corosync.CONFIG}, or /etc/hosts")
            return
        for host in job.hosts:
            if not network.reaches(host, min(addresses), int(port)):
                job.review.obstacle("qdevice", host, f"no quorum server answers on {name}, TCP port {port}. "
                                    "Install and start corosync-qnetd there, and allow that port")
            if not host.which("systemctl"):
                job.review.obstacle("qdevice", host, "restarting corosync-qdevice needs systemd. Run "
                                    "`zcsmgr copy-config`, and follow the steps that it prints")

    def check(self, copied: Sequence[str]) -> None:
        job, algorithm = self._job, f"{DEVICE}net.algorithm"
        if job.witnesses and (self._old or self._restarts_clients or corosync.AUTHKEY in copied):
            job.review.obstacle("corosync", None, f"{job.witnesses[0]} does not run zcsmgr, so it would keep "
                                "Corosync's old files. Copy them to all nodes yourself, run "
                                "`corosync-cfgtool -R`, and repeat the command")
        fixed = [self._describe(key) for key in self._old if self._needs_stop(key)]
        if fixed:
            job.review.obstacle("corosync", None, f"a running cluster cannot change {', '.join(fixed)}. Undo "
                                "that edit, or stop the cluster as changes.md describes for new addresses")
        if algorithm in self._old and self._wanted.get(algorithm, "ffsplit") != "ffsplit":
            job.review.obstacle("qdevice", None, f"{algorithm} can change only to ffsplit. Undo that edit")
        keyfile = self._wanted.get("totem.keyfile", corosync.AUTHKEY)
        if keyfile != corosync.AUTHKEY and len({host.read(keyfile) for host in job.hosts}) > 1:
            job.review.obstacle("corosync", None, f"{keyfile} differs between the nodes, and only "
                                f"{corosync.AUTHKEY} is copied. Copy the key yourself, and repeat")
        if self._restarts_clients:
            self._check_server()

    # ---- actions ------------------------------------------------------------------------------

    def before_copy(self) -> List[Action]:
        """Stops the peers' quorum clients, also beyond a reboot, so that two servers never vote at once."""
        return [corosync.mask_qdevice(self._job.changes, host) for host in self._job.peers
                if self._restarts_clients]

    def _reload(self) -> None:
        for host in self._job.peers:  # A key that only one node loads would split the cluster.
            _read_file(host)
        result = self._job.here.attempt("corosync-cfgtool", "-R")
        if result.code != 0:
            raise Failure(f"Corosync has refused the reload: {result.message}. See `journalctl -u corosync`")

    def _read_back(self, host: Host) -> Action:
        def is_in_force() -> bool:
            key = "config.reload_status"
            return corosync.cmap(host, key).get(key) == RELOAD_OK and not self._differences(host)
        return wait(host, "Corosync's new settings", is_in_force,
                    "See `journalctl -u corosync`")._replace(is_done=never)

    def actions(self) -> List[Action]:
        """Corosync does not show which key it uses, so the reload is part of every run. The exception is a
        cluster with a witness whose key cannot be compared."""
        job = self._job
        if job.witnesses:
            return []
        actions = [Action(job.here, "corosync-cfgtool -R", never, self._reload,
                          "\n".join(map(self._describe, self._old))), *map(self._read_back, job.hosts)]
        if self._restarts_clients:
            actions += [corosync.restart_qdevice(job.changes, host) for host in (job.here, *job.peers)]
            actions += [corosync.await_third_vote(host)._replace(is_done=never) for host in job.hosts]
        return actions
