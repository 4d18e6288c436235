# SPDX-License-Identifier: GPL-2.0-or-later
"""What `check` makes of a DRBD configuration, and what the stand-in's drbdadm tells of it."""

import json
import re
import signal
from collections.abc import Callable

import pytest

from support.drbd.configuration import FENCED_9, HANDLER, configure, dump_of, fake_tool, findings
from support.drbd.driver import Driver, Watch
from support.drbd.nodes import BUILD, LAB, Node, Pair
from support.waiting import until

FENCED = f"disk {{ fencing resource-and-stonith; }} handlers {{ fence-peer {HANDLER}; }}"


def test_a_right_common_section_is_enough(pair: Pair) -> None:
    driver = configure(pair.a, FENCED, "")
    assert findings(driver, "error") == []
    assert "drbd r0: fence-peer handler" in findings(driver, "ok")


def tuning_notes(driver: Driver, speed: int) -> list[str]:
    """What `zcsmgr check` prints about DRBD's speed, if all interfaces have that speed."""
    driver.node.run("sh", "-ec", "mount -t tmpfs none /sys/class/net; cd /sys/class/net\n"
                    "for name in $(ip -oneline address | cut -d' ' -f2); do\n"
                    f"mkdir -p $name; echo {speed} >$name/speed; done", check=True)
    shown = driver.node.run(f"{BUILD}/bin/zcsmgr", "check", "--config", str(driver.config)).out
    return [line for line in shown.splitlines() if "can be faster" in line]


@pytest.mark.parametrize("speed, link, lines", [
    (10000, "its link of 10000", ["max-buffers 80000;", "ko-count 27;", "c-min-rate 40M;",
                                  "c-max-rate 2000M;", "c-fill-target 8M;", "al-extents 6433;"]),
    (-1, "an assumed link of 1000", ["max-buffers 8000;", "c-max-rate 200M;", "c-fill-target 4M;",
                                     "al-extents 6433;"])])
def test_the_options_of_0_5_get_a_note_until_its_lines_are_set(
        pair: Pair, speed: int, link: str, lines: list[str]) -> None:
    released = FENCED.replace("disk {", "net { timeout 15; } "
                              "disk { c-min-rate 20M; c-max-rate 100M; c-fill-target 1M;")
    (note,) = tuning_notes(configure(pair.a, released, ""), speed)
    advised = re.findall(r"`([^`]*;)` in (\w+)", note)
    assert note.startswith("OK ") and link in note and [line for line, _ in advised] == lines
    own = "".join(f"{section} {{ {' '.join(line for line, place in advised if place == section)} }}"
                  for section in ("net", "disk"))
    assert tuning_notes(configure(pair.a, released, own), speed) == []


# --- the handler, which is run as the kernel would ---


@pytest.mark.parametrize("handler, said", [
    ("/opt/none/zcsmgr drbd-fence-peer",
     "does not work (sh: 1: /opt/none/zcsmgr: not found)"),
    ("zcsmgr drbd-fence-peer", "does not work (sh: 1: zcsmgr: not found)"),
    ("{fake}/zcsmgr --socket /run/old.sock drbd-fence-peer",
     "does not work (exit code 3: no verb)"),
    ("{fake}/zcsmgr --socket /run/second.sock drbd-fence-peer", None),
    ("exit 7; {fake}/zcsmgr drbd-fence-peer", "not zcsmgr's"),
    ("{fake}/other-zcsmgr drbd-fence-peer", "not zcsmgr's"),
])
def test_a_handler_that_the_kernel_could_not_use_is_an_error(
        pair: Pair, handler: str, said: str | None) -> None:
    """As where the resource names /usr/sbin/zcsmgr, and the program is in /usr/local/sbin."""
    fake = fake_tool(pair.a, "zcsmgr", """
[ -n "$DRBD_RESOURCE" ] && exit 4
[ "$2" = /run/old.sock ] && echo "no verb" && exit 3
exit 1""")
    driver = configure(pair.a, FENCED.replace(HANDLER, f'"{handler.format(fake=fake)}"'), "")
    found = findings(driver, "error", path=fake)
    assert len(found) == (said is not None)
    for one in found:
        assert said in one and f'replace it with "{BUILD}/bin/zcsmgr drbd-fence-peer"' in one


