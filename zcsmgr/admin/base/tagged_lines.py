# SPDX-License-Identifier: GPL-2.0-or-later
"""Reversible edits of /etc/hosts and /etc/fstab. The edits are tagged in the file, so that reverting them
keeps what the administrator has changed since."""
import re
from typing import Callable, List, Sequence

DISABLED = "# disabled by zcsmgr setup: "
BEGIN, END = "# begin of zcsmgr setup\n", "# end of zcsmgr setup\n"


def fields(line: str) -> List[str]:
    return re.split(r"(?:^|\s)#", line)[0].split()


def host_fields(line: str) -> List[str]:
    """In /etc/hosts, a comment may also begin within a word."""
    return line.partition("#")[0].split()


def revert(text: str) -> str:
    text = re.sub(f"^{BEGIN}.*?^{END}", "", text, flags=re.M | re.S)
    return re.sub(f"^{DISABLED}", "", text, flags=re.M)


def edit(text: str, disable: Callable[[List[str]], object], added: Sequence[str] = (),
         split: Callable[[str], List[str]] = fields) -> str:
    """Replaces any earlier edit. `disable` gets the fields of each line that has two or more."""
    text = "\n".join(DISABLED + line if len(split(line)) > 1 and disable(split(line)) else line
                     for line in revert(text).split("\n"))
    if not added:
        return text
    separator = "\n" if text and not text.endswith("\n") else ""
    return text + separator + BEGIN + "".join(line + "\n" for line in added) + END


def edited_lines(text: str) -> str:
    """The disabled lines, and then the added ones."""
    disabled = [line + "\n" for line in text.splitlines() if line.startswith(DISABLED)]
    return "".join(disabled) + text.partition(BEGIN)[2].partition(END)[0]
