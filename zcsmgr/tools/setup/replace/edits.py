# SPDX-License-Identifier: GPL-2.0-or-later
"""Changes one node's disk or fence device in a configuration file, and keeps the rest as it was written."""
import re
from typing import Iterator, List, Optional, Tuple

from base import conf
from node import drbd, fencing

TOKEN = re.compile(r'"(?:[^"\\]|\\.)*"|#[^\n]*|(?<![\w/])//[^\n]*|/\*.*?\*/|[{}]', re.S)


def _without_comments(text: str) -> str:
    """Has the same length, so that positions apply to the original."""
    return TOKEN.sub(lambda token: " " * len(token[0]) if token[0][0] in "#/" else token[0], text)


def _groups(text: str) -> Iterator[Tuple[int, int, int]]:
    """The start, end and depth of each pair of braces."""
    opened: List[int] = []
    for token in TOKEN.finditer(text):
        if token[0] == "{":
            opened.append(token.start())
        elif token[0] == "}" and opened:
            yield opened.pop(), token.end(), len(opened)


def _indentation(text: str, position: int) -> str:
    line = text[text.rfind("\n", 0, position) + 1:position]
    return line[:len(line) - len(line.lstrip())]


def with_disk(text: str, uname: str, old: str, new: str) -> Optional[str]:
    """For a DRBD resource file. None unless the node's own section names the old disk once."""
    plain = _without_comments(text)
    setting = re.compile(rf'(?<![\w-])disk\s+("?{re.escape(old)}"?)\s*;')
    found = [match for start, end, _ in _groups(plain)
             if re.search(rf'\bon\s+"?{re.escape(uname)}"?\s*\Z', plain[:start])
             for match in setting.finditer(plain, start, end)]
    return text[:found[0].start(1)] + drbd.literal(new) + text[found[0].end(1):] if len(found) == 1 else None


def with_fence_device(text: str, node: str, device: fencing.Device) -> Optional[str]:
    """For zcsmgr.conf. None unless the node has one entry, with an agent and options."""
    plain = _without_comments(text)
    found = []
    for start, end, depth in _groups(plain):
        inner = [(left, right) for left, right, level in _groups(plain) if level == 1 and start < left < end]
        if depth == 0 and len(inner) == 1:
            left, right = inner[0]
            outside = " " * start + plain[start:left] + " " * (right - left) + plain[right:end]
            agent = re.search(r'\bagent\s*[=:]\s*("[^"]*")', outside)
            if agent and re.search(rf'\bnode\s*[=:]\s*"{re.escape(node)}"', outside):
                options = conf.write(device.options).replace("\n", "\n" + _indentation(text, left))
                found.append({agent.span(1): conf.write(device.agent), (left, right): options})
    if len(found) != 1:
        return None
    for (start, end), new in sorted(found[0].items(), reverse=True):
        text = text[:start] + new + text[end:]
    return text