def test_a_daemon_elsewhere_is_asked_at_its_socket(pair: Pair) -> None:
    fenced = FENCED.replace("zcsmgr ", "zcsmgr --socket /run/second/zcsmgr.sock ")
    assert findings(configure(pair.a, fenced, ""), "error") == []


def test_the_cure_names_the_program_that_runs(pair: Pair) -> None:
    """A build of one's own is not where the package's would be."""
    driver = configure(pair.a, FENCED.replace(HANDLER, '"/usr/sbin/zcsmgr drbd-fence-peer"'), "")
    told = pair.a.run(f"{BUILD}/bin/zcsmgrd", "--check", "--config", str(driver.config)).out
    assert f'replace it with {HANDLER}' in told


def test_a_module_that_calls_no_handlers_is_an_error(pair: Pair) -> None:
    """As LINSTOR sets it up."""
    pair.a.run("sh", "-ec", "mount -t tmpfs tmpfs /sys/module && cd /sys/module && "
               "mkdir -p drbd/parameters && echo 8.4.11 >drbd/version && "
               "echo disabled >drbd/parameters/usermode_helper", check=True)
    (error,) = findings(configure(pair.a, FENCED, ""), "error")
    assert "usermode_helper is 'disabled'; remove the parameter from /etc/modprobe.d" in error
    pair.a.run("sh", "-ec", error.split("`")[1].replace("/sbin/", f"{LAB}/"), check=True)
    assert findings(configure(pair.a, FENCED, ""), "error") == []


def test_a_resource_that_is_down_is_brought_up_as_advised(pair: Pair) -> None:
    driver = Driver(pair.a)
    pair.a.adm("down")
    pair.a.run("sh", "-ec", driver.call("reconnect")["text"].split("`")[1], check=True)
    assert driver.outcome("reconnect") == "ok"


def test_the_resource_has_the_last_word(pair: Pair) -> None:
    (error,) = findings(configure(pair.a, FENCED, "disk { fencing resource-only; }"), "error")
    assert "fencing resource-only allows writes" in error
    driver = configure(pair.a, "disk { fencing resource-only; }", FENCED)
    assert findings(driver, "error") == []


@pytest.mark.parametrize("options, expected", [
    ([], """    net {
        protocol           C;
        ping-timeout       7;
    }
"""),
    (["-v"], f"""    net {{
        ping-int          30;
        protocol           C;
        ping-timeout       7;
    }}
    disk {{
        resync-rate       4M;
        fencing          resource-and-stonith;
    }}
    handlers {{
        fence-peer       {HANDLER};
    }}
"""),
])
def test_only_a_verbose_dump_tells_the_common_section(
        pair: Pair, options: list[str], expected: str) -> None:
    """As drbd-utils 9.22 prints it for DRBD 8.4."""
    configure(pair.a, f"handlers {{ fence-peer {HANDLER}; }}\n"
              "disk { fencing resource-and-stonith; resync-rate 4M; }\n"
              "net { ping-int 30; ping-timeout 9; }", "net { protocol C; ping-timeout 7; }")
    dump = pair.a.run("drbdadm", *options, "dump", "r0", check=True).out
    sections = dump.split("\n    }\n", 2)[2]
    assert sections == expected + "}\n\n"
    assert ("        disk {\n            fencing      resource-and-stonith;\n"
            "            resync-rate   4M;\n        }\n" in dump) == bool(options)


# --- what is in force ---


@pytest.mark.parametrize("version", [
    pytest.param("8", marks=pytest.mark.pair()), pytest.param("9", marks=pytest.mark.pair(version="9.2.16"))])
