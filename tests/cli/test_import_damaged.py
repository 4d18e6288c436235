# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import` of damaged files: whatever is in them, it makes a configuration or says why not. Its
modules are called here, since the command would take far longer."""
import os
import pathlib
import random
import re

import pytest

from support.cli.cibs import assert_is_read, convert, taken, text_of

from verbs.importer.source import Refusal

TEXTS = [path.read_bytes() for path in sorted((pathlib.Path(__file__).parent / "pacemaker").glob("*.xml"))]
VALUES = re.findall(rb'"([^"]*)"', b"".join(TEXTS))
ODD_VALUES = [b"", b" ", b"-1", b"9" * 400, b"1e999", b"::1", b"0/0", b"/", b"\xc3\xa4", b"&#10;",
              b"&#x202e;", b"a\\"]
SAMPLE = int(os.environ.get("ZCSMGR_IMPORT_SEEDS", 20))
ENCODINGS = ["utf-16", "utf-16-le", "utf-32", "utf-7", "cp037", "cp1252"]


def cut(chance, text):
    return text[:chance.randrange(len(text))]


def odd_bytes(chance, text):
    changed = bytearray(text)
    for _ in range(chance.randint(1, 4)):
        changed[chance.randrange(len(text))] = chance.randrange(256)
    return bytes(changed)


def other_encoding(chance, text):
    encoding = chance.choice(ENCODINGS)
    named = f"<?xml version='1.0' encoding='{encoding}'?>" if chance.random() < 0.5 else ""
    return (named + text.decode()).encode(encoding)


def other_line_ends(chance, text):
    return text.replace(b"\n", chance.choice([b"\r\n", b"\r", b"\0", b"\n\n"]))


def other_values(chance, text):
    """Attributes get values that others have."""
    return re.sub(rb'"[^"]*"', lambda match: b'"' + chance.choice(VALUES) + b'"'
                  if chance.random() < 0.05 else match.group(), text)


def odd_values(chance, text):
    """All attributes of one name get a value that none should have."""
    name = chance.choice(re.findall(rb' (?:name="[\w-]+" value|[\w-]+)="', text))
    value = chance.choice(ODD_VALUES)
    return re.sub(name + b'[^"]*', lambda _: name + value, text)


def other_lines(chance, text):
    """Some elements are missing, and others are there twice."""
    return b"\n".join(line for line in text.split(b"\n")
                      for _ in range(chance.choices([0, 1, 2], [1, 50, 1])[0] if b"/>" in line else 1))


@pytest.mark.parametrize("damage", [
    cut, odd_bytes, other_encoding, other_line_ends, other_values, odd_values, other_lines])
def test_a_damaged_file(tmp_path, damage):
    """Every file is converted. zcsmgr's own parser reads a sample of the results, since that takes longer."""
    path, texts = tmp_path / "cib.xml", {}
    for seed in range(400):
        chance = random.Random(seed)
        path.write_bytes(damage(chance, chance.choice(TEXTS)))
        try:
            texts[text_of(convert(str(path)))] = seed
        except Refusal as refusal:
            assert str(refusal), seed
        assert all(note.about and note.text for note in taken()), seed
    for text in list(texts)[-SAMPLE:]:
        assert_is_read(tmp_path, text)
