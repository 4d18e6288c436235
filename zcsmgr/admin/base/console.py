# SPDX-License-Identifier: GPL-2.0-or-later
"""Output and questions. With --json, standard output has only the answer, and the rest is standard error."""
import getpass
import json
import os
import re
import signal
import sys
import textwrap
import threading
import time
from contextlib import contextmanager, suppress
from typing import Any, Callable, ContextManager, Dict, Iterator, NoReturn

from base.outcome import Refusal, UsageError
from base.units import format_duration

STDIN, STDOUT, STDERR = 0, 1, 2
WIDTH = 100
SHORTEST_PAUSE_S, LONGEST_PAUSE_S = 30, 600  # between lines of progress in a log
BUSY_INTERVAL_S = 5
BLOCKED_S = 0.2
ERASE_LINE = "\r\033[K"


def printable(text: str) -> str:
    """Disk labels and the output of tools must not control the terminal."""
    return re.sub(r"[\x00-\x08\x0b-\x1f\x7f-\x9f]", "?", text)


def write(fd: int, text: str) -> None:
    """A closed terminal or pipe must not stop a step half-way."""
    data = text.encode(errors="replace")
    with suppress(OSError):
        while data:
            data = data[os.write(fd, data):]


def _give_up(number: int, frame: object) -> NoReturn:
    raise TimeoutError


def write_or_drop(fd: int, text: str) -> None:
    """O_NONBLOCK would also affect the other programs that write to that terminal or pipe."""
    signal.signal(signal.SIGALRM, _give_up)
    with suppress(TimeoutError):
        signal.setitimer(signal.ITIMER_REAL, BLOCKED_S)
        try:
            write(fd, text)
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)


def progress_pause_s(elapsed_s: float) -> float:
    """The time until a log's next line of progress. It grows, so that work of days does not flood the log."""
    return min(max(elapsed_s / 10, SHORTEST_PAUSE_S), LONGEST_PAUSE_S)


class Console:
    def __init__(self, as_json: bool) -> None:
        self.as_json = as_json
        self.fd = STDERR if as_json else STDOUT
        self.interactive = os.isatty(STDIN) and not as_json
        self.details: Dict[str, Any] = {}  # further keys of the JSON answer
        self._output = write
        self._bold = False
        self._erase = ""
        self._began = time.monotonic()
        self._next_progress = 0.0

    def leave_standard_output(self) -> None:
        """For a command of the administrator's, whose output may be redirected into a file."""
        self.fd = STDERR

    @contextmanager
    def never_blocking(self) -> Iterator[None]:
        """For work that must be supervised. Lines that nobody reads are dropped, and Ctrl-Z is ignored."""
        handlers = {number: signal.signal(number, signal.SIG_IGN)
                    for number in (signal.SIGTSTP, signal.SIGTTOU)}
        self._output = write_or_drop
        try:
            yield
        finally:
            self._output = write
            for number, handler in handlers.items():
                signal.signal(number, handler)

    def set_color(self, when: str) -> None:
        wanted = os.isatty(self.fd) and not os.environ.get("NO_COLOR")
        self._bold = when == "always" or (when == "auto" and wanted)

    def _write(self, text: str) -> None:
        self._output(self.fd, self._erase + text)
        self._erase = ""

    def line(self, text: str = "") -> None:
        self._write(printable(text) + "\n")

    def heading(self, text: str) -> None:
        self._write(f"\033[1m{printable(text)}\033[0m\n" if self._bold else printable(text) + "\n")

    def paragraph(self, text: str, first: str = "") -> None:
        """Wraps the text, but not within a `command`."""
        text = re.sub("`[^`]*`", lambda command: command[0].replace(" ", "\0"), text)
        self.line(textwrap.fill(text, WIDTH, initial_indent=first, subsequent_indent=" " * len(first),
                                break_long_words=False, break_on_hyphens=False).replace("\0", " "))

    def progress(self, text: str) -> None:
        """Replaces the last progress line on a terminal. A log gets one line now and then."""
        if os.isatty(self.fd):
            self._write(printable(text))
            self._erase = ERASE_LINE
        elif time.monotonic() >= self._next_progress:
            self._next_progress = time.monotonic() + progress_pause_s(time.monotonic() - self._began)
            self.line(text)

    def busy(self, text: str) -> ContextManager[None]:
        """Shows the elapsed time of a command that prints nothing until it ends."""
        return self.showing(lambda elapsed_s: f"{text} ({format_duration(elapsed_s)})")

    @contextmanager
    def showing(self, describe: Callable[[float], str]) -> Iterator[None]:
        """Shows progress while the block runs. A thread calls describe() with the elapsed seconds."""
        began, ended = time.monotonic(), threading.Event()

        def count() -> None:
            while not ended.wait(BUSY_INTERVAL_S):
                self.progress(describe(time.monotonic() - began))

        thread = threading.Thread(target=count, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def ask(self, question: str, default: str = "") -> str:
        self._write(printable(f"{question} [{default}] " if default else f"{question} "))
        answer = sys.stdin.buffer.readline().decode(errors="replace")
        if not answer:
            raise Refusal("the input ended before the question was answered", "NOT_CONFIRMED")
        return answer.strip() or default

    def ask_password(self, question: str) -> str:
        try:
            return getpass.getpass(question + " ")
        except EOFError:
            raise Refusal("the input ended before the question was answered", "NOT_CONFIRMED") from None
        except UnicodeDecodeError:
            raise UsageError("the typed password is not UTF-8; set the terminal to UTF-8") from None

    def agrees(self, question: str) -> bool:
        return self.interactive and self.ask(f"{question} [y/N]").lower() in ("y", "yes")

    def confirm(self, question: str, yes: bool) -> None:
        """yes: the option --yes was given."""
        if not yes and not self.agrees(question):
            hint = "" if self.interactive else ". Without a terminal, add --yes"
            raise Refusal(f"not confirmed; nothing was changed{hint}", "NOT_CONFIRMED")

    def finish(self, answer: Dict[str, Any]) -> None:
        self._write("")
        if self.as_json:
            write(STDOUT, json.dumps({**answer, **self.details}, indent=2) + "\n")
        elif answer["result"] == "done":
            self.paragraph(answer["text"])
        else:
            write(STDERR, f"zcsmgr: {printable(answer['text'])}\n")
