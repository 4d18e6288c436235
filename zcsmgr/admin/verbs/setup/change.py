# SPDX-License-Identifier: GPL-2.0-or-later
"""Applies changed answers to a finished pair, while the service runs.

Neither Corosync nor zcsmgr is restarted, and both nodes are up. So they have quorum without the third vote,
the lease is renewed throughout, and maintenance mode is not needed. The pair must also be safe if it stays
in any state on the way, as after a power cut. That decides the sequence:

- The watchdog and the lease are lengthened before Corosync's times change, and shortened afterwards.
- Two quorum servers could each give one node the majority. So the standby's client is masked, which outlasts
  a reboot, until both nodes have the new server.
- A watchdog's lease is valid only if both nodes have a quorum device, and continue_alone_after only if both
  have two_node. So the old one is removed before Corosync changes, and the new one is added afterwards.

The record lists each attempt until one has finished. A repeated command, or one with yet other answers,
therefore knows which values in the files are setup's, and repeats the reloads."""
import argparse
from typing import Callable, Dict, List, NamedTuple

from base import settings
from base.changes import wait
from base.host import Host
from base.outcome import Refusal
from base.plan import DRY_RUN, Action, Plan, Step, never
from node import cluster, corosync, daemon, query, system
from node.timing import TIMINGS
from verbs.setup import change_answers, files, limits, qdevice, sites, summary
from verbs.setup.spec import Pair, Spec

PARSERS = {cluster.CONFIG: settings.libconfig, corosync.CONFIG: settings.sections}


def _generate(path: str, spec: Spec, passwords: Dict[str, str]) -> str:
    return files.zcsmgr_conf(spec, passwords) if path == cluster.CONFIG else files.corosync_conf(spec)


class File(NamedTuple):
    """A configuration file on one node."""
    host: Host
    path: str
    text: str
    wanted: str  # as a new setup would write it
    differences: List[settings.Difference]

    def merged(self, differences: List[settings.Difference]) -> str:
        text = self.text
        for one in differences:
            text = settings.merge(PARSERS[self.path], text, self.wanted, one.path) if one.is_pending else text
        return text

    def describe(self, difference: settings.Difference) -> str:
        """Leaves out the values that may have a secret."""
        name, new = ".".join(difference.path), settings.find(PARSERS[self.path](self.wanted), difference.path)
        if not new:
            return f"remove {name}"
        if difference.path[0] == "fencing":
            return f"set {name} from --fence and its password"
        if new.members:
            return f"set {name} to:\n{self.wanted[new.start:new.end]}"
        return f"set {name} to {new.value}"

    def edit(self, differences: List[settings.Difference], done: List[settings.Difference]) -> List[Action]:
        """done: what an earlier action has merged."""
        before, after = self.merged(done), self.merged(done + differences)

        def apply() -> None:
            found = self.host.describe(self.path)
            if not found or self.host.read(self.path) != before:
                raise Refusal(f"{self.path} on {self.host.name} has been edited since the plan was made. "
                              "Repeat the command")
            self.host.write(self.path, after, found.mode)
        shown = "\n".join(self.describe(one) for one in differences if one.is_pending)
        return [Action(self.host, f"(edit {self.path})", never, apply, shown)] if before != after else []


def _read(host: Host, path: str, known: List[Spec], new: Pair) -> File:
    parse, text = PARSERS[path], host.text(path)
    passwords = change_answers.passwords_in_use(host, known) if path == cluster.CONFIG else {}
    wanted = _generate(path, new.spec, new.passwords)
    before = [parse(_generate(path, spec, passwords)) for spec in known]
    if all(one.value == parse(wanted).value for one in before):
        return File(host, path, text, wanted, [])
    try:
        found = list(settings.differences(before, parse(wanted), parse(text)))
        file = File(host, path, text, wanted, found)
        file.merged(found)
    except ValueError as error:
        raise Refusal(f"setup cannot edit {path} on {host.name}: {error}. Nothing was changed. Edit the file "
                      "yourself; the examples in the manual have all settings") from None
    return file