def test_a_file_that_is_not_in_force_yet_is_an_error(pair: Pair, version: str) -> None:
    """Who corrects the file, and forgets the kernel, has the old options in the night."""
    good = FENCED if version == "8" else "options { auto-promote no; } " + FENCED_9
    configure(pair.a, "", good.replace("resource-and-stonith", "resource-only"))
    driver = configure(pair.a, "", good, adjust=False)
    (error,) = findings(driver, "error")
    assert ("`fencing` is correct in the resource file, but the kernel still uses another value; "
            "run `drbdadm adjust r0`") in error
    pair.a.adm("adjust")
    assert findings(driver, "error") == []


@pytest.mark.parametrize("modinfo, warned", [
    ("echo 8.4.11", False), ("echo 9.2.16", True), ("exit 1", True)])
def test_a_kernel_without_the_module_is_told_before_it_boots(
        pair: Pair, modinfo: str, warned: bool) -> None:
    """As after an upgrade of the kernel, where nobody has built the module anew."""
    driver = configure(pair.a, FENCED, "")
    path = fake_tool(pair.a, "modinfo", f'[ "$2" = 99.10.0-new ] && {modinfo}')
    pair.a.run("sh", "-ec", """
mkdir /run/lib /run/work
mount -t overlay overlay -o lowerdir=/usr/lib,upperdir=/run/lib,workdir=/run/work /usr/lib
mount -t tmpfs tmpfs /boot
mkdir -p /lib/modules/99.9.0-old /lib/modules/99.10.0-new /lib/modules/99.11.0-removed
touch /boot/vmlinuz-99.9.0-old /boot/vmlinuz-99.10.0-new""", check=True)
    found = [text for text in findings(driver, "warning", path=path) if "kernel" in text]
    assert len(found) == warned
    assert all("kernel 99.10.0-new, which may boot next, has no DRBD 8.4" in text
               for text in found)


# --- the way to the other copy ---


def set_mtu(pair: Pair, nodes: int, ports: int) -> None:
    for node in pair.nodes:
        pair.switch("ip", "link", "set", node.port, "mtu", str(ports))
        node.run("ip", "link", "set", "eth0", "mtu", str(nodes), check=True)
    pair.switch("ip", "link", "set", "br0", "mtu", str(ports))


def test_a_switch_that_drops_large_packets_is_named(pair: Pair) -> None:
    driver = configure(pair.a, FENCED, "")
    assert findings(driver, "error") == []
    set_mtu(pair, nodes=9000, ports=1500)
    (error,) = findings(driver, "error")
    assert f"packets of 9000 bytes (the local MTU) do not reach {pair.b.ip}, but small packets do" in error
    for node in pair.nodes:
        node.run("sh", "-ec", error.split("`")[1].replace("DEVICE", "eth0"), check=True)
    assert findings(driver, "error") == []
    set_mtu(pair, nodes=9000, ports=9000)
    assert findings(driver, "error") == []
    pair.cut()  # and of who is out of reach, nothing is known
    assert findings(driver, "error") == []


def test_a_switch_that_drops_large_packets_is_named_with_ipv6(pair: Pair) -> None:
    for node in pair.nodes:
        node.run("ip", "addr", "add", f"fd00::{node.index + 1}/64", "dev", "eth0", "nodad", check=True)
    hosts = " ".join(f"on {node.name} {{ address ipv6 [fd00::{node.index + 1}]:7788; }}"
                     for node in pair.nodes)
    path = dump_of(pair.a, f"{hosts} {FENCED}")
    assert findings(Driver(pair.a), "error", path=path) == []
    set_mtu(pair, nodes=9000, ports=1500)
    (error,) = findings(Driver(pair.a), "error", path=path)
    assert "packets of 9000 bytes (the local MTU) do not reach fd00::2" in error


# --- DRBD 9 ---

nine = pytest.mark.pair(version="9.2.16")


