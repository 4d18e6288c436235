# SPDX-License-Identifier: GPL-2.0-or-later
"""The ways in which a verb can end without success. The exit codes are those of zcsmgr(8)."""
from typing import Dict


class Failure(Exception):
    """The message is for the administrator, and names the fix. The code is for programs."""
    result, code, exit_code = "failed", "STEP_FAILED", 2

    def __init__(self, text: str, code: str = "") -> None:
        super().__init__(text)
        self.code = code or self.code


class Refusal(Failure):
    result, code, exit_code = "refused", "OBSTACLES", 1


class UsageError(Failure):
    result, code, exit_code = "refused", "BAD_ARGUMENT", 3


class NotPermitted(Failure):
    result, code, exit_code = "refused", "NOT_PERMITTED", 4


class NoDaemon(Failure):
    code, exit_code = "NO_DAEMON", 4


class Timeout(Failure):
    code, exit_code = "TIMEOUT", 5


class Interrupted(Failure):
    code = "INTERRUPTED"


def of_answer(answer: Dict[str, str]) -> Failure:
    """For the JSON answer of a verb that has not succeeded."""
    return (Refusal if answer["result"] == "refused" else Failure)(answer["text"], answer["code"])
