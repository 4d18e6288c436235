# SPDX-License-Identifier: GPL-2.0-or-later
"""Looks for the test mails in Postfix's queue on this node."""
import json
import os
import pwd
import subprocess
from typing import Any, Dict, List, Optional, Set

from base.agent import SYSTEM_PATH

POSTQUEUE_S = 20
CLOCKS_DIFFER_S = 60


class Queue:
    def __init__(self, program: str, user: str, since: float, recipient: str) -> None:
        """program: postqueue, or empty if the queue is out of reach. user: who runs it, if not root."""
        self._program, self._user, self._since = program, user, since - CLOCKS_DIFFER_S
        self._recipient = recipient.lower()
        self._retried: Set[str] = set()

    def _is_for_mailbox(self, mail: Dict[str, Any]) -> bool:
        return any(one["address"].lower() == self._recipient for one in mail["recipients"])

    def _become_user(self) -> None:
        if self._user and os.geteuid() == 0:
            account = pwd.getpwnam(self._user)
            os.initgroups(self._user, account.pw_gid)
            os.setgid(account.pw_gid)
            os.setuid(account.pw_uid)

    def _run(self, *arguments: str) -> List[bytes]:
        return subprocess.run([self._program, *arguments], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL, env={"PATH": SYSTEM_PATH}, timeout=POSTQUEUE_S,
                              preexec_fn=self._become_user, check=True).stdout.splitlines()

    def waiting(self) -> Optional[int]:
        """Counts the new mails for the test's mailbox that have no sender. None: unknown.

        A deferred one is retried once, which Postfix itself would do only after five minutes."""
        if not self._program:
            return None
        try:
            mails = [json.loads(line.decode(errors="replace")) for line in self._run("-j")]
            ours = [mail for mail in mails if mail["sender"] in ("", "MAILER-DAEMON")
                    and mail["arrival_time"] >= self._since and self._is_for_mailbox(mail)]
            for mail in ours:
                if mail["queue_name"] == "deferred" and mail["queue_id"] not in self._retried:
                    self._retried.add(mail["queue_id"])
                    self._run("-i", mail["queue_id"])
        except (OSError, subprocess.SubprocessError, ValueError, KeyError):
            return None
        return len(ours)
