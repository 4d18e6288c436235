# SPDX-License-Identifier: GPL-2.0-or-later
"""The drbd driver against the stand-in, and against tools that hang, lie or are missing."""

import json
import os
import re
import signal
import subprocess
import time

import pytest

from support.drbd import nodes
from support.drbd.configuration import HANDLER, dump_of, fake_tool, findings
from support.drbd.driver import Driver, discard
from support.drivers.netfs_util import Disk, write_cache
from support.paths import SOURCE
from support.waiting import until


@pytest.fixture
def a(pair):
    return Driver(pair.a)


@pytest.fixture
def b(pair):
    return Driver(pair.b)


# --- probe, start, stop, monitor ---


def test_a_secondary_is_down_and_a_primary_is_up(pair, a):
    assert a.call("probe") == {"outcome": "down", "text": "r0 is Secondary"}
    assert a.outcome("start") == "ok"
    assert pair.a.state()[1] == "Primary/Secondary"
    assert a.call("probe") == {"outcome": "up", "text": "r0 is Primary"}
    assert a.call("monitor") == {"verdict": "ok", "text": ""}
    assert a.outcome("start") == "ok"
    assert a.outcome("stop") == "ok"
    assert pair.a.state()[1] == "Secondary/Secondary"
    assert a.outcome("stop") == "ok"
    assert a.call("monitor")["verdict"] == "gone"


def test_start_brings_up_what_is_not_configured(pair, a):
    pair.a.adm("down")
    assert a.call("probe") == {"outcome": "down", "text": "r0 is not configured"}
    assert a.outcome("stop") == "ok"
    assert a.outcome("start") == "ok"
    assert pair.a.state()[1].startswith("Primary/")


def test_start_waits_until_the_peer_is_no_longer_primary(pair, a, b):
    assert b.outcome("start") == "ok"
    starting = pair.a.start(*a.command("start", "--timeout", "20"), stdout=subprocess.PIPE)
    with pytest.raises(subprocess.TimeoutExpired):
        starting.wait(timeout=2.5)
    assert b.outcome("stop") == "ok"
    told = json.loads(starting.communicate(timeout=20)[0])
    assert told["outcome"] == "ok" and "(failed attempts: " in told["text"]


def test_start_gives_up_before_its_deadline_and_names_the_reason(pair, a, b):
    b.outcome("start")
    began = time.monotonic()
    told = a.call("start", timeout=5)
    assert time.monotonic() - began < 5
    assert told["outcome"] == "failed"
    assert told["text"].startswith("r0: DRBD still sees the peer as Primary; demote the peer")
    assert pair.a.state()[1] == "Secondary/Primary"


def test_start_takes_over_from_a_dead_primary(pair, a, b):
    b.outcome("start")
    pair.b.crash()
    assert a.outcome("start") == "ok"
    assert pair.a.state() == ("WFConnection", "Primary/Unknown", "UpToDate/DUnknown")


def test_start_does_not_insist_without_up_to_date_data(pair, a):
    pair.cut()
    pair.a.wait_state("WFConnection")
    pair.a.adm("outdate")
    began = time.monotonic()
    told = a.call("start", timeout=30)
    assert time.monotonic() - began < 5
    assert told["outcome"] == "failed"
    assert "no access to UpToDate data" in told["text"]
    assert pair.a.state()[1:] == ("Secondary/Unknown", "Outdated/DUnknown")


def test_only_a_loss_that_was_accepted_is_forced(pair):
    resource = SOURCE / "zcsmgr/lib/resource/drbd"
    text = "".join(source.read_text() for source in resource.glob("drbd*.[ch]"))
    text = re.sub(r"/\*.*?\*/", "", text, flags=re.S)  # comments may name the option
    assert sorted(re.findall(r'"([a-z-]+)", "--force"', text)) == [
        "create-md", "disconnect", "dump-md", "primary"]  # dump-md only reads
    assert text.count("disconnect --force %s`") == 1  # advice for a slow standby, which runs nothing
    assert text.count("--force") == 5
    assert text.count("drbd_tool_force_primary(") == 3  # declared, defined, and called after that question


