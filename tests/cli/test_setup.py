# SPDX-License-Identifier: GPL-2.0-or-later
"""The parts of the setup program that need no machine: its options and its files."""
import argparse
import itertools
import json
import re
import time
from unittest import mock

import pytest

from support.cli.command import run
from support.cli.machine import require
from support.paths import SOURCE
from support.setup.example_pairs import example, example_pair

from base import console, tagged_lines
from base.changes import Changes
from base.console import Console
from base.host import Host
from base.outcome import Failure, UsageError
from base.plan import Step
from node import drbd, fencing, network
from verbs.replace_node import edits
from verbs.setup import command as setup, files
from verbs.setup.spec import Pair, Spec
from zimbra import holds


def tuning(mbit, kind="lan", timeout=15):
    return json.loads(run("internal-query", "drbd-tuning", str(mbit), kind, str(timeout)).stdout)


def words(text):
    return re.sub("#.*", "", text).replace("lanplus = true", 'lanplus = "1"').split()


@pytest.mark.parametrize("name, changes", [
    ("corosync.conf", {}), ("corosync-two-node.conf", {"qdevice": ""}), ("optzimbra.res", {}),
    ("optzimbra-drbd9.res", {"slots": 2}), ("zcsmgr.conf", {}), ("zcsmgr-two-node.conf", {"qdevice": ""}),
    ("zcsmgr-two-sites.conf", {"name": "zcs-ha.got.com", "link": "", "dns_server": "10.77.3.53",
                               "peer_vip": "172.17.19.190", "peer_network": "172.17.19.0/24",
                               "peer_gateway": "172.17.19.1"}),
    *((f"zcsmgr-{service}.conf", {"service": service}) for service in ("mail", "postgresql", "nfs"))])
def test_the_generated_files_have_the_settings_of_the_examples(name, changes):
    spec = example_pair(drbd_tuning=tuning(1000), **changes)
    generated = files.generate(spec, dict.fromkeys(("astapor", "braavos"), "change-me"))
    file, = (one for one in generated if one.path.endswith(re.sub(r"-[\w-]+", "", name)))
    assert words(file.text) == words(example(name))
    assert "change-me" not in file.shown


@pytest.mark.parametrize("mbit, kind, timeout, values", [
    (10, "lan", 15, "- - 1M 3M 1M -"), (100, "lan", 15, "- - 2M 20M 1M -"),
    (0, "lan", 15, "8000 - 20M 200M 4M 6433"), (2500, "lan", 15, "20000 8 40M 500M 8M 6433"),
    (10000, "lan", 15, "80000 27 40M 2000M 8M 6433"), (400000, "lan", 15, "80000 27 40M 2000M 8M 6433"),
    (10000, "lan", 60, "80000 - 40M 2000M 8M 6433"), (10000, "wan", 15, "8000 - 20M 200M 4M -")])
def test_drbds_rates_and_buffers_follow_the_link(mbit, kind, timeout, values):
    advised = tuning(mbit, kind, timeout)
    names = ("max-buffers", "ko-count", "c-min-rate", "c-max-rate", "c-fill-target", "al-extents")
    assert advised["net"] + advised["disk"] == [f"{name} {value};" for name, value in
                                                zip(names, values.split()) if value != "-"]


def test_a_setup_that_an_older_version_has_begun_keeps_its_rates():
    stored = example_pair(drbd_tuning=tuning(1000)).to_json()
    assert "c-max-rate 200M;" in files.drbd_resource(Spec.from_json(stored))
    del stored["drbd_tuning"]
    assert "c-max-rate 100M;" in files.drbd_resource(Spec.from_json(stored))


def test_a_pair_from_before_the_parallel_start_keeps_its_order():
    stored = example_pair().to_json()
    assert "parallel" in files.zcsmgr_conf(Spec.from_json(stored), {"astapor": "a", "braavos": "b"})
    del stored["start"]
    assert "start =" not in files.zcsmgr_conf(Spec.from_json(stored), {"astapor": "a", "braavos": "b"})


@pytest.mark.parametrize("changes, times", [
    ({"link": ""}, "carrier_grace = 60; stall_grace = 30; timeout = 35; lease = 150;"),
    ({"link": "", "fence": ""}, "carrier_grace = 60; timeout = 35; lease = 75;"),
    ({"timing": "fast"}, "timeout = 5;"), ({"timing": "tolerant"}, "timeout = 10;")])
def test_the_times_follow_the_timing_the_links_and_the_agents(changes, times):
    spec = example_pair(**changes)
    for node in spec.nodes:
        node.fence = changes.get("fence", node.fence)
    assert " ".join(re.findall(r"\w+ = \d+;", files.zcsmgr_conf(spec, {}))) == times


