# SPDX-License-Identifier: GPL-2.0-or-later
"""Sizes, durations and other values, as people write them."""
import argparse
import re
from decimal import Decimal

KIB, MIB, GIB, TIB = 1 << 10, 1 << 20, 1 << 30, 1 << 40
UNITS = {"T": TIB, "G": GIB, "M": MIB, "K": KIB}


def round_up(number: int, unit: int) -> int:
    return -(-number // unit) * unit


def matching(text: str, pattern: str, what: str) -> str:
    """For the value of an option."""
    if not re.fullmatch(pattern, text, re.A):
        raise argparse.ArgumentTypeError(f"'{text}' is not {what}")
    return text


def parse_size(text: str) -> int:
    """Returns bytes, in whole MiB. Units are powers of 1024, as in LVM."""
    match = re.fullmatch(r"([0-9]{1,9}(?:\.[0-9]{1,9})?) ?([MGT])(?:IB|B)?", text.strip().upper())
    size = int(Decimal(match[1]) * UNITS[match[2]]) if match else 0
    if size == 0:
        raise argparse.ArgumentTypeError(f"'{text}' is not an absolute size such as 800M, 500G or 1.5T")
    return round_up(size, MIB)


def format_size(size: int) -> str:
    for letter, unit in UNITS.items():
        if size >= unit:
            return f"{size / unit:.4g} {letter}iB"
    return f"{size} bytes"


def format_duration(seconds: float) -> str:
    minutes, rest = divmod(round(seconds), 60)
    if minutes >= 60:
        return f"{minutes // 60} h {minutes % 60} min"
    return f"{minutes} min {rest} s" if minutes else f"{rest} s"
