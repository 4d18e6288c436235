# SPDX-License-Identifier: GPL-2.0-or-later
"""The comparison of two replicas, on a model of a file system. No system call sets a ctime, so real
directories cannot share a history; the lab compares real replicas."""
import copy
import os
import random
import stat

import pytest

import support  # noqa: F401

from verbs.recovery.comparison import READ_BYTES, Comparison

SECOND, DAY = 10**9, 86400 * 10**9
NOW = 1000 * DAY


class Replica:
    def __init__(self):
        self.time, self.reads = DAY + 1, 0
        self.entries = {"/z": [stat.S_IFDIR, 0, 1, 1, 0]}  # the fields of a Stamp
        self.children, self.data = {"/z": set()}, {}
        self.last_item = {}

    def wait(self, time_ns):
        self.time += time_ns

    def _change(self, directory):
        self.entries[directory][2:4] = self.time, self.time

    def _link(self, path, entry):
        directory, name = os.path.split(path)
        self.mkdir(directory)
        if name not in self.children[directory]:
            self.children[directory].add(name)
            self._change(directory)
        self.entries[path] = entry

    def mkdir(self, path):
        if path not in self.children:
            self._link(path, [stat.S_IFDIR, 0, self.time, self.time, 0])
            self.children[path] = set()

    def write(self, path, data, mtime=None):
        self.wait(1000)
        self._link(path, [stat.S_IFREG, len(data), mtime or self.time, self.time, 4096])
        self.data[path] = data
        return path

    def remove(self, path):
        self.wait(1000)
        del self.entries[path], self.data[path]
        self.children[os.path.dirname(path)].remove(os.path.basename(path))
        self._change(os.path.dirname(path))

    def deliver(self, mailbox, data="mail", mtime=None):
        item = self.last_item[mailbox] = self.last_item.get(mailbox, 0) + 1
        return self.write(f"/z/store/0/{mailbox}/msg/{item >> 6}/{item}-{item}.msg", data, mtime)

    def deliver_to_maildir(self, user, data="mail"):
        for part in ("cur", "new", "tmp"):
            self.mkdir(f"/z/home/{user}/{part}")
        return self.write(f"/z/home/{user}/new/{self.time // SECOND}.M{self.time}", data)

    def answer(self, operation, path):
        self.reads += len(self.children[path]) if operation == "list_stamps" else 1
        if operation == "list_stamps":
            return {name: self.entries[f"{path}/{name}"] for name in self.children[path]}
        return {"list_names": self.children, "stamps": self.entries,
                "digests": self.data}[operation].get(path)

    def split(self):
        """The clocks of the two sides differ, as any two do."""
        kept = copy.deepcopy(self)
        kept.wait(DAY // 2 + 7)
        self.wait(DAY // 2)
        return self, kept


def compare(lost, kept):
    def ask(operation, ours, theirs):
        return [lost.answer(operation, path) for path in ours], [kept.answer(operation,
                                                                             path) for path in theirs]

    comparison = Comparison(ask, NOW, lambda so_far: None)
    comparison.run(["/z"])
    return comparison


def act(replica, chance):
    files, data = sorted(replica.data), f"{chance.getrandbits(32):08x}"
    victim = chance.choice(files) if files else None
    action = chance.choice(["blob"] * 6 + ["maildir", "file", "keeps mtime", "copy", "remove", "read",
                                           "pause"])
    if action == "blob":
        replica.deliver(chance.randint(1, 3), data)
    elif action == "maildir":
        replica.deliver_to_maildir(chance.choice("ab"), data)
    elif action in ("file", "keeps mtime"):
        replica.write(f"/z/db/{chance.randint(1, 3)}/{chance.randint(1, 3)}", data, 5 * (action != "file"))
    elif action == "copy" and victim and victim.endswith(".msg"):  # a hard link
        replica.deliver(chance.randint(1, 3), replica.data[victim], replica.entries[victim][2])
        replica.entries[victim][3] = replica.time
    elif action == "remove" and victim:
        replica.remove(victim)
    elif action == "read" and victim and "/new/" in victim:
        replica.write(victim.replace("/new/", "/cur/") + ":2,S", replica.data[victim],
                      replica.entries[victim][2])
        replica.remove(victim)
    else:
        replica.wait(chance.choice([SECOND, DAY]))


@pytest.mark.parametrize("seed", range(150))
def test_every_different_file_is_found_and_no_new_one_counts_as_deleted(seed):
    chance, replica = random.Random(seed), Replica()
    for _ in range(chance.choice([0, 5, 400])):
        act(replica, chance)
    before, split_ns = dict(replica.data), replica.time
    lost, kept = replica.split()
    for side in (lost, kept):
        for _ in range(chance.choice([0, 3, 100])):
            act(side, chance)
    comparison = compare(lost, kept)
    assert set(comparison.different) == {path for path,
                                         data in lost.data.items() if kept.data.get(path) != data}
    assert comparison.shared_ns <= split_ns
    assert comparison.shared_ns or not any(lost.entries[path] == kept.entries.get(path) for path in lost.data)
    assert all(before.get(path) == lost.data[path] for path in comparison.different
               if comparison.precedes_split(path, 0))


def test_old_mail_is_not_examined():
    reads = []
    for old in (200, 2000):
        replica = Replica()
        for number in range(old):
            replica.deliver(1)
            replica.deliver_to_maildir("a")
            replica.wait(DAY // 100)
        lost, kept = replica.split()
        new = {lost.deliver(1, "ours"), lost.deliver_to_maildir("a")}
        kept.deliver(1, "kept")
        assert set(compare(lost, kept).different) == new
        reads.append(lost.reads - old // 64)  # the directories of blobs
    assert reads[1] <= reads[0]


def test_data_that_was_in_flight_at_the_split_is_found():
    replica = Replica()
    blob, page, large = replica.deliver(1), replica.write("/z/db/1", "new"), replica.write("/z/db/2", "new")
    replica.entries[large][1] = READ_BYTES + 1
    lost, kept = replica.split()
    kept.entries[blob][1], kept.data[page] = 0, "old"
    assert set(compare(lost, kept).different) == {blob, page, large}


def test_a_mail_that_the_kept_side_has_deleted_is_saved_but_known_as_old():
    replica = Replica()
    deleted = replica.deliver(1)
    replica.deliver(2)
    lost, kept = replica.split()
    kept.remove(deleted)
    new = lost.deliver(1)
    comparison = compare(lost, kept)
    assert {path: comparison.precedes_split(path, 0) for path in comparison.different} == {deleted: True,
                                                                                           new: False}
    assert not comparison.precedes_split(deleted, margin_ns=SECOND)


def test_a_shared_file_from_the_future_does_not_make_new_mail_old():
    replica = Replica()
    replica.entries[replica.write("/z/log", "text")][2:4] = NOW + DAY, NOW + DAY
    lost, kept = replica.split()
    new = lost.deliver(1)
    assert not compare(lost, kept).precedes_split(new, 0)


@pytest.mark.parametrize("evidence", ["a name that both sides have used", "a shared mail that looks newer"])
def test_a_clock_that_was_set_back_does_not_make_new_mail_old(evidence):
    replica = Replica()
    replica.wait(DAY)
    replica.deliver(1 if evidence == "a shared mail that looks newer" else 3)
    lost, kept = replica.split()
    lost.wait(-DAY)
    kept.deliver(1 if evidence == "a name that both sides have used" else 3, "kept")
    new = [lost.deliver(1, "ours"), lost.deliver(2)]
    comparison = compare(lost, kept)
    assert not any(comparison.precedes_split(path, 0) for path in new)


def test_only_mailbox_ids_from_before_the_split_are_shared():
    replica = Replica()
    replica.deliver(1)
    replica.mkdir("/z/index/0/2/index")
    lost, kept = replica.split()
    for side in (lost, kept):
        side.deliver(2)
        side.deliver(3)
    assert compare(lost, kept).shared_mailboxes == {"/z/store": 1, "/z/index": 2}
