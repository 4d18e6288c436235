# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes a saved tree on the node with the kept replica. Runs in the process of worker.py."""
import json
import os
import subprocess
import tempfile
from contextlib import suppress
from typing import Any, Dict, List, Optional

from base import agent
from base.host import Host, Result
from base.outcome import Failure
from verbs.recovery import tree
from verbs.recovery.tree import Tree

Sizes = Dict[str, int]  # by path


class Tar:
    """A running tar, with a pipe for its input or its output."""

    def __init__(self, argv: List[str], **streams: Any) -> None:
        self._errors = tempfile.TemporaryFile()
        self.process = subprocess.Popen(argv, stderr=self._errors, env={**os.environ, "LC_ALL": "C"},
                                        **streams)

    def wait(self) -> None:
        if self.process.wait() != 0:
            self._errors.seek(0)
            raise Failure(Result(self.process.returncode, "", agent.decode(self._errors.read())).message)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


def _find_missing(saved: Tree, needed: Sizes) -> Optional[str]:
    for path, size in needed.items():
        with suppress(FileNotFoundError):
            if os.lstat(saved.files + path).st_size == size:
                continue
        return path
    return None


class Saving:
    def __init__(self, host: Host, directory: str, shown: str, link_directory: str = "") -> None:
        """directory: of the trees, pinned. link_directory: where a link must name the new tree."""
        self._host, self._directory, self._shown = host, directory, shown
        self._link_directory = link_directory
        self._tree: Optional[Tree] = None  # while it is unfinished
        self._tar: Optional[Tar] = None

    def _open(self, name: str) -> Tree:
        return Tree(self._host, f"{self._directory}/{name}", f"{self._shown}/{name}")

    def _delete(self, unfinished: Tree) -> None:
        """The origin goes last, so that the next run can finish this."""
        tree.delete(self._host, unfinished.files)
        tree.delete(self._host, unfinished.directory)
        if self._link_directory:
            self._host.remove(f"{self._link_directory}/{unfinished.name}")

    def prepare(self, origin: Dict[str, Any], needed: Sizes) -> Dict[str, Any]:
        """Finds the tree that an interrupted command has completed, and the room for a new one. An unfinished
        tree is deleted only if its source is still there."""
        complete = None
        for found in map(self._open, tree.names(self._directory)):
            if not found.is_complete:
                if found.origin == origin or not (found.origin or os.path.exists(found.files)):
                    self._delete(found)
            elif found.origin == origin and not _find_missing(found, needed):
                complete = found.shown
        counts = os.statvfs(self._directory)
        return {"complete": complete, "directory": self._shown, "room": tree.room(self._directory),
                "inodes": counts.f_favail if counts.f_files else None}

    def begin(self, name: str, origin: Dict[str, Any]) -> None:
        os.mkdir(f"{self._directory}/{name}", 0o700)
        self._tree = self._open(name)
        self._tree.write(tree.ORIGIN, json.dumps(origin))
        if self._link_directory:
            os.symlink(self._tree.shown, f"{self._link_directory}/{name}")
            tree.sync(self._host, self._link_directory)
        os.mkdir(self._tree.files, 0o700)
        self._tar = Tar([*tree.UNPACK, "--directory", self._tree.files], stdin=subprocess.PIPE)

    def add(self, data: bytes) -> None:
        assert self._tar and self._tar.process.stdin
        if tree.room(self._directory, reserve_share=0.5) < len(data):
            raise Failure(f"{self._shown} has run out of room")
        try:
            self._tar.process.stdin.write(data)
        except BrokenPipeError:
            self._tar.wait()

    def finish(self, needed: Sizes, listing: str, contents: Dict[str, Any]) -> str:
        """Returns the tree's path."""
        assert self._tree and self._tar and self._tar.process.stdin
        with suppress(BrokenPipeError):
            self._tar.process.stdin.close()
        self._tar.wait()
        missing = _find_missing(self._tree, needed)
        if missing:
            raise Failure(f"the copy of {missing} is incomplete")
        self._tree.write(tree.LIST, listing)
        tree.sync(self._host, self._directory)
        finished, self._tree = self._tree, None
        finished.write(tree.CONTENTS, json.dumps({"format": tree.FORMAT, **contents}))
        return finished.shown

    def abandon(self) -> None:
        if self._tar:
            self._tar.kill()
        if self._tree:
            self._delete(self._tree)
