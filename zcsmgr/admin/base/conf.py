# SPDX-License-Identifier: GPL-2.0-or-later
"""Writes data in the syntax of zcsmgr.conf. It knows no setting, and checks no value.

A value is a string, a boolean, a number, a group (a dictionary), or a list of groups or of strings."""
from typing import Any, Dict

WIDTH = 98
CONTROLS = [*range(32), *range(127, 160)]
ESCAPES = {code: "".join(f"\\x{byte:02x}" for byte in chr(code).encode()) for code in CONTROLS}
ESCAPES.update({ord('"'): '\\"', ord("\\"): "\\\\"})

Group = Dict[str, Any]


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


def document(settings: Group) -> str:
    """Formats the top-level settings of a file, each after an empty line. A comment goes before the text."""
    return "".join(f"\n{write(value, f'{key} = ')};\n" for key, value in settings.items())
