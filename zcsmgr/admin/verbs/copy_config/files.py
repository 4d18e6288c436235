# SPDX-License-Identifier: GPL-2.0-or-later
"""Copies the edited files by the rules of a plain `zcsmgr copy-config`, and puts the previous ones back.

zcsmgr/cli/copy_config/config_files.h describes the requests, which use the open ssh session.

The previous version of DRBD's files, the authkey and the alert commands is the one on the peer. So these
files must be edited on one node only."""
import difflib
import json
from typing import Callable, List

from base.host import Host
from base.outcome import Failure, Refusal
from base.plan import Action, never
from node.cluster import CONFIG, Json
from verbs.copy_config.job import Job

REJECTED = ".rejected"
NAMED = 5  # so many settings or lines


def _request(peer: Host, **request: object) -> Json:
    return dict(json.loads(peer.run(peer.zcsmgr[0], "config-files", stdin=json.dumps(request))))


class Copy:
    """The files that one peer lacks."""

    def __init__(self, here: Host, peer: Host, paths: List[str]) -> None:
        self._here, self.peer = here, peer
        result = here.attempt(here.zcsmgr[0], "config-compare", peer.name,
                              stdin=json.dumps(_request(peer, read=paths)))
        answer = result.parsed(Failure(f"cannot compare the files with {peer.name}: {result.message}"))
        if result.code != 0:
            raise Refusal(answer["text"], answer["code"])
        self._files: List[Json] = answer["files"]
        self._writes: List[Json] = answer["writes"]
        self.withheld: str = answer.get("withheld", "")  # why DRBD's files are not copied
        self.paths: List[str] = [file["path"] for file in self._writes]

    def check(self, job: Job, find_lost_edits: Callable[[Job, Host, str], List[str]]) -> None:
        """Protects another administrator's edit on the peer. No program shows whether a comment, a key or a
        script is in force, so a newer file counts as edited too."""
        for file in self._files:
            path = file["path"]
            if file["state"] == "not copied":
                job.review.note(f"{path} is not copied: {file['text']}")
            if not file["state"].startswith("different") or (job.transaction.is_resumed and self.peer.read(
                    path) in (job.transaction.previous.get(path), job.transaction.edited.get(path))):
                continue
            try:
                lost = ", ".join(find_lost_edits(job, self.peer, path)[:NAMED])
            except ValueError:
                lost = "it is invalid there"
            if lost or file["state"] == "different, newer there":
                job.review.obstacle(
                    "newer", self.peer, f"{path} has an edit that {job.here.name} lacks: "
                    f"{lost or 'it is newer there'}. Repeat the command on {self.peer.name}. If both nodes "
                    f"have edits, make that one on {job.here.name} too. To discard it, first run "
                    f"`zcsmgr copy-config` on {job.here.name}")

    def _write(self) -> None:
        error = _request(self.peer, write=self._writes)["text"]
        if error:
            raise Failure(f"{self.peer.name} failed to write {error}", "NOT_WRITTEN")
        self.peer.flush()

    def actions(self) -> List[Action]:
        """The reload shows the changes of zcsmgr.conf, by setting."""
        shown = [line for file in self._files if file["path"] in self.paths
                 for line in (f"{file['path']}: {file['state']}",
                              *(file.get("lines", []) if file["path"] != CONFIG else []))]
        return [Action(self.peer, f"(copy from {self._here.name}; keep each replaced file as FILE.old)",
                       never, self._write, "\n".join(shown))] if self.paths else []


def restore(job: Job, host: Host) -> Action:
    """The edit is kept on its node. So is anything that somebody has written to a file since."""
    previous, edited = job.transaction.previous, job.transaction.edited

    def apply() -> None:
        for path in edited:
            installed, text = host.describe(path), host.text(path)
            if text == previous[path]:
                continue
            if host is job.here or text != edited[path]:
                host.write(path + REJECTED, text, 0o600)
            host.write(path, previous[path], installed.mode if installed else 0o600)
    return Action(host, f"(restore {', '.join(sorted(job.edited))})", never, apply)


def describe_edit(job: Job) -> str:
    """Names the changed lines of the rejected files, without their text, which may be secret."""
    places = []
    for path in sorted(job.edited):
        matcher = difflib.SequenceMatcher(None, job.transaction.previous[path].split("\n"),
                                          job.transaction.edited[path].split("\n"))
        lines = [str(first + 1) for kind, _, _, first, _ in matcher.get_opcodes() if kind != "equal"]
        places.append(f"{path}{REJECTED}, at line {', '.join(lines[:NAMED])}")
    return " and in ".join(places)
