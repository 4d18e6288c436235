# SPDX-License-Identifier: GPL-2.0-or-later
"""How a changed answer is merged into the configuration files of a finished pair."""
import itertools

import pytest

from support.setup.example_pairs import example, example_pair

from base import settings
from verbs.setup import files

PASSWORDS = dict.fromkeys(("astapor", "braavos"), "change-me")
SYNTAXES = {"zcsmgr.conf": (settings.libconfig, lambda spec: files.zcsmgr_conf(spec, PASSWORDS)),
            "corosync.conf": (settings.sections, files.corosync_conf)}


def merge(name, text, known, wanted):
    """The merged text, and the settings that somebody has edited."""
    parse, generate = SYNTAXES[name]
    found = list(settings.differences([parse(generate(spec)) for spec in known], parse(generate(wanted)),
                                      parse(text)))
    for one in found:
        text = settings.merge(parse, text, generate(wanted), one.path) if one.is_pending else text
    return text, [".".join(one.path) for one in found if one.is_edited]


def pairs():
    for timing, qdevice, has_agents in itertools.product(files.TIMINGS, ("q", ""), (True, False)):
        spec = example_pair(timing=timing, qdevice=qdevice)
        for node in spec.nodes:
            node.fence *= has_agents
        yield spec


@pytest.mark.parametrize("name", SYNTAXES)
def test_from_any_answers_to_any_others_the_settings_are_those_of_a_new_setup(name):
    parse, generate = SYNTAXES[name]
    for old, new in itertools.product(pairs(), repeat=2):
        if old.has_agents and not new.has_agents:  # No option removes them.
            continue
        text, edited = merge(name, generate(old), [old], new)
        assert (parse(text).value, edited) == (parse(generate(new)).value, [])
        assert merge(name, text, [old, new], new) == (text, [])
        assert parse(merge(name, text, [old, new], old)[0]).value == parse(generate(old)).value


@pytest.mark.parametrize("name", SYNTAXES)
def test_comments_and_other_settings_stay(name):
    text, edited = merge(name, example(name), [example_pair()], example_pair(timing="tolerant"))
    assert text != example(name) and edited == []
    assert [line.partition("#")[2] for line in text.splitlines() if "#" in line] == [
        line.partition("#")[2] for line in example(name).splitlines() if "#" in line]


def test_only_an_edit_of_a_setting_that_changes_is_in_the_way():
    old, new = example_pair(timing="fast"), example_pair()
    text = files.zcsmgr_conf(old, PASSWORDS).replace("192.168.20.2", "192.168.20.9") + "silence = 20 // own"
    merged, edited = merge("zcsmgr.conf", text, [old], new)
    assert "192.168.20.9" in merged and edited == []
    assert {"silence": "20", "stall_grace": "30"}.items() <= settings.libconfig(merged).value.items()
    assert merge("zcsmgr.conf", text.replace("timeout = 5", "timeout = 8"), [old], new)[1] == [
        "watchdog.timeout"]
    new.nodes[1].fence += ",cipher=3"
    assert merge("zcsmgr.conf", text, [old], new)[1] == ["fencing.braavos.options"]


@pytest.mark.parametrize("level, is_clear", [("level = 2;", True), ("", False)])
def test_a_second_fence_device_of_a_node_is_never_taken_for_the_first(level, is_clear):
    old, new = example_pair(), example_pair()
    new.nodes[0].fence += ",cipher=3"
    pdu = f'{{ node = "astapor"; agent = "fence_apc"; {level} options = {{ plug = "1"; }}; }},'
    text = files.zcsmgr_conf(old, PASSWORDS).replace("fencing = (", f"fencing = ( {pdu}")
    if is_clear:
        merged, edited = merge("zcsmgr.conf", text, [old], new)
        assert pdu in merged and "cipher" in merged and edited == []
    else:
        with pytest.raises(ValueError, match="not exactly one entry for fencing.astapor"):
            merge("zcsmgr.conf", text, [old], new)


@pytest.mark.parametrize("parse, text, error", [
    (settings.libconfig, 'a = 1;\n@include "more"', "line 2"),
    (settings.libconfig, "a = ( { b = 1;", "line 1"),
    (settings.sections, "totem {\n token: 1", "totem has no end"), (settings.sections, "a: 1\n}", "line 2")])
def test_what_is_not_understood_is_named(parse, text, error):
    with pytest.raises(ValueError, match=error):
        parse(text)
