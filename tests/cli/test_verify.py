# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr verify` with scripted DRBD tools and a mock daemon, in namespaces. tests/vm has the real DRBD."""
import json
import os
import pathlib
import signal
import sys
import tarfile

import pytest

from support.cli import command, situations
from support.cli.command import DEADLINE_S, FakeServer, run
from support.cli.machine import require
from support.waiting import until

SERVICE = """{{ name = "{}"; nodes = [ "astapor", "braavos" ];
  stack = ( {{ type = "drbd"; resource = {}; }} ); }}"""
ENTER = """exec unshare --mount --uts --net sh -ec 'cd {folder}; hostname astapor
mount --bind /dev/null dev/null; mount --bind /dev/urandom dev/urandom
mount --rbind dev /dev; mount --bind lib /var/lib
mount -t tmpfs none /run; mount --bind empty /proc/sys/vm; mount --bind empty /sys
PATH={folder}/tools:$PATH exec {zcsmgr} --socket {folder}/socket "$@"' sh "$@"
"""
SSH = """while [ $# -gt 1 ]; do shift; done
exec unshare --mount --uts sh -ec 'hostname braavos; mount --bind {folder}/peer /var/lib
exec sh -c "$0"' "$1"
"""
NODELIST = """n=0; for name in astapor braavos; do n=$((n + 1))
printf "nodelist.node.$n.%s (str) = %s\\n" nodeid $n name $name ring0_addr 192.0.2.$n; done"""
REPAIR = ("--repair", "--from", "astapor", "--yes")
FLIPPED = {"differ": [(1000, 1)]}
OBJECT = "differing replicas of zimbra/drbd"
BOTH_VERSIONS = pytest.mark.parametrize("version", ["8.4.11", "9.2.14"])


def script(path, text):
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def volume(*runs, resource="r0", number=0, minor=0, marks=None):
    return {"resource": resource, "number": number, "minor": minor, "replication": "Established",
            "position": 5000, "marks": marks or {}, "runs": runs or [{}]}


class Node(FakeServer):
    def __init__(self, folder):
        self.folder, self.config = folder, folder / "zcsmgr.conf"
        self.status, self.findings = situations.healthy(), []
        self.status["config"]["path"] = str(self.config)
        for name in "dev", "lib", "peer", "empty", "tools":
            (folder / name).mkdir()
        for name in "dev/null", "dev/urandom", "dev/kmsg", "zcsmgr.conf", "lib/disk", "peer/disk":
            (folder / name).touch(0o600)
        for name, text in ("ssh", SSH.format(folder=folder)), ("corosync-cmapctl", NODELIST):
            script(folder / "tools" / name, text)
        tools = pathlib.Path(__file__).with_name("verifying_drbd.py")
        for name in "drbdadm", "drbdsetup", "modinfo":
            script(folder / "tools" / name, f'exec {sys.executable} -IS {tools} {folder} {name} "$@"')
        (folder / "tools" / "python3").symlink_to(command.PYTHON)
        script(folder / "zcsmgr", ENTER.format(folder=folder, zcsmgr=command.ZCSMGR))
        self.configure(zimbra=["r0"])
        self.has(volume())
        super().__init__(folder / "socket")

    def converse(self, connection, lines):
        for line in lines:
            self.requests.append(json.loads(line)["verb"])
            answer = {"result": "done", "code": "DONE", "status": self.status, "findings": self.findings}
            connection.sendall(json.dumps(answer).encode() + b"\n")

    def configure(self, **services):
        entries = ", ".join(SERVICE.format(name, json.dumps(names)) for name, names in services.items())
        self.config.write_text(f"services = ( {entries} );\n")

    def has(self, *volumes, **more):
        (self.folder / "drbd.json").write_text(json.dumps({
            "version": "8.4.11", "verify-alg": True, "connection": "Connected", "adjust": "", "resyncs": True,
            "volumes": volumes, "calls": []} | more))

    def drbd(self, key):
        return json.loads((self.folder / "drbd.json").read_text())[key]

    def has_verified_difference(self, **more):
        self.has(volume(FLIPPED))
        verify(1)
        self.has(volume(FLIPPED, marks={1000: 1}), **more)

    def write_on_standby(self, block, data):
        with open(self.folder / "peer/disk", "r+b") as disk:
            os.pwrite(disk.fileno(), data, block * 4096)

    def wait_for(self, key, value):
        until(f"{key} is {value}", lambda: self.drbd(key) == value, DEADLINE_S)


