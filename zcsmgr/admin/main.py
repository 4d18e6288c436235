# SPDX-License-Identifier: GPL-2.0-or-later
"""main.py ZCSMGR VERB ARGUMENT...: the program behind `zcsmgr setup` and the other verbs in VERBS.

With the verb import it converts a CIB, and with crash-test it is the helper that sends and counts mails.
These two have their own arguments and output, and need no root. `rehearse` runs it once more in its
container, with the verb in-container, and `recover-split-brain` on each node, with replica-worker.
`zcsmgr check` runs it with check-timer and check-drift.
ZCSMGR is the path of the calling command. README.md has a map of the files."""
import argparse
import importlib
import os
import signal
import sys
from typing import Any, Dict, List, NoReturn, Tuple

from base import agent
from base.console import Console
from base.host import Host, absolute
from base.outcome import Failure, Interrupted, NotPermitted, UsageError

# Each module has add_arguments(parser), and run(options, console, host), which returns the closing message.
VERBS = {"setup": "verbs.setup.command", "replace-node": "verbs.replace_node.command", "grow": "verbs.grow",
         "verify": "verbs.verify.command", "backup": "verbs.backup.command",
         "rehearse": "verbs.rehearse.command", "zimbra-update": "verbs.zimbra_update.command",
         "copy-config": "verbs.copy_config.command", "recover-split-brain": "verbs.recovery.split_brain",
         "recover-mail": "verbs.recovery.recover_mail"}
SCHEDULED = ("backup", "rehearse")
TAKE_A_COMMAND = (*SCHEDULED, "zimbra-update")  # after --; for the last, the options of one
TIMEOUT_LIMIT_S = 7 * 86400


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        raise UsageError(f"{message}; see `{self.prog} --help`")


def seconds(text: str) -> float:
    if not 0.001 <= float(text) <= TIMEOUT_LIMIT_S:
        raise argparse.ArgumentTypeError(f"must be a number of seconds, from 0.001 to {TIMEOUT_LIMIT_S}")
    return float(text)


def split(verb: str, arguments: List[str]) -> Tuple[List[str], List[str]]:
    """The verb's own arguments, and the rest, which begins with -- if there is a command."""
    end = arguments.index("--") if verb in TAKE_A_COMMAND and "--" in arguments else len(arguments)
    return arguments[:end], arguments[end:]


def parse(verb: str, arguments: List[str]) -> argparse.Namespace:
    module: Any = importlib.import_module(VERBS[verb])
    arguments, rest = split(verb, arguments)
    parser = Parser(prog=f"zcsmgr {verb}", add_help=False, allow_abbrev=False)
    parser.add_argument("--json", action="store_true")
    parser.add_argument("--socket", type=absolute)
    parser.add_argument("--timeout", type=seconds)
    parser.add_argument("--color", choices=("auto", "always", "never"), default="auto")
    module.add_arguments(parser)
    options, unknown = parser.parse_known_args(arguments)
    if unknown:  # Only the name is shown: the value may be a password.
        parser.error(f"{verb} does not take {unknown[0].partition('=')[0]}")
    options.command = rest[1:]
    if verb in TAKE_A_COMMAND:
        module.check_options(options)
    return options


def interrupt(number: int, frame: object) -> NoReturn:
    raise Interrupted("interrupted. Repeat the command to continue")


def restart_unless_utf8() -> None:
    """In the C locale, Python 3.6 accepts only ASCII in passwords, arguments and file names. Later versions
    change to UTF-8 by themselves."""
    if sys.getfilesystemencoding() == "ascii" and os.environ.get("LC_ALL") != agent.UTF8_LOCALE:
        os.execve(sys.executable, [sys.executable, "-EsB", *sys.argv],
                  {**os.environ, "LC_ALL": agent.UTF8_LOCALE})


def execute(zcsmgr: str, verb: str, arguments: List[str], console: Console) -> str:
    options = parse(verb, arguments)
    console.set_color(options.color)
    if os.geteuid() != 0:
        raise NotPermitted(f"run `zcsmgr {verb}` as root")
    agent.prepare(os.path.dirname(zcsmgr))
    return str(importlib.import_module(VERBS[verb]).run(options, console, Host(zcsmgr, options.socket)))


def check_timer(zcsmgr: str, timer: str, node: str, *services: str) -> int:
    agent.prepare("")
    for problem in importlib.import_module("snapshot.schedule").check_timer(Host(zcsmgr), timer, node,
                                                                            services, parse):
        Console(as_json=False).line(problem)
    return 0


def main(zcsmgr: str, verb: str, arguments: List[str]) -> int:
    if verb == "import":
        return int(importlib.import_module("verbs.importer.command").main(zcsmgr, *arguments))
    if verb == "crash-test":
        return int(importlib.import_module("mailtest.command").main(arguments))
    if verb == "in-container":
        return int(importlib.import_module("verbs.rehearse.inside").main(zcsmgr))
    if verb == "replica-worker":
        return int(importlib.import_module("verbs.recovery.worker").main(zcsmgr, *arguments))
    if verb == "check-drift":
        return int(importlib.import_module("verbs.drift").main(zcsmgr, *arguments))
    if verb == "check-timer":
        return check_timer(zcsmgr, *arguments)
    own, rest = split(verb, arguments)
    console = Console(as_json="--json" in own)
    answer: Dict[str, Any] = {"result": "done", "code": "DONE"}
    exit_code = 0
    for number in agent.ENDING_SIGNALS:
        if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
            signal.signal(number, interrupt)
    try:
        if verb in SCHEDULED and "--scheduled" in own:
            with importlib.import_module("snapshot.schedule").command_line(zcsmgr, verb, own, console) as own:
                answer["text"] = execute(zcsmgr, verb, [*own, *rest], console)
        else:
            answer["text"] = execute(zcsmgr, verb, arguments, console)
    except Failure as failure:
        answer = {"result": failure.result, "code": failure.code, "text": str(failure)}
        exit_code = failure.exit_code
    console.finish(answer)
    return exit_code


if __name__ == "__main__":
    restart_unless_utf8()
    sys.exit(main(sys.argv[1], sys.argv[2], sys.argv[3:]))
