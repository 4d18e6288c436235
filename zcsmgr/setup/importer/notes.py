# SPDX-License-Identifier: GPL-2.0-or-later
"""Collects the notes on what zcsmgr.conf cannot express, in one list for the whole program. A note must
never quote a value that may be a password."""
from typing import Callable, Dict, List, NamedTuple, Tuple


Say = Callable[[str, str], None]  # todo() or differs(), below


class Note(NamedTuple):
    todo: bool
    about: List[str]  # ids in the CIB
    text: str


# Objects with the same text share a note. Their ids are dictionary keys, to keep them unique and in order.
_notes: Dict[Tuple[bool, str], Dict[str, None]] = {}


def todo(about: str, text: str) -> None:
    """Notes a change in behaviour that the administrator must act on."""
    _notes.setdefault((True, text), {})[about] = None


def differs(about: str, text: str) -> None:
    """Notes a difference that needs no action."""
    _notes.setdefault((False, text), {})[about] = None


def taken() -> List[Note]:
    """Returns all notes, to-dos first, and empties the list."""
    notes = [Note(is_todo, list(names), text) for (is_todo, text), names in _notes.items()]
    _notes.clear()
    return sorted(notes, key=lambda note: not note.todo)
