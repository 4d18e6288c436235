# SPDX-License-Identifier: GPL-2.0-or-later
"""The common kinds of action. Each records how to undo itself before it changes anything."""
from typing import Any, Callable, Dict, List, Optional, Sequence

from base import tagged_lines
from base.console import Console
from base.host import LONG_S, Host, quote, wait_until
from base.outcome import Failure, Timeout
from base.plan import Action, never
from base.record import DIRECTORY, Record

BACKUPS = f"{DIRECTORY}/replaced"  # Beside the original, cron and logrotate would read a backup too.
WAIT_S = 90.0
SLOW_COMMAND_S = 1800.0  # such as the stop of a database


class Changes:
    def __init__(self, console: Console, record: Record, timeout_s: Optional[float]) -> None:
        self.console = console
        self.record = record
        self.resync_timeout_s = timeout_s or LONG_S

    def remember(self, host: Host, **entry: Any) -> None:
        """Adds to the record's undo list. An entry has one of
          run: a command, which is skipped unless the command `when` succeeds
          restore, remove, revert: the path of a file that was replaced, created, or edited with tags
          go_back, release: see pair/undo.py
        and perhaps `unless`: a mark that cancels the entry."""
        entry["node"] = host.name
        if entry not in self.record.undo:
            self.record.undo.append(entry)
            self.record.save()

    def command(self, host: Host, argv: Sequence[str], is_done: Callable[[], object], **undo: Any) -> Action:
        def apply() -> None:
            if undo:
                self.remember(host, **undo)
            host.run(*argv, timeout_s=SLOW_COMMAND_S)
        return Action(host, quote(argv), is_done, apply)

    def once(self, mark: str, action: Action) -> Action:
        """For an action whose result cannot be seen, or may be changed by the administrator."""
        def apply() -> None:
            if not action.is_done():
                action.apply()
            action.host.flush()
            self.record.mark(mark)
        return action._replace(is_done=lambda: self.record.has(mark), apply=apply)

    def each_once(self, actions: Sequence[Action]) -> List[Action]:
        return [self.once(f"{action.host.name}: {action.text}", action) for action in actions]

    def back_up(self, host: Host, path: str) -> None:
        if any(entry["node"] == host.name and path in (entry.get("restore"), entry.get("remove"))
               for entry in self.record.undo):
            return
        old = host.describe(path)
        if old:
            host.write(BACKUPS + path, host.text(path), 0o600)
            self.remember(host, restore=path, mode=old.mode)
        else:
            self.remember(host, remove=path)

    def write(self, host: Host, path: str, text: str, mode: int = 0o644) -> Action:
        def apply() -> None:
            self.back_up(host, path)
            host.write(path, text, mode)
        return Action(host, f"(write {path})", lambda: host.read(path) == text, apply, text)

    def rewrite(self, host: Host, path: str, text: str, shown: str) -> Action:
        """For an existing file that may have secrets."""
        old = host.describe(path)
        action = self.write(host, path, text, old.mode if old else 0o600)
        return action._replace(text=f"(edit {path})", content=shown)

    def copy(self, source: Host, target: Host, path: str) -> Action:
        def apply() -> None:
            found = source.describe(path)
            if not found:
                raise Failure(f"{path} is missing on {source.name}")
            self.write(target, path, source.text(path), found.mode).apply()
        return Action(target, f"(copy {path} from {source.name})",
                      lambda: source.exists(path) and source.read(path) == target.read(path), apply)

    def and_copy(self, write: Action, target: Host, path: str) -> List[Action]:
        """The plan shows the copy even if the two files are equal before the write."""
        copy = self.copy(write.host, target, path)
        return [write, copy._replace(is_done=lambda: write.is_done() and copy.is_done())]

    def directory(self, host: Host, path: str) -> Action:
        return self.command(host, ["mkdir", "-p", path], lambda: host.exists(path),
                            run=["rmdir", "--ignore-fail-on-non-empty", path], when=["test", "-d", path])


def wait(host: Host, what: str, condition: Callable[[], object], fix: str,
         timeout_s: float = WAIT_S) -> Action:
    def apply() -> None:
        if not wait_until(condition, timeout_s):
            raise Timeout(f"{host.name} has waited {timeout_s:.0f} s for {what}. {fix}")
    return Action(host, f"(wait for {what})", condition, apply)


def undo_action(host: Host, entry: Dict[str, Any]) -> Action:
    """The change itself may not have happened, or may be undone already."""
    def run() -> None:
        if "when" not in entry or host.succeeds(*entry["when"]):
            host.run(*entry["run"], timeout_s=SLOW_COMMAND_S)

    def restore() -> None:
        backup = host.read(BACKUPS + entry["restore"])
        if backup is not None:
            host.write(entry["restore"], backup, entry["mode"])
            host.remove(BACKUPS + entry["restore"])

    if "run" in entry:
        return Action(host, quote(entry["run"]), never, run)
    if "restore" in entry:
        return Action(host, f"(restore {entry['restore']})", never, restore)
    if "remove" in entry:
        return Action(host, f"(remove {entry['remove']})", never, lambda: host.remove(entry["remove"]))
    return Action(host, f"(revert the edit of {entry['revert']})", never,
                  lambda: host.write(entry["revert"], tagged_lines.revert(host.text(entry["revert"]))))
