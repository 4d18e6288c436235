# SPDX-License-Identifier: GPL-2.0-or-later
"""A plan is a list of steps, each a list of actions. The same list is shown and applied.

An action looks at the machine to see whether it is done, and may be interrupted anywhere. So applying a plan
again continues where the last run ended."""
import argparse
import time
from typing import Any, Callable, Dict, List, NamedTuple

from base.console import Console
from base.host import Host
from base.outcome import Failure, Interrupted, Refusal
from base.units import format_duration

DRY_RUN = "Dry run: nothing was changed."
REPEAT = "\nFix the cause, and repeat the command to continue"
REPORT_AFTER_S = 10


class Action(NamedTuple):
    host: Host
    text: str  # commands, or descriptions in parentheses; one on each line
    is_done: Callable[[], object]  # changes nothing, and works before earlier actions are done
    apply: Callable[[], object]
    content: str = ""  # of the file that it writes, without secrets


class Step(NamedTuple):
    title: str
    actions: List[Action]


def never() -> bool:
    """is_done of an action that is carried out in every run."""
    return False


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--dry-run", action="store_true")
    parser.add_argument("--yes", action="store_true")


class Plan:
    def __init__(self, console: Console, steps: List[Step]) -> None:
        self._console = console
        self._steps = [step for step in steps if step.actions]
        self._shown: List[Dict[str, Any]] = [{"title": step.title, "actions": [
            {"node": action.host.name, "text": action.text, "content": action.content,
             "done": bool(action.is_done())} for action in step.actions]} for step in self._steps]
        console.details.setdefault("steps", []).extend(self._shown)

    def show(self) -> None:
        self._console.heading("\nPlan")
        for number, step in enumerate(self._shown, 1):
            pending = [action for action in step["actions"] if not action["done"]]
            self._console.line(f"{number:3}. {step['title']}{'' if pending else ': done'}")
            for action in pending:
                for line in action["text"].splitlines():
                    self._console.line(f"       {action['node']}: {line}")
                for line in action["content"].splitlines():
                    self._console.line(f"         | {line.expandtabs(4)}".rstrip())
        self._console.line()

    def apply(self) -> None:
        for number, (step, shown) in enumerate(zip(self._steps, self._shown), 1):
            counter = f"[{number}/{len(self._steps)}] " if len(self._steps) > 1 else ""
            self._console.heading(counter + step.title)
            began = time.monotonic()
            for action, row in zip(step.actions, shown["actions"]):
                self._apply(action)
                row["done"] = True
            if time.monotonic() - began >= REPORT_AFTER_S:
                self._console.line(f"  done in {format_duration(time.monotonic() - began)}")

    def _apply(self, action: Action) -> None:
        try:
            if not action.is_done():
                self._console.line(f"  {action.host.name}: {action.text.splitlines()[0]}")
                action.apply()
        except (Interrupted, Refusal):
            raise
        except Failure as failure:
            raise type(failure)(f"{failure}{REPEAT}", failure.code) from None
