# SPDX-License-Identifier: GPL-2.0-or-later
"""The tests' one way to wait for a condition."""

import time
from typing import Callable, Optional, TypeVar

Value = TypeVar("Value")


class LabError(Exception):
    """A deadline has passed, or a command in a test's environment has failed."""


def until(what: str, condition: Callable[[], Optional[Value]], seconds: float = 30.0,
          pause: float = 0.02) -> Value:
    """Polls until condition() is true, and returns its value. `what` names the condition in the error."""
    end = time.monotonic() + seconds
    while True:
        value = condition()
        if value:
            return value
        if time.monotonic() >= end:
            raise LabError(f"not within {seconds:g} s: {what}")
        time.sleep(pause)
