# SPDX-License-Identifier: GPL-2.0-or-later
"""What `zcsmgr check` makes of the other nodes' findings, and of a daemon that cannot ask them."""
import json

import pytest

from support.cli.command import run

CONFIG = """services = ( { name = "wiki"; nodes = [ "lys" ];
  stack = ( { type = "filesystem"; device = "/dev/sdz1"; directory = "/srv"; fstype = "ext4"; } ); } );
"""

ANSWER = {"result": "done", "code": "DONE", "text": "done", "findings": [
    {"finding": "error", "object": "ids of user zimbra", "breaks": True,
     "text": "1:1 on astapor, 2:1 on braavos: use usermod"},
    {"finding": "warning", "object": "wiki/filesystem", "node": "braavos", "text": "it is full"},
]}


@pytest.fixture
def check(server, tmp_path):
    file = tmp_path / "zcsmgr.conf"
    file.write_text(CONFIG)
    file.chmod(0o600)

    def run_check(*options, path=server.path, attention=()):
        if server.scripts:  # the request for the status follows the comparison
            server.answers({"result": "done", "status": {"attention": list(attention)}})
        return run("--socket", path, "check", "--config", file, *options)
    return run_check


def test_others_findings_have_their_nodes_name(server, check):
    server.answers(ANSWER)
    result = check()
    assert server.requests == [{"verb": "compare"}, {"verb": "status"}]
    assert "ERROR    ids of user zimbra: 1:1 on astapor, 2:1 on braavos: use " in result.stdout
    assert "WARNING  braavos: wiki/filesystem: it is full\n" in result.stdout
    assert result.returncode == 2


def test_a_tool_that_keeps_failing_is_an_error(server, check):
    text = "braavos keeps failing to bring up resource drbd: wiki: exit code 10"
    line = {"level": "error", "service": "wiki", "resource": "drbd", "about": "braavos"}
    server.answers(ANSWER | {"findings": []})
    result = check(attention=[line | {"code": "WHY_KEEPS_FAILING", "text": f"wiki: {text}"},
                              line | {"code": "WHY_RESOURCE_FAILED", "text": "wiki: only for the status"}])
    assert f"ERROR    braavos: wiki/drbd: {text}\n" in result.stdout
    assert "only for the status" not in result.stdout


def test_each_problem_is_printed_once_and_before_what_the_pair_survives(server, check):
    passed = [{"finding": "ok", "object": name, "node": node, "text": "fine"}
              for node in ("braavos", "pentos") for name in ("wiki/address", "power loss")]
    error, warning = ANSWER["findings"]
    outputs = []
    for options in ((), ("--all",), ("--json",)):
        server.answers(ANSWER | {"findings": [*passed, warning, warning | {"node": "pentos"}, error]})
        result = check(*options)
        assert result.returncode == 2
        outputs.append(result.stdout)
    brief, *complete = outputs
    *lines, summary = brief.splitlines()
    levels = [line.split()[0] for line in lines]
    assert levels == sorted(levels, key=["ERROR", "WARNING", "OK"].index)
    assert f", {levels.count('WARNING')} warning" in summary
    assert "WARNING  braavos: wiki/filesystem: it is full (also on pentos)" in lines
    assert [line for line in lines if "fine" in line] == ["OK       braavos: power loss: fine"]
    assert brief.count("it is full") == 1 and "checking as node" not in brief
    for output in complete:
        assert output.count("it is full") == output.count("wiki/address") == 2


def test_json_names_the_node_but_where_several_differ(server, check):
    server.answers(ANSWER)
    found = json.loads(check("--json").stdout)
    assert all({"finding", "object", "text"} <= set(one) for one in found)
    assert "node" not in found[-2]
    assert found[-1]["node"] == "braavos"
    assert all("node" in one for one in found[:-2])


@pytest.mark.parametrize("answer, told", [
    ({"result": "refused", "code": "UNKNOWN_VERB", "text": "there is no verb \"compare\""},
     "the running daemon is older than this program"),
    ({"result": "refused", "code": "NOT_READY", "text": "corosync is not there"},
     "WARNING  nodes: not compared: corosync is not there"),
    (b"", "WARNING  nodes: not compared: the daemon did not answer"),
    (b"nonsense\n", "WARNING  nodes: not compared: the daemon did not answer"),
])
def test_a_daemon_that_cannot_ask_is_told_as_such(server, check, tmp_path, answer, told):
    # This host may have an error of its own, such as the loopback address in Debian's corosync.conf.
    alone = check(path=tmp_path / "nobody")
    server.answers(answer)
    result = check()
    assert told in result.stdout
    assert result.stdout.count("ERROR ") == alone.stdout.count("ERROR ")
    assert result.returncode == max(1, alone.returncode)


def test_without_a_daemon_this_host_alone_is_checked(check, tmp_path):
    result = check(path=tmp_path / "nobody")
    assert "OK       nodes: only this node was checked" in result.stdout


def test_whoever_waits_at_a_terminal_is_told_what_for(server, terminal, tmp_path):
    agent = tmp_path / "fence_slow"
    agent.write_text("#!/bin/sh\nsleep 2.5\n")
    agent.chmod(0o755)
    file = tmp_path / "zcsmgr.conf"
    file.write_text(CONFIG + f'fencing = ( {{ node = "lys"; agent = "{agent}"; }} );\n')
    file.chmod(0o600)
    server.answers(2.5, ANSWER)
    server.answers({"result": "done", "status": {}})
    screen = terminal("--socket", server.path, "check", "--config", file)
    screen.end()
    assert "fencing lys: no answer yet; waiting up to 6" in screen.seen
    assert "nodes: no answer yet; waiting up to " in screen.seen
