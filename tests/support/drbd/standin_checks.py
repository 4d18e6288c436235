# SPDX-License-Identifier: GPL-2.0-or-later
"""The stand-in's events and handler, and the checks that hold for DRBD 8.4 and 9 alike."""

import re
import subprocess

import pytest

from support.waiting import until


def text(block):
    return block.rstrip(b".").decode(errors="replace").strip()


def written(node, number):
    return text(node.block(number))


FENCING = "\t%s { fencing resource-and-stonith; }\n\thandlers { fence-peer %s/handler; }\n"


class Handler:
    """What became of the peer, as the test has it; and who asked."""

    def __init__(self, pair):
        self.dir = pair.dir
        script = self.dir / "handler"
        script.write_text("#!/bin/sh\n"
                          f"echo $DRBD_RESOURCE $DRBD_PEER $DRBD_MINOR >>{self.dir}/asked-$(hostname)\n"
                          f"while [ -e {self.dir}/silent ]; do sleep 0.05; done\n"
                          f"exit $(cat {self.dir}/answer)\n")
        script.chmod(0o755)
        self.answers(1)
        section = "net" if pair.version.startswith("9") else "disk"
        pair.configure(extra=FENCING % (section, self.dir))
        for node in pair.nodes:
            node.adm("down")
            node.adm("up")
        pair.a.wait_state("Connected", "Secondary/Secondary", "UpToDate/UpToDate")

    def answers(self, code):
        (self.dir / "answer").write_text(str(code))

    def is_silent(self, silent):
        if silent:
            (self.dir / "silent").touch()
        else:
            (self.dir / "silent").unlink()

    def asked(self, node):
        file = self.dir / f"asked-{node.name}"
        return file.read_text().splitlines() if file.exists() else []


@pytest.fixture
def handler(pair):
    return Handler(pair)


def is_frozen(node):
    return "suspended:fencing" in node.adm("status").out


def an_outdated_copy_is_promoted_by_force_and_parted(pair, handler):
    handler.answers(4)
    pair.a.adm("primary")
    pair.cut()
    pair.a.write(1, "lost")
    until("the cut is seen", lambda: pair.b.state()[2] == "UpToDate/DUnknown", 10)
    pair.b.run("drbdsetup", "outdate", "0", check=True)
    before = pair.b.generations()
    assert pair.b.adm("primary", check=False).code == 17
    pair.b.adm("primary", "--force")
    assert pair.b.state()[1:] == ("Primary/Unknown", "UpToDate/Outdated")
    assert handler.asked(pair.b) == []  # an Outdated copy has no say in what becomes of the other
    assert not is_frozen(pair.b)
    assert pair.b.generations()[0] != before[0]
    pair.b.write(1, "kept")
    pair.heal()
    for node in pair.nodes:
        node.wait_state("StandAlone")
    pair.a.adm("secondary")
    pair.a.adm("connect", "--discard-my-data")
    pair.b.adm("connect")
    pair.a.wait_state("Connected", dstate="UpToDate/UpToDate")
    assert written(pair.a, 1) == "kept"


def force_lets_a_copy_go_alone_whatever_the_handler_says(pair, handler):
    pair.cut()
    until("the cut is seen", lambda: pair.b.state()[2] == "UpToDate/DUnknown", 10)
    assert pair.b.adm("primary", check=False).code == 11
    pair.b.adm("primary", "--force")
    assert pair.b.state()[2] == "UpToDate/Outdated"


def force_makes_no_second_primary(pair):
    pair.a.adm("primary")
    assert pair.b.adm("primary", "--force", check=False).code == 11


class Events:
    def __init__(self, node, *arguments):
        self.process = node.start("drbdsetup", "events2", *arguments, stdout=subprocess.PIPE)
        self.lines = []

    def read_until(self, pattern):
        while not re.search(pattern, self.lines[-1] if self.lines else ""):
            line = self.process.stdout.readline()
            assert line, f"events2 ended before '{pattern}': {self.lines}"
            self.lines.append(line.rstrip("\n"))
        taken, self.lines = self.lines, []
        return taken
