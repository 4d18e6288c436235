# SPDX-License-Identifier: GPL-2.0-or-later
"""The administrator's recovery after one of the ways in parting.py, the faults that may hit it, and what must
hold afterwards."""

import collections
import contextlib
import json
import os
import pty
import re
import signal
import subprocess
import tempfile

import pytest

from support.lab.cgroups import read
from support.lab.watched import NAMES
from support.zimbra.parting import ANN, BOB, PATIENCE_S, MailPair, Parting
from support.zimbra.zimbra_clients import PASSWORD, read_folders

TREES = "/opt/zimbra/.zcsmgr-saved"
STAGED = "/var/lib/zcsmgr/saved/zimbra"
# The steps of tests/lab/programs/held_tool, and a knob of the stand-in. Only a staged tree is moved.
SAVING = ("comparing", "copying", "syncing", "discarding")
MOVING = ("moving", "unstaging")
DELIVERING = ("zmmailbox-import", "requeueing")


@pytest.fixture(scope="module")
def pairs():
    """Keeps one pair for all cases of a file, unless a case fails on it."""
    lab = MailPair(f"{MailPair().base}-{os.getpid()}")
    yield lab
    lab.down()


@pytest.fixture
def recovery(pairs, request):
    """A function that leads the pair to a choice."""
    lab = request.node.funcargs["built"] = pairs  # for the report of a failure
    if not lab.is_fit:
        lab.down()
        lab.up()
    lab.is_fit = False
    return lambda way, ending: Recovery(Parting(lab, way, ending))


