# SPDX-License-Identifier: GPL-2.0-or-later
"""mailboxd's data: accounts in LDAP, a row in MariaDB for each mail, and its blob in a volume.

It syncs what Zimbra syncs, and no more. Whether a commit is on disk is up to my.cnf. The redo log is
never replayed: Zimbra replays only the 10 s before its restart, and a failover takes longer."""

import base64
import contextlib
import os
import re
import subprocess
import threading
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple, Optional

import directory
import localconfig
import pymysql
from standin import ROOT

Failure = (OSError, pymysql.Error, subprocess.SubprocessError)
CONFIG = localconfig.read()
writing = threading.Lock()


class Account(NamedTuple):
    id: str
    password: str


class Mail(NamedTuple):
    uid: int
    flags: str
    headers: bytes  # in place of the search index, which also finds a mail that has no blob
    blob: Path


accounts: dict[str, Account] = {}


def find_account(name: str) -> Optional[Account]:
    address = (name if "@" in name else f"{name}@got.com").lower()
    if address not in accounts and re.fullmatch(r"[\w.@-]+", address):
        entry = directory.search("", f"(mail={address})")
        if values := dict(re.findall(r"(\w+)::? (.*)", entry)):
            accounts[address] = Account(values["zimbraId"], base64.b64decode(values["userPassword"]).decode())
    return accounts.get(address)


def authenticate(name: str, password: str) -> Optional[Account]:
    account = find_account(name)
    return account if account and account.password == password else None


@contextlib.contextmanager
def transaction() -> Iterator[pymysql.cursors.Cursor]:
    with pymysql.connect(host="127.0.0.1", port=int(CONFIG["mysql_port"]), user=CONFIG["zimbra_mysql_user"],
                         password=CONFIG["zimbra_mysql_password"], database="zimbra") as connection:
        yield connection.cursor()
        connection.commit()


def append_synced(path: Path, data: bytes, unless_key: str) -> None:
    """As in Zimbra, the key has the value that it had when mailboxd started."""
    with open(path, "ab", buffering=0) as file:
        file.write(data)
        if CONFIG.get(unless_key, "").lower() != "true":
            os.fsync(file.fileno())


def blob_path(volume: str, mailbox: int, uid: int) -> Path:
    return Path(f"{volume}/{mailbox >> 12}/{mailbox}/msg/{uid >> 12}/{uid}-{uid}.msg")


class Mailbox:
    def __init__(self, account: Account) -> None:
        with writing, transaction() as sql:
            if sql.execute("SELECT id FROM mailbox WHERE account_id = %s", [account.id]):
                self.id: int = sql.fetchone()[0]
            else:
                sql.execute("INSERT INTO mailbox (account_id) VALUES (%s)", [account.id])
                self.id = sql.lastrowid

    def deliver(self, text: bytes) -> None:
        with writing, transaction() as sql:
            sql.execute("UPDATE mailbox SET item_id_checkpoint = item_id_checkpoint + 1 WHERE id = %s",
                        [self.id])
            sql.execute("SELECT item_id_checkpoint, volume.id, path FROM mailbox, current_volumes, volume "
                        "WHERE mailbox.id = %s AND volume.id = message_volume_id", [self.id])
            uid, locator, volume = sql.fetchone()
            incoming, blob = Path(f"{volume}/incoming/{uuid.uuid4()}.msg"), blob_path(volume, self.id, uid)
            incoming.parent.mkdir(parents=True, exist_ok=True)
            append_synced(incoming, text, "debug_disable_message_store_fsync")
            blob.parent.mkdir(parents=True, exist_ok=True)
            blob.unlink(missing_ok=True)  # of a mail whose row was lost
            os.link(incoming, blob)
            sql.execute("INSERT INTO mboxgroup1.mail_item (mailbox_id, id, locator, date, size, headers) "
                        "VALUES (%s, %s, %s, UNIX_TIMESTAMP(), %s, %s)",
                        [self.id, uid, locator, len(text), text.partition(b"\r\n\r\n")[0]])
            append_synced(Path(f"{ROOT}/redolog/redo.log"), f"CreateMessage {blob}\n".encode(),
                          "debug_disable_redolog_fsync")
        incoming.unlink()

    def mails(self) -> list[Mail]:
        with transaction() as sql:
            sql.execute("SELECT item.id, flags, headers, path FROM mboxgroup1.mail_item AS item, volume "
                        "WHERE mailbox_id = %s AND volume.id = locator ORDER BY item.id", [self.id])
            return [Mail(uid, flags, headers, blob_path(volume, self.id, uid))
                    for uid, flags, headers, volume in sql]

    def next_uid(self) -> int:
        with transaction() as sql:
            sql.execute("SELECT item_id_checkpoint + 1 FROM mailbox WHERE id = %s", [self.id])
            return int(sql.fetchone()[0])

    def save_flags(self, mails: list[Mail]) -> None:
        with transaction() as sql:
            sql.executemany("UPDATE mboxgroup1.mail_item SET flags = %s WHERE mailbox_id = %s AND id = %s",
                            [(mail.flags, self.id, mail.uid) for mail in mails])

    def delete(self, mails: list[Mail]) -> None:
        with transaction() as sql:
            sql.executemany("DELETE FROM mboxgroup1.mail_item WHERE mailbox_id = %s AND id = %s",
                            [(self.id, mail.uid) for mail in mails])
        for mail in mails:
            mail.blob.unlink(missing_ok=True)
