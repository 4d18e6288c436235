# SPDX-License-Identifier: GPL-2.0-or-later
"""Loads the CIB as an XML tree, and rejects any other input."""
import bz2
import codecs
import gzip
import io
import lzma
import os
import stat
import subprocess
import tarfile
import zlib
from typing import Any, Callable, Dict, List, Optional, Tuple
from xml.etree.ElementTree import ParseError, XMLParser
from xml.parsers import expat

from verbs.importer.tree import Element

SIZE = 16 << 20
ELEMENTS, DEPTH = 20000, 32  # a cluster of 8 services has some hundred elements
NOT_FOUND = 127  # a shell's exit code for a missing program

DONE, REFUSED, FAILED, NO_DAEMON, TIMEOUT = 0, 1, 2, 4, 5  # as enum cli_exit

EXPORT_HINT = "Export the CIB with `cibadmin --query > FILE`"
CUT_OFF = (expat.errors.XML_ERROR_NO_ELEMENTS, expat.errors.XML_ERROR_UNCLOSED_TOKEN,
           expat.errors.XML_ERROR_PARTIAL_CHAR, expat.errors.XML_ERROR_UNCLOSED_CDATA_SECTION)
UNPACKERS: Dict[bytes, Callable[[io.BytesIO], Any]] = {
    b"BZh": bz2.open, b"\x1f\x8b": gzip.open, b"\xfd7zXZ": lzma.open}
OTHERS: Dict[Tuple[bytes, ...], str] = {  # other formats, by their first bytes
    (b"PK\x03",): "the file is a zip archive. Unpack it, and import its cib.xml",
    (b"Cluster Name:",): "the input is from `pcs config`, which is incomplete. Export the CIB as XML with "
                         "`pcs cluster cib > FILE`",
    (b"node ", b"primitive ", b"property "): "the input is from `crm configure show`, not XML. "
                                             f"{EXPORT_HINT}",
}


class Refusal(Exception):
    """Why the import failed, and the fix. The text never quotes the file."""

    def __init__(self, text: str, code: int = FAILED) -> None:
        super().__init__(text)
        self.code = code


def query_cib() -> bytes:
    """Runs cibadmin. Here and in read_file(), the timer of main() ends a wait with TimeoutError."""
    try:
        tool = subprocess.run(["cibadmin", "--query"], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL)
    except TimeoutError:
        raise Refusal(f"Pacemaker is not responding. {EXPORT_HINT} on another node, or import "
                      "/var/lib/pacemaker/cib/cib.xml", TIMEOUT)
    except OSError:
        tool = subprocess.CompletedProcess([], NOT_FOUND)
    if tool.returncode == NOT_FOUND:
        raise Refusal("Pacemaker's cibadmin is not installed. Run `zcsmgr import` on a cluster node, or "
                      "import the file that `cibadmin --query > FILE` writes there")
    if tool.returncode:
        raise Refusal("Pacemaker is not running, or denied access. Run `zcsmgr import` as root on a node "
                      "where Pacemaker is running, or import /var/lib/pacemaker/cib/cib.xml", NO_DAEMON)
    return tool.stdout


def read_file(path: str) -> bytes:
    try:
        if path != "-" and stat.S_IFMT(os.stat(path).st_mode) not in (stat.S_IFREG, stat.S_IFIFO):
            raise Refusal(f"not a regular file or a pipe. {EXPORT_HINT}")  # opening a device has side effects
        with open(0 if path == "-" else path, "rb") as stream:
            return stream.read(SIZE + 1)
    except TimeoutError:
        raise Refusal("timed out waiting for the end of the input. Check the command that writes it, or "
                      "raise --timeout", TIMEOUT)
    except OSError as error:
        raise Refusal(str(error.strerror))


def refuse_others(text: bytes) -> None:
    """Rejects input that is not XML. The parser also reads UTF-16 with a byte order mark."""
    begin = text[len(codecs.BOM_UTF8):] if text.startswith(codecs.BOM_UTF8) else text
    begin = begin.lstrip()
    what = next((what for marks, what in OTHERS.items() if begin.startswith(marks)), None)
    if len(text) > SIZE:
        what = "the input is larger than 16 MiB. Check that this is the right file"
    elif not begin:
        what = f"the input is empty. {EXPORT_HINT}"
    elif not what and not text.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        if b"\0" in text:
            what = f"the input is binary, or UTF-16 without a byte order mark. {EXPORT_HINT}"
        elif not begin.startswith(b"<"):
            what = f"the input is not XML. {EXPORT_HINT}"
    if what:
        raise Refusal(what)


def unpack(data: bytes) -> bytes:
    """Unpacks a compressed file, such as a scheduler input, and the archive of `pcs config backup`."""
    try:
        for mark, unpacker in UNPACKERS.items():
            if data.startswith(mark):
                with unpacker(io.BytesIO(data)) as stream:
                    data = stream.read(SIZE + 1)
                break
        if data[257:262] != b"ustar" or len(data) > SIZE:
            return data
        with tarfile.open(fileobj=io.BytesIO(data), mode="r:") as archive:
            found = [one for one in archive if one.isfile() and os.path.basename(one.name) == "cib.xml"]
            member = archive.extractfile(found[0]) if len(found) == 1 else None
            if member is None:
                raise Refusal(f"the archive has {len(found)} files named cib.xml. Unpack it with `tar -xf "
                              "FILE`, and import the CIB")
            return member.read(SIZE + 1)
    except TimeoutError:
        raise
    except (OSError, EOFError, ValueError, lzma.LZMAError, zlib.error, tarfile.TarError):
        raise Refusal(f"the compressed file or archive is damaged. {EXPORT_HINT}")


class Builder:
    """Rejects a DOCTYPE, whose entities could expand without limit, and oversized trees."""

    def __init__(self) -> None:
        self.elements = 0
        self.path: List[Element] = []  # the open elements
        self.root = Element("", {})

    def start(self, tag: str, attributes: Dict[str, str]) -> None:
        element = Element(tag, attributes)
        if not self.path:
            self.root = element
        elif len(self.path) == 1 or self.path[1].tag != "status":  # which can be large, and is not read
            self.elements += 1
            self.path[-1].append(element)
        self.path.append(element)
        if self.elements >= ELEMENTS:
            raise Refusal(f"the XML has more than {ELEMENTS} elements, too many for a zcsmgr cluster")
        if len(self.path) > DEPTH:
            raise Refusal(f"the XML is nested deeper than {DEPTH} levels, so it is not a CIB")

    def end(self, _: str) -> None:
        self.path.pop()

    def data(self, text: str) -> None:
        if text.strip():
            self.path[-1].has_text = True

    def close(self) -> Element:
        return self.root

    def doctype(self, *_: str) -> None:
        raise Refusal("the XML has a DOCTYPE, which Pacemaker never writes")


def parse(text: bytes) -> Element:
    parser = XMLParser(target=Builder())
    try:
        parser.feed(text)
        root: Element = parser.close()
        return root
    except ParseError as error:
        why = expat.ErrorString(error.code)
        if why in CUT_OFF:
            why = "the XML is truncated. Export the CIB again"
        raise Refusal(f"line {error.position[0]}: {why}")
    except (LookupError, ValueError):
        raise Refusal(f"unknown character encoding. {EXPORT_HINT}, which writes UTF-8")


def read(file: Optional[str]) -> Element:
    """file: a path, "-" for standard input, or None for the running cluster."""
    text = query_cib() if file is None else unpack(read_file(file))
    refuse_others(text)
    return parse(text)
