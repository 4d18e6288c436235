# SPDX-License-Identifier: GPL-2.0-or-later
"""Files in the format of Postfix's queue, for the cases that a real Postfix does not write on demand."""


def record(kind, data):
    length, groups = len(data), []
    while length >= 0x80:
        groups.append(length & 0x7F | 0x80)
        length >>= 7
    return kind.encode() + bytes([*groups, length]) + data


def queue_file(mail, *recipients, arrival=1):
    return b"".join([record("T", b"%d 0" % arrival), record("S", b"a@got.com"),
                     *(record(kind, address.encode()) for address in recipients for kind in "OR"),
                     record("M", b""), *(record("N", line) for line in mail.splitlines()),
                     record("X", b""), record("E", b"")])
