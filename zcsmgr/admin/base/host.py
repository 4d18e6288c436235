# SPDX-License-Identifier: GPL-2.0-or-later
"""This machine. ssh.py has the same interface for another one."""
import fcntl
import json
import os
import shlex
import subprocess
import time
from contextlib import suppress
from typing import IO, Any, Callable, Dict, Iterable, List, NamedTuple, Optional, cast

from base import agent
from base.outcome import Failure, Refusal, Timeout

CONFIGURATION_FILES = (".conf", ".cfg", ".res", "/hosts", "/fstab")
COMMAND_S = 120.0
LONG_S = 7 * 86400.0  # for work that grows with the size of the disk


class Result(NamedTuple):
    code: int
    output: str
    errors: str

    @property
    def message(self) -> str:
        """The last lines, where tools say why they failed."""
        lines = (self.errors.strip() or self.output.strip()).splitlines()[-4:]
        return "; ".join(line.strip() for line in lines if line.strip()) or f"exit code {self.code}"

    def parsed(self, otherwise: Failure) -> Any:
        """The output as JSON, whatever the exit code."""
        try:
            return json.loads(self.output)
        except ValueError:
            raise otherwise from None


class File(NamedTuple):
    path: str  # without symbolic links
    mode: int
    block: str  # "MAJOR:MINOR" of a block device, or empty


def quote(argv: Iterable[str]) -> str:
    return " ".join(map(shlex.quote, argv))


def absolute(path: str) -> str:
    """For arguments: the working directory changes once they are parsed."""
    return os.path.abspath(path)


def lies_in(path: str, directories: Iterable[str]) -> bool:
    """Whether the path is one of the directories or below one, judged by the names alone."""
    return any(f"{os.path.normpath(path)}/".startswith(f"{one.rstrip('/')}/") for one in directories)


def wait_until(condition: Callable[[], object], timeout_s: float, interval_s: float = 1.0) -> bool:
    deadline = time.monotonic() + timeout_s
    while not condition():
        if time.monotonic() >= deadline:
            return False
        time.sleep(interval_s)
    return True


def try_lock(fd: int) -> bool:
    with suppress(BlockingIOError):
        fcntl.flock(fd, fcntl.LOCK_EX | fcntl.LOCK_NB)
        return True
    return False


class Host:
    def __init__(self, zcsmgr: str, socket: Optional[str] = None) -> None:
        self.zcsmgr = [zcsmgr, "--socket", socket] if socket else [zcsmgr]
        self.uname = os.uname().nodename  # DRBD finds its section of a resource by this name

    @property
    def name(self) -> str:
        return self.uname.partition(".")[0]

    def _exchange(self, request: List[Any], timeout_s: float) -> Dict[str, Any]:
        return agent.answer(request)

    def call(self, *request: Any, timeout_s: float = COMMAND_S) -> Any:
        """Runs an operation of agent.py."""
        answer = self._exchange(list(request), timeout_s)
        if "error" in answer:
            raise Failure(f"{self.name}: {answer['error']}")
        return answer["value"]

    def attempt(self, *argv: str, stdin: str = "", timeout_s: float = COMMAND_S) -> Result:
        """Runs a command that may fail."""
        code, output, errors = self.call("run", argv, stdin, timeout_s, timeout_s=timeout_s)
        if code is None:
            raise Timeout(f"{self.name}: `{quote(argv)}` did not finish within {timeout_s:.0f} s")
        return Result(code, output, errors)

    def run(self, *argv: str, stdin: str = "", timeout_s: float = COMMAND_S) -> str:
        """Runs a command that must succeed, and returns its output."""
        result = self.attempt(*argv, stdin=stdin, timeout_s=timeout_s)
        if result.code != 0:
            raise Failure(f"{self.name}: `{quote(argv)}` failed: {result.message}")
        return result.output

    def succeeds(self, *argv: str) -> bool:
        return self.attempt(*argv).code == 0

    def shell_command(self, script: str, terminal: bool = False) -> List[str]:
        """A local command that runs the script on this host."""
        return ["sh", "-c", script]

    def start(self, script: str, errors: IO[bytes]) -> "subprocess.Popen[bytes]":
        """Starts a script with pipes for its input and output. It does not get the terminal's signals."""
        return subprocess.Popen(self.shell_command(script), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                stderr=errors, start_new_session=True)

    def run_with_input_from(self, local_script: str, script: str) -> None:
        """Pipes the output of a script on the node where the command was typed into one on this host."""
        self.run("bash", "-o", "pipefail", "-c", f"{local_script} | {script}", timeout_s=LONG_S)

    def run_with_output_to(self, script: str, local_script: str) -> None:
        """As run_with_input_from(), in the other direction."""
        self.run_with_input_from(script, local_script)

    def run_attached(self, script: str, output_fd: int) -> int:
        """Runs a script with the administrator's input and output, and returns its exit code."""
        try:
            return subprocess.call(self.shell_command(script, os.isatty(0)), stdout=output_fd, timeout=LONG_S)
        except subprocess.TimeoutExpired:
            raise Timeout(f"{self.name}: `{script}` did not finish") from None

    def read(self, path: str) -> Optional[str]:
        text = cast(Optional[str], self.call("read", path))
        if text and path.endswith(CONFIGURATION_FILES) and "\r" in text.strip() and "\n" not in text.strip():
            raise Refusal(f"{path} on {self.name} has CR as its line end, so Linux reads it as one line. "
                          f"Run `sed -i 's/\\r/\\n/g' {shlex.quote(path)}`")
        return text

    def text(self, path: str) -> str:
        """A missing file counts as empty."""
        return self.read(path) or ""

    def read_object(self, path: str) -> Dict[str, Any]:
        """The JSON object in a file. A missing or damaged file counts as an empty object."""
        try:
            found = json.loads(self.text(path))
        except ValueError:
            return {}
        return found if isinstance(found, dict) else {}

    def write(self, path: str, text: str, mode: int = 0o644) -> None:
        self.call("write", path, text, mode)

    def remove(self, path: str) -> None:
        self.call("remove", path)

    def describe(self, path: str) -> Optional[File]:
        found = self.call("describe", path)
        return File(**found) if found else None

    def exists(self, path: str) -> bool:
        return self.describe(path) is not None

    def entries(self, directory: str) -> List[str]:
        return list(self.call("entries", directory))

    def matches(self, *patterns: str) -> List[str]:
        return [path for pattern in patterns for path in self.call("matches", pattern)]

    def which(self, program: str) -> str:
        return str(self.call("which", program) or "")

    def flush(self) -> None:
        """Makes changes of the system durable. A plain `sync` would hang on a frozen DRBD device."""
        self.run("sync", "--file-system", "/", "/etc", "/var/lib")

    def lock(self, caller: str = "") -> None:
        if not self.call("lock", caller):
            raise Refusal("another `zcsmgr setup`, `replace-node`, `grow`, `zimbra-update`, `backup`, "
                          f"`rehearse` or `copy-config` is working on {self.name}. Wait until it has "
                          "finished", "REFUSED_BUSY")