@pytest.fixture
def node(tmp_path, monkeypatch):
    require("namespaces")
    made = Node(tmp_path)
    monkeypatch.setattr(command, "ZCSMGR", tmp_path / "zcsmgr")
    yield made
    made.close()


def verify(exit_code, *arguments):
    result = run("verify", "--json", *arguments)
    assert result.returncode == exit_code, result.stdout + result.stderr
    return json.loads(result.stdout)


def shown():
    return json.loads(run("status", "--json").stdout)["services"][0].get("verification")


def test_age_and_result_appear_with_the_first_verification(node):
    assert shown() is None and run("status").returncode == 0
    assert "\nzcsmgr_verify" not in run("metrics").stdout
    assert verify(0)["text"] == "zimbra: the replicas are equal."
    status = run("status")
    assert status.returncode == 0 and " ago: replicas equal\n" in status.stdout
    assert f'zcsmgr_verify_timestamp_seconds{{service="zimbra"}} {shown()["time"]}\n' in run("metrics").stdout


@BOTH_VERSIONS
def test_a_difference_is_a_warning_until_it_is_repaired(node, version):
    node.configure(zimbra=["r0", "r1"])
    node.has(volume(), volume(resource="r1", minor=1), volume(FLIPPED, resource="r1", number=1, minor=10),
             version=version)
    assert [one["ranges"] for one in verify(1)["volumes"]] == [[], [], [{"offset": 4096000, "bytes": 4096}]]
    assert "compare" in node.requests
    assert f"ERROR    {OBJECT}" in run("check", "--config", node.config).stdout
    assert "zimbra: DEGRADED" in run("status").stdout
    assert 'zcsmgr_verify_differing_bytes{service="zimbra"} 4096' in run("metrics").stdout
    assert "resynced 4 KiB from astapor to braavos" in verify(0, *REPAIR)["text"]
    assert [call for call in node.drbd("calls") if " verify " not in call] == (
        ["drbdadm disconnect r1", "drbdadm connect r1"] if version < "9" else
        ["drbdadm invalidate-remote --reset-bitmap=no r1:braavos/1"])
    assert shown()["result"] == "resynced" and run("status").returncode == 0
    assert "nothing to repair" in verify(0, *REPAIR)["text"]


def test_a_third_replica_that_is_listed_first_does_not_hide_the_standby(node):
    node.has(volume(FLIPPED), version="9.2.14", third_replicas=["backup"])
    assert verify(1)["code"] == "REPLICAS_DIFFER"
    assert "resynced 4 KiB from astapor to braavos" in verify(0, *REPAIR)["text"]
    node.has(volume(), version="9.2.14", third_replicas=["backup"], connection="Connecting")
    assert "both replicas must be connected" in verify(1)["text"]


@pytest.mark.parametrize("runs", [[FLIPPED, {}], [FLIPPED, FLIPPED, {}]])
def test_a_block_that_becomes_equal_does_not_count_though_it_stays_marked(node, runs):
    node.has(volume(*runs))
    verify(0)
    assert node.drbd("calls")[-1] == "drbdsetup verify 0 --start=8000s --stop=8008s"
    assert node.drbd("volumes")[0]["marks"]


def test_a_warning_ends_with_a_resync_or_an_equal_result_but_not_with_an_aborted_run(node):
    node.has(volume(FLIPPED), volume({"aborted": True}, number=1, minor=1))
    verify(2)
    node.has(volume({"aborted": True}))
    verify(2)
    assert shown()["result"] == "different"
    assert OBJECT not in run("check", "--config", node.config).stdout  # the marks are gone
    node.has(volume(marks={1000: 1}))
    verify(0)
    assert run("status").returncode == 0


def test_a_comparison_that_the_daemons_discard_is_repeated(node):
    node.status["attention"] = [{"level": "warning", "object": OBJECT, "text": "a problem on astapor"}]
    assert "have not updated their status" in run("verify").stdout
    assert node.requests.count("compare") == 3


def test_the_earlier_warning_of_the_peer_is_explained(node):
    node.status["attention"] = [{"level": "warning", "object": OBJECT, "text": "a problem on braavos"}]
    node.findings = [{"finding": "error", "object": OBJECT, "node": "braavos", "text": ""}]
    assert "braavos still warns" in run("verify").stdout


@pytest.mark.parametrize("runs", [
    [{"aborted": True}], [{"reached": 500}], [FLIPPED, {"aborted": True}], [{"unlogged": [(7, 1)]}],
    [FLIPPED, {"skip": [(1000, 1)]}], [{"differ": [(0, 100000)]}, {}]])
