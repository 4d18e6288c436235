# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr recover-mail`: delivers the mail of saved trees again, or one user's deleted mail from an archive.

    go to the active node --> move trees to the replica --> plan, confirm, deliver --> list what is left
                              gathering.py                  redelivery.py, to_*.py

It adds mail and removes none, and never delivers what the destination has. So it may be interrupted anywhere,
and repeated."""
import argparse
import os
import time
from itertools import groupby
from typing import Any, Dict, List, NamedTuple, Optional, Sequence, Set, Tuple

from base import outcome, plan, ssh
from base.console import Console
from base.host import LONG_S, Host, absolute, quote, wait_until
from base.outcome import Failure, Refusal, UsageError
from base.units import matching
from node import cluster
from node.cluster import Json
from verbs.recovery import gathering, places, to_queue, tree, worker
from verbs.recovery.delivery import Store
from verbs.recovery.losses import SHOWN, count, show_mail
from verbs.recovery.nodes import Nodes
from verbs.recovery.redelivery import IN_FLIGHT_S, Redelivery, Source, Tally
from verbs.recovery.to_maildir import Maildirs
from verbs.recovery.to_zimbra import Mailboxes
from verbs.recovery.tree import Tree
from zimbra import roles


class Request(NamedTuple):
    yes: bool = False
    dry_run: bool = False
    with_deleted: bool = False
    assignments: Sequence[Tuple[int, str]] = ()
    archive: Optional[str] = None
    mailbox: str = ""

    def choose(self, mails: Dict[str, bool]) -> List[str]:
        """mails: as in tree.json."""
        return [path for path, is_removed in mails.items() if self.with_deleted or not is_removed]

    def arguments(self) -> List[str]:
        flags = {"--yes": self.yes, "--dry-run": self.dry_run, "--with-deleted": self.with_deleted}
        return [*filter(flags.get, flags),
                *(f"--assign={number}={address}" for number, address in self.assignments)]


def _parse_mailbox(text: str) -> str:
    return matching(text, r"[^-\s].*", "an address, or the path of a Maildir")


def _parse_assignment(text: str) -> Tuple[int, str]:
    number, _, address = matching(text, r"[0-9]{1,9}=[^-\s]\S*", "ID=ADDRESS").partition("=")
    return int(number), address


def add_arguments(parser: argparse.ArgumentParser) -> None:
    plan.add_arguments(parser)
    parser.add_argument("service", metavar="SERVICE", nargs="?")
    parser.add_argument("--from", dest="archive", type=absolute)
    parser.add_argument("--mailbox", type=_parse_mailbox)
    parser.add_argument("--assign", type=_parse_assignment, action="append", default=[])
    parser.add_argument("--with-deleted", action="store_true")
    parser.add_argument("--login", type=ssh.parse_user)


class MailRecovery:
    """On the active node."""

    def __init__(self, console: Console, nodes: Nodes, name: str, request: Request) -> None:
        self._console, self._here, self._name, self._request = console, nodes.here, name, request
        service = cluster.named(cluster.layout(self._here, cluster.CONFIG, nodes.own_name)["services"], name)
        self._directories = [one["directory"].rstrip("/")
                             for one in cluster.resources([service], "filesystem")]
        self._zimbra = next(iter(cluster.resources([service], "zimbra")), None)
        self._queue = to_queue.of_service(self._here, self._directories,
                                          self._zimbra["directory"] if self._zimbra else None)
        self._tally, self._planned = Tally(), {"delivered": 0, "requeued": 0}
        if request.assignments and not self._zimbra:
            raise UsageError("--assign is only for Zimbra's mailboxes")

    def _open_store(self, day: str, shared: Dict[str, int]) -> Store:
        if not self._zimbra:
            return Maildirs(self._directories)
        enabled = roles.read(self._here, self._zimbra["directory"], self._zimbra["user"]).roles
        if enabled and "mailbox" not in enabled:  # It only relays mail, and has no database.
            return Maildirs([])
        mailboxes = Mailboxes(self._here, self._zimbra, f"/run/zcsmgr-import-{self._name}",
                              f"Recovered {day}", shared)
        for number, address in self._request.assignments:
            mailboxes.assign(number, address)
        return mailboxes

    def _redeliver(self, redelivery: Redelivery, origin: str) -> None:
        if any(redelivery.planned.values()):
            self._console.heading(f"From {origin}:")
            redelivery.show()
            if not self._request.dry_run:
                self._console.confirm("Deliver this mail?", self._request.yes)
        if self._request.dry_run:
            self._planned = {key: number + redelivery.planned[key] for key, number in self._planned.items()}
        else:
            redelivery.apply()

    def from_archive(self, archive: str) -> None:
        if not os.path.isdir(archive):
            raise Refusal(f"{archive} is not a directory. Mount or restore the archive first", "NO_ARCHIVE")
        store, root = self._open_store(time.strftime("%Y-%m-%d"), {}), archive.rstrip("/")
        with self._console.busy("    comparing the archive with the mailbox"):
            paths = store.list_missing(root, self._request.mailbox)
        source = Source(root, root, since_s=None, record=lambda paths: None)
        redelivery = Redelivery(self._console, self._tally, source, store, self._queue)
        redelivery.plan(paths, set())
        self._redeliver(redelivery, archive)

    def from_tree(self, saved: Tree) -> None:
        contents = saved.contents()
        paths = self._request.choose(contents["mails"])
        self._tally.deleted += len(contents["mails"]) - len(paths)
        if not paths:
            return
        source = Source(saved.files, f"{saved.shown}/{tree.FILES}",
                        max(contents["shared_ns"] // 10**9 - IN_FLIGHT_S, 0), saved.add_recovered)
        store = self._open_store(contents["day"], contents["mailboxes"])
        redelivery = Redelivery(self._console, self._tally, source, store, self._queue)
        redelivery.plan(paths, saved.recovered())
        self._redeliver(redelivery, saved.shown)

    def report(self) -> str:
        tally, console = self._tally, self._console
        numbers = self._planned if self._request.dry_run else {"delivered": tally.delivered,
                                                               "requeued": tally.requeued}
        console.details["recovery"] = {**numbers, "present": tally.present, "deleted": tally.deleted,
                                       "left": [{"path": one.path, "reason": one.reason, **one.mail.summary()}
                                                for one in tally.left]}
        for reason, group in groupby(sorted(tally.left, key=lambda one: one.reason), lambda one: one.reason):
            left = list(group)
            console.paragraph(f"Not delivered, because {reason}:")
            for one in left[:SHOWN]:
                show_mail(console, one.mail.summary(), one.path)
            if left[SHOWN:]:
                console.line(f"  ... and {len(left) - SHOWN} more; --json lists all")
        done = "would be " if self._request.dry_run else ""
        parts = [f"{count(numbers['delivered'], 'mail')} {done}delivered"]
        parts += [f"{number} {text}" for number, text in (
            (numbers["requeued"], f"{done}put into the queue"), (tally.present, "already there"),
            (tally.deleted, "from before the split and deleted or sent since (--with-deleted delivers them)"),
            (len(tally.left), "not delivered")) if number]
        if any(one.has_failed for one in tally.left):
            raise Failure(f"{', '.join(parts)}. Fix the cause, and repeat the command", "NOT_DELIVERED")
        return f"{', '.join(parts)}."


def _undelivered(saved: Tree, request: Request) -> Set[str]:
    return set(request.choose(saved.contents()["mails"])) - saved.recovered()


def _check_assignments(trees: List[Tree], request: Request) -> None:
    """In the trees of two split brains, one id may mean two accounts."""
    for number, _ in request.assignments:
        having = [saved.shown for saved in trees if saved.is_complete and any(
            blob and blob.mailbox == number for blob in map(places.blob, _undelivered(saved, request)))]
        if len(having) > 1:
            raise Refusal(f"{' and '.join(having)} each have mail of a mailbox {number}, which may have had "
                          "different owners. Move all but one of these trees away, and repeat the command")


def _recover_here(console: Console, nodes: Nodes, service: Json, request: Request) -> str:
    if not request.dry_run:
        worker.take_over(service["name"])
    recovery = MailRecovery(console, nodes, service["name"], request)
    if request.archive:
        recovery.from_archive(request.archive)
        return recovery.report()
    trees, unreached = gathering.gather(console, nodes, service, may_move=not request.dry_run)
    if not trees and not unreached:
        return (f"{service['name']} has no saved files. To bring back deleted mail from an archive, add "
                "--from and --mailbox.")
    _check_assignments(trees, request)
    for saved in trees:
        if saved.is_complete:
            recovery.from_tree(saved)
        else:
            console.paragraph(f"{saved.shown} is left out, because its saving was interrupted. Repeat "
                              "`zcsmgr recover-split-brain`.")
    text = recovery.report()
    if unreached:
        raise Failure(f"{text} {' and '.join(unreached)} can only be read there. Move the service there, and "
                      "repeat the command", "NOT_DELIVERED")
    return (f"{text} Other data is saved, but not merged. When you need none of it any more, run "
            f"`{quote(['rm', '-r', *(saved.shown for saved in trees)])}` on {nodes.own_name}.")


def _recover_there(console: Console, host: Host, argv: List[str]) -> str:
    """Without --json, that command prints its own result."""
    if not console.as_json:
        code = host.run_attached(quote(argv), console.fd)
        if code != 0:
            raise (Refusal if code == Refusal.exit_code else Failure)(
                f"`zcsmgr recover-mail` on {host.name} has not finished")
        return ""
    result = host.attempt(*argv, "--json", timeout_s=LONG_S)
    answer: Dict[str, Any] = result.parsed(Failure(f"{host.name}: {result.message}"))
    if "recovery" in answer:
        console.details["recovery"] = answer["recovery"]
    if answer["result"] != "done":
        raise outcome.of_answer(answer)
    return str(answer["text"])


def _await_service(here: Host, name: str) -> Json:
    service: Json = {}

    def is_frozen() -> bool:
        return any(side.get("storage", {}).get("suspended") for side in service["nodes"])

    def has_settled() -> bool:
        service.update(cluster.service(here, name))
        return service["phase"] in ("active", "stopped") and not is_frozen()

    wait_until(has_settled, cluster.SETTLE_S)
    if service["phase"] != "active" or is_frozen():
        state = "frozen" if is_frozen() else service["phase"]
        raise Refusal(f"{name} must run to take mail, and is {state}. See `zcsmgr why`", "NOT_RUNNING")
    return service


def recover(console: Console, nodes: Nodes, name: str, request: Request) -> str:
    service = _await_service(nodes.here, name)
    active = service["holder"]
    if active == nodes.own_name:
        try:
            return _recover_here(console, nodes, service, request)
        except OSError as error:
            raise Failure(f"{error}. Fix the cause, and repeat the command") from None
    if request.archive:
        raise Refusal(f"{name} runs on {active}. Mount the archive there, and run the command there",
                      "NOT_ACTIVE")
    login = ["--login", nodes.login] if nodes.login else []
    return _recover_there(console, nodes[active],
                          [nodes.here.zcsmgr[0], "recover-mail", name, *request.arguments(), *login])


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    if bool(options.archive) != bool(options.mailbox):
        raise UsageError("--from and --mailbox belong together: the archive, and whose mail it brings back")
    status = cluster.status(here)
    services = status["services"]
    if options.service or len(services) == 1:
        name = cluster.named(services, options.service or services[0]["name"])["name"]
    else:
        raise UsageError(f"name the service: {', '.join(one['name'] for one in services)}")
    return recover(console, Nodes(console, here, status["node"], options.login or ""), name,
                   Request(options.yes, options.dry_run, options.with_deleted, options.assign,
                           options.archive, options.mailbox or ""))
