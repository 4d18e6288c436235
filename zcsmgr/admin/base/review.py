# SPDX-License-Identifier: GPL-2.0-or-later
"""Collects obstacles and notes before anything is changed, so that all are shown at once."""
from contextlib import contextmanager
from typing import Any, Dict, Iterator, List, Optional, Sequence

from base.console import Console
from base.host import Host
from base.outcome import Refusal

# No check that protects data is among these.
WAIVABLE = ("address-in-use", "boot-address", "clock", "edited", "mtu", "selinux", "system",
            "zimbra-packages")


class Review:
    def __init__(self, console: Console, waived: Sequence[str] = ()) -> None:
        self.waived = waived
        self.obstacles: List[Dict[str, Any]] = []
        self.notes: List[str] = []
        self._console = console
        console.details.update({"obstacles": self.obstacles, "notes": self.notes})

    def obstacle(self, check: str, host: Optional[Host], text: str) -> None:
        if check in self.waived:
            self.note(f"waived: {text}")
        else:
            self.obstacles.append({"check": check, "node": host.name if host else None, "text": text,
                                   "waivable": check in WAIVABLE})

    def note(self, text: str) -> None:
        if text not in self.notes:
            self.notes.append(text)

    @contextmanager
    def collecting(self, check: str, host: Optional[Host] = None) -> Iterator[None]:
        """Turns a Refusal into an obstacle."""
        try:
            yield
        except Refusal as refusal:
            self.obstacle(check, host, str(refusal))

    def conclude(self) -> None:
        if self.notes:
            self._console.heading("\nNotes")
        for text in self.notes:
            self._console.paragraph(text, "  - ")
        if not self.obstacles:
            return
        self._console.heading("\nObstacles")
        for one in self.obstacles:
            node = f"{one['node']}: " if one["node"] else ""
            waiver = f" (or add `--waive {one['check']}`)" if one["waivable"] else ""
            self._console.paragraph(node + one["text"] + waiver, "  - ")
        count = len(self.obstacles)
        raise Refusal(f"{count} obstacle{'s' * (count > 1)}; nothing was changed")
