# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr simulate` uses the cluster of this host's Corosync, which these tests fake."""
import json
import pathlib
import shutil
import subprocess

import pytest

from support.cli.command import BUILD, ZCSMGR, paper_corosync, run

CONF = pathlib.Path(__file__).parents[2] / "conf"
CONFIG = """services = ( { name = "wiki"; nodes = [ "lys", "myr" ];
  stack = ( { type = "drbd"; resource = "wiki"; } ); } );
watchdog = { device = "/dev/watchdog"; timeout = 3; lease = 6; };
"""
NODES = """nodelist.node.0.name (str) = lys
nodelist.node.0.nodeid (u32) = 1
nodelist.node.1.name (str) = myr
nodelist.node.1.nodeid (u32) = 2
"""
WITNESS = """nodelist.node.2.name (str) = tyrosh
nodelist.node.2.nodeid (u32) = 3
"""
DEVICE = """quorum.device.model (str) = net
quorum.device.sync_timeout (u32) = 6000
quorum.device.timeout (u32) = 3000
"""
TIMERS = """runtime.config.totem.token (u32) = 1650
runtime.votequorum.two_node (u8) = 0
"""
STORY = "boot all\nuntil 1m active wiki 1\ncrash 1\nuntil 1m active wiki 2\n"


@pytest.fixture
def simulate(tmp_path):
    (tmp_path / "zcsmgr.conf").write_text(CONFIG)

    def run_simulate(corosync, story=STORY, *options):
        (tmp_path / "story").write_bytes(story if isinstance(story, bytes) else story.encode())
        return run("simulate", tmp_path / "story", "--config", tmp_path / "zcsmgr.conf", *options,
                   environment=paper_corosync(tmp_path, corosync))
    return run_simulate


@pytest.mark.parametrize("corosync, told", [
    (NODES + WITNESS + TIMERS, "Simulating 3 nodes, quorum majority and token 1650 ms"),
    (NODES + DEVICE + TIMERS, "Simulating 2 nodes, quorum qdevice and token 1650 ms"),
])
def test_corosyncs_third_vote_takes_over(simulate, corosync, told):
    result = simulate(corosync)
    assert result.returncode == 0, result.stdout + result.stderr
    assert told in result.stdout
    assert told in json.loads(simulate(corosync, STORY, "--json").stdout)["cluster"]


def test_a_unit_of_systemd_moves_with_its_disk(simulate, tmp_path):
    (tmp_path / "zcsmgr.conf").write_text(CONFIG.replace(
        "} );", '}, { type = "filesystem"; device = "/dev/drbd0"; directory = "/srv"; fstype = "ext4"; }, '
        '{ type = "systemd"; unit = "wiki"; } );', 1))
    result = simulate(NODES + WITNESS + TIMERS, STORY + "expect up wiki systemd 2\n")
    if "was built without libsystemd" in result.stderr:
        pytest.skip("needs a build with libsystemd")
    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize("service, last", [("mail", "postfix"), ("postgresql", "systemd"),
                                           ("nfs", "address")])
def test_each_example_takes_over(tmp_path, service, last):
    (tmp_path / "story").write_text(f"boot all\nuntil 1m active {service} astapor\ncrash astapor\n"
                                    f"until 1m active {service} braavos\n"
                                    f"expect up {service} {last} braavos\n")
    result = run("simulate", tmp_path / "story", "--config", CONF / f"zcsmgr-{service}.conf",
                 environment=paper_corosync(tmp_path, ""))
    if "was built without libsystemd" in result.stderr:
        pytest.skip("needs a build with libsystemd")
    assert result.returncode == 0, result.stdout + result.stderr


def test_with_two_node_nobody_takes_over(simulate):
    result = simulate(NODES + TIMERS.replace("two_node (u8) = 0", "two_node (u8) = 1"))
    assert result.returncode == 1
    assert "quorum two_node" in result.stdout
    assert "Not as expected: line 4: " in result.stdout


