# SPDX-License-Identifier: GPL-2.0-or-later
"""What zmprov and zmmailbox share: the command loop, the errors and the call to mailboxd."""

import http.client
import shlex
import ssl
import sys
from collections.abc import Callable
from typing import Optional

import accounts

ADMIN_PORT = 7071


class Error(Exception):
    def __init__(self, code: str, text: str) -> None:
        super().__init__(f"ERROR: {code} ({text})")


def call_mailboxd(data: bytes = b"", seconds: float = 300, **headers: str) -> None:
    """Waits while it loads. The call also empties its cache of accounts."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    try:
        connection = http.client.HTTPSConnection("127.0.0.1", ADMIN_PORT, timeout=seconds, context=tls)
        connection.request("POST", "/", data, headers)
        connection.getresponse()
    except TimeoutError as error:
        raise Error("zclient.IO_ERROR", "Read timed out") from error
    except OSError as error:
        raise Error("zclient.IO_ERROR", f"invoke {error.strerror}, server: localhost") from error


def require_entry(key: str) -> dict[str, list[str]]:
    if not (entry := accounts.find_entry(key)):
        raise Error("account.NO_SUCH_ACCOUNT", f"no such account: {key}")
    return entry


def succeeds(action: Callable[..., object], *arguments: str) -> bool:
    try:
        action(*arguments)
    except Error as error:
        print(error, file=sys.stderr)
        return False
    return True


def interact(path: Optional[str], prompt: Callable[[], str], execute: Callable[..., object]) -> None:
    """Goes on after an error."""
    print(prompt(), end="", flush=True)
    with open(path, encoding="utf-8") if path else sys.stdin as lines:
        for line in lines:
            if words := shlex.split(line):
                succeeds(execute, *words)
            print(prompt(), end="", flush=True)
