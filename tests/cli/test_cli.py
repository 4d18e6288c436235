# SPDX-License-Identifier: GPL-2.0-or-later
"""The zcsmgr command: what it asks, what it shows, what it exits with."""
import glob
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import time

import pytest

from support.cli import situations
from support.cli.answers import (DONE, FAILED, NO_DAEMON, OK, REFUSED, TIMEOUT, USAGE, answer_with, history,
                                 record, takeover)
from support.cli.command import DEADLINE_S, ENVIRONMENT, ZCSMGR, run
from support.cli.machine import require

HERE = pathlib.Path(__file__).parent
WITHOUT_AGENTS = """services = ( { name = "zimbra"; nodes = [ "astapor", "braavos" ];
  stack = ( { type = "drbd"; resource = "zimbra"; } ); } );
"""


# ---- what it asks ------------------------------------------------------------------------------

@pytest.mark.parametrize("arguments, request_sent", [
    (["start", "zimbra"], {"verb": "start", "service": "zimbra"}),
    (["start", "zimbra", "--until", "address"],
     {"verb": "start", "service": "zimbra", "until": "address"}),
    (["start", "zimbra", "--until", "address", "--on", "braavos"],
     {"verb": "start", "service": "zimbra", "until": "address", "node": "braavos"}),
    (["stop", "zimbra"], {"verb": "stop", "service": "zimbra"}),
    (["restart", "zimbra"], {"verb": "restart", "service": "zimbra"}),
    (["restart", "zimbra", "address"],
     {"verb": "restart", "service": "zimbra", "resource": "address"}),
    (["move", "zimbra"], {"verb": "move", "service": "zimbra"}),
    (["move", "zimbra", "braavos"], {"verb": "move", "service": "zimbra", "node": "braavos"}),
    (["standby", "braavos"], {"verb": "standby", "node": "braavos"}),
    (["online", "braavos"], {"verb": "online", "node": "braavos"}),
    (["maintenance", "on"], {"verb": "maintenance", "on": True}),
    (["maintenance", "off", "zimbra"], {"verb": "maintenance", "on": False,
                                        "service": "zimbra"}),
    (["cleanup"], {"verb": "cleanup"}),
    (["cleanup", "zimbra"], {"verb": "cleanup", "service": "zimbra"}),
    (["reload"], {"verb": "reload"}),
])
def test_each_verb_that_acts_sends_its_request(server, arguments, request_sent):
    server.answers(OK)
    result = run("--socket", server.path, *arguments)
    assert (result.returncode, result.stdout, result.stderr) == (DONE, "done\n", "")
    assert server.requests == [request_sent]


@pytest.mark.parametrize("verb", ["standby", "online"])
def test_standby_without_a_node_means_this_one(server, verb):
    server.answers(answer_with(situations.starting()))
    server.answers(OK)
    assert run("--socket", server.path, verb).returncode == DONE
    assert server.requests == [{"verb": "status"}, {"verb": verb, "node": "braavos"}]


@pytest.mark.parametrize("arguments, request_sent", [
    (["standby", "astapor"], {"verb": "standby", "node": "astapor"}),
    (["maintenance", "off"], {"verb": "maintenance", "on": False}),
])
def test_who_insists_says_so_and_who_does_not_asks_as_ever(server, arguments, request_sent):
    refusal = {"result": "refused", "code": "REFUSED_LAST", "text": "add --force"}
    server.answers(refusal)
    server.answers(OK)
    refused = run("--socket", server.path, *arguments)
    assert refused.returncode == REFUSED and "--force" in refused.stderr
    assert run("--socket", server.path, *arguments, "--force").returncode == DONE
    assert server.requests == [request_sent, request_sent | {"force": True}]


def test_options_may_stand_before_and_behind_the_verb(server):
    server.answers(OK)
    assert run("move", "--socket", server.path, "zimbra", "--json").returncode == DONE


# ---- what it exits with ------------------------------------------------------------------------

@pytest.mark.parametrize("answer, code", [
    (OK, DONE),
    ({"result": "refused", "code": "REFUSED_NO_OTHER", "text": "no other node"}, REFUSED),
    ({"result": "failed", "code": "FAILED_MOVE", "text": "could not be moved"}, FAILED),
    ({"result": "refused", "code": "NOT_PERMITTED", "text": "join group zcsadm"}, NO_DAEMON),
    ({"result": "maybe"}, FAILED),
    ({}, FAILED),
])
def test_the_result_makes_the_exit_code(server, answer, code):
    server.answers(answer)
    result = run("--socket", server.path, "move", "zimbra")
    assert result.returncode == code
    if code != DONE:
        assert result.stdout == ""
        assert answer.get("text", "") in result.stderr


def test_a_refusal_says_why_on_standard_error(server):
    server.answers({"result": "refused", "code": "REFUSED_STOPPED",
                    "text": "zimbra is stopped; `zcsmgr start zimbra` first"})
    result = run("--socket", server.path, "move", "zimbra")
    assert result.stderr == "refused: zimbra is stopped; `zcsmgr start zimbra` first\n"


def test_with_json_the_last_answer_is_printed_as_it_came(server):
    refusal = {"result": "refused", "code": "REFUSED_STOPPED", "text": "zimbra is stopped"}
    server.answers({"progress": record("STOPPING", "zimbra: stopping resource drbd", 0)}, refusal)
    result = run("--socket", server.path, "--json", "move", "zimbra")
    assert result.returncode == REFUSED
    assert [json.loads(line) for line in result.stdout.splitlines()] == [refusal]


@pytest.mark.parametrize("prepare", ["nothing", "dead socket"])
def test_no_daemon_tells_how_to_start_it(tmp_path, prepare):
    path = tmp_path / "socket"
    if prepare == "dead socket":
        with socket.socket(socket.AF_UNIX) as left_behind:
            left_behind.bind(str(path))
    result = run("--socket", path, "status")
    assert result.returncode == NO_DAEMON
    assert "systemctl start zcsmgr" in result.stderr and str(path) in result.stderr


def test_no_daemon_is_told_in_json_too(tmp_path):
    result = run("--socket", tmp_path / "none", "status", "--json")
    assert result.returncode == NO_DAEMON
    assert json.loads(result.stdout)["code"] == "NO_DAEMON"


def test_without_permission_the_groups_are_named(server, tmp_path):
    require("root")
    os.chmod(tmp_path, 0o755)
    os.chmod(server.path, 0o600)
    program = tmp_path / "zcsmgr"  # the build may lie where nobody may look
    shutil.copy(ZCSMGR, program)
    for folder in tmp_path.parents:  # pytest's own folders are private
        if folder.is_relative_to(tempfile.gettempdir()) and folder != pathlib.Path(tempfile.gettempdir()):
            os.chmod(folder, 0o755)
    result = subprocess.run([program, "--socket", server.path, "status"], user=65534, group=65534,
                            extra_groups=[], capture_output=True, text=True, timeout=DEADLINE_S,
                            env=ENVIRONMENT, check=False)
    assert result.returncode == NO_DAEMON
    assert "zcsadm" in result.stderr and "zcsview" in result.stderr


def test_a_daemon_that_says_nothing_ends_in_a_timeout(server):
    server.answers("hold")
    begin = time.monotonic()
    result = run("--socket", server.path, "--timeout", "0.3", "status")
    assert result.returncode == TIMEOUT
    assert 0.3 <= time.monotonic() - begin < 5
    assert "0.3 s" in result.stderr