class Change:
    def __init__(self, pair: Pair, options: argparse.Namespace) -> None:
        self._pair, self._options, self._known = pair, options, change_answers.versions(pair.spec)
        self.new = change_answers.wanted(pair, options)
        self._zcsmgr, self._corosync = ([_read(host, path, self._known, self.new) for host in pair.hosts]
                                        for path in (cluster.CONFIG, corosync.CONFIG))
        self._is_continued = bool(pair.spec.unfinished_changes)
        self._edits_corosync = any(file.differences for file in self._corosync)
        self._switches_quorum = self._differs(lambda spec: bool(spec.qdevice))

    def _differs(self, answer: Callable[[Spec], object]) -> bool:
        return any(answer(spec) != answer(self.new.spec) for spec in self._known)

    def is_needed(self) -> bool:
        return bool(self._is_continued or self._pair.review.obstacles or self._edits_corosync or
                    any(file.differences for file in self._zcsmgr) or self._differs(lambda spec: spec.timing))

    # ---- obstacles ----------------------------------------------------------------------------

    def _check_files(self, both: List[File]) -> None:
        review, path = self._pair.review, both[0].path
        for text in {f"{path} has been edited where setup would {file.describe(one).partition(' to:')[0]}":
                     None for file in both for one in file.differences if one.is_edited}:
            review.obstacle("edited", None, f"{text}. Make that change yourself on both nodes, and repeat")
        if any(file.differences for file in both):
            first, second = (PARSERS[path](file.merged(file.differences)).value for file in both)
            if first != second:
                review.obstacle("configuration", None, f"{path} differs between the nodes. Run "
                                "`zcsmgr copy-config --apply` on the node that has the right one")

    def _check_daemon(self, host: Host) -> None:
        status, review = cluster.find_status(host), self._pair.review
        if not status or not status["quorate"] or not all(
                cluster.named(status["nodes"], node.name, "node")["heard"] for node in self.new.spec.nodes):
            review.obstacle("daemon", host, "zcsmgr must be running on both nodes, and they must reach each "
                            "other. See `zcsmgr status`")
        elif len({node["version"] for node in status["nodes"] if node["heard"]}) > 1:
            review.obstacle("version", host, "the nodes run different versions of zcsmgr. Finish the upgrade")
        elif not self._is_continued and any(one.get("code") == "CONFIG_EDITED"
                                            for one in status["attention"]):
            review.obstacle("configuration", host, f"{cluster.CONFIG} has edits that are not in force. Run "
                            "`zcsmgr copy-config --apply` there first, or take them back")

    def _check_result(self) -> None:
        """By the daemon's rules. If a fence device changes, each node tests all of them."""
        new, file = self.new, self._zcsmgr[0]
        text = file.merged(file.differences)
        errors = query.config(new.here, text).errors
        for error in errors:
            new.review.obstacle("answer", None, error)
        if errors or not any(one.path[0] == "fencing" for file in self._zcsmgr for one in file.differences):
            return
        for node in new.spec.nodes:
            if node.fence_device and node.fence_device.needs_password and not new.passwords.get(node.name):
                new.review.obstacle("fencing", None, f"give the password of {node.name}'s fence device with "
                                    "--password-file")
                continue
            for host in new.hosts:
                for error in query.config(host, text, node.name).errors:
                    new.review.obstacle("fencing", host, f"the fence device of {node.name}: {error}")

    def _check(self) -> None:
        new, review = self.new, self.new.review
        for host in new.hosts:
            self._check_daemon(host)
            if new.spec.qdevice:
                system.check_programs(review, host, {corosync.QDEVICE: corosync.QDEVICE})
        self._check_files(self._zcsmgr)
        self._check_files(self._corosync)
        self._check_result()
        sites.check_third_vote(new)
        if self._switches_quorum:
            limits.note_installation(new)
        limits.note_timing(new)

    # ---- the plan -----------------------------------------------------------------------------

    def _comes_first(self, difference: settings.Difference) -> bool:
        """Whether a setting of zcsmgr.conf changes before Corosync does."""
        if not self._edits_corosync:
            return False
        if self._switches_quorum:
            return difference.is_removal
        return all(TIMINGS[self.new.spec.timing].watchdog_s >= TIMINGS[spec.timing].watchdog_s
                   for spec in self._known)

    def _zcsmgr_step(self, is_first: bool) -> Step:
        actions, is_concerned = [], self._is_continued and not is_first
        for file in self._zcsmgr:
            first = list(filter(self._comes_first, file.differences))
            own = first if is_first else [one for one in file.differences if one not in first]
            actions += file.edit(own, [] if is_first else first)
            is_concerned = is_concerned or bool(own)
        reload = [daemon.command(self.new.here, "reload")] if is_concerned else []
        return Step("Change zcsmgr's settings", actions + reload)

    def _await_corosync(self, file: File) -> Action:
        token = settings.find(settings.sections(file.merged(file.differences)), ("totem", "token"))

        def is_in_force() -> bool:
            seen = (cluster.find_status(file.host) or {}).get("fencing")
            return bool(seen and seen["two_node"] != bool(self.new.spec.qdevice)
                        and (not token or str(seen["token_ms"]) == token.value))
        return wait(file.host, "Corosync's new settings", is_in_force,
                    "See `journalctl -u corosync`")._replace(is_done=never)

    def _corosync_step(self) -> Step:
        new, changes = self.new, self.new.changes
        if not self._edits_corosync:
            return Step("", [])
        is_on_peer = cluster.find_service(new.here, new.spec.service).get("holder") == new.peer.name
        active, standby = reversed(new.hosts) if is_on_peer else new.hosts
        has_client = any(spec.qdevice for spec in self._known)
        masked = ([standby] if new.spec.qdevice else [standby, active]) if has_client else []
        actions = [corosync.mask_qdevice(changes, host) for host in masked]
        actions += [action for file in self._corosync for action in file.edit(file.differences, [])]
        actions += [Action(new.here, "corosync-cfgtool -R", never, lambda: corosync.reload(new.here)),
                    *map(self._await_corosync, self._corosync)]
        if new.spec.qdevice:
            actions += [corosync.restart_qdevice(changes, host) for host in (active, standby)]
            actions += [corosync.await_third_vote(host)._replace(is_done=never) for host in new.hosts]
        elif has_client:
            actions += map(corosync.remove_qdevice, new.hosts)
        return Step("Change Corosync's settings", actions)

    def _watchdog_step(self) -> Step:
        new = self.new
        return Step("Load the watchdog's module", [
            action for host in new.hosts if new.spec.qdevice and self._switches_quorum
            for action in daemon.load_watchdog(new.changes, host, new.spec.watchdog)])

    def _finish(self) -> str:
        new = self.new
        for host in new.hosts:
            host.flush()
        new.save_spec()
        daemon.check_after_change(new.changes.console, new.here)
        return "The change is in force on both nodes."

    def run(self) -> str:
        pair, new, console = self._pair, self.new, self.new.changes.console
        is_new_server = self._differs(lambda spec: spec.qdevice_address)
        third_machine = [qdevice.step(new)] if is_new_server else []
        self._check()
        new.review.conclude()
        plan = Plan(console, [*third_machine, self._watchdog_step(), self._zcsmgr_step(True),
                              self._corosync_step(), self._zcsmgr_step(False)])
        plan.show()
        summary.show_change(pair.spec, new, self._edits_corosync)
        if self._options.dry_run:
            return DRY_RUN
        console.confirm("Apply this plan?", self._options.yes)
        attempts = pair.spec.unfinished_changes
        attempts[:] = [one for one in attempts if one != new.spec.to_json()] + [new.spec.to_json()]
        pair.save_spec()
        plan.apply()
        return self._finish()
