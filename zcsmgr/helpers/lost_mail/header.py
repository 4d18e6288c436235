# SPDX-License-Identifier: GPL-2.0-or-later
"""Recognises a mail by the header at the beginning of its file. Anybody may have written that header."""
import re
from email import errors
from email.header import decode_header
from email.parser import BytesHeaderParser
from typing import List, Match, Optional

HEADER_BYTES = 16 * 1024  # enough of a file to read
VALUE_BYTES = 1023  # of a field that are decoded
FIELD_BYTES = 159
# Words are decoded one by one: decode_header() would garble raw UTF-8 between them, and the parser of
# email.policy.default can loop for ever in Python 3.6. White space between two words is ignored.
WORD = r"=\?[!->@-~]*\?[bBqQ]\?[ -~]*?\?="
ENCODED_WORD = re.compile(rf"({WORD})(?:\s+(?={WORD}))?")
CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]")
NO_HEADER = (errors.MissingHeaderBodySeparatorDefect, errors.FirstHeaderLineIsContinuationDefect)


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


def parse(beginning: bytes) -> Optional[List[str]]:
    """Date, sender and subject as harmless text; None if the file is not a mail."""
    header = re.split(rb"\n\r?\n", beginning, maxsplit=1)[0]
    message = BytesHeaderParser().parsebytes(re.sub(rb"\r(?!\n)", b" ", header))  # only LF ends a line
    fields = {name.lower(): text_of(value.encode("ascii", "surrogateescape").strip()[:VALUE_BYTES])
              for name, value in message.raw_items()}
    if message.get_unixfrom() or any(isinstance(defect, NO_HEADER) for defect in message.defects):
        return None
    if not fields.get("from") or fields.keys().isdisjoint(("received", "message-id", "date")):
        return None
    return [clean(ENCODED_WORD.sub(_decode, fields.get(name, "")), FIELD_BYTES)
            for name in ("date", "from", "subject")]