def test_a_stopped_daemon_with_a_full_backlog_ends_in_a_timeout(tmp_path):
    path = str(tmp_path / "socket")
    waiting = []
    with socket.socket(socket.AF_UNIX) as deaf:
        deaf.bind(path)
        deaf.listen(0)
        while True:  # until connect() would block
            one = socket.socket(socket.AF_UNIX)
            one.setblocking(False)
            waiting.append(one)
            try:
                one.connect(path)
            except BlockingIOError:
                break
        result = run("--socket", path, "--timeout", "0.3", "status")
    for one in waiting:
        one.close()
    assert result.returncode == TIMEOUT


def test_progress_does_not_prolong_the_timeout(server):
    progress = {"progress": record("STOPPING", "zimbra: stopping resource drbd", 0)}
    server.answers(*[progress, 0.2] * 20, OK)
    result = run("--socket", server.path, "--timeout", "1", "stop", "zimbra")
    assert result.returncode == TIMEOUT


def test_a_daemon_that_ends_amid_the_answer_is_told(server):
    server.answers(b'{"result": "do')
    result = run("--socket", server.path, "status")
    assert result.returncode == NO_DAEMON
    assert "zcsmgrd closed the connection" in result.stderr


@pytest.mark.parametrize("nonsense", [b"hello\n", b"x" * 1_200_000, b"\0\n", b"[1]\n", b"\xff\xfe\n",
                                      b'{"result": "done", "status": 7}\n',
                                      b'{"result": "done", "status": {}}\n',
                                      b'{"result": "done", "status": {"services": 1, '
                                      b'"nodes": [1, null], "attention": {}}}\n'])
def test_nonsense_is_survived(server, nonsense):
    server.answers(nonsense, "hold")
    assert run("--socket", server.path, "status").returncode in (DONE, FAILED)


@pytest.mark.parametrize("arguments", [
    [], ["fly"], ["move"], ["move", "a", "b", "c"], ["start"], ["status", "zimbra", "wiki"],
    ["maintenance"], ["maintenance", "perhaps"], ["confirm-down"], ["reload", "now"],
    ["--fly", "status"], ["-x", "status"], ["status", "--timeout"], ["status", "--timeout", "0"],
    ["status", "--timeout", "-1"], ["status", "--timeout", "nan"], ["status", "--timeout", "9e99"],
    ["status", "--timeout", "5s"], ["status", "--color", "pink"], ["status", "--yes"],
    ["move", "zimbra", "--accept-loss"], ["history", "--last", "0"], ["history", "--last", "x"],
    ["history", "--since", "yesterday-ish"], ["history", "--all", "--last", "3"],
    ["status", "--json=yes"], ["help", "fly"], ["start", "zimbra", "--on", "braavos"],
    ["start", "zimbra", "--until"], ["stop", "zimbra", "--until", "drbd"],
    ["online", "--force"], ["crash-test", "--accept-loss"],
    ["crash-test", "--yes", "--mailbox", "test@got.com"], ["crash-test", "--yes", "--password-file", "file"],
])
def test_wrong_usage_exits_3_and_names_the_cure(arguments):
    result = run("--socket", "/nonexistent", *arguments)
    assert result.returncode == USAGE
    assert result.stdout == ""
    assert result.stderr.strip()


@pytest.mark.parametrize("typed, meant", [
    ("stauts", "status"), ("stat", "status"), ("maintainance", "maintenance"), ("mvoe", "move"),
    ("stand-by", "standby"), ("crashtest", "crash-test"), ("fly", None), ("", None)])
def test_a_mistyped_verb_is_recognised(typed, meant):
    shown = run(typed).stderr
    assert f"did you mean `zcsmgr {meant}`?" in shown if meant else "did you mean" not in shown


@pytest.mark.parametrize("typed, meant", [
    ("unstandby", ["online [NODE]"]), ("unstanby", ["online [NODE]"]),
    ("node unstandby astapor", ["online [NODE]"]), ("help unstandby", ["online [NODE]"]),
    ("offline", ["standby [NODE]"]), ("node standby", ["standby"]), ("node", ["standby [NODE]"]),
    ("resource restart zimbra", ["restart"]), ("resource fly", ["restart SERVICE"]),
    ("resource disable zimbra", ["stop SERVICE"]), ("enable", ["start SERVICE"]),
    ("migrate", ["move SERVICE [NODE]"]), ("ban", ["move SERVICE", "standby [NODE]"]),
    ("clear", ["cleanup [SERVICE]"]), ("unmove", ["cleanup [SERVICE]"]),
    ("refresh", ["cleanup [SERVICE]"]), ("unmanage", ["maintenance on [SERVICE]"]),
    ("manage", ["maintenance off [SERVICE]"]), ("stonith disable", ["fence NODE", "check"]),
    ("unfence", ["monitor"]), ("cluster stop", ["status"]), ("config", ["copy-config --apply"])])
def test_a_verb_of_pacemaker_gets_a_hint_by_meaning(typed, meant):
    result = run(*typed.split())
    assert result.returncode == USAGE
    assert re.findall(r"`zcsmgr ([^`]+)`", " ".join(result.stderr.split())) == [*meant, "--help"]


def test_the_migration_guide_has_the_advice_of_the_hints():
    page = (HERE.parents[1] / "docs" / "from-pacemaker.md").read_text()
    rows = re.findall(r"^\| `pcs ([^`]+)`.*?\| .*?`zcsmgr ([a-z-]+(?: on| off)?)\b", page, re.M)
    assert len(rows) > 10
    for typed, meant in rows:
        assert f"`zcsmgr {meant}" in " ".join(run(*typed.split()).stderr.split()), typed


def test_an_option_that_the_verb_does_not_take_is_named():
    assert "move does not take --accept-loss" in run("move", "zimbra", "--accept-loss").stderr


def test_arguments_too_long_for_a_request_are_refused(server):
    server.answers("hold")
    result = run("--socket", server.path, "move", "z" * 5000)
    assert result.returncode == USAGE


# ---- help --------------------------------------------------------------------------------------

VERBS = re.findall(r"^  ([a-z-]+) ", run("--help").stdout.partition("\n\nOptions")[0], re.M)


def test_help_names_every_exit_code():
    result = run("--help")
    assert result.returncode == DONE
    for code in range(6):
        assert f"\n  {code}  " in result.stdout
    assert all(len(line) <= 80 for line in result.stdout.splitlines())
    assert run("-h").stdout == result.stdout


def test_every_verb_is_in_exactly_one_group() -> None:
    table = (HERE.parents[1] / "zcsmgr" / "cli" / "verbs.c").read_text()
    sections = re.findall(r"^Verbs for (.+)\n((?: .+\n)*)", run("--help").stdout, re.M)
    groups = {title: re.findall(r"^  ([a-z-]+) ", rows, re.M) for title, rows in sections}
    assert [title for title, _ in sections] == ["setup and daily work", "services", "nodes", "recovery",
                                                "backups and tests", "configuration", "monitoring"]
    assert all(groups.values())
    assert sorted(verb for verbs in groups.values() for verb in verbs) == sorted(VERBS) == \
        sorted(set(re.findall(r'^\t\{"([a-z-]+)",', table, re.M)))
    assert groups["setup and daily work"] == ["setup", "status", "why", "history", "check", "move", "standby",
                                              "online", "maintenance", "cleanup"]


