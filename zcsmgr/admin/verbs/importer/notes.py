# SPDX-License-Identifier: GPL-2.0-or-later
"""Collects the notes on what zcsmgr.conf cannot express, in one list for the whole program. A note must
never quote a value that may be a password."""
from typing import Callable, Dict, Iterable, List, NamedTuple, Tuple


Say = Callable[[str, str], None]  # todo() or differs(), below


class Note(NamedTuple):
    todo: bool
    about: List[str]  # ids in the CIB
    text: str


# Objects with the same text share a note. Their ids are dictionary keys, to keep them unique and in order.
_notes: Dict[Tuple[bool, str], Dict[str, None]] = {}
# By the text of a to-do: the sentences that add_consequence() appends to it, each with its ids.
_consequences: Dict[str, Dict[str, Dict[str, None]]] = {}


def todo(about: str, text: str) -> None:
    """Notes a change in behaviour that the administrator must act on."""
    _notes.setdefault((True, text), {})[about] = None


def differs(about: str, text: str) -> None:
    """Notes a difference in how the cluster manager itself works, such as in its recovery from failures.
    A change that clients, other hosts or the administrator's scripts can see is a to-do."""
    _notes.setdefault((False, text), {})[about] = None


def add_consequence(causes: Iterable[str], sentence: str, *names: str) -> bool:
    """One cause gives one to-do: appends the sentence to the latest to-do about one of the causes, with the
    names of all such calls in place of {}. Returns False if there is no such to-do."""
    wanted = set(causes)
    texts = [text for (is_todo, text), about in _notes.items() if is_todo and not wanted.isdisjoint(about)]
    if texts and names:
        _consequences.setdefault(texts[-1], {}).setdefault(sentence, {}).update(dict.fromkeys(names))
    return bool(texts)


def quoted(names: Iterable[str]) -> str:
    return ", ".join(f"'{name}'" for name in names)


def _with_consequences(text: str) -> str:
    return ". ".join([text, *(sentence.format(quoted(names))
                              for sentence, names in _consequences.get(text, {}).items())])


def taken() -> List[Note]:
    """Returns all notes, to-dos first, and empties the list."""
    notes = [Note(is_todo, list(names), _with_consequences(text))
             for (is_todo, text), names in _notes.items()]
    _notes.clear()
    _consequences.clear()
    return sorted(notes, key=lambda note: not note.todo)
