# SPDX-License-Identifier: GPL-2.0-or-later
"""The file of --password-file, as editors save it."""
import codecs

from base.outcome import UsageError

FILE_SIZE = 4096


def read(path: str) -> str:
    """The text without a byte order mark and the line ends around it. Errors never repeat it."""
    try:
        with open(path, "rb") as file:
            data = file.read(FILE_SIZE)
        text = data.decode("utf-16"
                           if data[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE) else "utf-8-sig")
    except OSError as error:
        raise UsageError(f"--password-file {path}: {error.strerror}") from None
    except UnicodeError:
        raise UsageError(f"--password-file {path}: save the file as UTF-8") from None
    if not text.strip():
        raise UsageError(f"--password-file {path}: the file is empty")
    return text.strip("\r\n")
