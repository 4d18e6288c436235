# SPDX-License-Identifier: GPL-2.0-or-later
"""Parsers for Pacemaker's values. Each returns None for a text that it does not understand."""
import re
from typing import Iterable, Optional

INFINITY = 1000000
STARTED, PROMOTED, UNPROMOTED, STOPPED = "started", "promoted", "unpromoted", "stopped"
ROLES = {"master": PROMOTED, "slave": UNPROMOTED,
         **{role: role for role in (STARTED, PROMOTED, UNPROMOTED, STOPPED)}}
FLAGS = {**dict.fromkeys(("true", "on", "yes", "y", "1"), True),
         **dict.fromkeys(("false", "off", "no", "n", "0"), False)}
# Pacemaker looks only at the first letters of a unit, so "30seconds" is valid.
UNITS = {"": 1, "s": 1, "ms": 0.001, "us": 0.000001, "m": 60, "h": 3600}
DURATION = re.compile(r"\s*([0-9]{1,9})(?:\.0*)?\s*(?:(ms|us|s|m|h)[a-z]*)?\s*")
ISO_DURATION = re.compile("p(?:#w)?(?:#d)?(?:t(?:#h)?(?:#m)?(?:#s)?)?".replace("#", "([0-9]{1,9})"))
ISO_UNITS = (7 * 86400, 86400, 3600, 60, 1)


def flag_of(text: str) -> Optional[bool]:
    return FLAGS.get(text.lower())


def role_of(text: str) -> Optional[str]:
    return ROLES.get(text.lower())


def score_of(text: str) -> Optional[int]:
    """Parses "INFINITY" or "-500"."""
    if re.fullmatch("[-+]?infinity", text.lower()):
        return -INFINITY if text.startswith("-") else INFINITY
    return max(-INFINITY, min(INFINITY, int(text))) if re.fullmatch(r"\s*[-+]?[0-9]{1,18}", text) else None


def sum_of(scores: Iterable[int]) -> int:
    """Adds scores as Pacemaker does: -INFINITY beats INFINITY, which beats any number."""
    terms = list(scores)
    return next((end for end in (-INFINITY, INFINITY) if end in terms),
                max(-INFINITY, min(INFINITY, sum(terms))))


def seconds_of(text: str) -> Optional[float]:
    """Parses "30", "30s", "2min", "500ms" or "PT1H30M"."""
    match = DURATION.fullmatch(text.lower())
    if match:
        return int(match.group(1)) * UNITS[match.group(2) or ""]
    match = ISO_DURATION.fullmatch(text.lower())
    if match and any(match.groups()):
        return sum(int(count or 0) * unit for count, unit in zip(match.groups(), ISO_UNITS))
    return None
