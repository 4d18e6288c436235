# SPDX-License-Identifier: GPL-2.0-or-later
"""The benchmark's figures as a Markdown table: medians, ratios, and what is aimed at."""

import math
import statistics
from typing import Optional, Sequence, Union

MANAGERS = ("zcsmgr", "Pacemaker", "by hand")
OPERATOR = "operator"  # the service did not come back by itself
FAILED = "failed"  # the case could not be measured
LOAD = "load average"  # of the host, after each measurement
IDLE = (
    ("pss_kb", "memory (PSS), KiB", "<= 0.08 of Pacemaker"),
    ("dirty_kb", "of that not backed by files, KiB", ""),
    ("cpu_s", "CPU, seconds a minute", ""),
    ("switches", "wake-ups a minute", ""),
    ("forks", "forks a minute, whole machine", ""),
)

Figure = Union[float, str, None]
Results = dict[str, dict[str, list[Figure]]]  # by what is measured, and by manager
Row = tuple[str, str, str]  # what is measured, its title, the target


def idle_rows(key_suffix: str = "", title_suffix: str = "") -> list[Row]:
    return [(f"{key} {side}{key_suffix}", f"idle {node}{title_suffix}: {title}", target)
            for side, node in (("active", "active node"), ("passive", "standby"))
            for key, title, target in IDLE]


def median(figures: Sequence[Figure]) -> Figure:
    """Of the rounds that could be measured. One that needed an operator counts as the longest."""
    numbers = [math.inf if one == OPERATOR else one for one in figures if one != FAILED]
    if not numbers:
        return FAILED if figures else None
    middle = statistics.median(numbers)
    return OPERATOR if middle == math.inf else middle


def cell(figure: Figure) -> str:
    if figure is None or isinstance(figure, str):
        return figure or ""
    return f"{figure:.0f}" if figure >= 100 else f"{figure:.1f}" if figure >= 10 else f"{figure:.2f}"


def ratio(ours: Figure, theirs: Figure) -> Optional[float]:
    are_numbers = all(isinstance(one, (int, float)) for one in (ours, theirs))
    return ours / theirs if are_numbers and theirs else None


def has_failures(results: Results) -> bool:
    return any(FAILED in figures for row in results.values() for figures in row.values())


def line(cells: Sequence[str]) -> str:
    return "|" + "|".join(f" {one} " if one else " " for one in cells) + "|"


def show(results: Results, rows: Sequence[Row], notes: str) -> None:
    ours, *others = [name for name in MANAGERS if name == MANAGERS[0] or name in results[LOAD]]
    head = ["", ours, *others, *(f"ratio to {name}" for name in others), "target"]
    print(line(head))
    print("|" + "---|" * len(head))
    for key, title, target in rows:
        if key in results:
            figures = [median(results[key].get(name, [])) for name in (ours, *others)]
            ratios = [ratio(figures[0], theirs) for theirs in figures[1:]]
            print(line([title, *map(cell, figures + ratios), target]))
    loads = [load for figures in results[LOAD].values() for load in figures]
    print(f"\n{notes}\n\nThe host's load average was between {min(loads):.1f} and {max(loads):.1f}.")
