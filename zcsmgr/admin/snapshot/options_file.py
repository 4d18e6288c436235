# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads OPTIONS from /etc/zcsmgr/backup-options or rehearse-options.

The file has the syntax of systemd's EnvironmentFile, and the units also load it for other variables. But
systemd takes a comment after a value for a part of the value, and skips a mistyped line without a word."""
import os
import re
import shlex
from typing import List, NamedTuple

from base.host import Host
from base.outcome import UsageError

SIZE_LIMIT = 1 << 16
ENTRY = re.compile(r"""[ \t]*(?:[#;].*|(?:export[ \t]+)?(?P<name>\w+)[ \t]*=[ \t]*"""
                   r"""(?P<value>(?:(?P<quote>["'])(?P<quoted>[\s\S]*?)(?<!\\)(?P=quote))?(?P<rest>.*))|"""
                   r"""(?P<other>.*))(?:\n|\Z)""")
COMMENT = re.compile(r"(?:^|(?<=\s))#.*")


class Options(NamedTuple):
    words: List[str]
    ignored: List[str]  # a warning for each line that has no effect


def path_of(verb: str) -> str:
    return f"/etc/zcsmgr/{verb}-options"


def _split(value: str, path: str) -> List[str]:
    if re.match("[\u2018\u2019\u201c\u201d\u201e]", value):
        raise UsageError(f"OPTIONS in {path} has typographic quotes. Replace them with \"")
    try:
        return shlex.split(COMMENT.sub("", value))
    except ValueError:
        raise UsageError(f"OPTIONS in {path} lacks a closing quote") from None


def parse(text: str, path: str) -> Options:
    if "\0" in text or len(text) > SIZE_LIMIT:
        raise UsageError(f"{path} is not a short text in UTF-8. Save it again in that encoding")
    text = re.sub(r"\r\n?", "\n", text.lstrip("\ufeff")).replace("\u00a0", " ").replace("\\\n", "")
    value, ignored = os.environ.get("OPTIONS", ""), []  # A drop-in of the unit may set the variable.
    for entry in ENTRY.finditer(text):
        if entry["name"] == "OPTIONS":
            quoted = (entry["quoted"] or "").replace('\\"', '"')
            # A comment within the quotes ends with them. _split() removes one that follows them.
            value = COMMENT.sub("", quoted) + " " * bool(entry["quote"]) + entry["rest"]
        elif (entry["other"] or "").strip() or (entry["value"] or "").lstrip("\"'").startswith("--"):
            start = re.split(r"[\s=]", entry[0].strip())[0]  # The rest may be a password.
            ignored.append(f"the line of {path} that begins with {start[:40]} has no effect. Write "
                           "OPTIONS=\"--option value\"")
    return Options(_split(value, path), ignored)


def read(host: Host, verb: str) -> Options:
    return parse(host.text(path_of(verb)), path_of(verb))


def values(words: List[str], option: str) -> List[str]:
    """The values of one option, whether or not the others are valid."""
    joined = [f"{word}={value}" if word == option else word for word, value in zip(words, [*words[1:], ""])]
    return [word.partition("=")[2] for word in joined if word.startswith(f"{option}=")]
