# SPDX-License-Identifier: GPL-2.0-or-later
"""Compares the output that a page shows with what a command has printed.

On a page, a command is indented by four spaces, and its output by six or more."""

import re

BLOCK = re.compile(r"^ {4}(\S(?:.*\\\n)*.*)\n((?:\n? {6}.*\n)*)", re.M)
CUT = "..."  # A line that ends like this stands for the rest of the line, and for any further lines.
TERMINAL_CODE = re.compile(r"\x1b\[[0-9;]*[A-Za-z]")
# A number, unless it is part of a name or an address.
NUMBER = re.compile(r"(?<![\w./])\d+(?:\.\d+)?(?![\w./]?\d)")
DURATION = re.compile(r"N (ms|s|min|h)\b( N (s|min)\b)?")


def commands(text: str) -> list[tuple[str, str]]:
    """Each command of the text, with the output that is shown below it."""
    return BLOCK.findall(text)


def _lines(text: str) -> list[str]:
    """Without what differs between runs: counts, times and the widths of columns."""
    text = DURATION.sub("N s", NUMBER.sub("N", TERMINAL_CODE.sub("", text)))
    return [" ".join(line.split()) for line in text.splitlines() if line.strip()]


def differences(shown: str, printed: str) -> list[str]:
    """Empty if the page shows every printed line, in order, except where it marks a cut."""
    found, rest, may_skip = [], _lines(printed), False
    for line in _lines(shown):
        is_cut = line.endswith(CUT)
        start = line.removesuffix(CUT)
        if start:
            index = next((index for index, one in enumerate(rest)
                          if one == line or (is_cut and one.startswith(start))), None)
            if index is None:
                found.append(f"not printed: {line}")
                continue
            found += [] if may_skip else [f"not shown: {one}" for one in rest[:index]]
            rest = rest[index + 1:]
        may_skip = is_cut
    return found + ([] if may_skip else [f"not shown: {one}" for one in rest])
