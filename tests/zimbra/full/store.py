# SPDX-License-Identifier: GPL-2.0-or-later
"""mailboxd's data: a row in MariaDB for each folder and mail, and the mail's blob in a volume.

It syncs what Zimbra syncs, and no more. Whether a commit is on disk is up to my.cnf. The redo log is
never replayed: Zimbra replays only the 10 s before its restart, and a failover takes longer."""

import base64
import contextlib
import gzip
import hashlib
import os
import shutil
import struct
import subprocess
import threading
import time
import uuid
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple, Optional

import localconfig
import pymysql
from accounts import Account
from pymysql.cursors import Cursor
from standin import ROOT

Failure = (OSError, pymysql.Error, subprocess.SubprocessError)
CONFIG = localconfig.read()
FOLDER, MESSAGE = 1, 5  # mail_item.type
INBOX = 2
SYSTEM_FOLDERS = {INBOX: "Inbox", 3: "Trash", 4: "Junk", 5: "Sent", 6: "Drafts"}
GROUPS = 100
GZIP_HEADER = b"\x1f\x8b\x08\0\0\0\0\0\0\xff"  # Java's
DEFLATE_BLOCK_BYTES = 16384
# Zimbra's columns and indexes, as far as they are here. `flags` and `headers` are the stand-in's own.
ITEM_TABLE = """(
    mailbox_id INT UNSIGNED, id INT UNSIGNED, type TINYINT NOT NULL, folder_id INT UNSIGNED,
    date INT UNSIGNED NOT NULL, size BIGINT UNSIGNED NOT NULL DEFAULT 0, locator VARCHAR(1024),
    blob_digest VARCHAR(44) BINARY, name VARCHAR(255), mod_content INT UNSIGNED NOT NULL,
    flags VARCHAR(255) NOT NULL DEFAULT '', headers BLOB,
    PRIMARY KEY (mailbox_id, id), INDEX (mailbox_id, type), INDEX (mailbox_id, date))"""
writing = threading.Lock()


class OverQuota(Exception):
    pass


class Mail(NamedTuple):
    uid: int
    flags: str
    date: int
    headers: bytes  # in place of the search index, which also finds a mail that has no blob
    blob: Path


class Incoming(NamedTuple):
    text: bytes
    data: bytes  # as stored
    locator: int
    volume: str
    path: Path


@contextlib.contextmanager
def transaction() -> Iterator[Cursor]:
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


def group_of(mailbox: int) -> int:
    return (mailbox - 1) % GROUPS + 1


def item_table(mailbox: int) -> str:
    return f"mboxgroup{group_of(mailbox)}.mail_item"


def mailbox_path(volume: str, mailbox: int) -> Path:
    return Path(f"{volume}/{mailbox >> 12 & 255}/{mailbox}")


def blob_path(volume: str, mailbox: int, uid: int, change: int) -> Path:
    return mailbox_path(volume, mailbox) / f"msg/{uid >> 12 & 255}/{uid}-{change}.msg"


def read_blob(blob: Path) -> bytes:
    data = blob.read_bytes()
    return gzip.decompress(data) if data.startswith(b"\x1f\x8b") else data


def digest(text: bytes) -> str:
    return base64.b64encode(hashlib.sha256(text).digest(), b"+,").decode()


@contextlib.contextmanager
def incoming(text: bytes) -> Iterator[Incoming]:
    """The one file to which the blobs of all recipients are links."""
    with transaction() as sql:
        sql.execute("SELECT id, path, compress_blobs AND compression_threshold < %s "
                    "FROM current_volumes, volume WHERE id = message_volume_id", [len(text)])
        locator, volume, is_compressed = sql.fetchone()
    path = Path(f"{volume}/incoming/{time.time_ns() // 10**6}-{uuid.uuid4().int % 10**9}.msg")
    path.parent.mkdir(parents=True, exist_ok=True)
    data = GZIP_HEADER + gzip.compress(text)[len(GZIP_HEADER):] if is_compressed else text
    # Zimbra syncs the file before it closes the compressor, which still has the last block.
    synced = max(len(data) - DEFLATE_BLOCK_BYTES, len(GZIP_HEADER)) if is_compressed else len(data)
    append_synced(path, data[:synced], "debug_disable_message_store_fsync")
    with open(path, "ab") as file:
        file.write(data[synced:])
    try:
        yield Incoming(text, data, locator, volume, path)
    finally:
        path.unlink()


