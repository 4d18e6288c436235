# SPDX-License-Identifier: GPL-2.0-or-later
"""The state of DRBD as `setup`, `grow`, `replace-node` and `verify` get it, without a daemon."""
import os

import pytest

from support.cli.command import ZCSMGR

from base.host import Host
from base.outcome import Failure, Refusal
from node import drbd, replica

DOWN = drbd.State("", "", "", "", "", 0, 0)
SIZE_KIB = 17179344860  # 16 TiB, which does not fit into 32 bits
STATISTICS = "read:2088 written:0 al-writes:0 bm-writes:0 upper-pending:0 lower-pending:0 al-suspended:no"
END = "exists -\n"
HERE_8 = f"""\
exists resource name:r0 role:Primary suspended:no write-ordering:flush
exists device name:r0 volume:0 minor:1 disk:UpToDate size:{SIZE_KIB} {STATISTICS} blocked:no
"""
HERE_9 = f"""\
exists resource name:r0 role:Primary suspended:no force-io-failures:no write-ordering:flush may_promote:no
exists device name:r0 volume:0 minor:1 backing_dev:/dev/vg0/r0 disk:UpToDate client:no quorum:yes \
size:{SIZE_KIB} {STATISTICS} blocked:no
"""


def peer(words, connection="Connected", replication="Established", disk="UpToDate", more="", marked=0):
    return f"""\
exists connection name:r0 {words} connection:{connection} role:Secondary congested:no
exists peer-device name:r0 {words} volume:0 replication:{replication} peer-disk:{disk} {more} \
resync-suspended:no received:0 sent:0 out-of-sync:{marked} pending:0 unacked:0
"""


def peer_9(number, name, *states, client="no", marked=0):
    words = f"peer-node-id:{number} conn-name:{name}"
    return peer(words, *states, more=f"peer-client:{client}", marked=marked) + (
        f"exists path name:r0 {words} local:ipv4:10.0.0.1:7788 peer:ipv4:10.0.0.2:7788 established:yes\n")


LOST = ("Connecting", "Off", "DUnknown")
RESYNC = ("Connected", "SyncSource", "Inconsistent")
TIE_BREAKER = peer_9(0, "tie", "Connected", "Established", "Diskless", client="yes")


def script(path, text):
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


@pytest.fixture
def state(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")

    def ask(dump, volume=0, other=None, end="exit 0"):
        """other: the service's other node; None: there is no zcsmgr.conf yet."""
        here, config = Host(str(ZCSMGR)), tmp_path / "zcsmgr.conf"
        (tmp_path / "dump").write_text(dump)
        script(tmp_path / "drbdsetup",
               f'[ "$*" != "events2 --now --statistics r0" ] || cat {tmp_path}/dump; {end}')
        if other:
            config.write_text(f'services = ( {{ name = "mail"; nodes = [ "{other}", "{here.name}" ];\n'
                              'stack = ( { type = "drbd"; resource = "r0"; } ); } );')
        return drbd.state(here, "r0", volume, str(config))
    return ask


@pytest.mark.parametrize("states", [("Connected", "Established", "UpToDate"), LOST, RESYNC,
                                    ("StandAlone", "Off", "Outdated"), ("Connected", "VerifyS", "UpToDate")])
@pytest.mark.parametrize("other", [None, "braavos"])
def test_the_only_peer_with_a_disk_counts(state, states, other):
    expected = drbd.State("Primary", "UpToDate", *states, SIZE_KIB << 10, SIZE_KIB << 10)
    for dump in (HERE_8 + peer("peer-node-id:0 conn-name:peer", *states, marked=SIZE_KIB),
                 HERE_8 + peer("conn-name:peer", *states, marked=SIZE_KIB),
                 HERE_9 + peer_9(1, "braavos", *states, marked=SIZE_KIB),
                 HERE_9 + TIE_BREAKER + peer_9(1, "link", *states, marked=SIZE_KIB)):
        assert state(dump + END, other=other) == expected


def test_a_third_replica_that_is_listed_first_does_not_count(state):
    found = state(HERE_9 + peer_9(0, "backup") + peer_9(2, "braavos.got.com", *LOST) + END, other="braavos")
    assert (found.connection, found.is_synced) == ("Connecting", False)


@pytest.mark.parametrize("other", [None, "pentos"])
def test_one_of_two_replicas_is_not_guessed(state, other):
    with pytest.raises(Refusal, match="Remove the third replica"):
        state(HERE_9 + peer_9(0, "backup") + peer_9(2, "braavos") + END, other=other)


def test_each_volume_has_its_own_state(state):
    second = HERE_9.replace("UpToDate", "Diskless") + peer_9(1, "braavos", *RESYNC)
    dump = HERE_9 + peer_9(1, "braavos") + second.replace("volume:0", "volume:1") + END
    assert state(dump).is_synced and not state(dump, 1).is_attached
    assert (state(dump, 1).peer_disk, state(dump, 2).disk) == ("Inconsistent", "")


def test_a_resource_without_its_peer_is_not_connected(state):
    for dump in HERE_8, HERE_9 + TIE_BREAKER:
        assert state(dump + END) == drbd.State("Primary", "UpToDate", "", "", "", SIZE_KIB << 10, 0)


def test_a_resource_that_is_not_listed_is_down(state):
    assert state(END) == DOWN
    assert state(HERE_8.replace("name:r0", "name:r01") + END) == DOWN
    assert state("", end="echo 'Could not connect to drbd generic netlink family' >&2; exit 20") == DOWN


@pytest.mark.parametrize("dump, end", [(HERE_8 + peer("conn-name:peer"), "exit 0"), ("", "kill -KILL $$")])
def test_a_broken_answer_is_no_state(state, dump, end):
    with pytest.raises(Failure, match="cannot read the state of r0"):
        state(dump, end=end)


def test_a_node_with_a_released_zcsmgr_is_refused(tmp_path):
    script(tmp_path / "zcsmgr", 'echo "zcsmgr: unknown verb $1" >&2; exit 3')
    with pytest.raises(Refusal, match="another version of zcsmgr. Install the same version on both nodes"):
        drbd.state(Host(str(tmp_path / "zcsmgr")), "r0")


def test_an_attach_by_the_daemon_at_the_same_moment_is_no_failure(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    script(tmp_path / "drbdadm", f"[ -e {tmp_path}/attached ] && exit; touch {tmp_path}/attached\n"
           "echo '0: Failure: (124) Device is attached to a disk (use detach first)' >&2; exit 1")
    replica.adjust(Host(str(ZCSMGR)), "r0")
    script(tmp_path / "drbdadm", "echo 'No valid meta data found' >&2; exit 1")
    with pytest.raises(Failure, match="No valid meta data found"):
        replica.adjust(Host(str(ZCSMGR)), "r0")
