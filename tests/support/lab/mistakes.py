# SPDX-License-Identifier: GPL-2.0-or-later
"""Generates the mistakes that people make in a configuration file, and judges what `--apply` does with them.

Each line that is not a comment is deleted, gets a misspelled key, gets a trailing comment, and gets wrong
values. A commented-out setting is enabled with a wrong value."""

import collections
import json
import re

from support.lab import applying

Mistake = collections.namedtuple("Mistake", "name text")
# A key and its value, in the syntax of zcsmgr.conf, corosync.conf and DRBD's files.
SETTING = re.compile(r'([A-Za-z][\w-]*)(?: = (?:\[ )?|: | (?!=))("[^"]*"|/[^;#]*|[\w.:/-]+)')
DEFAULT = re.compile(r'^(\s*)# ((?:\w+ = (?:[\w.]+|"\w+"); ?)+)')
CONFUSED = {"true": "false", "false": "true", "yes": "no", "no": "yes", "off": "required", "sync": "off",
            "ext4": "xfs", "eth0": "eth1", "aes256": "none", "knet": "udpu", "ffsplit": "lms", "C": "A",
            "sha256": "sha265", "smtp": "imap", "parallel": "zmcontrol", "astapor": "braavos",
            "disconnect": "discard-least-changes", "resource-and-stonith": "resource-only"}


def wrong_values(value):
    if value.startswith('"'):
        return [f'"{one}"' for one in wrong_values(value.strip('"'))]
    address = re.fullmatch(r"(\d+\.\d+\.)(\d+)(\.\d+.*)", value)
    number = re.fullmatch(r"(\d+)([kM]?)", value)
    if address:
        return [f"{address[1]}{int(address[2]) + 1}{address[3]}"]
    if number:  # a zero too many, or too few
        return [f"{int(number[1]) * 10}{number[2]}", f"{int(number[1]) // 10}{number[2]}"]
    return [CONFUSED.get(value, value[:-1])]


def _with_wrong_values(line, code):
    for setting in SETTING.finditer(code):
        for index, value in enumerate(wrong_values(setting[2])):
            yield f"{setting[1]}-wrong{index or ''}", line[:setting.start(2)] + value + line[setting.end(2):]


def _variants(line):
    code, default = line.partition("#")[0].rstrip(), DEFAULT.match(line)
    if default:
        yield from _with_wrong_values(default[1] + default[2], default[1] + default[2])
    if not code:
        return
    yield "deleted", ""
    yield "comment", f"{code} # changed today"
    key = re.match(r"\s*[A-Za-z][\w-]+", code)
    if key:
        yield "misspelled", line[:key.end() - 2] + line[key.end() - 1:]
    yield from _with_wrong_values(line, code)


def generate(text):
    lines = text.split("\n")
    for index, line in enumerate(lines):
        for name, changed in _variants(line):
            if changed != line:
                yield Mistake(f"{index + 1}-{name}", "\n".join([*lines[:index], changed, *lines[index + 1:]]))


def meaning(path, text):
    """The same for texts that differ only in what their reader skips. Corosync has no trailing comments."""
    return re.sub(r"(?m)^\s*#.*" if path == applying.COROSYNC else "#.*", "", text).split()


def judgements(lab):
    """The problems that `zcsmgr check` finds, and what it says that the pair survives. How long a fence
    device takes to answer depends on the host's load."""
    return {f"{one['object']}: {one['text']}"
            for one in json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
            if (one["finding"] != "ok" or one["object"] in ("mode", "power loss", "stalls"))
            and "reports power on, but took" not in one["text"]}


def survives_a_reboot_and_a_failover(lab):
    service = lab.status(1)["services"][0]["name"]  # which may be the mistake
    active = lab.wait_holder(service)
    lab.crash(active)
    lab.wait_active(3 - active, service, seconds=240)
    lab.switch_on(active)
    lab.wait_back(active, 240)
    lab.wait_sync(service)


class Judge:
    """Plays the mistakes of one file on a pair. command() runs `--apply --yes --json` on node 1. An accepted
    mistake stays in force until the next mistake replaces it, unless it has changed what `check` says."""

    def __init__(self, lab, path, command, wait_healthy):
        self._lab, self._path, self._command, self._wait_healthy = lab, path, command, wait_healthy
        self._original, self._known = applying.text(lab, 1, path), judgements(lab)
        self.outcomes = collections.Counter()

    def _texts(self):
        return [applying.text(self._lab, node, self._path) for node in self._lab.nodes]

    def restore(self):
        if self._texts() != [self._original] * 2:
            self._lab.put(1, self._path, self._original)
            result = self._command()
            assert result.returncode == 0, result.stdout + result.stderr

    def _check_accepted(self, mistake, notes, survives):
        lab = self._lab
        assert self._texts() == [mistake.text] * 2
        if meaning(self._path, mistake.text) == meaning(self._path, self._original):
            assert notes == []
            return
        survives(lab)
        self._wait_healthy(lab)
        found = judgements(lab)
        for judgement in found - self._known:
            assert any(judgement in note for note in notes), f"the plan did not say: {judgement}"
        if notes or found != self._known:
            self.restore()

    def play(self, mistake, survives=survives_a_reboot_and_a_failover):
        lab, before = self._lab, self._texts()[1]
        lab.mark()
        lab.put(1, self._path, mistake.text)
        result = self._command()
        assert result.stdout, result.stderr
        answer = json.loads(result.stdout)
        print(answer["text"], answer.get("obstacles"), answer.get("notes"))
        if result.returncode == 0:
            outcome = "named in the plan" if answer["notes"] else "harmless"
            self._check_accepted(mistake, answer["notes"], survives)
        elif result.returncode == 1:
            outcome = "refused"
            lab.put(1, self._path, before)
            assert self._texts() == [before] * 2
            assert not any(lab.news(node, code) for node in lab.nodes
                           for code in ("CONFIG_SWITCHED", "STOPPING"))
        else:
            outcome = "undone"
            assert answer["code"] == "CHANGE_UNDONE", answer["text"]
            assert self._texts() == [before] * 2
            assert applying.text(lab, 1, f"{self._path}.rejected") == mistake.text
            assert sum(len(lab.news(node, "ACTIVE")) for node in lab.nodes) <= 2  # one start, in both logs
        self._wait_healthy(lab)
        self.outcomes[outcome] += 1
        print(f"{mistake.name}: {outcome}")

    def report(self, request):
        with request.config.pluginmanager.get_plugin("capturemanager").global_and_fixture_disabled():
            print(f"\n{self._path}: {dict(self.outcomes)}")
