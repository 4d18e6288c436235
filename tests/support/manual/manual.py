# SPDX-License-Identifier: GPL-2.0-or-later
"""Extracts the commands of the manual, so that tests run what an administrator would type."""

import re
from typing import NamedTuple

from support.lab.watched import NAMES
from support.paths import SOURCE

DOCS = SOURCE / "docs"
# The node for the following commands; a link to a section of another page; or an indented command.
TOKEN = re.compile(r"On `(?P<node>\w+)`|Run \[[^]]+\]\((?P<page>[\w.-]+)#(?P<anchor>[\w-]+)\)"
                   r"|^ {4,}(?P<line>\S.*)$", re.M)


class Command(NamedTuple):
    node: int
    line: str


def section(anchor: str, page: str = "zimbra.md") -> str:
    """The page's title names the text before its first section."""
    whole = (DOCS / page).read_text(encoding="utf-8")
    parts = [part.partition("\n") for part in re.split(r"^##? ", whole, flags=re.M)]
    return {title.lower().replace(" ", "-"): text for title, _, text in parts}[anchor]


def commands(text: str) -> list[Command]:
    found, node = [], None
    for token in TOKEN.finditer(text):
        if token["node"]:
            node = NAMES.index(token["node"]) + 1
        elif token["anchor"]:
            found += commands(section(token["anchor"], token["page"]))
        else:
            assert node, f"the manual does not say on which node to run: {token['line']}"
            found.append(Command(node, token["line"]))
    assert found, f"no commands in: {text}"
    return found


def steps(anchor: str, first: int = 1, last: int = 99, page: str = "zimbra.md") -> list[Command]:
    """The commands of a section's numbered steps from first to last."""
    texts = re.split(r"^\d+\. ", section(anchor, page), flags=re.M)
    return [command for text in texts[first:last + 1] for command in commands(text)]


def lines(anchor: str, page: str) -> list[str]:
    """The commands of a section's numbered steps, if the section does not name their nodes."""
    return re.findall(r"^ {7}(\S.*)$", section(anchor, page), re.M)


def quoted(anchor: str, beginning: str) -> str:
    """A command that a section has in its prose or in a table."""
    return next(text for text in re.findall(r"`([^`]+)`", section(anchor)) if text.startswith(beginning))