def redo_record(mailbox: "Mailbox", uid: int, change: int, mail: Incoming) -> bytes:
    """Zimbra's CreateMessage in version 1.42, without the fields between the item's id and the data. For a
    mail with several recipients, Zimbra logs the data once, in a record of its own."""
    def counted(data: bytes) -> bytes:
        return struct.pack(">i", len(data)) + data

    now_ms = time.time_ns() // 10**6
    return (b"ZMREDO" + struct.pack(">hhiqi12xq", 1, 42, 27, now_ms, change, mailbox.id) +
            counted(mailbox.account.name.encode()) + struct.pack(">q?", now_ms, False) +
            counted(digest(mail.text).encode()) + struct.pack(">qi", len(mail.text), uid) +
            counted(mail.data))


def find_mailbox(sql: Cursor, account: Account) -> Optional[int]:
    found = sql.execute("SELECT id FROM mailbox WHERE account_id = %s", [account.id])
    return int(sql.fetchone()[0]) if found else None


def create_mailbox(sql: Cursor, account: Account) -> int:
    sql.execute("UPDATE current_volumes SET next_mailbox_id = next_mailbox_id + 1")
    sql.execute("SELECT next_mailbox_id - 1, index_volume_id FROM current_volumes")
    mailbox, index_volume = sql.fetchone()
    if mailbox <= GROUPS:
        sql.execute(f"CREATE DATABASE IF NOT EXISTS mboxgroup{mailbox} CHARACTER SET utf8")
        for suffix in ("", "_dumpster"):
            sql.execute(f"CREATE TABLE IF NOT EXISTS {item_table(mailbox)}{suffix} {ITEM_TABLE}")
    sql.execute("INSERT INTO mailbox (id, group_id, account_id, index_volume_id, comment) "
                "VALUES (%s, %s, %s, %s, %s)",
                [mailbox, group_of(mailbox), account.id, index_volume, account.name])
    sql.executemany(f"INSERT INTO {item_table(mailbox)} (mailbox_id, id, type, date, name, mod_content) "
                    "VALUES (%s, %s, %s, %s, %s, %s)",
                    [(mailbox, folder, FOLDER, int(time.time()), name, 1)
                     for folder, name in SYSTEM_FOLDERS.items()])
    return int(mailbox)


def delete_mailbox(account: Account) -> None:
    with transaction() as sql:
        if mailbox := find_mailbox(sql, account):
            sql.execute(f"DELETE FROM {item_table(mailbox)} WHERE mailbox_id = %s", [mailbox])
            sql.execute("DELETE FROM mailbox WHERE id = %s", [mailbox])
            sql.execute("SELECT path FROM volume")
            for volume, in sql:
                shutil.rmtree(mailbox_path(volume, mailbox), ignore_errors=True)


