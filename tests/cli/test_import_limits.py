# SPDX-License-Identifier: GPL-2.0-or-later
"""The importer's lengths and its number of settings are the daemon's. test_import_rules.py has the rest."""

import re
import sys

import pytest

from support.paths import SOURCE

from verbs.importer import limits

sys.dont_write_bytecode = True


def number(pattern, file="config.h"):
    found, = re.findall(pattern, (SOURCE / "common/config" / file).read_text())
    return int(found)


NAME_SIZE = number(r"CONFIG_NAME_SIZE = (\d+),")


def test_the_number_of_settings():
    assert limits.FILE_SETTINGS == number(r"\bSETTINGS = (\d+)", "config_syntax.c")


@pytest.mark.parametrize("accepts, size", [
    (limits.is_key, NAME_SIZE), (limits.is_name, NAME_SIZE),
    (limits.is_value, number(r"CONFIG_PATH_SIZE = (\d+),")),
    (limits.is_instance, number(r"instance\[(\d+) \* CONFIG_NAME_SIZE\]") * NAME_SIZE)])
def test_the_longest_text_fills_the_daemons_buffer(accepts, size):
    assert accepts("a" * (size - 1)) and not accepts("a" * size)