def test_stop_waits_for_who_holds_the_device(pair, a):
    a.outcome("start")
    holder = pair.a.start("sh", "-c", "exec 9< /dev/drbd0; echo open; read x",
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    assert holder.stdout.readline() == "open\n"
    stopping = pair.a.start(*a.command("stop", "--timeout", "20"), stdout=subprocess.PIPE)
    with pytest.raises(subprocess.TimeoutExpired):
        stopping.wait(timeout=1.5)
    holder.communicate("\n")
    assert json.loads(stopping.communicate(timeout=20)[0])["outcome"] == "ok"


def test_stop_names_who_holds_the_device(pair, a):
    a.outcome("start")
    pair.a.run("mkfs.ext4", "-q", "/dev/drbd0", check=True)
    pair.a.run("mount", "/dev/drbd0", "/mnt", check=True)
    told = a.call("stop", timeout=3)
    assert told == {"outcome": "failed",
                    "text": "r0: the device is held open, by the mount on /mnt"}
    pair.a.run("umount", "/mnt", check=True)
    holder = pair.a.start("sh", "-c", "exec 9< /dev/drbd0; echo open; read x",
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    assert holder.stdout.readline() == "open\n"
    told = a.call("stop", timeout=3)
    assert told["text"].startswith("r0: the device is held open, by process ")
    assert told["text"].endswith("(sh)")
    holder.communicate("\n")


def test_a_primary_without_its_disk_is_up_and_one_without_any_fails(pair, a):
    a.outcome("start")
    pair.a.adm("detach")
    told = a.call("monitor")
    assert told["verdict"] == "ok" and "uses the peer's" in told["text"]
    pair.cut()
    pair.a.wait_state("WFConnection", "Primary/Unknown", "Diskless/DUnknown")
    told = a.call("monitor")
    assert told["verdict"] == "failed" and "has no access to UpToDate data" in told["text"]


def test_frozen_io_is_no_failure(pair, a):
    a.outcome("start")
    pair.a.adm("suspend-io")
    told = a.call("monitor")
    assert told["verdict"] == "ok" and "DRBD has suspended I/O on r0" in told["text"]
    pair.a.adm("resume-io")


# --- tools that hang, are missing, or find no module ---


def test_a_hanging_tool_is_no_answer(pair, a):
    path = fake_tool(pair.a, "drbdsetup", "exec sleep 1000")
    told = a.call("probe", timeout=2, path=path)
    assert told["outcome"] == "failed" and "for r0 timed out" in told["text"]
    assert a.call("monitor", timeout=2, path=path)["verdict"] == "timeout"
    for function in ("start", "stop"):
        told = a.call(function, timeout=2, path=path)
        assert told["outcome"] == "failed" and "for r0 timed out" in told["text"]


def test_a_promotion_that_hangs_ends_before_the_deadline(pair, a):
    path = fake_tool(pair.a, "drbdsetup",
                     f"[ $1 = primary ] && exec sleep 1000; exec {nodes.LAB}/drbdsetup \"$@\"")
    began = time.monotonic()
    told = a.call("start", timeout=3, path=path)
    assert time.monotonic() - began < 3
    assert told["outcome"] == "failed" and "for r0 timed out" in told["text"]


def test_without_the_module_nothing_is_up(pair, a):
    pair.a.signal_kernel(signal.SIGKILL)
    path = fake_tool(pair.a, "nothing", "")
    until("the kernel is gone", lambda: pair.a.run("drbdsetup", "role", "0").code == 20, 10)
    told = a.call("probe", path=path)
    assert told["outcome"] == "down" and "modprobe drbd" in told["text"]
    assert a.outcome("stop") == "ok"
    assert a.call("monitor")["verdict"] == "gone"
    told = a.call("start")
    assert told["outcome"] == "failed" and "modprobe drbd" in told["text"]


def test_other_failures_of_the_tool_are_quoted(pair, a):
    path = fake_tool(pair.a, "drbdsetup", "echo the dog ate it >&2; exit 10")
    told = a.call("probe", path=path)
    assert told == {"outcome": "failed", "text": "r0: exit code 10: the dog ate it"}


def test_a_dump_that_does_not_end_is_no_answer(pair, a):
    path = fake_tool(pair.a, "drbdsetup",
                     "echo 'exists resource name:r0 role:Primary suspended:no'")
    assert a.outcome("probe", path=path) == "failed"


def test_a_promotion_that_drbd_9_refuses_for_lack_of_quorum_is_explained(pair, a):
    path = fake_tool(pair.a, "drbdsetup",
                     "[ $1 = primary ] || exec " + str(nodes.LAB) + "/drbdsetup \"$@\"\n"
                     "echo 'r0: State change failed: (-25) No quorum' >&2; exit 11")
    told = a.call("start", timeout=3, path=path)
    assert told["outcome"] == "failed" and "no DRBD quorum" in told["text"]


def test_with_drbd_9_roles_are_set_by_the_resources_name(pair, a):
    path = fake_tool(pair.a, "drbdadm",
                     f"[ $1 = --version ] || exec {nodes.LAB}/drbdadm \"$@\"\n"
                     "echo DRBD_KERNEL_VERSION_CODE=0x09020d")
    fake_tool(pair.a, "drbdsetup",
              f"echo \"$@\" >> {pair.a.dir}/calls\n"
              f"[ \"$1 $2\" = 'primary r0' ] && exec {nodes.LAB}/drbdsetup primary 0\n"
              f"[ \"$1 $2\" = 'secondary r0' ] && exec {nodes.LAB}/drbdsetup secondary 0\n"
              f"exec {nodes.LAB}/drbdsetup \"$@\"")
    assert a.outcome("start", path=path) == "ok"
    assert a.outcome("stop", path=path) == "ok"
    assert (pair.a.dir / "calls").read_text().splitlines() == [
        "events2 --now r0", "primary r0", "events2 --now r0", "secondary r0"]


# --- validate ---


FENCED = "net { ping-int 2; } disk { fencing resource-and-stonith; } handlers { fence-peer " + HANDLER + "; }"


def test_a_good_resource_is_found_good(pair, a):
    path = dump_of(pair.a, FENCED)
    assert findings(a, "error", path=path) == [] and findings(a, "warning", path=path) == []
    assert findings(a, "ok", path=path) == [
        "drbd r0: tools for DRBD 8.4", "drbd r0: protocol C", "drbd r0: fence-peer handler",
        "drbd r0: /dev/drbd0"]


def test_an_undefined_resource_is_an_error(pair):
    driver = Driver(pair.a, resource="nope")
    (error,) = findings(driver, "error")
    assert "'nope' not defined in your config" in error and "define it for this host in /etc/drbd.d" in error


@pytest.mark.parametrize("line, level, text", [
    ("protocol A;", "error", "set `net { protocol C; }`"),
    ("allow-two-primaries yes;", "error", "set `net { allow-two-primaries no; }`"),
    ("allow-two-primaries;", "error", "set `net { allow-two-primaries no; }`"),
    ("after-sb-1pri discard-secondary;", "error", "after-sb-1pri discard-secondary automatically discards"),
    ("rr-conflict violently;", "error", "set `net { rr-conflict disconnect; }`"),
    ("ping-int 10;", "warning", "set `net { ping-int 2;"),
])
def test_dangerous_options_are_found(pair, a, line, level, text):
    (found,) = findings(a, level, path=dump_of(pair.a, f"{FENCED} net {{ {line} }}"))
    assert text in found


@pytest.mark.parametrize("text, said", [
    (f"handlers {{ fence-peer {HANDLER}; }}",
     "fencing (not set) allows writes while the peer's replica may be in use; set "
     "`disk { fencing resource-and-stonith; }`"),
    (f"disk {{ fencing resource-only; }} handlers {{ fence-peer {HANDLER}; }}",
     "fencing resource-only allows writes"),
    ("disk { fencing resource-and-stonith; }",
     f'no fence-peer handler is configured; add `handlers {{ fence-peer "{nodes.BUILD}/bin/zcsmgr '
     'drbd-fence-peer"; }`'),
    (FENCED.replace(HANDLER, '"/usr/lib/drbd/crm-fence-peer.sh"'),
     "not zcsmgr's"),
    (FENCED.replace("drbd-fence-peer", "drbd-unfence-peer"), "not zcsmgr's"),
    (FENCED.replace("drbd-fence-peer", "drbd-fence-peer || exit 7"),
     "not zcsmgr's"),
    (FENCED.replace("drbd-fence-peer", "drbd-fence-peer& exit 7"),
     "not zcsmgr's"),
])
def test_what_keeps_our_handler_from_being_asked_is_found(pair, a, text, said):
    (found,) = findings(a, "error", path=dump_of(pair.a, text))
    assert said in found


def risks(driver, path):
    return [(found["finding"], found["risk"]) for found in driver.call("validate", path=path)
            if "risk" in found]


@pytest.mark.parametrize("text, expected", [
    (FENCED + "net { protocol B; }", [("error", "durability")]),
    (FENCED.replace("resource-and-stonith", "dont-care"), [("error", "durability")]),
    (FENCED + "net { allow-two-primaries; } disk { al-updates no; }", []),
])
def test_options_that_lose_writes_in_a_failover_have_that_risk(pair, a, text, expected):
    assert risks(a, dump_of(pair.a, text)) == expected


@pytest.mark.parametrize("option", ["disk-flushes", "md-flushes"])
def test_flushes_are_needed_only_with_a_volatile_cache(pair, a, tmp_path, option):
    disk = Disk(tmp_path, "ext4", 16)
    try:
        node = pair.a.dir / "backing"
        os.mknod(node, 0o60600, os.stat(disk.device).st_rdev)
        path = dump_of(pair.a, f"{FENCED} disk {{ {option} no; }}")
        tool = pair.a.dir / "fake" / "drbdadm"
        tool.write_text(tool.read_text().replace("\n", f"\n[ $1 = sh-ll-dev ] && exec echo {node}\n", 1))
        with write_cache(disk.device, "write back"):
            assert risks(a, path) == [("warning", "durability")]
            assert f"Set `disk {{ {option} yes; }}`" in findings(a, "warning", path=path)[0]
        with write_cache(disk.device, "write through"):
            assert risks(a, path) == []
    finally:
        disk.close()


def test_with_drbd_9_the_policy_is_set_elsewhere(pair, a):
    text = f"options {{ auto-promote no; }} handlers {{ fence-peer {HANDLER}; }}"
    (found,) = findings(a, "error", path=dump_of(pair.a, text, version=9))
    assert "set `net { fencing resource-and-stonith; }`" in found


def test_drbd_9_must_not_promote_by_itself(pair, a):
    fenced = FENCED.replace("disk", "net")
    (error,) = findings(a, "error", path=dump_of(pair.a, fenced, version=9))
    assert "set `options { auto-promote no; }`" in error
    path = dump_of(pair.a, "options { auto-promote no; } " + fenced, version=9)
    assert findings(a, "error", path=path) == []


def test_missing_tools_are_an_error(pair, a):
    command = a.command("validate")
    done = pair.a.run("env", "PATH=/nowhere", *command)
    found = [json.loads(line) for line in done.out.splitlines()]
    assert [one["finding"] for one in found] == ["error"]
    assert "install drbd-utils" in found[0]["text"]


def enable(node, *links):
    """What an init system would start at boot."""
    node.run("sh", "-ec", """
mkdir -p /run/etc /run/work
mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/work /etc
mount --bind "$0" /etc/drbd.d
for link; do mkdir -p "$(dirname "/etc/$link")"; touch "/etc/$link"; done""",
             str(node.dir / "drbd.d"), *links, check=True)


def test_a_boot_service_that_promotes_is_an_error(pair, a):
    enable(pair.a, "rc3.d/S20drbd")
    path = dump_of(pair.a, "startup { become-primary-on astapor; } " + FENCED)
    (error,) = findings(a, "error", path=path)
    assert "would promote the resource regardless of which node is active" in error


@pytest.mark.parametrize("link, resource, level, cure", [
    ("systemd/system/multi-user.target.wants/drbd.service", "r0", "warning",
     "systemctl disable 'drbd.service'"),
    ("systemd/system/drbd-services@r0.target.requires/drbd@r0.target", "r0", "warning",
     "systemctl disable 'drbd@r0.target'"),
    ("systemd/system/multi-user.target.wants/drbd-promote@r0.service", "r0", "error",
     "systemctl disable 'drbd-promote@r0.service'"),
    (r"systemd/system/multi-user.target.wants/drbd@r\x2d0.target", "r-0", "warning",
     r"systemctl disable 'drbd@r\x2d0.target'"),
    ("rc3.d/S20drbd", "r0", "warning", "update-rc.d drbd disable"),
    ("rc.d/rc3.d/S70drbd", "r0", "warning", "chkconfig drbd off"),
])
def test_drbds_own_boot_service_is_found(pair, link, resource, level, cure):
    file = pair.a.dir / "drbd.d" / "r0.res"
    file.write_text(file.read_text().replace("resource r0", f"resource {resource}"))
    driver = Driver(pair.a, resource=resource)
    enable(pair.a, link, "systemd/system/multi-user.target.wants/drbd@other.target")
    (found,) = [text for text in findings(driver, level) if "boot service" in text]
    assert f"disable it with `{cure}`" in found
    pair.a.run("ln", "-sf", "/dev/null", "/etc/systemd/system/drbd.service")
    masked = [text for text in findings(driver, level) if "boot service" in text]
    assert masked == ([] if "'drbd.service'" in cure or " drbd " in cure else [found])


# --- watch ---


def test_a_watch_brings_the_resource_up_and_tells_both_sides(pair, a, watch):
    pair.a.adm("down")
    watching = watch(a)
    watching.storage(held=True)
    assert a.outcome("connect") == "ok"
    told = watching.storage(link="Connected")
    assert told["known"] and told["configured"]
    assert (told["role"], told["peer_role"]) == ("Secondary", "Secondary")
    assert (told["disk"], told["peer_disk"]) == ("UpToDate", "UpToDate")
    assert told["generations_known"]
    assert int(told["current"], 16) == int(pair.a.generations()[0], 16)


def test_what_an_operator_takes_down_stays_down(pair, a, watch):
    watching = watch(a)
    watching.storage(link="Connected")
    pair.a.adm("down")
    told = watching.storage(configured=False)
    assert told["known"] and told["role"] == "Unknown"
    watching.storage(configured=False, timeout=12)  # the next sign of life
    assert pair.a.adm("role", check=False).code == 10


def test_what_was_cut_short_on_its_way_up_is_finished(pair, a, watch):
    """Killed when the disk was attached and the connection not yet made, as by a restart of zcsmgr."""
    pair.a.adm("down")
    tool = f"{nodes.LAB}/drbdadm"
    path = fake_tool(pair.a, "drbdadm", f"""
[ "$1" = attach ] || exec {tool} "$@"
{tool} "$@"; touch /run/half; exec sleep 1000""")
    first = Driver(pair.a)
    command = first.command("watch")
    first.command = lambda function, *options: [
        "env", f"PATH={path}:{nodes.LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command]
    pair.a.run("mkdir", "-p", "/run/zcsmgr", check=True)
    watch(first)
    until("it is half up", lambda: pair.a.run("test", "-e", "/run/half").code == 0, 10)
    pair.a.run("pkill", "-9", "-x", "zcsmgr-resource", check=True)
    assert pair.a.adm("cstate").out.strip() == "StandAlone"
    watching = watch(a)
    watching.storage(held=True)
    assert a.outcome("connect") == "ok"
    watching.storage(link="Connected", disk="UpToDate")


def test_a_watch_tells_roles_at_once(pair, a, b, watch):
    watching, other = watch(a), watch(b)
    watching.storage(link="Connected")
    other.storage(link="Connected")
    began = time.monotonic()
    pair.a.adm("primary")
    watching.storage(role="Primary")
    watching.verdict("ok")
    other.storage(peer_role="Primary")
    assert time.monotonic() - began < 1
    pair.a.adm("secondary")
    assert watching.verdict("gone")["text"] == "r0 is no longer Primary on this node"
    other.storage(peer_role="Secondary")


def test_a_watch_reports_the_end_of_suspended_io_at_once(pair, a, watch):
    watching = watch(a)
    pair.a.adm("primary")
    watching.verdict("ok")
    pair.a.adm("suspend-io")
    watching.storage(suspended=True)
    watching.verdict("ok", text="suspended")
    pair.a.adm("resume-io")
    watching.storage(suspended=False)
    pair.a.adm("secondary")  # long before the next keepalive
    assert watching.verdict("ok")["text"] == ""


def test_a_lost_peer_makes_a_new_generation_and_a_resync(pair, a, b, watch):
    watching, other = watch(a), watch(b)
    pair.a.adm("primary")
    before = watching.storage(role="Primary")
    other.storage(peer_role="Primary")
    pair.cut()
    lost = watching.storage(link="Connecting", peer_disk="DUnknown")
    if lost["current"] == before["current"]:  # told before the kernel had written it
        lost = watching.storage(bitmap=before["current"])
    assert lost["bitmap"] == before["current"] and lost["current"] != before["current"]
    other.storage(link="Connecting", peer_role="Unknown", disk="UpToDate")
    pair.a.write(1, "alone")
    pair.heal()
    back = other.storage(link="Connected", disk="UpToDate", syncing=False)
    if back["current"] != lost["current"]:
        back = other.storage(current=lost["current"])
    assert int(back["bitmap"], 16) == 0


@pytest.mark.pair(disk="resync-rate 2M;")
def test_a_resync_is_told_with_its_progress(pair, a, b, watch):
    watching = watch(b)
    watching.storage(link="Connected")
    pair.a.adm("primary")
    pair.b.adm("disconnect")
    pair.a.run("dd", "if=/dev/zero", "of=/dev/drbd0", "bs=1M", "count=20", "oflag=direct",
               "status=none", check=True)
    pair.b.adm("connect")
    told = watching.storage(syncing=True, disk="Inconsistent", peer_disk="UpToDate")
    assert told["link"] == "Connected"
    while told["percent"] == 0:
        told = watching.storage(syncing=True)
    assert 0 < told["percent"] < 100
    done = watching.storage(syncing=False, disk="UpToDate", timeout=20)
    assert done["percent"] == 0


def test_a_split_brain_is_told_until_it_is_healed(pair, a, b, watch):
    watching, other = watch(a), watch(b)
    watching.storage(link="Connected")
    other.storage(link="Connected")
    pair.cut()
    for node in pair.nodes:
        node.wait_state("WFConnection")
        node.adm("primary")
        node.adm("secondary")
    pair.heal()
    for one in (watching, other):
        assert one.storage(split_brain=True, link="StandAlone")["peer_disk"] == "DUnknown"
    pair.b.adm("connect", "--discard-my-data")
    pair.a.adm("connect")
    for one in (watching, other):
        assert not one.storage(link="Connected", syncing=False)["split_brain"]


def split(pair):
    """Both were written to while they did not see each other."""
    pair.cut()
    for node in pair.nodes:
        node.run("mkdir", "-p", "/run/zcsmgr", check=True)
        node.wait_state("WFConnection")
        node.adm("primary")
        node.write(1, node.name)
        node.adm("secondary")
    pair.heal()
    for node in pair.nodes:
        node.wait_state("StandAlone")


def test_one_side_of_a_split_brain_is_discarded_and_the_other_kept(pair, a, b):
    split(pair)
    giving_way = b.node.start(*discard(b, pair.b.generations()[0]), stdout=subprocess.PIPE)
    assert a.outcome("reconnect") == "ok"
    assert json.loads(giving_way.communicate(timeout=30)[0])["outcome"] == "ok"
    for node in pair.nodes:
        node.wait_state("Connected", "Secondary/Secondary", "UpToDate/UpToDate")
    assert pair.b.block(1)[:7] == b"astapor"
    assert pair.b.run("ls", "/run/zcsmgr").out == ""


def test_a_copy_that_the_operator_did_not_see_is_not_discarded(pair, a, b):
    split(pair)
    done = b.node.run(*discard(b, pair.a.generations()[0]))
    assert "has changed since you examined it" in json.loads(done.out)["text"]
    assert a.outcome("reconnect", timeout=3) == "failed"
    assert pair.b.block(1)[:7] == b"braavos"


@pytest.mark.parametrize("killed", (False, True))
def test_a_copy_does_not_give_way_once_the_order_is_over(pair, a, b, watch, killed):
    split(pair)
    giving_way = b.node.start(*discard(b, pair.b.generations()[0], 20 if killed else 6),
                              stdout=subprocess.PIPE)
    pair.b.wait_state("WFConnection")
    if killed:
        pair.b.run("pkill", "-KILL", "zcsmgr-resource", check=True)
        watch(b)  # as the next daemon does
        until("it is taken back", lambda: pair.b.run("ls", "/run/zcsmgr").out == "r0.unsafe\n", 10)
    else:
        assert json.loads(giving_way.communicate(timeout=30)[0])["outcome"] == "failed"
    pair.b.wait_state("WFConnection")
    pair.a.adm("connect")
    for node in pair.nodes:
        node.wait_state("StandAlone")
    assert pair.b.block(1)[:7] == b"braavos"


def test_a_copy_that_cannot_be_looked_at_may_still_give_way(pair, b):
    split(pair)
    blind = pair.b.dir / "blind"
    path = fake_tool(pair.b, "drbdsetup", f"""\
[ "$1" = events2 ] && [ -e {blind} ] && exit 10
exec {nodes.LAB}/drbdsetup "$@"
""")
    giving_way = pair.b.start(
        "env", f"PATH={path}:{nodes.LAB}:/usr/sbin:/usr/bin:/sbin:/bin",
        *discard(b, pair.b.generations()[0]), stdout=subprocess.PIPE)
    pair.b.wait_state("WFConnection")
    blind.touch()
    assert json.loads(giving_way.communicate(timeout=30)[0])["outcome"] == "failed"
    assert pair.b.run("ls", "/run/zcsmgr").out == ""
    pair.b.wait_state("WFConnection")
    pair.a.adm("connect")
    for node in pair.nodes:
        node.wait_state("StandAlone")
    assert pair.b.block(1)[:7] == b"braavos"


def test_frozen_io_is_told(pair, a, watch):
    watching = watch(a)
    pair.a.adm("primary")
    watching.storage(role="Primary", suspended=False)
    pair.a.adm("suspend-io")
    watching.storage(suspended=True)
    pair.a.adm("resume-io")
    watching.storage(suspended=False)


def test_a_primary_that_reaches_no_disk_fails_again_and_again(pair, a, watch):
    watching = watch(a)
    watching.storage(disk="UpToDate")  # what it has not seen up it would bring up
    pair.a.adm("primary")
    pair.a.adm("detach")
    watching.storage(disk="Diskless")
    pair.b.crash()
    watching.verdict("failed")
    watching.verdict("failed", timeout=3)


def test_a_watch_gives_signs_of_life(pair, a, watch):
    watching = watch(a)
    watching.storage(link="Connected")
    while True:  # until all that follows the start is told
        try:
            watching.next(2.5)
        except AssertionError:
            break
    assert "storage" in watching.next(11)
    pair.a.adm("primary")
    watching.storage(role="Primary")
    watching.verdict("ok")
    watching.verdict("ok", timeout=12)


def test_a_second_opinion_finds_what_the_stream_did_not_tell(pair, watch):
    """monitor_interval asks again: here a stream that is silent for ever."""
    driver = Driver(pair.a, more="monitor_interval = 1; monitor_timeout = 1;")
    driver.outcome("start")
    path = fake_tool(pair.a, "drbdsetup", f"""
[ "$1 $2" = 'events2 r0' ] && {nodes.LAB}/drbdsetup events2 --now r0 && exec sleep 1000
exec {nodes.LAB}/drbdsetup "$@" """)
    command = driver.command("watch")
    driver.command = lambda function, *options: [
        "env", f"PATH={path}:{nodes.LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command]
    watching = watch(driver)
    watching.verdict("ok")
    pair.a.adm("secondary")
    watching.verdict("gone", timeout=8)


def test_a_watch_ends_with_its_tool_and_leaves_none(pair, a, watch):
    watching = watch(a)
    watching.storage(link="Connected")
    tools = pair.a.run("pgrep", "-f", "drbdsetup events2 r0").out.split()
    assert len(tools) == 1
    pair.a.run("kill", "-9", tools[0], check=True)
    assert watching.ended()
    again = watch(a)
    again.storage(link="Connected")
    inside = pair.a.run("pgrep", "-x", "zcsmgr-resource").out.split()
    pair.a.run("kill", "-9", *inside, check=True)
    until("the tool dies with its watch",
          lambda: not pair.a.run("pgrep", "-f", "drbdsetup events2 r0").out, 10)


def test_a_watch_whose_stream_never_comes_ends_itself(pair, a, watch):
    path = fake_tool(pair.a, "drbdsetup", f"""
[ "$1 $2" = 'events2 r0' ] && exec sleep 1000
exec {nodes.LAB}/drbdsetup "$@" """)
    command = a.command("watch")
    a.command = lambda function, *options: [
        "env", f"PATH={path}:{nodes.LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command]
    assert watch(a).ended(timeout=15)


def test_what_a_stream_did_not_tell_is_found(pair, a, watch):
    """8.4's begins to listen after it has told the state: a connection made in between is missing."""
    path = fake_tool(pair.a, "drbdsetup", f"""
[ "$1 $2" = 'events2 r0' ] || exec {nodes.LAB}/drbdsetup "$@"
{nodes.LAB}/drbdsetup events2 --now r0 |
    sed 's/connection:Connected/connection:Connecting/; s/replication:Established/replication:Off/'
exec sleep 1000""")
    command = a.command("watch")
    a.command = lambda function, *options: [
        "env", f"PATH={path}:{nodes.LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command]
    watching = watch(a)
    watching.storage(link="Connecting")
    watching.storage(link="Connected")


def test_a_watch_waits_for_what_cannot_come_up_yet(pair, a, watch):
    pair.a.adm("down")
    disk = pair.a.image()
    away = disk.with_suffix(".away")
    disk.rename(away)
    watching = watch(a)
    watching.verdict("gone", text="Can not open backing device")
    away.rename(disk)
    watching.storage(held=True, timeout=20)
    assert a.outcome("connect") == "ok"
    watching.storage(link="Connected", disk="UpToDate")
