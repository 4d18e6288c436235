# SPDX-License-Identifier: GPL-2.0-or-later
"""What a verb remembers between runs: its answers, what it has made, and how to undo that.

A record is a JSON object in /var/lib/zcsmgr, on the node where the command was typed. It has no passwords,
except for the one in verbs/copy_config/transaction.py.
  "format": 1
  "answers": the verb's own
  "marks": facts that cannot be seen on a machine, such as that a disk was empty before it got metadata
  "undo": see Changes.remember(), oldest first"""
import json
from typing import Any, Dict, List

from base.host import Host
from base.outcome import Refusal

DIRECTORY = "/var/lib/zcsmgr"
FORMAT = 1


class Record:
    def __init__(self, host: Host, name: str) -> None:
        self._host = host
        self.path = f"{DIRECTORY}/{name}.json"
        self.answers: Dict[str, Any] = {}
        self.undo: List[Dict[str, Any]] = []
        self._marks: List[str] = []
        text = host.read(self.path)
        self.resumed = text is not None
        if text is not None:
            self._load(text)

    def _load(self, text: str) -> None:
        try:
            stored = json.loads(text)
            if stored["format"] != FORMAT:
                raise Refusal(f"{self.path} is from a newer zcsmgr. Use that release", "UNREADABLE")
            self.answers, self._marks, self.undo = stored["answers"], stored["marks"], stored["undo"]
        except (ValueError, KeyError, TypeError):
            raise Refusal(f"{self.path} is damaged. Restore it, or remove it: what the earlier run made is "
                          "then listed as obstacles", "UNREADABLE") from None

    def save(self) -> None:
        stored = {"format": FORMAT, "answers": self.answers, "marks": self._marks, "undo": self.undo}
        self._host.write(self.path, json.dumps(stored, indent=1) + "\n", 0o600)

    def remove(self) -> None:
        self._host.remove(self.path)

    def start_over(self) -> None:
        self.answers, self._marks, self.undo, self.resumed = {}, [], [], False

    def has(self, mark: str) -> bool:
        return mark in self._marks

    def mark(self, mark: str) -> None:
        if not self.has(mark):
            self._marks.append(mark)
            self.save()

    def assume(self, mark: str) -> None:
        """Like mark(), but saves nothing yet."""
        if not self.has(mark):
            self._marks.append(mark)

    def unmark(self, mark: str) -> None:
        if self.has(mark):
            self._marks.remove(mark)
            self.save()
