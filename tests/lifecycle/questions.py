# SPDX-License-Identifier: GPL-2.0-or-later
"""Answers the questions of Zimbra's installer as the manual tells an administrator to."""

import re
from typing import Collection, Optional

DEFAULT = ""
ANSWERS = {
    "license agreement": "y",
    "system will be modified": "y",
    "Notify Zimbra": "n",
    "package repository": DEFAULT,
    "database integrity": DEFAULT,
    "wish to upgrade": DEFAULT,
    "chat and video": DEFAULT,
    "complete configuration now": DEFAULT,
    "press return to exit": DEFAULT,
}
# Those of Zimbra's programs, and those with which `zcsmgr setup` asks for a missing option.
PROMPT = re.compile(r"(\[(y|n|yes|no|y/n)\]|press (return|enter).*|^(The|Password of) .*:) $", re.I)


def pending(output: str) -> str:
    """The question with which the output ends, or an empty text."""
    last = output.rpartition("\n")[2]
    return last.strip() if PROMPT.search(last) else ""


def answer(question: str, packages: Collection[str]) -> Optional[str]:
    """packages: those to install. None: the question is unexpected, as the offer to delete the mail is."""
    if offer := re.search(r"Install (zimbra-[\w-]+)", question):
        return "y" if offer[1] in packages else "n"
    return next((text for words, text in ANSWERS.items() if words.lower() in question.lower()), None)
