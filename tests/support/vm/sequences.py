# SPDX-License-Identifier: GPL-2.0-or-later
"""What the tests of sequences share: a flow of mail, an operator who follows `zcsmgr why`, and the final
move and comparison. The fixtures replace those of conftest.py in a file that imports them."""

import contextlib
import re

import pytest

from support.lab.witness import Witness
from support.vm.machines import NAMES
from support.vm.snapshots import RECOVERY_S


class Mail:
    """A steady flow of mail. Every acknowledged mail must be kept, unless it was sent in may_be_lost()."""

    def __init__(self, lab):
        self.lab = lab
        self.kept, self.given_up = [], []
        self.sender = None
        self._begin(self.kept)

    def _begin(self, senders):
        self.stop()
        self.sender = Witness(self.lab, self.lab.MAILS_A_SECOND)
        senders.append(self.sender)

    def stop(self):
        if self.sender:
            self.sender.stop()
        self.sender = None

    def acknowledged(self):
        return self.sender.acknowledged()

    def wait_acknowledged(self, count=5):
        wanted = self.acknowledged() + count
        self.lab.until("more mail is acknowledged", lambda: self.acknowledged() >= wanted, 60)

    @contextlib.contextmanager
    def may_be_lost(self):
        self._begin(self.given_up)
        yield
        self._begin(self.kept)

    def assert_none_is_lost(self):
        self.stop()
        kept = [sender.fetch() for sender in self.kept]
        given_up = [sender.fetch(wait_s=0) for sender in self.given_up]
        for title, counts in (("to be kept", kept), ("given up", given_up)):
            print(f"mails {title}: {sum(count['acknowledged'] for count in counts)} acknowledged, "
                  f"{sum(len(count['lost']) for count in counts)} lost")
        assert all(count["acknowledged"] > 0 and not count["unreadable"] for count in kept)
        assert [count["lost"] for count in kept if count["lost"]] == [], "acknowledged, and lost"


@pytest.fixture
def active(lab):
    return lab.wait_ready()


@pytest.fixture
def mail(lab, active):
    flow = Mail(lab)
    flow.wait_acknowledged()
    yield flow
    flow.stop()


def advice(lab, node, beginning):
    """The first command with that beginning that `zcsmgr why` prints on the node, and the line's code."""
    service = lab.service(node) if lab.is_on(node) else None
    for line in service["why"] if service else ():
        match = re.search(f"`({beginning}[^`]*)`", line["text"])
        if match:
            return match[1], line["code"]
    return None, None


def follow(lab, node, command):
    """Returns whether the command was accepted. --yes stands for the answer to its question."""
    why = lab.zcsmgr(node, "why", check=False).stdout
    result = lab.exec(node, *command.split(), "--yes", check=False, timeout=RECOVERY_S)
    print(f"{NAMES[node - 1]}# zcsmgr why\n{why}{NAMES[node - 1]}# {command}\n{result.stdout}{result.stderr}")
    assert result.returncode == 0 or "Try again in a moment" in result.stderr
    return result.returncode == 0


def recover(lab, newest):
    """Waits until the pair is ready, and discards a replica if `why` asks for that. Where zcsmgr leaves the
    choice open, the operator keeps the replica of the node `newest`. Returns the codes that were followed."""
    followed = []

    def is_recovered():
        command, code = (None, None) if followed else advice(lab, newest, "zcsmgr recover-split-brain")
        if not command:
            return lab.is_ready()
        if code == "WHY_REPLICAS_DISAGREE" or command.endswith("NODE"):
            command = f"{command.rpartition(' ')[0]} {NAMES[2 - newest]}"
        if follow(lab, newest, f"{command} --without-saving"):  # test_recovered_mail.py saves
            followed.append(code)
        return False
    lab.until("the service is ready for a failover", is_recovered, RECOVERY_S, 0.2)
    return followed


def move_and_verify(lab, mail):
    """Returns the new active node."""
    target = 3 - lab.wait_ready()
    mail.wait_acknowledged(2)
    lab.zcsmgr(target, "move", "zimbra", NAMES[target - 1], timeout=400)
    assert lab.wait_ready() == target
    mail.wait_acknowledged(2)
    mail.assert_none_is_lost()
    print(lab.zcsmgr(target, "verify", timeout=900).stdout)
    return target


def assert_full_resync_from(log):
    resyncs = log.resyncs()
    assert all(part == "SyncSource" for part, _ in resyncs), "the replica to be kept was overwritten"
    assert any(share > 0.99 for _, share in resyncs), "the other replica has returned without a full resync"