class Recovery:
    def __init__(self, parting):
        self.parting, self.lab = parting, parting.lab
        self.kept, self.discarded = parting.kept, parting.discarded
        self.command = ["recover-split-brain", "zimbra", "--discard", NAMES[self.discarded - 1]]

    def ask(self, node, *arguments, code=0):
        done = self.lab.zcsmgr(node, *arguments, "--json", check=False, timeout=2 * PATIENCE_S)
        assert done.returncode == code, done.stdout + done.stderr
        return json.loads(done.stdout)

    def finish(self, node, *options):
        answer = self.ask(node, *self.command, "--yes", *options)
        assert "problem" not in answer.get("recovery", {}), answer
        return answer

    def is_undecided(self):
        return "recover-split-brain" in self.lab.zcsmgr(self.kept, "why", check=False).stdout

    def trees(self, node):
        return self.lab.shell(node, f"ls -d {TREES}/* {STAGED}/*", check=False).split()

    # ---- faults ---------------------------------------------------------------------------

    @contextlib.contextmanager
    def held_at(self, step, node):
        """Types the command on a terminal of the node. Yields the keyboard, when the step has begun."""
        lab = self.lab
        lab.set_knob(f"hold-{step}")
        lab.clear_events()
        keyboard, terminal = pty.openpty()
        line = lab.command(node, ["setsid", "--ctty", "--wait", "zcsmgr", *self.command, "--yes"])
        with tempfile.NamedTemporaryFile() as screen:
            # A test that runs in the background ignores SIGINT, and the command would inherit that.
            self.process = subprocess.Popen(line, stdin=terminal, stdout=screen, stderr=screen,
                                            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL))

            def is_held():
                assert self.process.poll() is None, f"the command has ended before {step}"
                return any(lab.events(one, "held", step) for one in lab.nodes)

            try:
                lab.until(f"the command has come to {step}", is_held, PATIENCE_S, 0.1)
                yield keyboard
                lab.set_knob(f"hold-{step}", False)
                self.process.wait(PATIENCE_S)
            finally:
                self.process.kill()
                os.close(keyboard)
                os.close(terminal)
                print(f"---- {step}: exit code {self.process.wait()}\n{read(screen.name)[-700:]}")

    def _strike(self, fault, node, keyboard):
        if fault == "ctrl_c":
            os.write(keyboard, b"\x03")
        elif fault == "lost_ssh":
            sockets = self.lab.shell(3 - node, "ss -Htnp state established sport = :22")
            self.lab.shell(3 - node, "kill -KILL " + " ".join(set(re.findall(r"pid=(\d+)", sockets))))
        else:
            victim = {"kept_loses_power": self.kept, "discarded_loses_power": self.discarded}[fault]
            self.lab.lose_power(victim)

    def interrupt(self, fault, node, steps):
        """Repeats the command, and lets the fault hit it one step later each time. The next step is held
        early, because the peer's part of a command may outlive the node on which it was typed."""
        lab = self.lab
        for step, following in zip(steps, [*steps[1:], None]):
            with self.held_at(step, node) as keyboard:
                if following:
                    lab.set_knob(f"hold-{following}")
                self._strike(fault, node, keyboard)
            for one in lab.nodes:
                if not lab.is_on(one):
                    lab.restore_power(one)
                    lab.wait_back(one, PATIENCE_S)
            if step in SAVING:
                assert self.process.returncode != 0
                lab.until(f"nothing was discarded after {step}", self.is_undecided, 120, 0.5)
            elif fault == "kept_loses_power" and following:  # The next cut must hit the active node too.
                lab.wait_sync(seconds=PATIENCE_S)
                lab.wait_holder(seconds=PATIENCE_S)
                lab.zcsmgr(self.kept, "move", "zimbra", NAMES[self.kept - 1], timeout=PATIENCE_S)

    # ---- what must hold -------------------------------------------------------------------

    def check_preview(self, node):
        """Without a confirmation the command only shows what the discarded replica has."""
        answer, name = self.ask(node, *self.command, code=1), self.parting.name
        assert answer["code"] == "NOT_CONFIRMED", answer
        users = {"both": [BOB], "late": [BOB], "stored": [BOB], "compressed": [ANN], "shared": [ANN, BOB],
                 "private": [self.parting.stranger], "deferred": [ANN, BOB], "held": [BOB], "queued": [BOB]}
        wanted = [*map(name, users), name("shared")]  # Each mailbox has a file of a stored mail.
        losses = answer["losses"]
        if self.parting.ending == "cut" and any(not mail["subject"] for mail in losses["list"]):
            # Zimbra does not sync the end of a compressed blob. It is counted, but has no readable header.
            wanted[wanted.index(name("compressed"))] = ""
            del users["compressed"]
        assert sorted(mail["subject"] for mail in losses["list"]) == sorted(wanted)
        assert (losses["mails"], losses["queued"]) == (len(wanted), len(self.parting.queued))
        recipients = {mail["subject"]: mail["to"] for mail in losses["list"]}
        assert all(user in recipients[name(word)] for word in users for user in users[word])
        assert self.is_undecided() and not self.trees(self.kept)

    def _wait_for_queue(self, node, wanted):
        self.lab.until(f"the queue has only {wanted}", lambda: [
            mail[:2] for mail in self.lab.queue(node)] == wanted, 120, 0.3)

    def _check_mailboxes(self, expected):
        found = self.lab.mailboxes(*self.parting.users)
        assert {"missing": expected - found, "surplus": found - expected} == {"missing": {}, "surplus": {}}

    def _check_stranger(self, node, expected):
        """Her mail has stayed a file. A repetition changes nothing, until the administrator names her."""
        parting, lab = self.parting, self.lab
        repeated = self.ask(3 - node, "recover-mail", "--yes")["recovery"]
        assert (repeated["delivered"], repeated["requeued"]) == (0, 0)
        self._check_mailboxes(expected)
        left, = repeated["left"]
        assert left["subject"] == parting.name("private")
        assert f"--assign {parting.stranger_id}=ADDRESS" in left["reason"]
        assert parting.name("private") in lab.shell(node, f"cat {left['path']}")

        lab.as_zimbra(node, f"zmprov ca {parting.stranger} {PASSWORD}")
        parting.users.append(parting.stranger)
        expected[parting.stranger, parting.name("private")] = 1
        assigned = self.ask(node, "recover-mail", "--yes", "--assign",
                            f"{parting.stranger_id}={parting.stranger}")["recovery"]
        assert (assigned["delivered"], assigned["left"]) == (1, [])
        self._check_mailboxes(expected)

    def check_outcome(self):
        """Each mail is in its owner's mailbox exactly once. Leaves the pair fit for the next case."""
        lab, parting = self.lab, self.parting
        lab.wait_sync(seconds=PATIENCE_S)
        node, held = lab.wait_holder(seconds=PATIENCE_S), parting.name("held")
        lab.postqueue(node, "-f")
        self._wait_for_queue(node, [(held, "hold")])
        expected = parting.expected - collections.Counter([(BOB, held)])
        self._check_mailboxes(expected)
        stored, = (mail for mail in read_folders(lab) if mail.name == parting.name("stored"))
        assert stored.folder.startswith("Recovered 2") and stored.received < parting.ended

        self._check_stranger(node, expected)
        self._wait_for_queue(node, [(held, "hold")])
        lab.shell(node, "postsuper -H ALL")
        lab.postqueue(node, "-f")
        self._wait_for_queue(node, [])
        self._check_mailboxes(expected + collections.Counter([(BOB, held)]))
        self._remove_trees(node)
        lab.is_fit = True

    def _remove_trees(self, node):
        """By the command that recover-mail names."""
        assert self.trees(node) and not self.trees(3 - node)
        shown = self.lab.zcsmgr(node, "recover-mail", timeout=PATIENCE_S).stdout
        self.lab.shell(node, " ".join(shown.split("`")[-2].split()))
        assert not self.lab.shell(node, f"ls -A {TREES}", check=False)
