# SPDX-License-Identifier: GPL-2.0-or-later
"""Recognises a mail by the header at the beginning of its file. Anybody may have written that header."""
import re
from email import errors
from email.header import decode_header
from email.parser import BytesHeaderParser
from typing import Dict, Match, Optional

HEADER_BYTES = 128 * 1024  # Postfix cuts each field at 100 KiB.
VALUE_BYTES = 1023  # of a field that are decoded
FIELD_BYTES = 159
# Words are decoded one by one: decode_header() would garble raw UTF-8 between them, and the parser of
# email.policy.default can loop for ever in Python 3.6. White space between two words is ignored.
WORD = r"=\?[!->@-~]*\?[bBqQ]\?[ -~]*?\?="
ENCODED_WORD = re.compile(rf"({WORD})(?:\s+(?={WORD}))?")
CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]")
FIELD_NAME = re.compile(rb"[!-9;-~]+:")
Fields = Dict[str, str]


def text_of(data: bytes) -> str:
    return data.decode("utf-8", "surrogateescape")


def clean(text: str, limit_bytes: Optional[int] = None) -> str:
    """As text_clean() in common/text.h: valid UTF-8 without control characters, cut between characters."""
    return CONTROL.sub(" ", text).encode("utf-8", "replace")[:limit_bytes].decode("utf-8", "ignore")


def _decode(word: Match[str]) -> str:
    try:
        data, charset = decode_header(word.group(1))[0]
    except errors.HeaderParseError:
        return word.group(0)
    try:
        return str(data, (charset or "").partition("*")[0], "surrogateescape")  # * precedes a language
    except (LookupError, ValueError):
        return text_of(data)


def shown(value: str) -> str:
    """A field's value as harmless text of limited length."""
    return clean(ENCODED_WORD.sub(_decode, value), FIELD_BYTES)


def parse(header: bytes) -> Fields:
    """The topmost value of each field, by its name in lower case. The fields that a delivery adds are at the
    top, and those of the sender below them. Empty if the file does not begin with a field."""
    if not FIELD_NAME.match(header):
        return {}
    message = BytesHeaderParser().parsebytes(re.sub(rb"\r(?!\n)", b" ", header))  # only LF ends a line
    return {name.lower(): text_of(value.encode("ascii", "surrogateescape").strip()[:VALUE_BYTES])
            for name, value in reversed(list(message.raw_items()))}


def is_of_mail(fields: Fields) -> bool:
    """Zimbra also stores appointments and contacts as MIME, but without these fields."""
    return not fields.keys().isdisjoint(("received", "return-path", "from", "to", "subject"))
