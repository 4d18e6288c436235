# SPDX-License-Identifier: GPL-2.0-or-later
"""In a rehearsal's container: lets Zimbra's zmblobchk compare the database with the stored mails."""
import os
import re
import subprocess
import time
from typing import Dict, List, Optional, Tuple

from base.host import LONG_S, Host, lies_in
from base.outcome import Failure
from node.cluster import Json
from zimbra.zimbra import as_user

SAMPLE = 10  # mailboxes of a snapshot; others each week
WEEK_S = 7 * 86400
NAMED = 5  # damaged mails in the message
INDEX_VOLUME, FILE_VOLUME, MESSAGE = "10", "1", 5  # volume.type, volume.store_type and mail_item.type
# zmblobchk exits with 0 whatever it finds. An "unexpected blob" has no row, as after any power failure.
DAMAGED = re.compile(r"Mailbox \d+, item \d+, .*: (blob not found|incorrect data size|file has incorrect)")


class StoredMail:
    def __init__(self, host: Host, zimbra: Json) -> None:
        self.untested: List[str] = []
        self._host, self._home, self._user = host, zimbra["directory"], zimbra["user"]

    def _tool(self, name: str, *arguments: str) -> List[str]:
        return as_user("LC_ALL=C", f"{self._home}/bin/{name}", *arguments, home=self._home, user=self._user)

    def _rows(self, statements: str, *options: str) -> List[List[str]]:
        result = self._host.attempt(*self._tool("mysql", "--batch", *options), stdin=statements,
                                    timeout_s=LONG_S)
        if result.code != 0:
            raise Failure(f"Zimbra's database did not answer: {result.message}")
        return [line.split("\t") for line in result.output.splitlines()]

    def _choose_volumes(self, absent: List[str]) -> List[str]:
        """The ids of the message volumes that the copy should have. store_type is new in Zimbra 10."""
        names, *rows = self._rows("SELECT * FROM zimbra.volume")
        chosen = []
        for volume in (dict(zip(names, row)) for row in rows):
            path = os.path.join(self._home, volume["path"])
            if volume["type"] == INDEX_VOLUME:
                continue
            if volume.get("store_type", FILE_VOLUME) != FILE_VOLUME or lies_in(path, absent) or \
                    any(lies_in(part, [path]) for part in absent):
                self.untested.append(f"the mail in volume {volume['name']} ({path})")
            else:
                chosen.append(volume["id"])
        return chosen

    def _choose_mailboxes(self, is_complete: bool) -> Dict[str, str]:
        """The group of each mailbox, which names its database."""
        week = int(time.time()) // WEEK_S
        rows = self._rows(f"SELECT id, group_id FROM zimbra.mailbox ORDER BY RAND({week})")[1:]
        if not is_complete and len(rows) > SAMPLE:
            self.untested.append(f"the stored mail of {len(rows) - SAMPLE} of {len(rows)} mailboxes")
            del rows[SAMPLE:]
        return {mailbox: group for mailbox, group in rows}

    def _count(self, mailboxes: Dict[str, str], volumes: List[str], before: int) -> Tuple[int, Optional[int]]:
        """Returns the number of mails and the time of the newest. A mail that the copy has delivered from its
        queue has today's date, which would hide the age of a backup."""
        locators = ", ".join(f"'{one}'" for one in volumes)
        rows = self._rows("".join(
            f"SELECT COUNT(*), IFNULL(MAX(date), 0) FROM mboxgroup{group}.mail_item WHERE mailbox_id IN "
            f"({', '.join(one for one in mailboxes if mailboxes[one] == group)}) AND type = {MESSAGE} AND "
            f"locator IN ({locators}) AND date <= {before};\n" for group in set(mailboxes.values())),
            "--skip-column-names")
        return sum(int(row[0]) for row in rows), max(int(row[1]) for row in rows) or None

    def _compare(self, expected: int, *options: str) -> None:
        """The output may have a line for every mail, so it is not kept."""
        checked, damaged, line = 0, 0, "no output"
        named: List[str] = []
        with subprocess.Popen(self._tool("zmblobchk", *options, "start"), stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                              errors="replace") as process:
            for line in map(str.strip, process.stdout or []):
                checked += line.startswith("Checking mailbox ")
                if DAMAGED.match(line):
                    damaged += 1
                    named += [line] if damaged <= NAMED else []
        if damaged:
            raise Failure(f"{damaged} stored {'mail is' if damaged == 1 else 'mails are'} missing or "
                          f"damaged: {' '.join(named)} Compare with `zmblobchk start` on the active node, "
                          f"as {self._user}", "STORED_MAIL_MISSING")
        if process.returncode != 0 or checked < expected:
            raise Failure(f"zmblobchk has not finished, at mailbox {checked} of {expected}: {line}")

    def check(self, is_complete: bool, absent: List[str], before: int) -> Optional[Json]:
        """Returns the "stored_mail" of docs/json.md, or None if nothing could be compared.
        absent: the directories that are known not to be in the copy; before: when the rehearsal began."""
        if not all(self._host.exists(f"{self._home}/{name}") for name in ("conf/my.cnf", "bin/zmblobchk")):
            self.untested.append("stored mail (the copy has no mailbox server, or no bin/zmblobchk)")
            return None
        volumes, mailboxes = self._choose_volumes(absent), self._choose_mailboxes(is_complete)
        if not volumes:
            return None
        count, newest = self._count(mailboxes, volumes, before) if mailboxes else (0, None)
        if mailboxes:
            self._compare(len(mailboxes), "--volumes", ",".join(volumes),
                          *([] if is_complete else ["--mailboxes", ",".join(mailboxes)]))
        return {"count": count, "mailboxes": len(mailboxes), "newest_time": newest}