class Mailbox:
    """It is created at its first use, with its index directory."""

    def __init__(self, account: Account) -> None:
        with writing, transaction() as sql:
            self.id = find_mailbox(sql, account) or create_mailbox(sql, account)
            sql.execute("SELECT path FROM mailbox, volume WHERE mailbox.id = %s AND "
                        "volume.id = index_volume_id", [self.id])
            index = mailbox_path(sql.fetchone()[0], self.id) / "index/0"
        index.mkdir(parents=True, exist_ok=True)
        self.account, self.items = account, item_table(self.id)

    def allocate(self, sql: Cursor, count: int = 1) -> tuple[int, int]:
        """The first of so many item ids and change numbers. Two diverged replicas hand out the same ones."""
        sql.execute("UPDATE mailbox SET item_id_checkpoint = item_id_checkpoint + %s, "
                    "change_checkpoint = change_checkpoint + %s WHERE id = %s", [count, count, self.id])
        sql.execute("SELECT item_id_checkpoint, change_checkpoint FROM mailbox WHERE id = %s", [self.id])
        uid, change = sql.fetchone()
        return uid - count + 1, change - count + 1

    def folders(self) -> dict[str, int]:
        """The ids by path."""
        with transaction() as sql:
            sql.execute(f"SELECT name, id FROM {self.items} WHERE mailbox_id = %s AND type = %s ORDER BY id",
                        [self.id, FOLDER])
            return dict(sql.fetchall())

    def find_folder(self, path: str) -> Optional[int]:
        return {name.lower(): folder for name, folder in self.folders().items()}.get(path.lower())

    def create_folder(self, path: str) -> int:
        with writing, transaction() as sql:
            folder, change = self.allocate(sql)
            sql.execute(f"INSERT INTO {self.items} (mailbox_id, id, type, date, name, mod_content) "
                        "VALUES (%s, %s, %s, UNIX_TIMESTAMP(), %s, %s)",
                        [self.id, folder, FOLDER, path, change])
        return folder

    def totals(self) -> tuple[int, int, int]:
        """Bytes, mails and unread mails."""
        with transaction() as sql:
            sql.execute(f"SELECT SUM(size), COUNT(*), SUM(NOT INSTR(flags, 'Seen')) FROM {self.items} "
                        "WHERE mailbox_id = %s AND type = %s", [self.id, MESSAGE])
            size, count, unread = sql.fetchone()
        return int(size or 0), count, int(unread or 0)

    def add(self, mail: Incoming, folder: int = INBOX, date: Optional[int] = None, flags: str = "") -> None:
        if self.account.quota and self.totals()[0] + len(mail.text) > self.account.quota:
            raise OverQuota
        with writing, transaction() as sql:
            uid, change = self.allocate(sql)
            blob = blob_path(mail.volume, self.id, uid, change)
            blob.parent.mkdir(parents=True, exist_ok=True)
            if blob.exists():  # of a mail whose row was lost
                blob.rename(f"{blob}.bak")
            os.link(mail.path, blob)
            sql.execute(f"INSERT INTO {self.items} (mailbox_id, id, type, folder_id, date, size, locator, "
                        f"blob_digest, mod_content, flags, headers) VALUES ({', '.join(['%s'] * 11)})",
                        [self.id, uid, MESSAGE, folder, date or int(time.time()), len(mail.text),
                         mail.locator, digest(mail.text), change, flags,
                         mail.text.partition(b"\r\n\r\n")[0][:65535]])
            append_synced(Path(f"{ROOT}/redolog/redo.log"), redo_record(self, uid, change, mail),
                          "debug_disable_redolog_fsync")

    def mails(self, folder: int) -> list[Mail]:
        with transaction() as sql:
            sql.execute(f"SELECT item.id, flags, date, headers, path, mod_content FROM {self.items} AS item, "
                        "volume WHERE mailbox_id = %s AND folder_id = %s AND volume.id = locator "
                        "ORDER BY item.id", [self.id, folder])
            return [Mail(uid, flags, date, headers, blob_path(volume, self.id, uid, change))
                    for uid, flags, date, headers, volume, change in sql]

    def has(self, folder: int, text: bytes) -> bool:
        with transaction() as sql:
            return bool(sql.execute(f"SELECT id FROM {self.items} WHERE mailbox_id = %s AND folder_id = %s "
                                    "AND blob_digest = %s", [self.id, folder, digest(text)]))

    def next_uid(self) -> int:
        with transaction() as sql:
            sql.execute("SELECT item_id_checkpoint + 1 FROM mailbox WHERE id = %s", [self.id])
            return int(sql.fetchone()[0])

    def save_flags(self, mails: list[Mail]) -> None:
        with transaction() as sql:
            sql.executemany(f"UPDATE {self.items} SET flags = %s WHERE mailbox_id = %s AND id = %s",
                            [(mail.flags, self.id, mail.uid) for mail in mails])

    def delete(self, mails: list[Mail]) -> None:
        with transaction() as sql:
            sql.executemany(f"DELETE FROM {self.items} WHERE mailbox_id = %s AND id = %s",
                            [(self.id, mail.uid) for mail in mails])
        for mail in mails:
            mail.blob.unlink(missing_ok=True)
