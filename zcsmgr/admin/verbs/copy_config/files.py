# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares and copies the files by the rules of a plain `zcsmgr copy-config`, over the open ssh session.

zcsmgr/cli/copy_config/config_files.h describes the requests."""
import json
from typing import List

from base.host import Host
from base.outcome import Failure, Refusal
from base.plan import Action, never
from node.cluster import CONFIG, Json
from verbs.copy_config.job import Job


def _request(peer: Host, **request: object) -> Json:
    return dict(json.loads(peer.run(peer.zcsmgr[0], "config-files", stdin=json.dumps(request))))


class Copy:
    """The files that one peer lacks."""

    def __init__(self, job: Job, peer: Host) -> None:
        self._job, self._peer = job, peer
        result = job.here.attempt(job.here.zcsmgr[0], "config-compare", peer.name,
                                  stdin=json.dumps(_request(peer, read=job.layout["files"])))
        answer = result.parsed(Failure(f"cannot compare the files with {peer.name}: {result.message}"))
        if result.code != 0:
            raise Refusal(answer["text"], answer["code"])
        self._files: List[Json] = answer["files"]
        self._writes: List[Json] = answer["writes"]
        self.paths: List[str] = [file["path"] for file in self._writes]

    def check(self) -> None:
        """Protects an edit on the peer from a command that was typed on the wrong node."""
        for file in self._files:
            if file["state"] == "different, newer there":
                self._job.review.obstacle(
                    "newer", self._peer, f"{file['path']} is newer than on {self._job.here.name}. Repeat the "
                    f"command on {self._peer.name}. To discard that edit instead, first run "
                    f"`touch {file['path']}` on {self._job.here.name}")
            elif file["state"] == "not copied":
                self._job.review.note(f"{file['path']} is not copied: {file['text']}")

    def _write(self) -> None:
        error = _request(self._peer, write=self._writes)["text"]
        if error:
            raise Failure(f"{self._peer.name} failed to write {error}", "NOT_WRITTEN")
        self._peer.flush()

    def actions(self) -> List[Action]:
        """The reload shows the changes of zcsmgr.conf, by setting."""
        shown = [line for file in self._files if file["path"] in self.paths
                 for line in (f"{file['path']}: {file['state']}",
                              *(file.get("lines", []) if file["path"] != CONFIG else []))]
        return [Action(self._peer, f"(copy from {self._job.here.name}; keep each replaced file as FILE.old)",
                       never, self._write, "\n".join(shown))] if self.paths else []
