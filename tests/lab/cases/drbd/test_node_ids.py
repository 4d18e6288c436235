# SPDX-License-Identifier: GPL-2.0-or-later
"""What `check` says of DRBD 9's node ids. The metadata have 0 for astapor and 1 for braavos."""

import re

import pytest

from support.drbd.configuration import FENCED_9, configure, findings
from support.drbd.driver import Driver
from support.drbd.nodes import Node, Pair

pytestmark = pytest.mark.pair(version="9.2.16")

RIGHT = "Set `on astapor { node-id 0; }` and `on braavos { node-id 1; }` in /etc/drbd.d/r0.res"
NETWORK = "10.99.0."
# drbdadm derives the ids of the metadata from one of these networks, and swaps them for the other.
KEEPING, SWAPPING = "10.77.4.", "10.77.2."


def edit(node: Node, pattern: str, replacement: str) -> None:
    path = node.dir / "drbd.d" / "r0.res"
    text, count = re.subn(pattern, replacement, path.read_text())
    assert count
    path.write_text(text)


def remove_ids(node: Node, network: str) -> None:
    edit(node, r"node-id \d;", "")
    edit(node, NETWORK, network)


def follow(node: Node, text: str) -> None:
    """Puts the printed lines into the file."""
    for host, line in re.findall(r"`(on \w+ \{) (node-id \d+;) \}`", text):
        edit(node, rf"{re.escape(host)}( node-id \d+;)?", f"{host} {line}")


def found(node: Node) -> list[tuple[str, str]]:
    return [(level, text) for level in ("error", "warning") for text in findings(Driver(node), level)
            if "node-id" in text]


@pytest.fixture(autouse=True)
def correct(pair: Pair) -> None:
    for node in pair.nodes:
        configure(node, FENCED_9, "options { auto-promote no; }", adjust=False)
        assert found(node) == []


def test_missing_ids_are_a_warning_with_those_in_force(pair: Pair) -> None:
    for node in pair.nodes:
        remove_ids(node, KEEPING)
        (level, text), = found(node)
        assert level == "warning" and "node-id is not set" in text
        assert "`on astapor { node-id 0; }`" in text and "`on braavos { node-id 1; }`" in text
        follow(node, text)
        assert found(node) == []


def test_the_upgrade_steps_find_a_file_without_ids(pair: Pair) -> None:
    line = "grep node-id /etc/drbd.d/*.res"
    assert len(pair.a.run("sh", "-c", line).out.splitlines()) == len(pair.nodes)
    remove_ids(pair.a, KEEPING)
    assert pair.a.run("sh", "-c", line).out == ""


def test_ids_in_a_comment_or_in_another_resource_do_not_count(pair: Pair) -> None:
    def other(number: int) -> str:
        hosts = "".join(f"on {node.name} {{ {node.node_id()}address {node.ip}:779{number}; }}\n"
                        for node in pair.nodes)
        return f"resource r{number} {{\ndevice /dev/drbd{number}; disk /no; meta-disk internal;\n{hosts}}}\n"

    remove_ids(pair.a, KEEPING)
    edit(pair.a, r"(?s)\A(.*)on astapor(.*)\Z", rf"{other(1)}\1# node-id 0;\non astapor\2{other(2)}")
    (level, text), = found(pair.a)
    assert level == "warning" and RIGHT in text


@pytest.mark.parametrize("own, peer", [(1, 0), (5, 6)])
def test_other_ids_are_an_error_while_the_disk_is_still_attached(pair: Pair, own: int, peer: int) -> None:
    follow(pair.a, f"`on astapor {{ node-id {own}; }}` `on braavos {{ node-id {peer}; }}`")
    (level, text), = found(pair.a)
    assert level == "error" and f"is 0 in the metadata but {own} by the resource file" in text
    assert RIGHT in text
    follow(pair.a, text)
    assert found(pair.a) == []


def test_new_addresses_are_an_error_before_a_crashed_resource_is_brought_up(pair: Pair) -> None:
    pair.a.adm("primary")
    pair.a.crash()
    pair.a.boot()
    remove_ids(pair.a, SWAPPING)
    (level, text), = found(pair.a)
    assert level == "error" and RIGHT in text


def test_after_a_failed_attach_the_metadata_have_the_last_word(pair: Pair) -> None:
    pair.a.adm("down")
    remove_ids(pair.a, SWAPPING)
    assert "(119)" in pair.a.run("drbdadm", "up", "r0").err
    (level, text), = found(pair.a)
    assert level == "error" and RIGHT in text
    follow(pair.a, text)
    edit(pair.a, SWAPPING, NETWORK)
    (level, text), = found(pair.a)
    assert level == "error" and "the kernel still uses another" in text
    pair.a.run("sh", "-ec", text.split("`")[1], check=True)
    pair.a.wait_state("Connected", "Secondary/Secondary", "UpToDate/UpToDate")
    assert found(pair.a) == []


def test_new_metadata_take_any_id(pair: Pair) -> None:
    pair.a.adm("down")
    pair.a.adm("create-md", "--force")
    follow(pair.a, "`on astapor { node-id 5; }`")
    assert found(pair.a) == []