def test_in_doubt_the_result_is_not_equal(node, runs):
    node.has(volume(*runs))
    assert verify(2)["code"] == "VERIFY_INCOMPLETE"
    assert shown()["result"] == "unknown"
    assert "no result; the run that began" in run("status").stdout


def test_skipped_blocks_are_tried_again_and_else_reported(node):
    node.has(volume({"skip": [(1000, 2)]}, {"skip": [(1001, 1)]}), version="9.2.14")
    assert "apart from 4 KiB" in verify(0)["text"]
    node.has(volume({"skip": [(1000, 2)]}, FLIPPED), version="9.2.14")
    verify(1)


def test_of_a_disk_that_differs_everywhere_only_a_part_is_compared_again(node):
    node.has(volume({"differ": [(first, 1023) for first in range(0, 1 << 24, 1024)]}))
    found, = verify(1)["volumes"]
    assert found["differing_bytes"] == 256 << 20 and found["unconfirmed_bytes"] > 63 << 30
    assert len(found["ranges"]) == 20 and len(node.drbd("calls")) == 3


def test_an_interruption_or_a_timeout_stops_drbd(node, terminal):
    node.has(volume({"hangs": True}), version="9.2.14")
    screen = terminal("verify")
    screen.expect("r0/0: 41.3 %")
    assert verify(1)["code"] == "REFUSED_BUSY"
    screen.process.terminate()
    assert screen.end() == 2
    verify(5, "--timeout", "0.1")
    assert node.drbd("volumes")[0]["replication"] == "Established"
    assert shown()["result"] == "unknown"


def test_the_timer_works_only_on_the_active_node(node):
    node.status["services"][0]["holder"] = "braavos"
    verify(0, "--if-active")
    assert node.drbd("calls") == [] and shown() is None
    node.status["services"][0]["holder"] = "astapor"
    assert verify(0, "--if-active")["volumes"]


def test_a_service_that_fails_does_not_hold_up_the_next(node):
    node.configure(wiki=["r1"], zimbra=["r0"])
    node.has(volume(), volume({"aborted": True}, resource="r1", minor=1))
    verify(2)
    assert shown()["result"] == "equal"
    assert "name the service" in verify(3, *REPAIR)["text"]


@pytest.mark.parametrize("drbd, arguments, exit_code, text", [
    ({"verify-alg": False}, [], 1, "add `verify-alg sha256;`"),
    ({"connection": "Connecting"}, [], 1, "must be connected"),
    ({"volumes": [volume() | {"replication": "VerifyT"}]}, [], 1, "already being verified"),
    ({}, ["wiki"], 1, "there is no service wiki"),
    ({}, ["--repair"], 3, "--from NODE"),
    ({}, ["--from", "astapor"], 3, "--repair"),
    ({}, ["--without-saving"], 3, "--repair"),
    ({}, ["--repair", "--from", "lys"], 1, "there is no node lys"),
    ({}, ["--repair", "--from", "braavos", "--yes"], 1, "`zcsmgr move zimbra braavos`"),
    ({}, REPAIR[:-1], 1, "add --yes"),
    ({"adjust": "drbdsetup-84 net-options ipv4:192.0.2.1:7788"}, REPAIR, 1, "`drbdadm adjust r0`"),
])
def test_a_refusal_names_the_fix_and_leaves_drbd_alone(node, drbd, arguments, exit_code, text):
    node.has_verified_difference(**drbd)
    assert text in verify(exit_code, *arguments)["text"]
    assert node.drbd("calls") == []


def test_a_move_voids_the_confirmation_of_a_repair(node, terminal):
    node.has_verified_difference()
    screen = terminal("verify", *REPAIR[:-1])
    screen.expect("[y/N]")
    assert "4 KiB on braavos will be overwritten with the data of astapor" in screen.seen
    node.status["services"][0]["holder"] = "braavos"
    screen.type("y\n")
    assert screen.end() == 1 and node.drbd("calls") == []


def test_a_killed_repair_leaves_drbd_connected(node, terminal):
    node.has_verified_difference()
    screen = terminal("verify", *REPAIR)
    node.wait_for("connection", "StandAlone")
    os.killpg(screen.process.pid, signal.SIGKILL)
    node.wait_for("connection", "Connected")


def test_a_repair_is_not_done_while_blocks_are_marked(node):
    node.has_verified_difference(resyncs=False)
    verify(5, *REPAIR, "--timeout", "1")