@nine
def test_a_file_that_both_nodes_have_is_no_difference(pair: Pair) -> None:
    """Though each node's verbose dump names the other one."""
    told = []
    for node in pair.nodes:
        driver = configure(node, FENCED_9, "options { auto-promote no; }")
        done = node.run(f"{BUILD}/bin/zcsmgrd", "--tell-host", "--config", str(driver.config),
                        "--node", node.name, check=True)
        told.append(json.loads(done.out)["facts"]["drbd.r0"])
    dumps = [node.run("drbdadm", "-v", "dump", "r0", check=True).out for node in pair.nodes]
    assert "_name        braavos;" in dumps[0] and "_name        astapor;" in dumps[1]
    assert told[0] == told[1] != ""


QUORUM = "quorum majority; on-no-quorum io-error;"


@nine
def test_one_of_two_copies_has_no_quorum_and_check_said_so(pair: Pair) -> None:
    for node in pair.nodes:
        driver = configure(node, f"options {{ {QUORUM} }} {FENCED_9}", "options { auto-promote no; }")
    pair.b.wait_state("Connected")
    (error,) = findings(driver, "error")
    assert "remove `quorum majority;` and `on-no-quorum io-error;` from `options`" in error
    pair.a.crash()
    pair.b.wait_state("Connecting")
    told = driver.call("start", timeout=4)
    assert told["outcome"] == "failed" and "tried " in told["text"]
    assert ("remove `quorum` from the resource's options and from `common`, "
            "then run `drbdadm adjust`") in told["text"]
    configure(pair.b, "", FENCED_9.replace(HANDLER, '"exit 7"'))
    assert driver.outcome("start") == "ok"


@pytest.mark.parametrize("quorum, nodes, found", [
    ("off", 2, 0), ("1", 2, 0), ("2", 2, 1), ("all", 2, 1), ("majority", 2, 1),
    ("majority", "tie-breaker", 0), ("3", "tie-breaker", 1),
])
def test_a_quorum_that_outlasts_a_node_is_fine(
        pair: Pair, quorum: str, nodes: int | str, found: int) -> None:
    disks = ["/dev/a", "/dev/b"] + (["none"] if nodes == "tie-breaker" else [])
    hosts = " ".join(f"on n{number} {{ node-id {number}; disk {disk}; }}"
                     for number, disk in enumerate(disks))
    path = dump_of(pair.a, f"{hosts} options {{ auto-promote no; quorum {quorum}; }} {FENCED_9}", 9)
    assert len(findings(Driver(pair.a), "error", path=path)) == found


# --- a kernel without DRBD ---


def lose_module(node: Node) -> str:
    """The tools as those of DRBD 9 are then; returns where they are."""
    node.signal_kernel(signal.SIGKILL)
    until("the kernel is gone", lambda: node.run("drbdsetup", "role", "0").code == 20, 10)
    failed = "echo 'Failed to modprobe drbd (No such file or directory)' >&2"
    fake_tool(node, "modprobe", "exit 1")
    fake_tool(node, "drbdsetup", f"{failed}; exit 20")
    return fake_tool(node, "drbdadm", f"""
[ "$1" = --version ] && echo DRBDADM_API_VERSION=2 && echo DRBD_KERNEL_VERSION_CODE=0x000000 &&
    echo DRBDADM_VERSION_CODE=0x091600 && exit
{failed}; echo "Command 'drbdsetup new-resource r0 0' terminated with exit code 20" >&2; exit 1""")


def test_without_the_module_nothing_is_up_and_nothing_starts(pair: Pair) -> None:
    driver = Driver(pair.a)
    path = lose_module(pair.a)
    assert driver.outcome("probe", path=path) == "down"
    assert driver.outcome("stop", path=path) == "ok"
    assert driver.call("monitor", path=path)["verdict"] == "gone"
    told = driver.call("start", path=path)
    assert told["outcome"] == "failed"
    assert "has no DRBD" in told["text"] and "`modprobe drbd`" in told["text"]