@pytest.mark.parametrize("command, message", [
    ("setup", "PEER"), ("setup -- -oProxyCommand=x", "not a host name"), ("setup b --force", "does not take"),
    ("setup b --waive disk", "invalid choice"), ("setup b --password=hunter2", "does not take --password;"),
    ("setup b --fence b=fence_ipmilan,password=hunter2", "--password-file"),
    ("setup b --fence b=fence_ipmilan,access_key=hunter2", "access_key=-"),
    ("setup b --fence b=fence_apc,plug=1,hunter2", "write it twice"),
    ("setup b --fence fence_ipmilan,ip=x", "NODE=AGENT"), ("setup b --disk sdb", "device path"),
    ("setup b --address 300.1.1.1", "not an address"), ("grow zimbra", "--to"),
    ("grow zimbra --to +10G", "absolute size"), ("grow zimbra --to 500", "absolute size"),
    ("replace-node b --fence fence_apc_snmp,community=hunter2", "community=-")])
def test_a_wrong_command_line_is_explained(command, message):
    if "=hunter2" in command:
        require("root")  # fence options are checked after the permission
    result = run("--json", *command.split())
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"]) == (3, "BAD_ARGUMENT")
    assert message in answer["text"] and "hunter2" not in result.stdout + result.stderr


@pytest.mark.parametrize("verb, path",
                         [("setup", "setup/arguments.py"), ("replace-node", "replace_node/command.py"),
                          ("grow", "grow.py")])
def test_the_help_lists_exactly_the_options(verb, path):
    listed = re.findall(r"^  (--[\w-]+)", run(verb, "-h").stdout.partition("Options of every")[0], re.M)
    source = (SOURCE / "zcsmgr/admin/verbs" / path).read_text()
    parsed = re.findall(r'"(--[\w-]+)"', source.partition("plan.add_arguments")[2].partition("\n\n")[0])
    assert sorted(listed) == sorted(parsed + ["--dry-run", "--yes"])


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("end", ["", "\n", "\r\n", "\n\n"])
def test_a_password_file_is_read_as_editors_save_it(tmp_path, encoding, end):
    (tmp_path / "file").write_bytes(f"pä ss{end}".encode(encoding))
    assert fencing.read_password(tmp_path / "file") == "pä ss"


@pytest.mark.parametrize("content, message", [(b"\n", "empty"), (b"a\naction=off\n", "one line"),
                                              (b"a \n", "space"), (b"\xe4", "UTF-8"), (b"a" * 9999, "255")],
                         ids=["empty", "lines", "space", "latin-1", "long"])
def test_an_unusable_password_file_is_explained(tmp_path, content, message):
    (tmp_path / "file").write_bytes(content)
    with pytest.raises(UsageError, match=message):
        fencing.read_password(tmp_path / "file")


@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_other_names_in_etc_hosts_are_kept_and_the_edit_is_reversible(end):
    old = end.join(["127.0.0.1\tlocalhost Astapor # ours", "192.0.2.1 backup", "# 192.0.2.9 astapor", ""])
    entries = {"192.0.2.1": ["astapor.got.com", "astapor"]}
    new = network.hosts_with(old, entries)
    assert words(new) == "192.0.2.1 astapor.got.com astapor backup 127.0.0.1 localhost".split()
    assert network.hosts_with(new, entries) == new
    assert tagged_lines.revert(new + "192.0.2.7 later\n") == old + "192.0.2.7 later\n"


def test_the_room_for_metadata():
    assert drbd.usable_size(640 << 20, 1) == (640 * 1024 - 56) * 1024  # as DRBD 8.4 reports it
    for size in (400 << 20, 128 << 20, (16 << 40) + 4096):
        disk = drbd.disk_size_for(size, 2)
        assert drbd.usable_size(disk, 2) >= size > drbd.usable_size(disk - 4096, 2)


def test_only_the_replaced_nodes_disk_is_edited():
    old = example("optzimbra.res") + "# on braavos { disk /dev/vdb1; }\n"
    assert edits.with_disk(old, "braavos", "/dev/vdb1", "/dev/new") == old.replace(
        "/dev/vdb1;\n\t\taddress 192.168.10.2", "/dev/new;\n\t\taddress 192.168.10.2")
    assert edits.with_disk("resource r { disk /dev/a; on b { } }", "b", "/dev/a", "/dev/b") is None


def test_a_disk_with_a_colon_in_its_path_is_quoted():
    spec, path = example_pair(), "/dev/disk/by-path/pci-0000:00:04.0"
    edited = edits.with_disk(files.drbd_resource(spec), "braavos", "/dev/vdb1", path)
    spec.nodes[1].disk = path
    assert f'disk "{path}";' in edited and edited == files.drbd_resource(spec)


def test_only_the_replaced_nodes_fence_device_is_edited():
    old = ('fencing = ( { node = "a"; agent = "x"; options = { node = "b"; password = "}#"; }; }, // { "\n'
           '  { options = { ip = "1"; }; timeout = 9; /* } */ agent = "y"; node = "b"; } );')
    assert edits.with_fence_device(old, "b", fencing.Device("z", {"plug": '"2'})) == old.replace(
        '"y"', '"z"').replace('ip = "1"', r'plug = "\"2"')
    for other in old.replace('node = "a"', 'node = "b"'), old.replace('options = { ip = "1"; };', ""), "":
        assert edits.with_fence_device(other, "b", fencing.Device("z", {})) is None


