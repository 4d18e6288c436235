# SPDX-License-Identifier: GPL-2.0-or-later
"""Another machine, reached through one ssh connection: as root, or as a user who becomes root by sudo.

A target is HOST or USER@HOST. sudo's password is typed on the terminal, and sent on standard input."""
import atexit
import json
import os
import select
import subprocess
import tempfile
import time
from contextlib import suppress
from typing import IO, Any, Dict, List, Optional, Sequence

from base import agent
from base.console import Console
from base.host import LONG_S, Host, quote
from base.outcome import Failure, Timeout
from base.record import Record
from base.units import matching

LOGIN_S = 150  # sshd gives two minutes for a password
ANSWER_MARGIN_S = 30
OPTIONS = ("ConnectTimeout=20", "ServerAliveInterval=5", "ServerAliveCountMax=4", "ClearAllForwardings=yes",
           "ControlMaster=auto", "ControlPersist=no")
ROOT = "root"
USER_PATTERN = r"\w[\w.@-]*"
IS_ROOT, SUDO_PROMPT = "zcsmgr-is-root", "zcsmgr-sudo-asks"
SSH_ERROR, NO_SUDO = 255, 125  # exit codes
SHOWN_LINES = 4


def parse_peer(text: str) -> str:
    """Keeps root@, which overrides the recorded user."""
    return matching(text, rf"({USER_PATTERN}@)?[\w:][\w.:-]*",
                    "a host name or an IP address, or USER@ and one")


def parse_target(text: str) -> str:
    return host_of(text) if user_of(parse_peer(text)) == ROOT else text


def parse_user(text: str) -> str:
    return matching(text, USER_PATTERN, "a user's name")


def host_of(target: str) -> str:
    return target.rpartition("@")[2]


def user_of(target: str) -> str:
    return target.rpartition("@")[0] or ROOT


def with_recorded_user(here: Host, target: str) -> str:
    """A target without a user gets the one with which `zcsmgr setup` has logged in from this node."""
    if "@" in target:
        return target
    user = user_of(Record(here, "setup").answers.get("peer", ""))
    return target if user == ROOT else f"{user}@{target}"