@pytest.mark.parametrize("corosync", ["", NODES.replace("lys", "pentos") + WITNESS + TIMERS])
def test_what_corosync_does_not_tell_of_these_nodes_is_assumed(simulate, corosync):
    result = simulate(corosync)
    assert result.returncode == 1
    assert ("2 nodes, quorum two_node and token 1000 ms. Values that the scenario does not set are assumed"
            in " ".join(result.stdout.split()))


def test_the_file_overrides_corosync(simulate):
    result = simulate(NODES + WITNESS + TIMERS, "quorum two_node\ntoken 2s\nboot all\n")
    assert "3 nodes, quorum two_node and token 2000 ms" in result.stdout


def test_what_is_not_simulated_is_told(simulate):
    result = simulate("quorum.auto_tie_breaker (u8) = 1\n" + NODES + TIMERS)
    assert "These Corosync settings are not simulated: auto_tie_breaker" in " ".join(result.stdout.split())


def test_an_error_names_the_line_of_the_file(simulate):
    result = simulate(NODES + WITNESS + TIMERS, "boot all\nexplode 1\n")
    assert result.returncode == 3
    assert "story:2: unknown statement or event 'explode'" in result.stderr


@pytest.mark.parametrize("story", ["", "# nothing\n", "title Nothing\nnodes 2\n"])
def test_an_empty_story_does_not_pass(simulate, story):
    result = simulate(NODES + TIMERS, story)
    assert result.returncode == 3
    assert "the scenario has no statement" in " ".join(result.stderr.split())


@pytest.mark.parametrize("encoding, line_end", [("utf-8-sig", "\r\n"), ("utf-8-sig", "\n"),
                                                ("utf-8", "\r")])
def test_a_story_means_the_same_whichever_editor_saved_it(simulate, encoding, line_end):
    clean = simulate(NODES + WITNESS + TIMERS)
    saved = simulate(NODES + WITNESS + TIMERS, STORY.replace("\n", line_end).encode(encoding))
    assert (saved.returncode, saved.stdout) == (0, clean.stdout)


def test_another_encoding_is_named(simulate):
    result = simulate(NODES + WITNESS + TIMERS, STORY.encode("utf-16"))
    assert result.returncode != 0
    assert "UTF-16" in result.stderr and "UTF-8" in result.stderr


def test_a_service_with_an_agent_of_pacemaker(tmp_path):
    (tmp_path / "zcsmgr.conf").write_text("""services = ( { name = "web"; nodes = [ "lys", "myr" ];
        stack = ( { type = "drbd"; resource = "web"; },
                  { type = "ocf"; name = "nginx"; agent = "ocf:heartbeat:nginx"; } ); } );""")
    (tmp_path / "story").write_text("boot all\nuntil 1m active web 1\nsick 1 web nginx\n"
                                    "until 9s saw RESOURCE_FAILED\nuntil 9s active web 1\n"
                                    "sick 1 web nginx\nuntil 1m active web 2\n")
    result = run("simulate", tmp_path / "story", "--config", tmp_path / "zcsmgr.conf",
                 environment=paper_corosync(tmp_path, NODES + TIMERS))
    assert result.returncode == 0, result.stdout + result.stderr


def test_a_missing_helper_program_is_named(tmp_path: pathlib.Path) -> None:
    if list(pathlib.Path("/usr/local").glob("lib*/zcsmgr/zcsmgr-simulate")):
        pytest.skip("not applicable: the helper program is installed on this host")
    result = subprocess.run([shutil.copy(ZCSMGR, tmp_path), "simulate", "story"],
                            capture_output=True, text=True, timeout=60, check=False)
    assert (result.returncode, result.stdout) == (2, "")
    assert "/zcsmgr/zcsmgr-simulate: No such file or directory; reinstall the package zcsmgr" \
        in " ".join(result.stderr.split())


def test_the_helper_program_refers_to_the_verb() -> None:
    result = subprocess.run([BUILD / "bin" / "zcsmgr-simulate", "story"],
                            capture_output=True, text=True, timeout=60, check=False)
    assert result.returncode == 3
    assert "run `zcsmgr simulate FILE`" in " ".join(result.stderr.split())