def test_without_module_and_tools_nothing_is_up(pair: Pair) -> None:
    driver = Driver(pair.a)
    done = pair.a.run("env", "PATH=/nowhere", *driver.command("probe"))
    assert '"outcome": "down"' in done.out and "install drbd-utils" in done.out


def test_a_missing_module_is_an_error(pair: Pair) -> None:
    driver = Driver(pair.a)
    (error,) = findings(driver, "error", path=lose_module(pair.a))
    assert "has no DRBD" in error and "`modprobe drbd`" in error


def test_before_the_module_is_loaded_the_tools_tell_the_dialect(pair: Pair) -> None:
    """Debian's drbdadm 9 hands over to that of 8.4 when that is the module which would be loaded."""
    driver = configure(pair.a, FENCED, "")
    path = lose_module(pair.a)
    fake_tool(pair.a, "modprobe", "exit 0")
    fake_tool(pair.a, "drbdadm", f"""
[ "$1" = --version ] || exec {LAB}/drbdadm "$@"
echo DRBDADM_API_VERSION=1; echo DRBD_KERNEL_VERSION_CODE=0x000000
echo DRBDADM_VERSION_CODE=0x091600""")
    assert findings(driver, "error", path=path) == []
    assert findings(driver, "ok", path=path)[0] == "drbd r0: tools for DRBD 8.4"


# --- more than fits ---


def test_too_many_volumes_are_refused_in_words(pair: Pair, watch: Callable[[Driver], Watch]) -> None:
    """Nothing is known of such a resource; the watch once asked the clock about it, without a pause."""
    driver = Driver(pair.a)
    volumes = "\n".join(f"exists device name:r0 volume:{volume} minor:{volume} disk:UpToDate"
                        for volume in range(9))
    path = fake_tool(pair.a, "drbdsetup", f"""[ "$1" = events2 ] || exec {LAB}/drbdsetup "$@"
echo 'exists resource name:r0 role:Secondary suspended:no\n{volumes}\nexists -'
[ "$2" = --now ] || exec sleep 1000""")
    fake_tool(pair.a, "drbdadm", f"""[ "$1" = sh-dev ] || exec {LAB}/drbdadm "$@"
seq -f /dev/drbd%.0f 0 8""")
    for function in "probe", "start":
        told = driver.call(function, path=path)
        assert told["outcome"] == "failed" and "limit of 8 volumes" in told["text"]
    (error,) = [text for text in findings(driver, "error", path=path) if "volumes" in text]
    assert "has 9 volumes" in error
    command = driver.command("watch")
    driver.command = lambda function, *options: [
        "env", f"PATH={path}:{LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command]
    assert watch(driver).ended(timeout=5)


# --- a way up that was cut short ---


@pytest.mark.parametrize("end", ["kill -9 $$", "exit 20", "exit 255"])
def test_what_died_on_its_way_up_is_finished(
        pair: Pair, watch: Callable[[Driver], Watch], end: str) -> None:
    """The disk is attached, the connection not yet made: drbdadm or its drbdsetup was killed. What an
    operator has disconnected looks the same."""
    pair.a.adm("down")
    tool = f"{LAB}/drbdadm"
    path = fake_tool(pair.a, "drbdadm", f"""
[ "$1" = attach ] && [ ! -e /run/died ] || exec {tool} "$@"
{tool} "$@"; touch /run/died; {end}""")
    driver = Driver(pair.a)
    command = driver.command("watch")
    driver.command = lambda function, *options: [
        "env", f"PATH={path}:{LAB}:/usr/sbin:/usr/bin:/sbin:/bin", *command]
    pair.a.run("mkdir", "-p", "/run/zcsmgr", check=True)
    pair.a.run("rm", "-f", "/run/died", check=True)
    watching = watch(driver)
    watching.storage(held=True)
    assert Driver(pair.a).outcome("connect") == "ok"
    watching.storage(link="Connected", disk="UpToDate")
    until("only the marker for this pair's missing fencing is left",
          lambda: pair.a.run("ls", "/run/zcsmgr").out == "r0.unsafe\n", 10)