def test_a_verb_takes_exactly_the_options_in_its_help():
    table = (HERE.parents[1] / "zcsmgr" / "cli" / "cli.c").read_text()
    rows = re.findall(r'\{"([a-z-]+)",\s+[A-Z]+,\s+offsetof\([^)]+\),\s+\{([^}]*)\}\}', table)
    assert len(rows) == table.count("offsetof(")
    own_parser = {"setup", "replace-node", "grow", "backup", "rehearse", "verify", "zimbra-update",
                  "recover-mail"}
    for verb in set(VERBS) - own_parser:
        listed = set(re.findall(r"^  (?:-h, )?--([a-z-]+) ?", run(verb, "--help").stdout, re.M))
        taken = {option for option, verbs in rows if verbs == "NULL" or f'"{verb}"' in verbs}
        # --apply runs the setup program.
        assert taken - {"version", "seen"} == listed - {"apply", "dry-run"}, verb


@pytest.mark.parametrize("verb", VERBS)
def test_each_verb_has_help_with_an_example(verb):
    result = run(verb, "--help")
    assert result.returncode == DONE
    assert all(len(line) <= 80 for line in result.stdout.splitlines())
    assert run(verb, "-h").stdout == result.stdout
    assert f"Usage: zcsmgr {verb}" in result.stdout
    assert f"zcsmgr {verb}" in result.stdout.partition("\nExample\n  ")[2].splitlines()[0]
    assert run("help", verb).stdout == result.stdout


@pytest.mark.parametrize("verb", VERBS + ["drbd-fence-peer", "drbd-unfence-peer"])
def test_each_verb_is_in_the_manual(verb):
    page = HERE.parents[1] / "docs" / "man" / "zcsmgr.8"
    name = re.escape(verb.replace("-", r"\-"))
    assert re.search(rf'^\.(B|BR|BI) "?{name}( |"|$)', page.read_text(), re.M)


def test_version():
    source = HERE.parents[1]
    version = json.loads(run("version", "--json").stdout)
    assert (source / "packaging" / "changelog").read_text().startswith(
        f"zcsmgr ({version['version']}) ")
    assert f"MESSAGE_VERSION = {version['protocol']}," in \
        next(source.glob("zcsmgr/core/**/message.h")).read_text()
    commit = f", commit {version['commit']}" if "commit" in version else ""
    line = f" {version['version']} (protocol {version['protocol']}{commit})\n"
    assert run("--version").stdout == run("version").stdout == "zcsmgr" + line
    for program in (ZCSMGR.with_name("zcsmgrd"), *ZCSMGR.parent.glob("zcsmgr-web")):
        assert subprocess.check_output([program, "--version"], text=True, timeout=60) == \
            program.name + line


@pytest.mark.skipif(not shutil.which("git"), reason="needs git")
def test_the_commit_is_that_of_the_checkout_and_a_tarball_has_none(tmp_path: pathlib.Path) -> None:
    def git(*words: str) -> str:
        return subprocess.check_output(["git", "-C", tmp_path, *words], text=True, timeout=60)

    def generate(source: pathlib.Path) -> str:
        subprocess.run(["cmake", f"-DSOURCE={source}", f"-DOUTPUT={output}", "-P",
                        HERE.parents[1] / "cmake" / "version.cmake"], check=True, timeout=60)
        return output.read_text()

    output = tmp_path / "this_version.c"
    git("init", "-q")
    git("-c", "user.name=test", "-c", "user.email=", "commit", "-qm", "first", "--allow-empty")
    assert f', "{git("rev-parse", "HEAD")[:8]}"}};' in generate(tmp_path)
    os.utime(output, (1, 1))
    generate(tmp_path)
    assert output.stat().st_mtime == 1, "the same commit causes a rebuild"
    (tmp_path / "tarball").mkdir()
    assert ", NULL};" in generate(tmp_path / "tarball")


# ---- status ------------------------------------------------------------------------------------

@pytest.mark.parametrize("name", situations.ALL)
def test_status_shows_what_one_wants_to_see(server, name):
    golden = HERE / "golden" / f"{name}.txt"
    server.answers(answer_with(situations.ALL[name]()))
    result = run("--socket", server.path, "status")
    assert result.stderr == ""
    assert result.stdout == golden.read_text()
    assert all(len(line) <= 100 for line in result.stdout.splitlines())


@pytest.mark.parametrize("name", situations.ALL)
def test_the_verdict_is_on_the_smallest_screen(server, terminal, name):
    server.answers(answer_with(situations.ALL[name]()))
    screen = terminal("--socket", server.path, "status", "--color", "never", rows=24, columns=80)
    screen.end()
    lines = screen.seen.replace("\r", "").splitlines()
    assert all(len(line) <= 80 for line in lines)
    assert re.match(r"zimbra: (OK|DEGRADED|DOWN|UNKNOWN) ", lines[-1])
    if name == "healthy":
        assert len(lines) < 24


@pytest.mark.parametrize("peer, shown", [("0.3.0", True), ("0.2.0", False), (None, False)])
def test_status_shows_the_version_of_a_peer_if_it_differs(server, peer, shown):
    status = situations.healthy() | {"version": "0.2.0"}
    status["nodes"][0]["version"], status["nodes"][1]["version"] = "0.2.0", peer
    server.answers(answer_with(status))
    result = run("--socket", server.path, "status")
    assert result.returncode == 0
    assert re.findall(r"^(\w+) .*, runs zcsmgr (.*)", result.stdout, re.M) == \
        ([("braavos", peer)] if shown else [])


def two_services(state):
    """Of which the first one is in that state, and the second is served."""
    status = situations.healthy()
    status["services"].append(status["services"][0] | {"name": "wiki"})
    status["services"][0] |= {"phase": "stopped", "holder": None, "since_s": 0.04,
                              "users": {"state": state, "since_s": 0.04, "at_least": True}}
    status["attention"] = [{"level": "notice", "text": "zimbra is stopped", "service": "zimbra"},
                           {"level": "notice", "text": "wiki is old", "service": "wiki"}]
    return status


def test_only_services_in_trouble_are_told_at_length_and_who_waits_comes_last(server):
    server.answers(answer_with(two_services("not served")))
    result = run("--socket", server.path, "status")
    assert result.stdout.count("Resource ") == 1
    assert "\nzimbra: not running\n" in result.stdout
    assert result.stdout.splitlines()[-1] == "services: DOWN (zimbra DOWN, 1 OK)"


@pytest.mark.parametrize("state, code", [("served", DONE), ("not served", REFUSED),
                                         ("unknown", REFUSED), ("in doubt", REFUSED)])
def test_status_does_not_exit_with_0_unless_users_are_served(server, state, code):
    """Also after `stop`, and while an operator has only a part of the stack up."""
    for option in ([], ["--json"], ["zimbra"]):
        server.answers(answer_with(two_services(state)))
        assert run("--socket", server.path, "status", *option).returncode == code
    server.answers(answer_with(two_services(state)))
    assert run("--socket", server.path, "status", "wiki").returncode == DONE


def test_a_time_that_has_just_begun_is_not_told(server):
    server.answers(answer_with(two_services("unknown")))
    shown = run("--socket", server.path, "status", "zimbra").stdout
    assert shown.endswith("\nzimbra: UNKNOWN\n")


