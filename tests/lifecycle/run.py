# SPDX-License-Identifier: GPL-2.0-or-later
"""One run of the acceptance test: its hosts, and the progress that it stores in order to continue."""

import argparse
import json
import pathlib
import re
import secrets
import shlex
import sys
import time
from typing import Any, Callable, Optional, TypeVar, cast

from lifecycle.hosts import Failed, Host, eventually, require
from lifecycle.load import Load

KEPT = "/srv/zcsmgr-acceptance"  # survives the destruction: the backup, two passwords and the scripts
READY_S = 3600  # for a boot and a full resync
Json = dict[str, Any]
Value = TypeVar("Value")


class Run:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.hosts = self.first, self.second = [Host(one, options.ssh_config) for one in options.hosts]
        self.third = Host(options.third_host, options.ssh_config) if options.third_host else None
        names = [host.name for host in (*self.hosts, self.third) if host]
        require(len(set(names)) == len(names), f"two hosts have the same name: {' '.join(names)}")
        options.directory.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._file = options.directory / "state.json"
        # facts last for the run; progress only until the current step has passed.
        self.state: Json = {"hosts": names, "token": secrets.token_hex(8), "facts": {}, "progress": {},
                            "steps": {}}
        if self._file.exists():
            self.state = json.loads(self._file.read_text())
        require(self.state["hosts"] == names, f"{options.directory} belongs to a run on "
                f"{' and '.join(self.state['hosts'])}. Give another --directory")
        self.facts: Json = self.state["facts"]
        front = self.third.ask("echo $SSH_CONNECTION").split()[2] if self.third else ""
        self.load = Load(options.account, options.vip, self.state["token"], options.directory / "mails",
                         front)

    @property
    def other(self) -> Host:
        """The third host, in a step that runs only with one."""
        assert self.third
        return self.third

    def read_back(self, expected: set[int]) -> int:
        """The third host's MTA would keep a deferred mail for minutes, so its queue is flushed."""
        third = self.third
        return self.load.read_back(expected, hurry=lambda: third and third.ask_zimbra("postqueue -f"))

    def save(self) -> None:
        new = self._file.with_suffix(".new")
        new.write_text(json.dumps(self.state, indent=1) + "\n")
        new.replace(self._file)

    def once(self, key: str, action: Callable[[], Value]) -> Value:
        """A step that continues after a failure gets the action's first result again."""
        if key not in self.state["progress"]:
            self.state["progress"][key] = action()
            self.save()
        return cast(Value, self.state["progress"][key])

    def type(self, host: Host, line: str, before: str = "") -> None:
        """Types a command line, once in a step. before: what the shell would remember of earlier lines."""
        def attempt() -> None:
            with (self.options.directory / "transcript").open("a", encoding="utf-8") as log:
                for stream in (log, sys.stderr):
                    print(f"\n{time.strftime('%T')} {host.name}# {line}", file=stream, flush=True)
                code = host.type(f"{before}\n{line}", log, self.facts["packages"])
            has_only_warnings = line == "zcsmgr check" and code == 1
            require(code == 0 or has_only_warnings,
                    f"{host.name}: `{line.partition(' --')[0]}` ended with exit code {code}")
        self.once(f"{host.name}# {line}", attempt)

    def type_script(self, host: Host, name: str, *arguments: str) -> None:
        """One of this directory."""
        host.write_secret(f"{KEPT}/{name}", pathlib.Path(__file__).with_name(name).read_text())
        self.type(host, shlex.join(["bash", f"{KEPT}/{name}", *arguments]))

    def zcsmgr(self, verb: str, host: Optional[Host] = None) -> Any:
        """The exit code of a query describes the cluster, and not the query."""
        host = host or self.first
        try:
            answer = json.loads(host.ask(f"zcsmgr {verb} --json || true"))
        except ValueError:
            raise Failed(f"`zcsmgr {verb}` gave no answer") from None
        if isinstance(answer, dict) and answer.get("result") == "failed":  # such as a daemon that is starting
            raise Failed(f"{host.name}: `zcsmgr {verb}` failed: {answer['text']}")
        return answer

    def service(self) -> Json:
        status = self.zcsmgr("status")
        require(status.get("services"), f"{self.first.name} lists no service")
        return cast(Json, status["services"][0])

    def await_ready(self) -> str:
        """Returns the active node's name."""
        def holder() -> str:
            service = self.service()
            require(service["phase"] == "active", f"the service is {service['phase']}")
            reasons = ", ".join(reason["code"] for reason in service["failover"].get("reasons", []))
            require(service["failover"]["ready"], f"failover is not ready: {reasons}")
            return str(service["holder"])
        return eventually(holder, READY_S)

    def roles(self) -> list[Host]:
        """The active node and the standby, as they were when the step first asked."""
        active = self.once("active node", self.await_ready)
        return sorted(self.hosts, key=lambda host: host.name != active)


def adapted(line: str, values: dict[str, str]) -> str:
    """A command of the manual, with this run's values in place of the manual's examples."""
    return re.sub("|".join(map(re.escape, values)), lambda match: shlex.quote(values[match[0]]), line)
