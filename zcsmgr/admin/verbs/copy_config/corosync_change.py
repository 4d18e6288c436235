# SPDX-License-Identifier: GPL-2.0-or-later
"""Puts corosync.conf and the authkey into effect, without a restart of Corosync.

A reload reports success for settings that it ignores, and a refused reload has already deleted settings. So
the file is compared with the running Corosync first, and only what a reload can change is accepted."""
import re
from typing import Dict, List, Optional, Set

from base.changes import wait
from base.host import Host
from base.outcome import Refusal
from base.plan import Action, never
from node import cluster, corosync, corosync_settings, network, query
from verbs.copy_config import corosync_keys, observation
from verbs.copy_config.job import Job

FILES = {corosync.CONFIG, corosync.AUTHKEY}
DEVICE = "quorum.device."
# Corosync reads these only when it starts, or they change who has quorum.
NEEDS_STOP = re.compile(r"totem\.(version|threads|ip_version|ip_dscp|rrp_mode|link_mode|netmtu|transport|"
                        r"cluster_name|interface\.\d+\.(mcastport|knet_transport|broadcast|ttl))|system\..*|"
                        r"nodelist\..*|quorum\.(\w+|device\.(model|votes))")
FURTHER_LINK = re.compile(r"nodelist\.node\.\d+\.ring[1-7]_addr")  # may be added or removed, but not changed
# The times that `zcsmgr check` judges, with Corosync's defaults.
TIMES_MS = {"totem.token": 3000, f"{DEVICE}timeout": 10000, f"{DEVICE}sync_timeout": 30000}
SHORTEST_TOKEN_MS = 1000  # that we test
RELOAD_OK = "1"  # CS_OK


def _read_file(host: Host) -> Dict[str, str]:
    try:
        return corosync_settings.read(host)
    except ValueError as error:
        raise Refusal(f"Corosync on {host.name} refuses {corosync.CONFIG} or its key: {error}. Correct that, "
                      "and repeat the command", "BAD_CONFIG") from None


def _time_ms(values: Dict[str, str], key: str) -> int:
    return int(values[key]) if values.get(key, "").isdigit() else TIMES_MS[key]


def _is_encrypted(values: Dict[str, str]) -> bool:
    default = "aes256" if values.get("totem.secauth") == "on" else "none"
    return values.get("totem.crypto_cipher", default) != "none"


def _needs_stop(key: str, running: str, wanted: Dict[str, str]) -> bool:
    if FURTHER_LINK.fullmatch(key):
        return bool(running) and key in wanted
    return bool(NEEDS_STOP.fullmatch(key))


def _pending_keys(host: Host, values: Dict[str, str]) -> Set[str]:
    """The keys of a file that the running Corosync does not have, or has with another value."""
    running = corosync.cmap(host)
    return {*corosync_settings.differences(host, values),
            *(key for key, value in values.items()
              if running.get(key) != value and not key.startswith("logging.logger_subsys."))} - {"totem.key"}


def find_lost_edits(job: Job, peer: Host) -> List[str]:
    """The edits of the peer's file that are not in force, and that the copy would overwrite. Raises
    ValueError if that file is invalid."""
    theirs = corosync_settings.values(peer.text(corosync.CONFIG))
    pending = sorted(_pending_keys(peer, theirs) - set(corosync_settings.TUNING))
    ours = _read_file(job.here) if pending else {}
    return [key for key in pending if theirs.get(key) != ours.get(key)]


def find_previous(host: Host) -> Optional[str]:
    """The host's file. If that has edits too, they are taken back to what Corosync is running with."""
    text = host.text(corosync.CONFIG)
    try:
        wanted = corosync_settings.values(text)
    except ValueError:
        return None
    for key, running in corosync_settings.differences(host, wanted).items():
        if key in corosync_settings.TUNING or _needs_stop(key, running, wanted):
            continue
        places, (section, _, name) = corosync_settings.locate(text), key.rpartition(".")
        line = f"{name}: {running}" if running else ""
        if key in places:
            text = text[:places[key].start] + line + text[places[key].end:]
        elif section in places:
            text = f"{text[:places[section].closing]}{line}\n{text[places[section].closing:]}"
        else:
            return None
    return text