def test_status_of_one_service_tells_all_of_it(server):
    server.answers(answer_with(two_services("served")))
    result = run("--socket", server.path, "status", "wiki")
    assert server.requests == [{"verb": "status", "service": "wiki"}]
    for part in ("  zimbra: active on astapor\n", "Resource ", "Secondary", "wiki is old"):
        assert part in result.stdout
    assert "zimbra is stopped" not in result.stdout
    server.answers(answer_with(two_services("served")))
    status = json.loads(run("--socket", server.path, "status", "wiki", "--json").stdout)
    assert [one["name"] for one in status["services"]] == ["wiki"]
    assert [one["text"] for one in status["attention"]] == ["wiki is old"]


def test_numbers_are_printed_as_they_were_sent(server):
    status = situations.healthy()
    status["services"][0]["since_s"] = 4.1
    for verb in ("status", "why"):
        server.answers(answer_with(status))
        assert '"since_s": 4.1,' in run("--socket", server.path, verb, "--json").stdout


def test_a_command_in_a_sentence_can_be_copied(server, terminal):
    """It is never broken, wherever the line ends."""
    for length in range(40, 90):
        server.answers({"result": "refused", "text": "x" * length + " y `zcsmgr start zimbra`, z"})
        screen = terminal("--socket", server.path, "stop", "zimbra", columns=80)
        screen.end()
        assert "`zcsmgr start zimbra`," in screen.seen


def test_a_long_sentence_is_told_to_its_end(server):
    text = " ".join(f"word{number}" for number in range(140))
    server.answers(answer_with(situations.healthy() | {
        "attention": [{"level": "error", "text": text}]}))
    assert text in " ".join(run("--socket", server.path, "status").stdout.split())


@pytest.mark.parametrize("levels, code", [
    ([], DONE), (["info", "notice"], DONE), (["info", "warning"], REFUSED), (["error"], REFUSED)])
def test_status_exits_by_the_worst_attention(server, levels, code):
    status = situations.healthy() | {"attention": [{"level": one, "text": "look"}
                                                   for one in levels]}
    for option in ([], ["--json"]):
        server.answers(answer_with(status))
        assert run("--socket", server.path, "status", *option).returncode == code


def test_status_json_is_the_status(server):
    status = situations.split()
    server.answers(answer_with(status))
    result = run("--socket", server.path, "status", "--json")
    assert json.loads(result.stdout) == status


def test_what_others_say_cannot_steer_the_terminal(server):
    status = situations.healthy()
    status["services"][0]["resources"][0]["detail"] = "\033[2J\r\nboo\a" + "x" * 500
    status["attention"] = [{"level": "warning", "text": "evil \033]0;title\007 \x7f \x9b2J \u202e"}]
    server.answers(answer_with(status))
    result = run("--socket", server.path, "status", "--color", "never")
    assert "evil" in result.stdout
    assert not [c for c in result.stdout
                if ord(c) < 32 and c != "\n" or 127 <= ord(c) < 160 or c == "\u202e"]
    server.answers({"result": "refused", "text": "evil \033[31m"})
    assert "\033" not in run("--socket", server.path, "stop", "zimbra").stderr


def test_colour_comes_on_a_terminal_and_by_order_only(server, terminal):
    def colored(output):
        return "\033[3" in output

    for option, environment, expected in [
            ([], {}, False), (["--color", "always"], {}, True), (["--color", "never"], {}, False),
            (["--color", "always"], {"NO_COLOR": "1"}, True)]:
        server.answers(answer_with(situations.healthy()))
        result = run("--socket", server.path, "status", *option, environment=environment)
        assert colored(result.stdout) == expected
    for option, environment, expected in [([], {}, True), (["--color", "never"], {}, False),
                                          ([], {"NO_COLOR": "1"}, False),
                                          ([], {"NO_COLOR": ""}, True)]:
        server.answers(answer_with(situations.healthy()))
        screen = terminal("--socket", server.path, "status", *option, environment=environment)
        assert screen.end() == DONE
        assert colored(screen.seen) == expected


def test_output_that_cannot_be_written_is_no_success(server):
    server.answers(answer_with(situations.healthy()))
    with open("/dev/full", "w") as full:
        result = subprocess.run([ZCSMGR, "--socket", server.path, "status"], stdout=full,
                                stderr=subprocess.PIPE, text=True, timeout=DEADLINE_S, check=False)
    assert result.returncode == FAILED
    assert "cannot write to standard output" in result.stderr


# ---- why ---------------------------------------------------------------------------------------

def test_why_tells_the_reasons_of_each_service(server):
    server.answers(answer_with(situations.split()))
    result = run("--socket", server.path, "why", "zimbra")
    assert server.requests == [{"verb": "why", "service": "zimbra"}]
    assert result.returncode == DONE
    assert "each replica has writes" in result.stdout
    assert "    umount: /opt/zimbra: target is busy\n" in result.stdout
    assert "Resource" not in result.stdout


def test_why_of_one_service_leaves_the_others_out(server):
    status = situations.healthy()
    status["services"].append(status["services"][0] | {"name": "wiki"})
    server.answers(answer_with(status))
    result = run("--socket", server.path, "why", "wiki", "--json")
    assert [one["name"] for one in json.loads(result.stdout)] == ["wiki"]


def test_why_of_an_unknown_service_is_refused(server):
    server.answers({"result": "refused", "code": "UNKNOWN_SERVICE", "text": "no service fly"})
    result = run("--socket", server.path, "why", "fly")
    assert (result.returncode, result.stdout) == (REFUSED, "")


def test_a_command_that_takes_long_does_not_blame_the_daemon(server):
    server.answers("hold")
    result = run("--socket", server.path, "--timeout", "0.2", "start", "zimbra")
    assert result.returncode == TIMEOUT
    assert "the command has not finished within 0.2 s" in result.stderr


# ---- progress ----------------------------------------------------------------------------------

def step(code: str, text: str, resource: str = "zimbra") -> dict:
    return {"progress": record(code, text, 0, service="zimbra", resource=resource)}


def test_progress_comes_on_standard_error_and_the_answer_last(server):
    server.answers({"progress": record("STOP_FAILED", "it failed", 1, level="error",
                                       detail="slapd still runs")},
                   OK | {"text": "zimbra is active on astapor"})
    result = run("--socket", server.path, "move", "zimbra")
    assert result.stdout == "zimbra is active on astapor\n"
    assert re.fullmatch(r" +[0-9.]+ s  it failed \(slapd still runs\)\n", result.stderr)


def test_a_move_shows_each_step_once_and_in_order(server) -> None:
    events = [("COMMAND", ""), ("OPERATOR_MOVE", ""), ("MOVING", ""), ("STOPPING", "zimbra"),
              ("STOPPED_STEP", "zimbra"), ("STOPPING", "drbd"), ("STOPPED_STEP", "drbd"),
              ("RELEASED", ""), ("ELECTED", ""), ("ACQUIRED", ""), ("STARTING", "drbd"),
              ("STARTED", "drbd"), ("ACTIVE", "")]
    server.answers(*[step(code, f"{code} {name}", name) for code, name in events], OK)
    shown = run("--socket", server.path, "move", "zimbra").stderr
    assert [line.partition(" s  ")[2] for line in shown.splitlines()] == [
        "OPERATOR_MOVE", "STOPPED_STEP zimbra", "STOPPED_STEP drbd", "RELEASED", "ACQUIRED",
        "STARTED drbd", "ACTIVE"]


