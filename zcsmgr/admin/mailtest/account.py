# SPDX-License-Identifier: GPL-2.0-or-later
"""The test mailbox that --mailbox, --imap-user and --password-file name."""
import re
from typing import NamedTuple, Optional

from base import password
from base.outcome import UsageError

ADDRESS = re.compile(r"[A-Za-z0-9.!#$&'+/=?^_`|~-]+@[A-Za-z0-9.-]+")
USER = re.compile(r"[A-Za-z0-9.!#$&'+/=?^_`|~@-]+")


class Account(NamedTuple):
    address: str
    user: str
    password: str


def read_account(address: str, user: Optional[str], password_file: str) -> Account:
    if not ADDRESS.fullmatch(address):
        raise UsageError("--mailbox: must be a mail address, such as test@example.com")
    if user and not USER.fullmatch(user):
        raise UsageError("--imap-user: must be a login name without spaces or quotes")
    secret = password.read(password_file)
    if not secret.isprintable():
        raise UsageError(f"--password-file {password_file}: must be one line of text")
    return Account(address, user or address, secret)
