# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr recover-split-brain`: save, then discard.

    ask the daemon --> compare --> show, confirm --> copy, sync --> discard --> recover-mail
                       comparison.py   losses.py     saving.py                  recover_mail.py

The daemon decides whether a replica may be discarded; cli/recovery/recover.c talks to it. A process of
worker.py on each node reads that node's replica. Nothing is discarded before the saved tree is complete, and
a complete tree is never deleted. So the command may be interrupted anywhere, and repeated."""
import argparse
import hashlib
import json
import time
from contextlib import suppress
from typing import Any, List, Optional, Tuple

from base import outcome, ssh
from base.console import Console
from base.estimate import Estimate
from base.host import Host, absolute
from base.outcome import Failure, Interrupted, Refusal, UsageError
from base.units import KIB, format_size
from node import cluster, daemon
from node.cluster import Json
from verbs.recovery import read_only, recover_mail, tree, worker
from verbs.recovery.channel import CannotSave, Worker
from verbs.recovery.comparison import Comparison
from verbs.recovery.losses import Losses
from verbs.recovery.nodes import Nodes

SUPERBLOCK_BYTES = 68 * KIB  # ext4 has its superblock at 1 KiB, XFS at 0, and btrfs at 64 KiB.
DISCARD_ANYWAY = "To discard the replica and lose what only it has, add --without-saving"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("service", metavar="SERVICE", nargs="?")
    parser.add_argument("--discard", metavar="NODE")
    parser.add_argument("--yes", action="store_true")
    parser.add_argument("--login", type=ssh.parse_user)
    parser.add_argument("--save-to", type=absolute)


def _choose_service(status: Json, name: Optional[str]) -> Json:
    if name:
        return cluster.named(status["services"], name)
    split = [one for one in status["services"]
             if any(side.get("storage", {}).get("split_brain") for side in one["nodes"])]
    candidates: List[Json] = split or status["services"]
    if len(candidates) != 1:
        raise UsageError("specify a service; `zcsmgr status` shows which services are in split brain")
    return candidates[0]


def _is_inconsistent(losses: Json) -> bool:
    return bool(losses.get("storage", {}).get("disk") == "Inconsistent")


class Recovery:
    def __init__(self, options: argparse.Namespace, console: Console, here: Host) -> None:
        self._options, self._console, self._here = options, console, here
        status = cluster.status(here)
        self._name = _choose_service(status, options.service)["name"]
        self._nodes = Nodes(console, here, status["node"], options.login or "")
        self._lost = options.discard
        # Exists on the nodes from the end of the saving until the mail is delivered.
        self._record = f"{tree.STAGING}/{self._name}/.recovery.json"

    def _ask_daemon(self, *more: str) -> Json:
        timeout = ["--timeout", str(self._options.timeout)] if self._options.timeout else []
        return cluster.ask_settled(self._here, "recover-split-brain", self._name, "--discard", self._lost,
                                   "--without-saving", *timeout, *more,
                                   wait_s=self._options.timeout or cluster.SETTLE_S)

    def _confirm(self) -> None:
        """The administrator must type words, so that a key pressed by mistake discards nothing."""
        if self._options.yes:
            return
        if not self._console.interactive:
            raise Refusal("nothing was discarded: no terminal for confirmation; add --yes to save and "
                          "discard the listed changes", "NOT_CONFIRMED")
        wanted = f"discard {self._lost}"
        if self._console.ask(f"To save these changes and then discard them, type: {wanted}\n>") != wanted:
            raise Refusal("cancelled; nothing was changed", "NOT_CONFIRMED")

    # ---- saving ----

    def _start_worker(self, node: str) -> Worker:
        return Worker(self._nodes[node], self._here.zcsmgr[0], self._name)

    def _read_superblocks(self, filesystems: List[read_only.FileSystem]) -> str:
        """A digest that each use of the discarded replica changes. DRBD's generation may stay the same."""
        blocks = [self._nodes[self._lost].call("read_blocks", one.disk, [0], SUPERBLOCK_BYTES)[0]
                  for one in filesystems]
        return hashlib.sha256("".join(blocks).encode()).hexdigest()

    def _compare(self, lost: Worker, kept: Worker) -> Losses:
        def ask(operation: str, ours: List[str], theirs: List[str]) -> Tuple[Any, Any]:
            lost.request(operation, ours)
            kept.request(operation, theirs)
            return lost.answer()[0], kept.answer()[0]

        def report(so_far: Comparison) -> None:
            self._console.progress(f"    comparing the replicas: {so_far.examined} files and directories, "
                                   f"{len(so_far.different)} differ")

        clocks_ns = [int(side.call("time") * 10**9) for side in (lost, kept)]
        comparison = Comparison(ask, max(clocks_ns), report)
        comparison.run(lost.call("roots"))
        return Losses(self._console, comparison, lost, abs(clocks_ns[0] - clocks_ns[1]))

    def _check_room(self, place: Json, comparison: Comparison, node: str) -> None:
        needed, count = comparison.allocated, len(comparison.different)
        lacks_inodes = place["inodes"] is not None and count > place["inodes"]
        if needed > place["room"] or lacks_inodes:
            room = f"{place['inodes']} files" if lacks_inodes else format_size(place["room"])
            raise CannotSave(f"the {count} files need {format_size(needed)}, and {place['directory']} on "
                             f"{node} has room for {room}. Free some space, or name a directory on another "
                             f"disk of {node} with --save-to")

    def _copy(self, lost: Worker, kept: Worker, losses: Losses, origin: Json) -> str:
        files, total = losses.comparison.different, losses.comparison.allocated
        copied, estimate = 0, Estimate()
        name = f"{time.strftime('%Y%m%d-%H%M%S')}-{self._lost}"
        kept.call("begin", name, origin)
        lost.call("pack", list(files))
        lost.request("read")
        for _, data in iter(lost.answer, (None, b"")):
            lost.request("read")
            kept.call("add", data=data)
            copied = min(copied + len(data), total)
            self._console.progress(f"    saving: {format_size(copied)} of {format_size(total)}"
                                   f"{estimate.describe(total - copied)}")
        return str(kept.call("finish", losses.sizes(files), losses.listing(),
                             {**losses.contents(), "day": time.strftime("%Y-%m-%d")}))

    def _show(self, service: Json, losses: Losses, kept_node: str, is_live: bool) -> None:
        self._console.details["losses"].update(losses.as_json())
        self._console.heading(f"{self._name}: the replica on {self._lost} would be resynced from "
                              f"{kept_node}. Only it has these changes:\n")
        losses.show()
        if any(why["code"] in ("WHY_ROLLED_BACK_CHOICE", "WHY_REPLICAS_DISAGREE") for why in service["why"]):
            losses.show_last_writes(kept_node, is_live)
            self._console.details["losses"]["peer_written"] = (
                None if is_live else losses.comparison.kept_written_ns // 10**9 or None)
        self._console.line()

    def _save(self, service: Json) -> str:
        """Returns the path of the tree on the kept node; empty if no file differs."""
        kept_side = next(side for side in service["nodes"] if side["name"] != self._lost)
        names = self._lost, kept_side["name"]
        filesystems = [read_only.on_replica(self._nodes[node], node, self._name) for node in names]
        superblocks = self._read_superblocks(filesystems[0])
        with self._start_worker(names[0]) as lost, self._start_worker(names[1]) as kept:
            lost.request("open", filesystems[0], worker.DISCARDED)
            is_frozen = kept_side.get("storage", {}).get("suspended")
            is_live = kept.call("open", filesystems[1], worker.FROZEN if is_frozen else worker.KEPT)
            lost.answer()
            kept.call("open_saving", self._options.save_to)
            losses = self._compare(lost, kept)
            self._show(service, losses, kept_side["name"], is_live)
            origin = {"node": self._lost, "superblocks": superblocks,
                      "written_ns": losses.comparison.written_ns}
            place = kept.call("prepare", origin, losses.sizes(losses.newer_files()))
            is_saved = place["complete"] or not losses.comparison.different
            if not is_saved:
                self._check_room(place, losses.comparison, kept_side["name"])
            self._confirm()
            path = (place["complete"] or "") if is_saved else self._copy(lost, kept, losses, origin)
        if self._read_superblocks(filesystems[0]) != superblocks:
            raise CannotSave(f"the replica on {self._lost} was mounted or overwritten meanwhile")
        if path:
            self._console.paragraph(f"Saved in {path} on {kept_side['name']}.")
            self._console.details["losses"]["file"] = f"{path}/{tree.LIST}"
        return str(path)

    def _save_or_refuse(self, service: Json) -> str:
        try:
            if _is_inconsistent(self._console.details["losses"]):
                raise CannotSave(f"the replica on {self._lost} is Inconsistent: a resync has overwritten a "
                                 "part of it, so its files cannot be read")
            return self._save(service)
        except Failure as failure:
            if isinstance(failure, Interrupted) or failure.code == "NOT_CONFIRMED":
                raise
            self._console.details["losses"]["problem"] = str(failure)
            raise Refusal(f"nothing was discarded, because the files cannot be saved: {failure}\nFix the "
                          f"cause, and repeat the command. {DISCARD_ANYWAY}",
                          CannotSave.code if failure.code == Failure.code else failure.code) from None

    # ---- the rest ----

    def _deliver(self) -> str:
        """The replica is discarded and its files are safe, so a failure here does not fail the command."""
        service = cluster.service(self._here, self._name)
        if service["stopped"] or service["maintenance"] and service["phase"] != "active":
            return (f"When {self._name} runs again, `zcsmgr recover-mail {self._name}` moves the saved files "
                    "to the replica, and delivers their mail.")
        try:
            daemon.await_start(self._console, self._here, self._name, {self._here: service["failures"]})
            text = recover_mail.recover(self._console, self._nodes, self._name,
                                        recover_mail.Request(yes=self._options.yes))
            self._remove_record()
            return text
        except Interrupted:
            raise
        except Failure as failure:
            self._console.details.setdefault("recovery", {})["problem"] = str(failure)
            reason = "" if failure.code == "NOT_CONFIRMED" else f": {str(failure).rstrip('.')}"
            return (f"The saved mail is NOT all delivered{reason}. To deliver it, run "
                    f"`zcsmgr recover-mail {self._name}`.")

    def _write_record(self, record: Json) -> None:
        for host in self._nodes.connected:
            host.run("mkdir", "--parents", "--mode=700", tree.STAGING, f"{tree.STAGING}/{self._name}")
            host.write(self._record, json.dumps(record), 0o600)

    def _remove_record(self) -> None:
        for host in self._nodes.connected:
            with suppress(Failure):
                host.remove(self._record)

    def _discard(self, seen: str) -> str:
        answer = self._ask_daemon("--yes", "--seen", seen)
        if answer["result"] != "done":
            raise outcome.of_answer(answer)
        return f"The replica on {self._lost} is discarded, and resyncs from its peer."

    def run(self) -> str:
        answer, record = self._ask_daemon(), self._here.read_object(self._record)
        was_saved = record.get("node") == self._lost
        if "losses" not in answer and not (was_saved and answer["code"] == "REFUSED_NOT_SPLIT"):
            raise outcome.of_answer(answer)
        text = f"The replica on {self._lost} was already discarded."
        if "losses" in answer:
            losses = self._console.details["losses"] = answer["losses"]
            generation = losses["seen"].partition(":")[0]
            if not was_saved or not _is_inconsistent(losses):
                record = {"node": self._lost, "generation": generation,
                          "saved": self._save_or_refuse(cluster.service(self._here, self._name))}
                self._write_record(record)
                text = self._discard(losses["seen"])
            elif record.get("generation") == generation:  # The discard has begun, and was interrupted.
                self._confirm()
                text = self._discard(losses["seen"])
        self._console.details["saved"] = record["saved"] or None
        self._console.paragraph(text)
        if record["saved"]:
            return self._deliver()
        self._remove_record()
        return "No file had to be saved."


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    if not options.discard:
        raise UsageError("add --discard NODE, the node whose replica is discarded; the command first shows "
                         "and saves what only that replica has")
    return Recovery(options, console, here).run()