def test_a_timeout_names_the_step_that_is_still_running(server) -> None:
    for ended in ([], [step("STOPPED_STEP", "stopped")]):
        server.answers(step("STOPPING", "stopping"), *ended, "hold")
        result = run("--socket", server.path, "--timeout", "2", "move", "zimbra")
        assert result.returncode == TIMEOUT
        assert ("zimbra: still stopping resource zimbra\n" in result.stderr) == (not ended)


@pytest.mark.parametrize("arguments", [["status"], ["status", "--json"], ["stop", "zimbra"],
                                       ["fly"], ["--fly"], ["status", "--help"]])
def test_lines_are_written_whole(server, arguments):
    """Over a slow line, what two programs write would be mixed otherwise."""
    progress = {"progress": record("STOP_FAILED", "it failed again, " * 9, 1, level="error")}
    if arguments[0] == "stop":
        server.answers(progress, {"result": "refused", "code": "X", "text": "no " * 99})
    else:
        server.answers(answer_with(situations.split()))
    ours, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    with ours, theirs:  # each write is a message of its own
        subprocess.run([ZCSMGR, "--socket", server.path, "--color", "always", *arguments],
                       stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs, check=False,
                       timeout=DEADLINE_S, env=ENVIRONMENT)
        theirs.close()
        written = list(iter(lambda: ours.recv(1 << 20), b""))
    assert written and all(one.endswith(b"\n") for one in written)


def test_progress_is_shown_at_once(server):
    server.answers(step("STOPPED_STEP", "zimbra: resource zimbra stopped"), "hold")
    process = subprocess.Popen([ZCSMGR, "--socket", server.path, "move", "zimbra"],
                               stderr=subprocess.PIPE, text=True)
    try:
        assert "resource zimbra stopped" in process.stderr.readline()
        assert process.poll() is None
    finally:
        process.kill()
        process.communicate()


def test_on_a_terminal_the_elapsed_time_ticks_after_a_silence(server, terminal):
    server.answers(step("STOPPING", "zimbra: stopping resource zimbra"), 3.5, OK)
    screen = terminal("--socket", server.path, "move", "zimbra")
    screen.expect("waiting, 2.0 s")
    screen.expect("waiting, 3.0 s: stopping zimbra")
    assert screen.end() == DONE
    # The ticking line is wiped before the answer.
    assert screen.seen.rstrip().rpartition("\r\033[K")[2].endswith("done\033[0m")


def test_without_a_terminal_nothing_ticks(server):
    server.answers(2.6, OK)
    assert run("--socket", server.path, "move", "zimbra").stderr == ""


# ---- monitor -----------------------------------------------------------------------------------

def test_monitor_shows_each_update_as_it_comes(server):
    server.answers({"status": situations.healthy()}, 0.1, {"status": situations.holder_lost()})
    result = run("--socket", server.path, "monitor")
    assert server.requests == [{"verb": "monitor"}]
    assert result.stdout.index("zimbra: OK on astapor") < result.stdout.index("is offline")
    assert result.returncode == NO_DAEMON  # the daemon went away
    assert result.stdout.endswith("\nservices: UNKNOWN (no status from zcsmgrd)\n")


def test_monitor_json_is_an_object_a_line(server):
    updates = [situations.healthy(), situations.starting()]
    server.answers(*[{"status": one} for one in updates])
    result = run("--socket", server.path, "monitor", "--json")
    lines = result.stdout.splitlines()
    assert [json.loads(line) for line in lines[:2]] == updates


def test_monitor_of_one_service(server):
    server.answers({"status": two_services("not served")})
    result = run("--socket", server.path, "monitor", "wiki")
    assert server.requests == [{"verb": "monitor", "service": "wiki"}]
    assert "wiki: OK on astapor" in result.stdout and "DOWN" not in result.stdout


def pictures(screen):
    """What the terminal showed, one picture after the other, without colours."""
    return [re.sub(r"\033\[[0-9;]*[A-Za-z]", "", one).replace("\r", "")
            for one in screen.seen.split("\033[H")[1:]]


def starts_zimbra():
    """The status 12 s after the cause, and the event log of then, with an earlier start."""
    status = situations.starting() | {"time": 1764126555.25 + 12}
    earlier = [record("STARTED", "zimbra is started", -9000 + i, service="zimbra",
                      resource="zimbra", number=seconds * 1000)
               for i, seconds in enumerate([31, 500, 30])]
    return OK | {"status": status}, OK | {"records": earlier + takeover()[:-3]}


def test_monitor_keeps_rows_in_their_place_and_marks_what_changed(server, terminal):
    server.answers(OK | {"status": situations.healthy()})
    server.answers(OK | {"records": []})
    for answer in starts_zimbra():
        server.answers(answer)
    server.answers("hold")
    screen = terminal("--socket", server.path, "monitor")
    screen.expect("03:09:27")
    screen.expect("[#####---------------]")  # a picture may arrive in parts
    healthy, starting = (one.splitlines() for one in pictures(screen))
    assert not any(row.startswith(">") for row in healthy)
    unchanged = "  braavos: online, for 2 h 13 min"
    assert healthy.index(unchanged) == starting.index(unchanged)
    assert "  zimbra: OK on astapor, for 2 h 13 min" in healthy
    assert ">   starting zimbra on braavos, for 8.4 s, usually 31 s [#####---------------]" in starting
    screen.process.send_signal(signal.SIGINT)
    assert screen.end() == -signal.SIGINT


def test_monitor_shows_how_much_of_a_copy_is_renewed(server, terminal):
    server.answers(OK | {"status": situations.split()})
    server.answers(OK | {"records": []})
    server.answers("hold")
    screen = terminal("--socket", server.path, "monitor")
    screen.expect("03:09:15")
    assert "may be outdated, I/O frozen, banned, resync 37 %" in pictures(screen)[0]
    assert "[#######-------------]" in pictures(screen)[0]


def test_monitor_leaves_out_the_first_rows_where_the_terminal_is_low(server, terminal):
    server.answers(OK | {"status": situations.holder_lost()})
    server.answers(OK | {"records": []})
    server.answers("hold")
    screen = terminal("--socket", server.path, "monitor", rows=7)
    screen.expect("\033[J")
    assert "warning" in screen.seen and "Cluster" not in screen.seen
    assert pictures(screen)[0].count("\n") <= 6


def test_monitor_refused_says_so(server):
    server.answers({"result": "refused", "code": "TOO_MANY_CLIENTS", "text": "too many"})
    assert run("--socket", server.path, "monitor").returncode == REFUSED


# ---- history -----------------------------------------------------------------------------------


def test_history_tells_the_last_takeover_as_a_timeline(server):
    result = history(server)
    assert result.returncode == DONE
    assert result.stdout == (HERE / "golden" / "timeline.txt").read_text()


def test_the_timeline_begins_when_the_lost_node_was_last_heard(server):
    records = takeover()
    records[5]["number"] = 6300
    shown = " ".join(history(server, records=records).stdout.split())
    assert "0.0 s last heartbeat from astapor 6.3 s astapor is unreachable" in shown
    assert "zimbra: active on braavos after 40 s (9.5 s to acquire" in shown


def test_the_timeline_goes_by_the_clock_that_nobody_sets(server):
    records = takeover()
    for one in records[-3:]:
        one["time"] -= 3600
    assert history(server, records=records).stdout == (HERE / "golden" / "timeline.txt").read_text()


