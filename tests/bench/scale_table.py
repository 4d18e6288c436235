# SPDX-License-Identifier: GPL-2.0-or-later
"""A row in the table of tests/bench/scale."""

from typing import NamedTuple, Optional

from table import cell, line

AT_LEAST, AT_MOST = ">=", "<="
HEAD = ("", "0.5.0", "now", "reference", "ratio", "target", "remark")


class Row(NamedTuple):
    title: str
    released: Optional[float]  # with the settings of 0.5.0
    now: float
    reference: Optional[float]  # None: the target is for the figure itself, not for a ratio
    relation: str
    target: Optional[float]  # None: the figure is only reported
    remark: str = ""

    def __str__(self) -> str:
        ratio = None if self.reference is None else self.now / self.reference
        judged = self.now if ratio is None else ratio
        verdict = ""
        if self.target is not None:
            is_met = judged >= self.target if self.relation == AT_LEAST else judged <= self.target
            verdict = f"{self.relation} {self.target}{'' if is_met else ': MISSED'}"
        return line([self.title, *map(cell, (self.released, self.now, self.reference, ratio)), verdict,
                     self.remark])
