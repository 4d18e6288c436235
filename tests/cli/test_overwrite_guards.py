# SPDX-License-Identifier: GPL-2.0-or-later
"""`replace-node` and `setup --undo` beside a replica that may have the only copy of some writes."""
import pathlib
import shutil
import struct
import subprocess
from typing import Any, List
from unittest import mock

import pytest

from support.setup.example_pairs import Machine, example_pair

from base.host import Host
from base.outcome import Refusal
from base.review import Review
from node import cluster, daemon, disks, drbd
from verbs.replace_node.job import Job
from verbs.replace_node.replicas import Replicas
from verbs.setup import undo
from verbs.setup.spec import Pair

SIZE = 16 << 20
BEFORE_THE_LOSS, UNKNOWN_TO_THE_SURVIVOR = 0x1122334455667788, 0x99AABBCCDDEEFF00
SURVIVOR = "5555555555555555:1122334455667789:1121334455667789:0000000000000004:1:1:1:0:0:1:0"
RECOVER = "`zcsmgr recover-split-brain`"


def state(disk: str, connection: str = "StandAlone") -> drbd.State:
    return drbd.State("Secondary", disk, connection, "Off", "DUnknown", SIZE // 2, 0)


def add_metadata(disk: pathlib.Path, generation: int) -> None:
    with open(disk, "r+b") as file:
        file.seek(SIZE - 4096)
        file.write(struct.pack(">8xQ40xII", generation, 1, 0x8374026b))


class Nodes:
    """astapor survives. The disks are files, and braavos has a replica of astapor's file system."""

    def __init__(self, folder: pathlib.Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.here, self.new = Host("zcsmgr"), Host("zcsmgr")
        self.here.uname, self.new.uname = "astapor", "braavos"
        self.disk, self.disk_state = folder / "braavos", "Diskless"
        self._drbdadm = folder / "drbdadm"
        self.answer_generations(f"echo {SURVIVOR}")
        with open(folder / "astapor", "wb") as file:
            file.truncate(SIZE)
        subprocess.run(["mkfs.ext4", "-q", folder / "astapor", "8M"], check=True)
        shutil.copy(folder / "astapor", self.disk)
        monkeypatch.setenv("PATH", str(folder), prepend=":")
        monkeypatch.setattr(drbd, "section", lambda host, resource, node: drbd.Section(
            node, "", 0, [drbd.Volume(resource, 0, 0, str(folder / node), "")]))
        monkeypatch.setattr(drbd, "state",
                            lambda host, *_: state("UpToDate" if host is self.here else self.disk_state))
        monkeypatch.setattr(cluster, "drbd_resources", lambda services: ["optzimbra"])
        monkeypatch.setattr(disks, "number", lambda *_: "7:0")
        monkeypatch.setattr(disks, "size", lambda *_: SIZE)
        monkeypatch.setattr(disks, "_uses", lambda *_: [])

    def answer_generations(self, script: str) -> None:
        self._drbdadm.write_text(f'#!/bin/sh\n[ "$*" = "get-gi optzimbra/0" ] && {script}\n')
        self._drbdadm.chmod(0o755)

    def obstacle(self, disk_only: bool) -> str:
        review = Review(mock.Mock())
        Replicas(Job(mock.Mock(disk_only=disk_only, disk=None), "braavos", self.here, self.new, {},
                     [{"name": "zimbra"}], review, mock.Mock(**{"record.has.return_value": False}))).check()
        found, = review.obstacles
        return str(found["text"])


@pytest.fixture
def nodes(tmp_path: pathlib.Path, monkeypatch: pytest.MonkeyPatch) -> Nodes:
    return Nodes(tmp_path, monkeypatch)


@pytest.mark.parametrize("disk_only", [False, True])
def test_a_replica_with_writes_of_its_own_gets_no_advice_to_erase_it(nodes: Nodes, disk_only: bool) -> None:
    add_metadata(nodes.disk, UNKNOWN_TO_THE_SURVIVOR)
    text = nodes.obstacle(disk_only)
    assert "wipefs" not in text and "--disk" in text and (RECOVER in text) == disk_only


def test_a_replica_that_cannot_be_compared_gets_no_advice_to_erase_it(nodes: Nodes) -> None:
    assert "wipefs" not in nodes.obstacle(False)  # It has no metadata.
    add_metadata(nodes.disk, BEFORE_THE_LOSS)
    nodes.answer_generations("false")
    assert "wipefs" not in nodes.obstacle(False)


def test_a_replica_that_is_only_older_may_be_erased(nodes: Nodes) -> None:
    add_metadata(nodes.disk, BEFORE_THE_LOSS)
    assert "`wipefs --all" in nodes.obstacle(True)


def test_a_disk_from_another_pair_is_left_to_its_owner(nodes: Nodes) -> None:
    subprocess.run(["mkfs.ext4", "-qF", nodes.disk, "8M"], check=True)
    add_metadata(nodes.disk, UNKNOWN_TO_THE_SURVIVOR)
    assert "If you are certain" in nodes.obstacle(True)


def test_disk_only_does_not_connect_the_replicas_of_a_split_brain(nodes: Nodes) -> None:
    nodes.disk_state = "UpToDate"
    assert RECOVER in nodes.obstacle(True)


def continue_undo(monkeypatch: pytest.MonkeyPatch, peer_unit: str, connection: str) -> List[str]:
    """Returns the plan of an undo that was interrupted."""
    here, peer = Machine("astapor"), Machine("braavos", answers={"systemctl show": peer_unit})
    marks = (undo.BEGUN, daemon.start_mark(here), daemon.start_mark(peer))
    changes = mock.Mock(record=mock.Mock(undo=[], has=marks.__contains__))
    plan: Any = mock.Mock()
    monkeypatch.setattr(undo, "Plan", plan)
    now = state("UpToDate", connection)._replace(peer_disk="UpToDate")
    monkeypatch.setattr(drbd, "state", lambda *_: now)
    monkeypatch.setattr(drbd, "section", mock.Mock())
    monkeypatch.setattr(cluster, "status", lambda host: {"services": []})
    undo.run(Pair(example_pair(), here, peer, Review(mock.Mock()), changes, {}), mock.Mock(dry_run=True))
    return [action.text for step in plan.call_args.args[1] for action in step.actions]


def test_an_interrupted_undo_looks_at_the_replicas_again_if_the_peer_can_still_serve(
        monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(Refusal, match="may be out of date"):
        continue_undo(monkeypatch, "ActiveState=active", "StandAlone")
    assert continue_undo(monkeypatch, "ActiveState=active", "Connected") == ["zcsmgr stop zimbra"]
    assert continue_undo(monkeypatch, "ActiveState=inactive", "StandAlone") == []