def test_a_failure_that_was_tried_again_is_one_story(server):
    service = {"service": "zimbra"}
    records = [
        record("ACTIVE", "zimbra: active on braavos", -900, **service),
        record("RESOURCE_FAILED", "zimbra: resource filesystem failed", 0, **service),
        record("RESTART", "zimbra: restarting resource filesystem", 0.1, **service),
        record("START_FAILED", "zimbra: resource filesystem failed to start", 20, **service),
        record("MOVE_FAILED_HERE", "zimbra moves", 20.1, **service),
        record("RELEASED", "zimbra: released by braavos", 25, **service),
        record("ACQUIRED", "zimbra: acquired by astapor (epoch 8)", 25.1, **service,
               about="astapor"),
    ]
    shown = history(server, records=records).stdout
    assert "zimbra: resource filesystem failed" in shown
    assert "zimbra: active on braavos" not in shown
    assert "`zcsmgr history` on astapor" in shown
    server.answers(OK | {"records": records})
    chosen = json.loads(run("--socket", server.path, "history", "--json").stdout)
    assert [one["code"] for one in chosen] == [one["code"] for one in records[1:]]


def test_a_step_under_way_is_shown(server):
    shown = history(server, records=takeover()[:-3]).stdout
    assert "zimbra: starting resource zimbra" in shown
    assert "zimbra: starting resource drbd" not in shown
    assert "not active yet" in shown


def test_history_of_one_service(server):
    records = takeover() + [record("ACQUIRED", "wiki: acquired by astapor (epoch 2)", 70,
                                   service="wiki", about="astapor")]
    assert "wiki: move to astapor" in history(server, records=records).stdout
    assert "zimbra: failover to braavos" in history(server, "zimbra", records=records).stdout
    assert server.requests[-1] == {"verb": "history", "service": "zimbra"}


def test_an_empty_history_is_no_error(server):
    result = history(server, records=[])
    assert result.returncode == DONE
    assert "history --all" in result.stdout
    assert history(server, "--json", records=[]).stdout == "[]\n"


def test_a_history_that_is_cut_says_so_and_where_the_rest_is(server):
    answer = {"result": "done", "records": takeover(), "older": "/state/journal.jsonl"}
    for arguments, told in ((["--all"], True), (["--since", "2000-01-01"], True),
                            (["--last", "1000"], True), (["--last", "2"], False),
                            (["--since", "1m"], False)):
        server.answers(answer)
        shown = run("--socket", server.path, "history", *arguments)
        assert ("older events are in /state/journal.jsonl" in shown.stdout) == told, arguments
        server.answers(answer)
        result = run("--socket", server.path, "history", "--json", *arguments)
        json.loads(result.stdout)
        assert ("/state/journal.jsonl" in result.stderr) == told


def test_history_all_is_all(server):
    assert history(server, "--all").stdout.count("2025-11-26 ") == len(takeover())
    assert json.loads(history(server, "--all", "--json").stdout) == takeover()


def test_history_lines_have_date_node_and_sentence(server):
    line = history(server, "--last", "1").stdout
    assert line == ("2025-11-26 03:10:15.250  braavos   zimbra: DRBD is disconnected\n")


@pytest.mark.parametrize("since, expected", [
    ("2025-11-26 03:10:00", 1), ("2025-11-26T03:10:00", 1), ("2025-11-26 03:10", 1),
    ("2025-11-26", 17), ("2025-11-26 03:00:55", 14), ("2025-11-27", 0), ("0s", 0)])
def test_history_since_a_time(server, since, expected):
    shown = json.loads(history(server, "--since", since, "--json").stdout)
    assert len(shown) == expected


def test_history_since_some_time_ago(server):
    now = time.time()
    records = [record("VIEW", f"{ago} s ago", 0) | {"time": now - ago}
               for ago in (200_000, 7000, 3000, 50)]
    for since, expected in [("3d", 4), ("2h", 3), ("90m", 2), ("100s", 1)]:
        assert len(json.loads(history(server, "--since", since, "--json",
                                      records=records).stdout)) == expected
    shown = json.loads(history(server, "--since", "3d", "--last", "2", "--json",
                               records=records).stdout)
    assert [one["text"] for one in shown] == ["3000 s ago", "50 s ago"]


# ---- confirm-down ------------------------------------------------------------------------------

def test_confirm_down_shows_what_it_asserts_and_asks(server, terminal):
    server.answers(answer_with(situations.holder_lost()))
    server.answers(OK | {"text": "astapor is confirmed down"})
    screen = terminal("--socket", server.path, "confirm-down", "astapor")
    screen.expect("[y/N]")
    assert "astapor: unreachable, for 12 min 34 s" in screen.seen
    assert "local disk UpToDate, replica up to date" in " ".join(screen.seen.split())
    assert server.requests == [{"verb": "status"}]
    screen.type("y\n")
    assert screen.end() == DONE
    assert server.requests[1] == {"verb": "confirm-down", "node": "astapor",
                                  "accept_loss": False}


@pytest.mark.parametrize("typed", ["\n", "n\n", "yeah, sure\n", "\x04"])
def test_confirm_down_does_nothing_without_a_yes(server, terminal, typed):
    server.answers(answer_with(situations.holder_lost()))
    screen = terminal("--socket", server.path, "confirm-down", "astapor")
    screen.expect("[y/N]")
    screen.type(typed)
    assert screen.end() == REFUSED
    assert "nothing was changed" in screen.seen
    assert len(server.requests) == 1


def test_confirm_down_warns_of_a_copy_that_lacks_writes(server):
    status = situations.holder_lost()
    status["services"][0]["nodes"][1]["current"] = False
    server.answers(answer_with(status))
    server.answers(OK)
    result = run("--socket", server.path, "confirm-down", "astapor", "--yes", "--accept-loss")
    assert result.returncode == DONE
    text = " ".join(result.stderr.split())
    assert "may be outdated (--accept-loss gives up the missing writes)" in text
    assert "Boot that node only while this node is up" in text
    assert server.requests[1]["accept_loss"] is True


def test_confirm_down_needs_yes_without_a_terminal(server):
    result = run("--socket", server.path, "confirm-down", "astapor")
    assert result.returncode == USAGE
    assert "--yes" in result.stderr
    assert server.requests == []


def test_confirm_down_of_an_unknown_node_is_refused(server):
    server.answers(answer_with(situations.holder_lost()))
    result = run("--socket", server.path, "confirm-down", "meereen", "--yes")
    assert result.returncode == REFUSED
    assert "meereen" in result.stderr
    assert len(server.requests) == 1


# ---- fence -------------------------------------------------------------------------------------

def test_fence_shows_what_stops_and_asks(server, terminal):
    server.answers(answer_with(situations.healthy() | {"node": "braavos"}))
    server.answers(OK)
    screen = terminal("--socket", server.path, "fence", "astapor")
    screen.expect("[y/N]")
    assert "zimbra: will be down until it has failed over" in screen.seen
    assert server.requests == [{"verb": "status"}]
    screen.type("y\n")
    assert screen.end() == DONE
    assert server.requests[1] == {"verb": "fence", "node": "astapor"}


