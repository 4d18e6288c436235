# SPDX-License-Identifier: GPL-2.0-or-later
"""The limits and syntax of zcsmgr.conf. A group is a dictionary; a list of groups or of names is a list."""
import re
from typing import Any, Dict

SERVICES, NODES, RESOURCES, DISKS, ENTRIES, LEVELS, OPTIONS = 32, 8, 8, 8, 16, 9, 32  # at most
WIDTH = 98
CONTROLS = [*range(32), *range(127, 160)]
ESCAPES = {code: "".join(f"\\x{byte:02x}" for byte in chr(code).encode()) for code in CONTROLS}
ESCAPES.update({ord('"'): '\\"', ord("\\"): "\\\\"})

Group = Dict[str, Any]


def is_key(text: str) -> bool:
    return re.fullmatch("[A-Za-z][A-Za-z0-9_-]{0,62}", text) is not None


def is_name(text: str) -> bool:
    return re.fullmatch("[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}", text) is not None


def is_value(text: str) -> bool:
    return 0 < len(text.encode()) < 256 and not any(ord(character) in CONTROLS for character in text)


def write(value: Any, before: str = "", width: int = WIDTH) -> str:
    """Formats a value on one line if it fits. In a list of groups, each group starts a new line."""
    if isinstance(value, str):
        return f'{before}"{value.translate(ESCAPES)}"'
    if isinstance(value, (bool, int, float)):
        return before + (str(value).lower() if isinstance(value, bool) else f"{value:.10g}")
    if isinstance(value, dict):
        ends = "{}"
        parts = [write(one, f"{key} = ", width - 2) + ";" for key, one in value.items()]
    else:
        ends = "()" if isinstance(value[0], dict) else "[]"
        parts = [write(one, "", width - 2) + "," for one in value]
        parts[-1] = parts[-1][:-1]
    lines = [before + ends[0], *parts, ends[1]]
    if ends != "()" and len(" ".join(lines)) <= width and "\n" not in "".join(parts):
        return " ".join(lines)
    return "\n  ".join(line.replace("\n", "\n  ") for line in lines[:-1]) + "\n" + ends[1]