class CorosyncChange:
    def __init__(self, job: Job) -> None:
        self._job = job
        self._wanted, *_ = [_read_file(job.staged[host]) for host in (job.here, *job.peers)]
        self._running = corosync.cmap(job.here)
        self._old = {key: value for host in job.hosts for key, value in self._differences(host).items()}
        # What the checks must assume, since they ask the running Corosync.
        self.assumed = [f"{key}={_time_ms(self._wanted, key)}" for key in TIMES_MS if key in self._old]
        self.assumed.append(f"logging.to_syslog={self._wanted.get('logging.to_syslog', 'yes')}")
        self.token_growth_ms = _time_ms(self._wanted, "totem.token") - _time_ms(self._running, "totem.token")
        self._changes_device = any(key.startswith(DEVICE) for key in self._old)
        # corosync-qdevice reads its settings only when it starts. A client that is not running, or that has
        # other settings than Corosync, is left over from an interrupted change or from a reload by hand.
        self._restarts_clients = f"{DEVICE}model" in self._wanted and (self._changes_device or not all(
            query.ask(host, "quorum-client", cluster.CONFIG)["is_current"] for host in job.hosts))
        self._first_client, *self._other_clients = dict.fromkeys([*job.active_hosts, job.here, *job.peers])

    def _differences(self, host: Host) -> Dict[str, str]:
        return corosync_settings.differences(host, self._wanted)

    def _describe(self, key: str) -> str:
        if ".exec_" in key:  # A command may have a password.
            return key
        return f"{key} from {self._old[key] or '(not set)'} to {self._wanted.get(key, '(not set)')}"

    # ---- obstacles ----------------------------------------------------------------------------

    def _check_lines(self) -> bool:
        """Returns whether Corosync would understand all changed lines."""
        job, text = self._job, self._job.wanted[corosync.CONFIG]
        pending = _pending_keys(job.here, self._wanted)
        mistakes = [(text.count("\n", 0, place.start) + 1, corosync_keys.find_mistake(key, place.value))
                    for key, place in corosync_settings.locate(text).items()
                    if key in self._wanted and (key in pending or key.startswith("logging.logger_subsys."))]
        for number, mistake in mistakes:
            if mistake:
                job.review.obstacle("corosync", None, f"{corosync.CONFIG}, line {number}: {mistake}")
        return not any(mistake for _, mistake in mistakes)

    def _protections(self, values: Dict[str, str]) -> Dict[str, bool]:
        """What the settings give, each under the warning for its loss."""
        job = self._job
        return {
            "Corosync has only one link, and loses its peer when that link fails":
                "nodelist.node.0.ring1_addr" in values,
            "with so short a token, a busy node may be fenced":
                _time_ms(values, "totem.token") >= SHORTEST_TOKEN_MS,
            "the connection to the quorum host has no TLS":
                values.get(f"{DEVICE}net.tls") not in ("off", "no"),
            "in a partition, the quorum device's vote does not follow the service":
                not all(corosync.passes_heuristics(host, values) for host in job.hosts)}

    def _check_protections(self) -> None:
        job, after = self._job, self._protections(self._wanted)
        for warning, was_given in self._protections(self._running).items():
            if was_given and not after[warning]:
                job.review.note(f"new warning: {warning}")
        if job.active_hosts and any(key.startswith(corosync.HEURISTICS) for key in self._old) and not any(
                corosync.passes_heuristics(host, self._wanted) for host in job.active_hosts):
            job.review.obstacle("qdevice", job.active_hosts[0], "the new heuristics fail on the active node. "
                                "Correct the `exec_` lines; a command needs its whole path")

    def _check_server(self) -> None:
        job, name = self._job, self._wanted.get(f"{DEVICE}net.host", "")
        port = self._wanted.get(f"{DEVICE}net.port", str(corosync.QNETD_PORT))
        addresses = {network.resolve(host, name) for host in job.hosts}
        own = {one.ip for host in job.hosts for one in network.addresses(host)}
        if len(addresses) > 1 or addresses & {"", *own} or not (port.isdigit() and int(port) < 1 << 16):
            job.review.obstacle("qdevice", None, f"the quorum host '{name}', port {port}, must be the same "
                                f"for all nodes, and no node. Correct {corosync.CONFIG}, or /etc/hosts")
            return
        for host in job.hosts:
            if not network.reaches(host, min(addresses), int(port)):
                job.review.obstacle("qdevice", host, f"no corosync-qnetd answers on {name}, TCP port {port}. "
                                    "Install and start corosync-qnetd there, and allow that port")
            if not host.which("systemctl"):
                job.review.obstacle("qdevice", host, "restarting corosync-qdevice needs systemd. Run "
                                    "`zcsmgr copy-config`, and follow the steps that it prints")

    def check(self) -> None:
        job, algorithm = self._job, f"{DEVICE}net.algorithm"
        if not self._check_lines():
            return
        if job.witnesses and (self._old or self._restarts_clients or corosync.AUTHKEY in job.edited):
            job.review.obstacle("corosync", None, f"{job.witnesses[0]} does not run zcsmgr, so it would keep "
                                "Corosync's old files. Copy them to all nodes yourself, run "
                                "`corosync-cfgtool -R`, and repeat the command")
        fixed = [self._describe(key) for key, old in self._old.items() if _needs_stop(key, old, self._wanted)]
        # A reload that turns encryption on takes all links down, and so would the way back from the reverse.
        if _is_encrypted(self._wanted) != _is_encrypted(self._running):
            fixed.append(f"encryption to {'on' if _is_encrypted(self._wanted) else 'off'}")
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
        if self._old:
            self._check_protections()

    # ---- actions ------------------------------------------------------------------------------

    def before_copy(self) -> List[Action]:
        """Stops the standby's quorum client, also beyond a reboot, so that two servers never vote at once.
        The active node keeps its vote, and so its quorum if the standby dies meanwhile."""
        return [corosync.mask_qdevice(self._job.changes, host) for host in self._other_clients
                if self._restarts_clients]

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
        actions = [Action(job.here, "corosync-cfgtool -R", never, lambda: corosync.reload(job.here),
                          "\n".join(map(self._describe, self._old))), *map(self._read_back, job.hosts)]
        if self._restarts_clients:
            actions += [corosync.restart_qdevice(job.changes, host)
                        for host in (self._first_client, *self._other_clients)]
        # A new quorum host must vote, even if the old one was dead.
        if self._changes_device and not job.transaction.undoing:
            actions += [corosync.await_third_vote(host, observation.RECOVERY_S)._replace(is_done=never)
                        for host in job.hosts]
        return actions