def test_fence_says_if_nobody_takes_over_and_then_a_yes_insists(server, terminal):
    status = situations.healthy() | {"node": "braavos"}
    status["services"][0] |= situations.answers("braavos is in standby")
    server.answers(answer_with(status))
    server.answers(OK)
    screen = terminal("--socket", server.path, "fence", "astapor")
    screen.expect("[y/N]")
    seen = " ".join(screen.seen.split())
    assert "zimbra: will be down until astapor is back, because no node can take over" in seen
    assert "braavos is in standby" in seen
    screen.type("y\n")
    assert screen.end() == DONE
    assert server.requests[1] == {"verb": "fence", "node": "astapor", "force": True}


def test_fence_does_nothing_without_a_yes(server, terminal):
    server.answers(answer_with(situations.healthy() | {"node": "braavos"}))
    screen = terminal("--socket", server.path, "fence", "astapor")
    screen.expect("[y/N]")
    screen.type("\n")
    assert screen.end() == REFUSED
    assert len(server.requests) == 1


@pytest.mark.parametrize("node, told", [("astapor", "Run this command on another node"),
                                        ("braavos", "braavos has no fence agent")])
def test_fence_does_not_ask_for_what_is_refused(server, terminal, tmp_path, node, told):
    status = situations.healthy()
    (tmp_path / "zcsmgr.conf").write_text(WITHOUT_AGENTS)
    status["config"]["path"] = str(tmp_path / "zcsmgr.conf")
    server.answers(answer_with(status))
    screen = terminal("--socket", server.path, "fence", node)
    assert screen.end() == REFUSED
    assert told in " ".join(screen.seen.split())
    assert "[y/N]" not in screen.seen
    assert len(server.requests) == 1


def test_fence_needs_yes_without_a_terminal(server):
    result = run("--socket", server.path, "fence", "astapor")
    assert result.returncode == USAGE
    assert "--yes" in result.stderr
    assert server.requests == []


# ---- recover-split-brain -----------------------------------------------------------------------

SEEN = "8cd0c5ee6036105e:a1e6778831bd008a"
LOSSES = {"seen": SEEN}
RECOVER = ("recover-split-brain", "--discard", "braavos", "--without-saving")
QUESTION = {"verb": "recover-split-brain", "service": "zimbra", "node": "braavos"}


@pytest.mark.parametrize("words", [("recover-split-brain", "--discard", "braavos", "--save-to", "/srv"),
                                   ("recover-mail", "--assign", "7=ann@example.com")])
def test_saving_and_delivering_are_left_to_python(tmp_path, words):
    fake_daemon(tmp_path, "python3")
    done = subprocess.run([ZCSMGR, "--json", *words, "--yes"], env={"PATH": str(tmp_path)}, text=True,
                          capture_output=True, timeout=DEADLINE_S, check=False)
    assert done.stdout.split()[4:] == [words[0], "--json", *words[1:], "--yes"]


def test_recover_without_saving_warns_and_asks_in_words(server, terminal):
    server.answers(answer_with(situations.split()))
    server.answers(OK | {"losses": LOSSES})
    server.answers(OK)
    screen = terminal("--socket", server.path, *RECOVER, "--color", "never")
    screen.expect("> ")
    seen = " ".join(screen.seen.split())
    assert "Nothing is examined or saved" in seen and "only braavos has would be destroyed" in seen
    assert server.requests == [{"verb": "status"}, QUESTION]
    screen.type("discard braavos\n")
    assert screen.end() == DONE
    assert server.requests[2] == QUESTION | {"seen": SEEN}


@pytest.mark.parametrize("typed", ["\n", "y\n", "yes\n", "discard astapor\n", "\x04"])
def test_recover_does_nothing_without_the_words(server, terminal, typed):
    server.answers(answer_with(situations.split()))
    server.answers(OK | {"losses": LOSSES})
    screen = terminal("--socket", server.path, *RECOVER)
    screen.expect("> ")
    screen.type(typed)
    assert screen.end() == REFUSED
    assert "nothing was changed" in screen.seen
    assert len(server.requests) == 2


def test_recover_without_a_terminal_shows_it_and_wants_yes(server):
    server.answers(answer_with(situations.split()))
    server.answers(OK | {"losses": LOSSES})
    result = run("--socket", server.path, *RECOVER)
    assert result.returncode == REFUSED
    assert "destroyed" in result.stdout and "--yes" in result.stderr
    assert len(server.requests) == 2


@pytest.mark.parametrize("options, code, result, requests", [
    ((), REFUSED, "refused", 2), (("--yes",), DONE, "done", 3)])
def test_recover_gives_the_same_as_data(server, options, code, result, requests):
    server.answers(answer_with(situations.split()))
    server.answers(OK | {"losses": LOSSES})
    server.answers(OK)
    done = run("--socket", server.path, *RECOVER, "--json", *options)
    assert done.returncode == code
    answer = json.loads(done.stdout)
    assert answer["result"] == result
    assert answer["losses"]["seen"] == SEEN
    assert answer["losses"]["storage"]["disk"]
    assert len(server.requests) == requests


@pytest.mark.parametrize("found", [{"problem": "lost_mail/main.py is missing"}, {"mails": 0, "others": 0}])
def test_recover_shows_nothing_of_the_examination_by_an_older_daemon(server, found):
    server.answers(answer_with(situations.split()))
    server.answers(OK | {"losses": LOSSES | found})
    server.answers(OK)
    done = run("--socket", server.path, *RECOVER, "--json", "--yes")
    assert done.returncode == DONE
    assert set(json.loads(done.stdout)["losses"]) == {"seen", "storage"}
    assert server.requests[2] == QUESTION | LOSSES


def test_recover_discards_only_the_state_that_was_saved(server):
    server.answers(answer_with(situations.split()))
    server.answers({"result": "refused", "code": "REFUSED_DISCARD_CHANGED", "text": "changed"})
    assert run("--socket", server.path, *RECOVER, "--yes", "--seen", SEEN).returncode == REFUSED
    assert server.requests == [{"verb": "status"}, QUESTION | LOSSES]


@pytest.mark.parametrize("words", [(*RECOVER, "--save-to", "/srv"),
                                   (*RECOVER[:3], "--login", "--without-saving")])
def test_recover_does_not_discard_if_saving_may_be_meant(server, words):
    assert run("--socket", server.path, *words, "--yes").returncode == USAGE
    assert server.requests == []


def test_recover_passes_a_refusal_on(server):
    server.answers(answer_with(situations.healthy()))
    server.answers({"result": "refused", "code": "REFUSED_NOT_SPLIT", "text": "not split"})
    result = run("--socket", server.path, *RECOVER, "--yes")
    assert result.returncode == REFUSED
    assert "not split" in result.stderr


def test_recover_needs_to_be_told_whose_copy(server):
    result = run("--socket", server.path, "recover-split-brain", "zimbra", "--yes", "--without-saving")
    assert result.returncode == USAGE
    assert "--discard NODE" in result.stderr
    assert server.requests == []


# ---- check -------------------------------------------------------------------------------------

def fake_daemon(folder, name="zcsmgrd"):
    path = folder / name
    path.write_text('#!/bin/sh\necho "$0" "$@"\nexit 7\n')
    path.chmod(0o755)
    return path


def test_check_runs_the_daemon_beside_it_and_passes_its_exit_code(tmp_path):
    program = shutil.copy(ZCSMGR, tmp_path / "zcsmgr")
    daemon = fake_daemon(tmp_path)
    result = subprocess.run([program, "check", "--config", "/a b", "--json"], capture_output=True,
                            text=True, timeout=DEADLINE_S, env=ENVIRONMENT, check=False)
    assert result.returncode == 7
    assert result.stdout == f"{daemon} --check --config /a b --json\n"


