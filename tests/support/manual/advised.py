# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads tests/manual/advised-commands, whose head describes the format."""

import pathlib
import re
from typing import NamedTuple

from support.paths import SOURCE

NAME = "tests/manual/advised-commands"
VALUE = re.compile(r"\{\{([\w/.][\w/.@-]*)\}\}")
PLACEHOLDER = re.compile(r"[A-Z]{3,}|\{[a-z]+\}")
OPTIONAL = re.compile(r"\[[A-Z]+\]")


class Entry(NamedTuple):
    text: str
    proof: str

    @property
    def printed(self) -> str:
        return VALUE.sub(r"\1", self.text)

    def is_in(self, script: str) -> bool:
        """Whether the script has this line, with nothing added but --yes."""
        pattern = ""
        for word in _confirmed(self.text).split(" "):
            if OPTIONAL.fullmatch(word):
                pattern += r"( \w\S*)?"
            elif PLACEHOLDER.fullmatch(word):
                pattern += r" [\w/.]\S*"
            else:
                pattern += " " + r"\S+".join(map(re.escape, VALUE.split(word)[::2]))
        return bool(re.search(rf"(^|;|&&|[(|] ) *{pattern[1:]} *($|;|&&| #)", _confirmed(script), re.M))


class Catalogue(NamedTuple):
    messages: list[Entry]
    manual: list[Entry]


def _confirmed(script: str) -> str:
    return re.sub(r"\s*\\\n\s*", " ", script).replace(" --yes", "")


def read(root: pathlib.Path = SOURCE) -> Catalogue:
    catalogue, proof = Catalogue([], []), None
    for line in map(str.strip, (root / NAME).read_text(encoding="utf-8").splitlines()):
        if not line or line.startswith("#"):
            continue
        if line.startswith("[") and line.endswith("]"):
            proof = line[1:-1]
        elif proof is not None:
            catalogue.manual.append(Entry(line, proof))
        else:
            beginning, _, own_proof = line.partition("  ")
            catalogue.messages.append(Entry(beginning, own_proof.strip()))
    return catalogue