def test_a_replaced_fence_device_keeps_the_layout_of_the_file():
    old = '\ufefffencing : ( {\r\n\tnode : "b", level : 2, agent : /* a */ "y"\r\n\toptions : { } } )'
    new = edits.with_fence_device(old, "b", fencing.Device("z", {"ip": "1" * 99}))
    assert new == old.replace('"y"', '"z"').replace("{ }", f'{{\n\t  ip = "{"1" * 99}";\n\t}}')


def test_dnf_gets_its_plugin_and_the_names_that_are_not_locked():
    host = mock.Mock(**{"which.return_value": "", "succeeds.return_value": False})
    host.attempt.return_value.output = "installed zimbra-core 10.1-1\ninstalled zimbra-mta-patch 3-1\n"
    host.text.return_value = "# Added lock on Monday 10:00\nzimbra-mta-patch-0:3-1.*\n"
    for action in holds.step(Changes(None, mock.Mock(undo=[]), None), [host]).actions:
        action.apply()
    assert [" ".join(call.args) for call in host.run.call_args_list] == [
        "dnf install -y python3-dnf-plugin-versionlock", "dnf versionlock add zimbra-core"]


# A cluster whose service moves quickly, and whose crash-test ends with the code in the file "code".
ZCSMGR = """#!/bin/sh
cd "${0%/*}"
case $1:$2 in
crash-test:*) exit "$(cat code)" ;;
*:move) sleep 0.3; echo "$4" >holder; echo '{"result": "done"}' ;;
*:status) echo '{"services": [{"name": "zimbra", "phase": "active", "holder": "'"$(cat holder)"'",
    "failover": {"ready": true}, "switchover": {"ready": true}}]}' ;;
esac
"""


def failover_test(folder, code):
    for name, text in (("zcsmgr", ZCSMGR), ("holder", "astapor"), ("code", str(code))):
        (folder / name).write_text(text)
    (folder / "zcsmgr").chmod(0o755)
    here, peer = (Host(str(folder / "zcsmgr")) for _ in range(2))
    here.uname, peer.uname = "astapor", "braavos"
    pair = Pair(example_pair(), here, peer, None, Changes(Console(False), mock.Mock(), None), {})
    with mock.patch.object(drbd, "state"):
        return setup._offer_test(pair, argparse.Namespace(crash_test=True), False)


def test_a_passed_failover_test_says_that_mail_was_not_counted(tmp_path):
    assert "Mail was not counted; `zcsmgr crash-test --mailbox`" in failover_test(tmp_path, 0)


def test_the_moves_of_the_failover_test_show_their_progress(tmp_path, monkeypatch):
    shown = []
    monkeypatch.setattr(console, "BUSY_INTERVAL_S", 0.05)
    monkeypatch.setattr(Console, "progress", lambda _, text: shown.append(text))
    with pytest.raises(Failure):
        failover_test(tmp_path, 1)
    assert "stopping zimbra on astapor, and starting it on braavos (" in shown[0]
    assert "stopping zimbra on braavos, and starting it on astapor (" in shown[-1]


def test_the_survey_and_the_planning_show_their_progress_but_not_over_a_prompt(monkeypatch):
    shown = []

    def taking_time(what, result=None):
        def work(*_):
            shown.append(what)
            time.sleep(0.3)
            return result
        return work

    monkeypatch.setattr(console, "BUSY_INTERVAL_S", 0.05)
    monkeypatch.setattr(Console, "progress", lambda *_: shown.append("progress"))
    monkeypatch.setattr(setup.qdevice, "step", taking_time("ssh's prompt", Step("", [])))
    monkeypatch.setattr(fencing, "ask_password", taking_time("password prompt", "secret"))
    monkeypatch.setattr(setup.survey, "check", taking_time("survey"))
    monkeypatch.setattr(setup.steps, "build", taking_time("planning", []))
    monkeypatch.setattr(setup.steps, "accounts", mock.Mock())
    monkeypatch.setattr(setup, "_show_command", mock.Mock())
    changes = Changes(Console(False), mock.Mock(**{"has.return_value": False}), None)
    pair = Pair(example_pair(), Host("zcsmgr"), Host("zcsmgr"), mock.Mock(), changes, {})
    setup._plan(pair, argparse.Namespace(installer="", yes=False))
    shown = [what for what, _ in itertools.groupby(shown)]
    assert shown[:2] == ["ssh's prompt", "password prompt"] and shown.count("password prompt") == 1
    assert shown[shown.index("survey") + 1] == shown[shown.index("planning") + 1] == "progress"
    assert pair.passwords == {"astapor": "secret", "braavos": "secret"}


def test_the_service_moves_back_if_crash_test_refuses_the_peer(tmp_path):
    with pytest.raises(Failure, match="has not passed"):
        failover_test(tmp_path, 1)
    assert (tmp_path / "holder").read_text() == "astapor\n"