class Remote(Host):
    def __init__(self, here: Host, target: str, interactive: bool, options: Sequence[str] = (),
                 user_syntax: str = "") -> None:
        """options: further settings of ssh_config(5), as "Name=value". user_syntax: how the command line
        names a user, if not as USER@HOST."""
        super().__init__("zcsmgr")
        self.target, self._user = host_of(target), user_of(target)
        self._here, self._interactive = here, interactive
        self._user_syntax = user_syntax or f"USER@{self.target}"
        self._sudo_password: Optional[str] = None  # None: sudo has not asked
        self._directory = tempfile.TemporaryDirectory(prefix="zcsmgr-ssh-", dir="/run")
        self._options = [*options, *OPTIONS, f"ControlPath={self._directory.name}/control",
                         "BatchMode=no" if interactive else "BatchMode=yes"]
        self._open()

    def _as_root(self, script: str, terminal: bool) -> str:
        """With -k, sudo asks for the password either at every call or at none."""
        if self._user == ROOT:
            return script
        flags = ["-p", "[sudo] password for %p on %h: "] if terminal else ["-S", "-p", SUDO_PROMPT]
        sudo = quote(["sudo", "-k", "-H", *flags, "sh", "-c", f"export SSH_CONNECTION=$1; {script}", "sh"])
        return f'command -v sudo >/dev/null || exit {NO_SUDO}; exec {sudo} "$SSH_CONNECTION"'

    def shell_command(self, script: str, terminal: bool = False) -> List[str]:
        options = [word for option in self._options for word in ("-o", option)]
        return ["ssh", "-x", "-l", self._user, "-t" if terminal else "-T", *options, "--", self.target,
                quote(["sh", "-c", self._as_root(script, terminal)])]

    def start(self, script: str, errors: IO[bytes]) -> "subprocess.Popen[bytes]":
        """The output may begin with what the shell prints at login."""
        process = super().start(script, errors)
        if process.stdin and self._sudo_password is not None:
            with suppress(BrokenPipeError):
                os.write(process.stdin.fileno(), agent.encode(self._sudo_password + "\n"))
        return process

    def _run_pipeline(self, pipeline: str, what: str) -> None:
        password = "" if self._sudo_password is None else self._sudo_password + "\n"
        result = self._here.attempt("bash", "-o", "pipefail", "-c", pipeline, stdin=password,
                                    timeout_s=LONG_S)
        if result.code != 0:
            raise Failure(f"{what} failed: {result.message}")

    def run_with_input_from(self, local_script: str, script: str) -> None:
        self._run_pipeline(f"{{ cat; {local_script}; }} | {quote(self.shell_command(script))}",
                           f"`{local_script}` into `{script}` on {self.name}")

    def run_with_output_to(self, script: str, local_script: str) -> None:
        """Skips what the shell prints at login. With -u, sed reads nothing beyond the marker."""
        remote = quote(self.shell_command(f"echo; echo '{IS_ROOT}'; {script}"))
        self._run_pipeline(f"{remote} | {{ sed -un '/^{IS_ROOT}$/q'; {local_script}; }}",
                           f"`{script}` on {self.name} into `{local_script}`")

    def _open(self) -> None:
        with open(agent.__file__, "rb") as file:
            source = file.read()
        loader = f"import sys; print('\\n{IS_ROOT}', flush=True); exec(sys.stdin.buffer.read({len(source)}))"
        python = ["exec", "env", f"LC_ALL={agent.UTF8_LOCALE}", "python3", "-IBc", loader]
        self._errors = tempfile.TemporaryFile()
        self._buffer = b""
        self._printed: List[str] = []  # on standard output, by the shell at login
        self._logged_in = False
        try:
            self._process = subprocess.Popen(self.shell_command(quote(python)),
                                             stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                             stderr=self._errors, bufsize=0)
        except FileNotFoundError:
            raise Failure("ssh is not installed on this node; install openssh-client or openssh-clients",
                          "NO_SSH") from None
        atexit.register(self.close)
        self._become_root()
        self._logged_in = True
        self._send(source)
        deadline = time.monotonic() + LOGIN_S
        while self._receive(deadline) != agent.GREETING:
            pass
        self.call("prepare", os.path.dirname(self._here.zcsmgr[0]))
        self.uname = self.call("uname")[1]

    def _become_root(self) -> None:
        """Sends nothing unasked: sudo would take it for the password."""
        deadline, answered = time.monotonic() + LOGIN_S, 0
        while self._printed[-1:] != [IS_ROOT]:
            if self._error_text().count(SUDO_PROMPT) > answered:
                self._answer_sudo(is_repeated=answered > 0)
                deadline, answered = time.monotonic() + LOGIN_S, answered + 1
            if self._has_line(0.05) or time.monotonic() > deadline:
                self._printed.append(self._receive(deadline))

    def _answer_sudo(self, is_repeated: bool) -> None:
        if not self._interactive:
            self.close()
            raise Failure(f"sudo on {self.target} asks for the password of {self._user}. Run this command on "
                          f"a terminal and without --json, or add `{self._user} ALL=(ALL) NOPASSWD: ALL` "
                          "with `visudo -f /etc/sudoers.d/zcsmgr` there", "SSH_LOGIN")
        if is_repeated or self._sudo_password is None:
            question = f"[sudo] password for {self._user} on {self.target}:"
            self._sudo_password = Console(False).ask_password("Sorry, try again. " * is_repeated + question)
        self._send(agent.encode(self._sudo_password + "\n"))

    def close(self) -> None:
        assert self._process.stdin
        self._process.stdin.close()
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(2)
        self._process.kill()
        self._process.wait()

    def source_address(self) -> str:
        return str(self.call("getenv", "SSH_CONNECTION") or "").partition(" ")[0]

    def reconnect_from(self, address: str) -> None:
        self.close()
        self._options.append(f"BindAddress={address}")
        self._open()

    def _send(self, data: bytes) -> None:
        assert self._process.stdin
        with suppress(BrokenPipeError):  # _receive() finds the reason
            while data:
                data = data[os.write(self._process.stdin.fileno(), data):]

    def _has_line(self, timeout_s: float) -> bool:
        assert self._process.stdout
        deadline = time.monotonic() + timeout_s
        while b"\n" not in self._buffer:
            left_s = deadline - time.monotonic()
            if left_s <= 0 or not select.select([self._process.stdout], [], [], left_s)[0]:
                return False
            data = os.read(self._process.stdout.fileno(), 1 << 16)
            if not data:
                raise self._explain_end()
            self._buffer += data
        return True

    def _receive(self, deadline: float) -> str:
        if not self._has_line(deadline - time.monotonic()):
            raise Timeout(f"{self.target} does not answer over ssh. Check it, and repeat the command")
        line, self._buffer = self._buffer.split(b"\n", 1)
        return agent.decode(line)

    def _exchange(self, request: List[Any], timeout_s: float) -> Dict[str, Any]:
        if self._process.poll() is not None:
            raise self._explain_end()
        try:
            self._send(json.dumps(request).encode() + b"\n")
            return dict(json.loads(self._receive(time.monotonic() + timeout_s + ANSWER_MARGIN_S)))
        except ValueError:
            self.close()
            raise Failure(f"{self.target} sent unexpected output; check what the shell starts at login",
                          "BAD_ANSWER") from None
        except Failure:
            self.close()  # A late answer must not be taken for that of the next request.
            raise

    def _error_text(self) -> str:
        """ssh shares the file's offset, so this must not move it."""
        fd = self._errors.fileno()
        return agent.decode(os.pread(fd, os.fstat(fd).st_size, 0))

    def _last_words(self) -> str:
        output = [] if self._logged_in else [*self._printed, agent.decode(self._buffer)]
        lines = [line.strip() for line in output + self._error_text().replace(SUDO_PROMPT, "").splitlines()]
        return "; ".join([line for line in lines if line][-SHOWN_LINES:]) or "no error message"

    def _explain_refusal(self, said: str) -> Failure:
        user, target = self._user, self.target
        if user == ROOT:
            fix = (f"Most systems forbid root's login: give a user who may use sudo, as "
                   f"`{self._user_syntax}`. If root has a password for ssh, run this command on a terminal")
        else:
            fix = (f"Run this command on a terminal to enter a password. Or make a key for root with "
                   f"`ssh-keygen`, and add its .pub file to ~{user}/.ssh/authorized_keys on {target}. Under "
                   "sudo, `sudo --preserve-env=SSH_AUTH_SOCK` keeps your own ssh agent")
        return Failure(f"ssh cannot log in to {target} as {user}: {said}\n{fix}", "SSH_LOGIN")

    def _explain_end(self) -> Failure:
        self.close()
        errors, said = self._error_text(), self._last_words()
        code, target = self._process.returncode, self.target
        if self._logged_in:
            return Failure(f"the ssh connection to {target} was closed: {said}", "SSH_FAILED")
        if code in (agent.NOT_FOUND, NO_SUDO):
            return Failure(f"{'sudo' if code == NO_SUDO else 'python3'} is not installed on {target}; "
                           "install it there", "NOT_INSTALLED")
        if code != SSH_ERROR and self._user != ROOT:
            return Failure(f"{self._user} cannot become root on {target}: {said}\nThe user needs a shell, "
                           "and the right to run any command with sudo, also without a terminal (no "
                           "requiretty)", "SSH_LOGIN")
        if "HOST IDENTIFICATION HAS CHANGED" in errors:
            return Failure(f"the ssh host key of {target} has changed; if the machine was reinstalled, "
                           f"remove the old key with `ssh-keygen -R {target}`", "SSH_HOST_KEY")
        if "Host key verification failed" in errors:
            return Failure(f"the ssh host key of {target} is unknown; run this command on a terminal to "
                           "verify and accept the key", "SSH_HOST_KEY")
        # Cloud images accept root's key, but only for a command that prints a hint.
        if code != SSH_ERROR or "Permission denied" in errors or "Too many authentication" in errors:
            return self._explain_refusal(said)
        return Failure(f"ssh cannot reach {target}: {said}", "SSH_FAILED")
