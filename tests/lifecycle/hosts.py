# SPDX-License-Identifier: GPL-2.0-or-later
"""Root's shell on a host, by ssh."""

import contextlib
import os
import select
import shlex
import subprocess
import sys
import time
from typing import Callable, Collection, Iterator, Optional, TextIO, TypeVar

from lifecycle import questions

QUERY_S = 900
COMMAND_S = 3 * 3600
POLL_S = 5
SSH_OPTIONS = ("-lroot", "-oBatchMode=yes", "-oConnectTimeout=60", "-oServerAliveInterval=30",
               "-oLogLevel=ERROR")
Value = TypeVar("Value")


class Failed(Exception):
    """A step did not have its effect."""


class Untested(Exception):
    """A step had nothing to do, or lacks what it needs."""


def require(condition: object, otherwise: str) -> None:
    if not condition:
        raise Failed(otherwise)


def eventually(attempt: Callable[[], Value], seconds: float) -> Value:
    """Repeats the attempt while it raises Failed."""
    deadline, shown = time.monotonic() + seconds, ""
    while True:
        try:
            return attempt()
        except Failed as failure:
            if time.monotonic() > deadline:
                raise Failed(f"after {seconds:.0f} s: {failure}") from None
            if str(failure) != shown:
                shown = str(failure)
                print(f"Waiting: {shown}", file=sys.stderr, flush=True)
        time.sleep(POLL_S)


def as_zimbra(script: str) -> str:
    return shlex.join(["su", "-", "zimbra", "-c", script])


def _reply(question: str, packages: Collection[str]) -> str:
    reply = questions.answer(question, packages)
    if reply is None:
        require(sys.stdin.isatty(), f"unexpected question: {question} Run the test in a terminal to answer")
        return input()
    return reply


class Host:
    def __init__(self, target: str, ssh_config: Optional[str]) -> None:
        self._ssh = ["ssh", *(["-F", ssh_config] if ssh_config else []), *SSH_OPTIONS]
        self.target = self.name = target
        self.name = self.ask("uname -n").partition(".")[0]

    def _command(self, script: str, *options: str) -> list[str]:
        return [*self._ssh, *options, "--", self.target, shlex.join(["bash", "-ec", script])]

    def ask(self, script: str, stdin: str = "", title: str = "") -> str:
        """Returns the output, which is not logged. title: names a long script in an error."""
        title = title or script
        try:
            done = subprocess.run(self._command(script), input=stdin, capture_output=True, encoding="utf-8",
                                  errors="replace", timeout=QUERY_S)
        except subprocess.TimeoutExpired:
            raise Failed(f"{self.name}: `{title}` did not end within {QUERY_S} s") from None
        require(done.returncode == 0, f"{self.name}: `{title}` failed: {done.stderr.strip()[-300:]}")
        return done.stdout.strip()

    def ask_zimbra(self, script: str, title: str = "") -> str:
        return self.ask(as_zimbra(script), title=title or script)

    def boot_id(self) -> str:
        return self.ask("cat /proc/sys/kernel/random/boot_id")

    @contextlib.contextmanager
    def impaired(self, fault: str, repair: str, limit_s: float) -> Iterator[None]:
        """Runs one script before the block, and the other after it. The host itself runs the repair, as soon
        as the connection ends or the limit has passed, so that also works if this program is killed."""
        script = f"""repair() {{ set +e; ({repair}) </dev/null >/dev/null 2>&1; }}
            trap repair EXIT
            output=$(exec </dev/null 2>&1; {fault}) || {{ echo "${{output:-failed}}"; exit; }}
            echo impaired
            read -rt {limit_s:.0f}"""
        process = subprocess.Popen(self._command(script), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, start_new_session=True, bufsize=0)
        assert process.stdin and process.stdout
        try:
            has_answered = select.select([process.stdout], [], [], QUERY_S)[0]
            answer = process.stdout.read(1000).decode(errors="replace").strip() if has_answered else "timeout"
            require(answer == "impaired", f"{self.name}: `{fault}` failed: {answer}")
            yield
        finally:
            process.stdin.close()
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(QUERY_S)
            process.kill()

    def write_secret(self, path: str, text: str) -> None:
        self.ask(f"umask 77; mkdir -p {os.path.dirname(path)}; cat >{path}; sync {path}", text + "\n")

    def type(self, script: str, log: TextIO, packages: Collection[str]) -> int:
        """Runs the script in a terminal, and answers Zimbra's installer. Returns the exit code."""
        deadline, unanswered = time.monotonic() + COMMAND_S, ""
        with subprocess.Popen(self._command(script, "-tt"), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, bufsize=0) as process:
            assert process.stdin and process.stdout
            try:
                while (left := deadline - time.monotonic()) > 0:
                    if not select.select([process.stdout], [], [], left)[0]:
                        break
                    text = process.stdout.read(1 << 16).decode(errors="replace")
                    if not text:
                        return process.wait()
                    for stream in (log, sys.stderr):
                        print(text, end="", file=stream, flush=True)
                    unanswered = (unanswered + text)[-1000:]
                    if question := questions.pending(unanswered):
                        process.stdin.write(f"{_reply(question, packages)}\n".encode())
                        unanswered = ""
                raise Failed(f"{self.name}: the command did not end within {COMMAND_S} s")
            finally:
                process.kill()

    def packages(self) -> dict[str, str]:
        """The versions of Zimbra's installed packages."""
        listing = self.ask("""if command -v dpkg-query >/dev/null
            then dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\\n'
            else rpm -qa --qf 'installed %{NAME} %{VERSION}-%{RELEASE}\\n'; fi""")
        rows = [line.split() for line in listing.splitlines() if line.startswith("installed zimbra-")]
        return {name: version for _, name, version in rows}

    def jars(self) -> set[str]:
        """The Java libraries that Zimbra's packages list. Their names change with their versions."""
        names = " ".join(self.packages())
        listing = self.ask(f"if command -v dpkg >/dev/null; then dpkg -L {names}; else rpm -ql {names}; fi")
        return {path for path in listing.splitlines() if path.endswith(".jar")}

    def existing(self, paths: Collection[str]) -> set[str]:
        script = 'while read -r path; do [ ! -e "$path" ] || echo "$path"; done'
        return set(self.ask(script, "".join(f"{path}\n" for path in paths)).splitlines())