def test_check_finds_the_daemon_in_path(tmp_path):
    (tmp_path / "alone").mkdir()
    (tmp_path / "bin").mkdir()
    program = shutil.copy(ZCSMGR, tmp_path / "alone" / "zcsmgr")
    daemon = fake_daemon(tmp_path / "bin")
    result = subprocess.run([program, "check"], capture_output=True, text=True, timeout=DEADLINE_S,
                            env={"PATH": f"{tmp_path / 'bin'}:/bin"}, check=False)
    assert result.returncode == 7
    assert result.stdout == f"{daemon} --check --brief\n"


def test_check_without_a_daemon_says_what_is_missing(tmp_path):
    program = shutil.copy(ZCSMGR, tmp_path / "zcsmgr")
    result = subprocess.run([program, "check"], capture_output=True, text=True, timeout=DEADLINE_S,
                            env={"PATH": str(tmp_path)}, check=False)
    assert result.returncode == FAILED
    assert "zcsmgrd" in result.stderr


# ---- completion --------------------------------------------------------------------------------

def complete(server, *words):
    """What bash offers for the last word."""
    script = HERE.parents[1] / "conf" / "zcsmgr.bash-completion"
    line = " ".join(words)
    program = ('. "$1"; COMP_WORDS=("${@:2}"); COMP_CWORD=$(($# - 2)); _zcsmgr; '
               'printf "%s\\n" "${COMPREPLY[@]}"')
    result = subprocess.run(["bash", "-c", program, "bash", str(script), *words],
                            capture_output=True, text=True, timeout=DEADLINE_S, check=False,
                            env={"PATH": f"{ZCSMGR.parent}:{os.environ['PATH']}"})
    assert result.stderr == "", line
    return result.stdout.split()


@pytest.mark.parametrize("words, offered", [
    (["zcsmgr", "sta"], ["status", "start", "standby"]),
    (["zcsmgr", "--co"], ["--color"]),
    (["zcsmgr", "maintenance", ""], ["on", "off"]),
    (["zcsmgr", "status", "--color", "a"], ["auto", "always"]),
    (["zcsmgr", "confirm-down", "--a"], ["--accept-loss"]),
    (["zcsmgr", "crash-test", "--m"], ["--mailbox", "--move"]),
    (["zcsmgr", "recover-split-brain", "--d"], ["--discard"]),
    (["zcsmgr", "recover-split-brain", "--save-to", "/etc/host"], glob.glob("/etc/host*")),
    (["zcsmgr", "recover-mail", "--from", "/etc/host"], glob.glob("/etc/host*")),
    (["zcsmgr", "start", "zimbra", "--u"], ["--until"]),
    (["zcsmgr", "start", "zimbra", "--until", "a"], ["address"]),
    (["zcsmgr", "import", "/etc/host"], glob.glob("/etc/host*")),
])
def test_completion_of_words(server, words, offered):
    assert sorted(complete(server, *words)) == sorted(offered)


@pytest.mark.parametrize("words, offered", [
    (["move", ""], ["zimbra"]), (["move", "zimbra", "b"], ["braavos"]),
    (["restart", ""], ["zimbra"]), (["restart", "zimbra", "f"], ["filesystem"]),
    (["standby", ""], ["astapor", "braavos"]), (["maintenance", "on", ""], ["zimbra"]),
    (["why", "z"], ["zimbra"]), (["crash-test", ""], ["zimbra"]),
    (["recover-split-brain", "--discard", "a"], ["astapor"])])
def test_completion_of_names_asks_the_daemon(server, words, offered):
    server.answers(answer_with(situations.healthy()))
    assert complete(server, "zcsmgr", "--socket", server.path, *words) == offered


def test_completion_offers_the_resources_of_the_service(server):
    status = situations.healthy()
    stack = [{"name": name, "type": kind, "state": "up", "detail": ""}
             for name, kind in (("lvm", "lvm"), ("postgresql", "systemd"), ("web", "ocf"))]
    status["services"].append(status["services"][0] | {"name": "db", "resources": stack})
    server.answers(answer_with(status))
    assert complete(server, "zcsmgr", "--socket", server.path, "start", "db", "--until", "") == \
        ["lvm", "postgresql", "web"]


def test_completion_offers_the_verbs_of_all_groups(server) -> None:
    assert sorted(complete(server, "zcsmgr", "")) == sorted(VERBS + ["help"])


def test_completion_is_silent_without_a_daemon(server):
    assert complete(server, "zcsmgr", "--socket", "/nonexistent", "move", "") == []


# ---- simulate -------------------------------------------------------------------------------

EXAMPLE = str(HERE / ".." / ".." / "conf" / "zcsmgr.conf")


def simulate(tmp_path, text, *options):
    scenario = tmp_path / "x.scn"
    scenario.write_text(text)
    return run("simulate", str(scenario), "--config", EXAMPLE, *options)


def test_simulate_plays_a_story_with_the_own_configuration(tmp_path):
    text = "title Power\nboot all\nuntil 40s active mail 1\ncrash 1\nuntil 30s active mail 2\n"
    shown = simulate(tmp_path, text)
    assert shown.returncode == DONE
    assert shown.stdout.startswith("Power\n")
    assert "braavos   zimbra: not running on astapor, which was fenced" in shown.stdout
    assert "Everything happened as the file expects." in shown.stdout
    answer = json.loads(simulate(tmp_path, text, "--json").stdout)
    assert answer["expected"] and answer["story"][-1].endswith("serves zimbra")


def test_simulate_takes_over_by_the_third_vote(tmp_path):
    config, scenario = tmp_path / "zcsmgr.conf", tmp_path / "x.scn"
    text = pathlib.Path(EXAMPLE).read_text()
    config.write_text(re.sub(r"(?ms)^fencing = \(.*?^\);|^watchdog = .*?$", "", text) +
                      '\nwatchdog = { device = "/dev/watchdog"; timeout = 10; lease = 10; };\n')
    scenario.write_text("nodes 3\nquorum majority\nboot all\nuntil 40s active mail 1\ncrash 1\n"
                        "until 40s active mail 2\nexpect saw CLEARED_EXPIRED 2\n")
    shown = run("simulate", scenario, "--config", config)
    assert shown.returncode == DONE, shown.stdout + shown.stderr


def test_simulate_says_what_did_not_come(tmp_path):
    shown = simulate(tmp_path, "boot all\nat 1m expect active mail 2\n")
    assert shown.returncode == REFUSED
    assert "Not as expected: line 2: expectation not met at 60.000 s" in shown.stdout
    assert "zimbra: active on astapor" in shown.stdout


def test_simulate_refuses_what_it_does_not_understand(tmp_path):
    shown = simulate(tmp_path, "boot all\nexplode 1\n")
    assert shown.returncode == USAGE
    assert "x.scn:2: unknown statement or event 'explode'" in shown.stderr
    missing = run("simulate", str(tmp_path / "none"), "--config", EXAMPLE)
    assert missing.returncode == FAILED and "No such file" in missing.stderr
    wrong = run("simulate", str(tmp_path / "x.scn"), "--config", "/none.conf")
    assert wrong.returncode == FAILED and "/none.conf" in wrong.stderr