def test_a_verification_saves_both_versions_because_any_resync_overwrites_one(node):
    node.has(volume({"differ": [(7, 1)]}))
    (node.folder / "lib/disk").write_bytes(bytes(7 * 4096) + b"rotten")
    node.write_on_standby(7, b"one mail")
    text = verify(1)["text"]
    for name, data in ("astapor", b"rotten"), ("braavos", b"one mail"):
        path, = node.folder.glob(f"lib/zcsmgr-verify/saved/*-found-{name}.tar")
        with tarfile.open(path) as archive:
            assert archive.extractfile(f"r0/0/{7 * 4096}").read() == data.ljust(4096, b"\0")
        assert path.name in text


def test_a_verification_says_which_version_it_cannot_save(node):
    node.has(volume(FLIPPED))
    script(node.folder / "tools/ssh", "echo 'Permission denied' >&2; exit 255")
    answer = verify(1)
    assert answer["code"] == "REPLICAS_DIFFER"
    assert "astapor are saved" in answer["text"] and "braavos are NOT saved" in answer["text"]


@BOTH_VERSIONS
@pytest.mark.parametrize("verified_on", ["lib", "peer"])
def test_a_repair_first_saves_the_blocks_of_the_standby(node, version, verified_on):
    node.has(volume({"differ": [(7, 1), (1000, 2000)]}), version=version)
    node.write_on_standby(7, b"one mail")
    node.write_on_standby(2999, b"another mail")
    verify(1)
    (node.folder / "lib/zcsmgr-verify").rename(node.folder / verified_on / "zcsmgr-verify")
    answer = verify(0, *REPAIR)
    path = node.folder / "lib" / pathlib.Path(answer["saved"]).relative_to("/var/lib")
    assert answer["saved"] in answer["text"] and path.stat().st_mode & 0o777 == 0o600
    disk = bytearray(3000 * 4096)
    with tarfile.open(path) as archive:
        assert sum(member.size for member in archive) == 2001 * 4096
        for member in archive:
            offset = int(member.name.removeprefix("r0/0/"))
            disk[offset:offset + member.size] = archive.extractfile(member).read()
    assert (disk.find(b"one mail"), disk.find(b"another mail")) == (7 * 4096, 2999 * 4096)


def marked_by_hand(node):
    node.has(volume(marks={1000: 1}))


def marked_since(node):
    node.has_verified_difference()
    node.has(volume(marks={1000: 1, 7: 1}))


def marked_after_a_resync(node):
    node.has_verified_difference()
    record = node.folder / "lib/zcsmgr-verify/zimbra.json"
    record.write_text(record.read_text().replace('"different"', '"resynced"'))  # as the daemon's check does
    node.has(volume(marks={7: 1}))


def marked_by_an_aborted_run(node):
    node.has_verified_difference()
    (node.folder / "lib/zcsmgr-verify").rename(node.folder / "peer/zcsmgr-verify")
    node.has(volume({"differ": [(7, 1)], "aborted": True}))
    verify(2)


def too_many_blocks(node):
    node.has(volume({"differ": [(0, 100000)]}))
    verify(1)


def unreadable_disk(node):
    node.has_verified_difference()
    (node.folder / "peer/disk").unlink()


def full_system_disk(node):
    node.has_verified_difference()
    enter = node.folder / "zcsmgr"
    enter.write_text(enter.read_text().replace(
        "mount --bind lib /var/lib", "mount -t tmpfs -o size=1m none /var/lib; cp -a lib/. /var/lib"))


def no_login(node):
    node.has_verified_difference()
    script(node.folder / "tools/ssh", "echo 'Permission denied' >&2; exit 255")


@pytest.mark.parametrize("arrange, text", [
    (marked_by_hand, "`zcsmgr verify zimbra`"), (marked_since, "`zcsmgr verify zimbra`"),
    (marked_after_a_resync, "`zcsmgr verify zimbra`"), (marked_by_an_aborted_run, "`zcsmgr verify zimbra`"),
    (too_many_blocks, "could not list"), (unreadable_disk, "/var/lib/disk"), (full_system_disk, "free"),
    (no_login, "--login USER")])
def test_a_repair_that_cannot_save_overwrites_only_with_an_option(node, arrange, text):
    arrange(node)
    marks = node.drbd("volumes")[0]["marks"]
    answer = verify(1, *REPAIR)
    assert answer["code"] == "CANNOT_SAVE" and text in answer["text"] and "--without-saving" in answer["text"]
    assert node.drbd("volumes")[0]["marks"] == marks
    assert all("-found-" in path.name for path in node.folder.glob("lib/*/saved/*"))
    (node.folder / "peer/disk").touch()
    assert "saved" not in verify(0, *REPAIR, "--without-saving")
