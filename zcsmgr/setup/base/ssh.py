# SPDX-License-Identifier: GPL-2.0-or-later
"""Another machine, reached as root through one ssh connection. A password is asked for only once."""
import atexit
import json
import os
import select
import subprocess
import tempfile
import time
from contextlib import suppress
from typing import Any, Dict, List, Sequence

from base import agent
from base.host import Host, quote
from base.outcome import Failure, Timeout

LOGIN_S = 150  # sshd gives two minutes for a password
ANSWER_MARGIN_S = 30
OPTIONS = ("ConnectTimeout=20", "ServerAliveInterval=5", "ServerAliveCountMax=4", "ClearAllForwardings=yes",
           "ControlMaster=auto", "ControlPersist=no")


class Remote(Host):
    def __init__(self, here: Host, target: str, interactive: bool, options: Sequence[str] = ()) -> None:
        """options: further settings of ssh_config(5), as "Name=value"."""
        super().__init__("zcsmgr")
        self.target = target
        self._here = here
        self._directory = tempfile.TemporaryDirectory(prefix="zcsmgr-ssh-", dir="/run")
        self._options = [*options, *OPTIONS, f"ControlPath={self._directory.name}/control",
                         "BatchMode=no" if interactive else "BatchMode=yes"]
        self._open()

    def _ssh(self, *flags: str) -> List[str]:
        options = [word for option in self._options for word in ("-o", option)]
        return ["ssh", "-x", "-l", "root", *flags, *options, "--", self.target]

    def shell_command(self, script: str, terminal: bool = False) -> List[str]:
        return [*self._ssh("-t" if terminal else "-T"), quote(["sh", "-c", script])]

    def _open(self) -> None:
        with open(agent.__file__, "rb") as file:
            source = file.read()
        loader = quote(["python3", "-IBc", f"import sys; exec(sys.stdin.buffer.read({len(source)}))"])
        self._errors = tempfile.TemporaryFile()
        self._buffer = b""
        self._logged_in = False
        try:
            self._process = subprocess.Popen([*self._ssh("-T"), loader], stdin=subprocess.PIPE,
                                             stdout=subprocess.PIPE, stderr=self._errors, bufsize=0)
        except FileNotFoundError:
            raise Failure("ssh is not installed on this node; install openssh-client or openssh-clients",
                          "NO_SSH") from None
        atexit.register(self.close)
        self._send(source)
        deadline = time.monotonic() + LOGIN_S
        while self._receive(deadline) != agent.GREETING:
            pass  # what root's shell prints at login
        self._logged_in = True
        self.call("prepare", os.path.dirname(self._here.zcsmgr[0]))
        self.uname = self.call("uname")[1]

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

    def _receive(self, deadline: float) -> str:
        assert self._process.stdout
        while b"\n" not in self._buffer:
            left_s = deadline - time.monotonic()
            if left_s <= 0 or not select.select([self._process.stdout], [], [], left_s)[0]:
                raise Timeout(f"{self.target} does not answer over ssh. Check it, and repeat the command")
            data = os.read(self._process.stdout.fileno(), 1 << 16)
            if not data:
                raise self._explain_end()
            self._buffer += data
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
            raise Failure(f"{self.target} sent unexpected output; check what root's shell starts at login",
                          "BAD_ANSWER") from None
        except Failure:
            self.close()  # A late answer must not be taken for that of the next request.
            raise

    def _explain_end(self) -> Failure:
        self.close()
        self._errors.seek(0)
        errors = agent.decode(self._errors.read()).strip()
        last, target = errors.splitlines()[-1] if errors else "no error message", self.target
        if self._logged_in:
            return Failure(f"the ssh connection to {target} was closed: {last}", "SSH_FAILED")
        if self._process.returncode == agent.NOT_FOUND:
            return Failure(f"python3 is not installed on {target}; install it there", "NOT_INSTALLED")
        if "HOST IDENTIFICATION HAS CHANGED" in errors:
            return Failure(f"the ssh host key of {target} has changed; if the machine was reinstalled, "
                           f"remove the old key with `ssh-keygen -R {target}`", "SSH_HOST_KEY")
        if "Host key verification failed" in errors:
            return Failure(f"the ssh host key of {target} is unknown; run this command on a terminal to "
                           "verify and accept the key", "SSH_HOST_KEY")
        if "Permission denied" in errors or "Too many authentication" in errors:
            return Failure(f"ssh cannot log in to {target} as root. Run this command on a terminal to enter "
                           f"a password, or install a key: `ssh-copy-id root@{target}`", "SSH_LOGIN")
        return Failure(f"ssh cannot reach {target}: {last}", "SSH_FAILED")
