# SPDX-License-Identifier: GPL-2.0-or-later
"""Changes single settings of a file, and keeps its comments, its layout and all other settings.

It is a three-way merge. The settings to change are those in which the wanted file differs from what this
program has written before. If the present file has yet another value there, somebody has edited it."""
import re
from typing import Any, Callable, Dict, Iterator, List, Match, NamedTuple, Optional, Sequence, Tuple

Path = Tuple[str, ...]
COMMENT = r"#[^\n]*|//[^\n]*|/\*.*?\*/"
TOKEN = re.compile(rf'{COMMENT}|("(?:[^"\\]|\\.)*"|[\w*.+-]+|\S)', re.S)
CLOSING = {"{": "}", "(": ")", "[": "]"}
WHOLE = ("options",)  # groups whose members make sense only together


class Setting(NamedTuple):
    start: int
    end: int
    value: Any  # for comparisons; independent of layout and comments
    members: Optional[Dict[str, Any]] = None  # the Settings of a group, or the groups of a list by name
    closing: Optional[int] = None  # where a member can be added
    items: Sequence[Any] = ()  # all Settings of a list
    value_span: Tuple[int, int] = (0, 0)  # in zcsmgr.conf: without the name and the semicolon


class Difference(NamedTuple):
    path: Path
    is_removal: bool
    is_pending: bool  # the present file does not have the wanted value yet
    is_edited: bool  # nor one that this program has written


def _group(start: int, end: int, members: Dict[str, Setting], closing: int) -> Setting:
    return Setting(start, end, {name: one.value for name, one in members.items()}, members, closing)


class _Libconfig:
    def __init__(self, text: str) -> None:
        self._text = text
        self._tokens = [token for token in TOKEN.finditer(text) if token[1]][::-1]

    def _next(self) -> str:
        return self._tokens[-1][0] if self._tokens else ""

    def _take(self, pattern: str) -> Match[str]:
        if not re.fullmatch(pattern, self._next(), re.S):
            position = self._tokens[-1].start() if self._tokens else len(self._text)
            line = self._text.count("\n", 0, position) + 1
            raise ValueError(f"line {line} is not understood")
        return self._tokens.pop()

    def members(self, closing: str) -> Dict[str, Setting]:
        found = {}
        while self._next() != closing:
            name = self._take(r"[\w*-]+")
            self._take("[=:]")
            value = self._value()
            end = self._take(".").end() if self._next() in (";", ",") else value.end
            found[name[0]] = value._replace(start=name.start(), end=end, value_span=(value.start, value.end))
        return found

    def _list(self, opening: Match[str]) -> Setting:
        """A group is known by its name, or by its node and level. If two have the same, neither is."""
        items: List[Setting] = []
        while self._next() != CLOSING[opening[0]]:
            items.append(self._value())
            if self._next() == ",":
                self._take(",")
        names = [str(one.value.get("name") or one.value.get("node") or "").strip('"')
                 if isinstance(one.value, dict) and one.value.get("level", "1") == "1" else ""
                 for one in items]
        members = {name: one for name, one in zip(names, items) if name and names.count(name) == 1}
        return Setting(opening.start(), self._take(".").end(), [one.value for one in items], members,
                       items=items)

    def _value(self) -> Setting:
        first = last = self._take(r'[{(\[]|".+|[\w.+-]+')
        if first[0] == "{":
            members, last = self.members("}"), self._take("}")
            return _group(first.start(), last.end(), members, last.start())
        if first[0] in CLOSING:
            return self._list(first)
        value = first[0]
        while self._next().startswith('"'):  # Adjacent strings are one.
            last = self._take(".+")
            value = value[:-1] + last[0][1:]
        return Setting(first.start(), last.end(), value)


def libconfig(text: str) -> Setting:
    """The syntax of zcsmgr.conf. Raises ValueError."""
    text = text.replace("\ufeff", " ")  # a byte order mark; all positions stay the same
    return _group(0, len(text), _Libconfig(text).members(""), len(text))


def sections(text: str) -> Setting:
    """The syntax of corosync.conf. Raises ValueError."""
    opened: List[Tuple[str, int, Dict[str, Setting]]] = [("", 0, {})]

    def add(name: str, setting: Setting) -> None:
        while name in opened[-1][2]:  # such as the second `node`
            name += "'"
        opened[-1][2][name] = setting

    for line in re.finditer(r"^[ \t]*([^#\s](?:.*\S)?)", text, re.M):
        name, colon, value = line[1].partition(":")
        if line[1].endswith("{"):
            opened.append((line[1][:-1].strip(), line.start(1), {}))
        elif colon:
            add(name.strip(), Setting(*line.span(1), value.strip()))
        elif line[1] == "}" and len(opened) > 1:
            name, start, members = opened.pop()
            add(name, _group(start, line.end(1), members, line.start(1)))
        else:
            number = text.count("\n", 0, line.start()) + 1
            raise ValueError(f"line {number} is not understood")
    if len(opened) > 1:
        raise ValueError(f"the section {opened[-1][0]} has no end")
    return _group(0, len(text), opened[0][2], len(text))


def find(setting: Optional[Setting], path: Path) -> Optional[Setting]:
    for name in path:
        setting = (setting.members or {}).get(name) if setting else None
    return setting


def differences(known: Sequence[Setting], wanted: Setting, present: Setting,
                path: Path = ()) -> Iterator[Difference]:
    """known: each version of the file that this program may have written."""
    versions = [find(root, path) for root in (*known, wanted, present)]
    *before, new, now = (one.value if one else None for one in versions)
    if all(old == new for old in before):
        return
    if all(one and one.members for one in versions[-2:]) and not set(path) & set(WHOLE):
        for name in {name: None for one in versions[:-1] if one for name in one.members or {}}:
            yield from differences(known, wanted, present, (*path, name))
    else:
        yield Difference(path, new is None, now != new, now != new and now not in before)


def _indentation(text: str, position: int) -> Optional[str]:
    """None if something else comes before the position on its line."""
    before = text[text.rfind("\n", 0, position) + 1:position]
    return None if before.strip() else before


def merge(parse: Callable[[str], Setting], text: str, wanted: str, path: Path) -> str:
    """Gives one setting of the text the value that it has in `wanted`. Raises ValueError."""
    old, new = find(parse(text), path), find(parse(wanted), path)
    if old and new:
        return text[:old.start] + wanted[new.start:new.end] + text[old.end:]
    if old:
        indentation, rest = _indentation(text, old.start), text[old.end:].lstrip(" \t")
        if indentation is not None and rest.startswith("\n"):
            return text[:old.start - len(indentation)] + rest[1:]
        return text[:old.start] + rest
    if not new:
        return text
    parent, added = find(parse(text), path[:-1]), wanted[new.start:new.end]
    if not parent or parent.closing is None:
        raise ValueError(f"there is not exactly one entry for {'.'.join(path)}")
    indentation = _indentation(text, parent.closing)
    if indentation is None and len(path) > 1:
        return f"{text[:parent.closing]}{added} {text[parent.closing:]}"
    position = parent.closing - len(indentation or "")
    line = (_indentation(wanted, new.start) or "") + added + "\n"
    return text[:position] + "\n" * (indentation is None) + line + text[position:]
