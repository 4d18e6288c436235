# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr copy-config between two mock hosts."""
import json
import os
import pathlib
import stat
import subprocess

import pytest

from support.cli.command import ZCSMGR
from support.cli.two_hosts import PATHS, Nodes

DONE, REFUSED, FAILED, USAGE, _, TIMEOUT = range(6)


def mode_of(path: pathlib.Path) -> int:
    return stat.S_IMODE(path.stat().st_mode)


@pytest.fixture
def nodes(tmp_path, monkeypatch):
    return Nodes(tmp_path, monkeypatch)


def test_a_bare_node_gets_all_files_for_root_alone_and_a_second_call_does_nothing(nodes):
    result = nodes.copy("--yes")
    assert result.returncode == DONE, result.stderr
    assert "4 files were copied to braavos" in result.stdout
    assert "systemctl restart corosync" in result.stdout and "reload" not in result.stdout
    assert nodes.texts(nodes.there) == nodes.texts(nodes.here)
    modes = {path: stat.S_IMODE((nodes.there / path[5:]).stat().st_mode) for path in PATHS}
    assert modes == dict(zip(PATHS, [0o644, 0o644, 0o400, 0o600]))
    before = sorted(nodes.there.rglob("*"))
    again = nodes.copy("--yes")
    assert again.returncode == DONE and "braavos has the same files" in again.stdout
    assert sorted(nodes.there.rglob("*")) == before
    called = (nodes.folder / "called").read_text()
    assert "HostName=192.0.2.2" in called and "-- braavos env" in called


def test_it_shows_what_differs_but_no_secret_and_changes_nothing_unasked(nodes):
    nodes.fill(nodes.there, 3000, "secret-1", "secret-2", "secret-3")
    os.utime(nodes.there / "corosync/corosync.conf", (4e9, 4e9))
    before = nodes.texts(nodes.there)
    result = nodes.copy()
    assert result.returncode == REFUSED and "add --yes" in result.stderr
    assert nodes.texts(nodes.there) == before
    assert "- token: 3000\n" in result.stdout and "+ token: 1000\n" in result.stdout
    assert "different, newer there" in result.stdout
    assert "+ password ..." in result.stdout and "+ shared-secret..." in result.stdout
    answer = nodes.copy("--json", "--yes").stdout
    assert json.loads(answer)["next"] == ["corosync-cfgtool -R",
                                          "zcsmgr reload", "drbdadm adjust optzimbra"]
    shown = result.stdout + result.stderr + answer
    assert "hidden" not in shown and "secret-1" not in shown
    assert "secret-2" not in shown and "secret-3" not in shown


def test_what_is_replaced_stays_beside_it_and_is_as_secret(nodes):
    nodes.fill(nodes.there, password="old")
    (nodes.there / "zcsmgr/zcsmgr.conf").chmod(0o644)
    old = (nodes.there / "zcsmgr/zcsmgr.conf").read_text()
    answer = json.loads(nodes.copy("--yes", "--json").stdout)
    assert answer["result"] == "done" and answer["node"] == "braavos"
    assert answer["next"] == ["zcsmgr reload"]
    assert [file["path"] for file in answer["files"] if file["copied"]] == [PATHS[3]]
    kept = nodes.there / "zcsmgr/zcsmgr.conf.old"
    assert kept.read_text() == old and stat.S_IMODE(kept.stat().st_mode) == 0o600


def test_a_password_that_everybody_can_read_is_no_equal_file(nodes):
    nodes.fill(nodes.there)
    (nodes.there / "zcsmgr/zcsmgr.conf").chmod(0o644)
    assert "not for root alone there" in nodes.copy("--yes").stdout
    assert stat.S_IMODE((nodes.there / "zcsmgr/zcsmgr.conf").stat().st_mode) == 0o600


def test_on_a_terminal_it_asks(nodes, terminal):
    for answer, code in ("n", REFUSED), ("y", DONE):
        shown = terminal("copy-config", "braavos", environment=nodes.environment)
        shown.expect("[y/N]")
        assert not (nodes.there / "corosync/authkey").exists()
        shown.type(answer + "\n")
        assert shown.end() == code
    assert nodes.texts(nodes.there) == nodes.texts(nodes.here)
    assert "BatchMode=no" in (nodes.folder / "called").read_text()


def test_what_is_not_written_yet_is_named_and_the_rest_copied(nodes):
    (nodes.here / "drbd.d/optzimbra.res").unlink()
    (nodes.here / "corosync/authkey").unlink()
    result = nodes.copy("--yes")
    assert result.returncode == DONE and "2 files were copied" in result.stdout
    assert "corosync-keygen" in result.stdout and "'optzimbra' not defined" in result.stdout


@pytest.mark.parametrize("says, status, named", [
    ("root@192.0.2.2: Permission denied (publickey,password).", 255, "ssh-copy-id 192.0.2.2"),
    ("Host key verification failed.", 255, "host key of braavos (192.0.2.2) is unknown"),
    ("@ WARNING: REMOTE HOST IDENTIFICATION HAS CHANGED! @\nHost key verification failed.", 255,
     "ssh-keygen -R 192.0.2.2"),
    ("ssh: connect to host 192.0.2.2 port 22: No route to host", 255, "No route to host"),
    ("env: 'zcsmgr': No such file or directory", 127, "install the same package"),
    ("zcsmgr: there is no verb config-files; see `zcsmgr --help`", 3, "older zcsmgr"),
])
def test_a_login_that_fails_names_its_cure(nodes, says, status, named):
    nodes.script("ssh", f"#!/bin/sh\ncat >&2 <<'END'\n{says}\nEND\nexit {status}\n")
    (nodes.tools / "cat").symlink_to("/bin/cat")
    result = nodes.copy("--yes")
    assert result.returncode == FAILED and named in result.stderr


def test_without_ssh_it_is_named(nodes):
    (nodes.tools / "ssh").unlink()
    assert "install openssh-client" in nodes.copy("--yes").stderr


def test_another_release_gets_nothing(nodes):
    nodes.script("ssh", """#!/bin/sh\necho Welcome\necho '{"version": "0.0.9", "files": []}'\n""")
    result = nodes.copy("--yes")
    assert result.returncode == REFUSED and "braavos has zcsmgr 0.0.9" in result.stderr


def install_drbd(nodes: Nodes, here: str, there: str) -> None:
    """Each node has the resource file for its version. "": no DRBD."""
    nodes.write(nodes.folder / "enter", (nodes.folder / "enter").read_text().replace(
        'eval "$1"', f'eval "${{1%%PATH=*}}PATH={nodes.tools}:${{1#*PATH=}}"'), 0o755)
    for etc, version in (nodes.here, here), (nodes.there, there):
        nodes.fill(etc, secret=etc.name)
        nodes.write(etc / "drbd.d/global_common.conf", "common { }\n")
        if version:
            nodes.write(etc / "drbd-version", f"{version}\n")


@pytest.mark.parametrize("here, there", [("9", "8"), ("8", "9")])
def test_another_major_version_of_drbd_gets_none_of_its_files(nodes: Nodes, here: str, there: str) -> None:
    install_drbd(nodes, here, there)
    before = nodes.texts(nodes.there)
    result = nodes.copy("--yes", "--json")
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"], answer["next"]) == (REFUSED, "OTHER_DRBD", [])
    assert f"is {here} on this node and {there} on braavos. Edit them on each node" in answer["text"]
    assert [file["state"] for file in answer["files"]] == ["same"] * 3 + ["not copied", "same"]
    assert nodes.texts(nodes.there) == before


def test_a_password_is_still_copied_to_another_major_version_of_drbd(nodes: Nodes) -> None:
    install_drbd(nodes, "9", "8")
    nodes.fill(nodes.here, password="new")
    result = nodes.copy("--yes")
    assert result.returncode == REFUSED
    assert "1 file was copied to braavos, but DRBD's files are not" in result.stderr
    assert "  zcsmgr reload\n" in result.stdout and "drbdadm adjust" not in result.stdout
    here, there = nodes.texts(nodes.here), nodes.texts(nodes.there)
    assert [path for path in PATHS if here[path] != there[path]] == [PATHS[0]]


@pytest.mark.parametrize("here, there", [("9", "9"), ("9", "")])
def test_the_same_version_of_drbd_or_none_gets_its_files(nodes: Nodes, here: str, there: str) -> None:
    install_drbd(nodes, here, there)
    assert nodes.copy("--yes").returncode == DONE
    assert nodes.texts(nodes.there) == nodes.texts(nodes.here)


def test_the_comparison_for_apply_withholds_them_too(nodes: Nodes) -> None:
    install_drbd(nodes, "9", "8")
    nodes.fill(nodes.here, password="new")
    paths = [file["path"] for file in json.loads(nodes.copy("--json").stdout)["files"]]
    theirs = subprocess.check_output([nodes.tools / "ssh", f"env PATH=/none {ZCSMGR} config-files"],
                                     input=json.dumps({"read": paths}), text=True)
    answer = json.loads(subprocess.check_output([nodes.folder / "zcsmgr", "config-compare", "braavos"],
                                                input=theirs, text=True, env=nodes.environment))
    assert [file["path"] for file in answer["writes"]] == [PATHS[3]]
    assert "is 9 on this node and 8 on braavos" in answer["withheld"]


def test_a_missing_folder_is_found_before_anything_is_copied(nodes):
    (nodes.there / "drbd.d").rmdir()
    result = nodes.copy("--yes")
    assert result.returncode == REFUSED and "install drbd-utils there" in result.stderr
    assert not (nodes.there / "corosync/authkey").exists()


def test_a_silent_node_costs_no_more_than_the_timeout(nodes):
    nodes.script("ssh", "#!/bin/sh\nexec /bin/sleep 60\n")
    result = nodes.copy("--yes", "--timeout", "0.5")
    assert result.returncode == TIMEOUT and "no answer from braavos" in result.stderr


@pytest.mark.parametrize("name", ["astapor", "lorath"])
def test_only_another_node_of_the_cluster_is_accepted(nodes, name):
    result = nodes.copy(name, "--yes")
    assert result.returncode == REFUSED and "the peers are: braavos" in result.stderr
    assert not (nodes.folder / "called").exists()


def test_with_three_nodes_one_must_be_named(nodes):
    path = nodes.here / "corosync/corosync.conf"
    path.write_text(path.read_text().replace(
        "nodelist {", "nodelist {\n\tnode {\n\t\tname: lorath\n\t\tring0_addr: 192.0.2.3\n\t}"))
    result = nodes.copy("--yes")
    assert result.returncode == USAGE and "lorath, braavos" in result.stderr


def test_a_configuration_with_an_error_is_not_spread(nodes):
    (nodes.here / "zcsmgr/zcsmgr.conf").write_text("services = ( { name = 7; } );")
    result = nodes.copy("--yes")
    assert result.returncode == REFUSED and "zcsmgr.conf:1" in result.stderr


def test_a_drbd_file_with_a_syntax_error_is_not_called_missing(nodes: Nodes) -> None:
    nodes.script("drbdadm", """#!/bin/sh
echo "drbd.d/optzimbra.res:2: Parse error: ';' expected," >&2
echo "	but got 'hidden-2'" >&2
exit 10
""")
    result = nodes.copy("--yes", "--json")
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"]) == (REFUSED, "BAD_CONFIG")
    assert "optzimbra.res:2: Parse error" in answer["text"] and "hidden" not in answer["text"]
    assert not (nodes.folder / "called").exists()


def test_a_file_that_cannot_be_read_here_is_not_called_copied(nodes: Nodes) -> None:
    (nodes.here / "corosync/authkey").unlink()
    (nodes.here / "corosync/authkey").mkdir()
    result = nodes.copy("--yes")
    assert result.returncode == FAILED and "authkey on this node: not a regular" in result.stderr
    assert not (nodes.there / "zcsmgr/zcsmgr.conf").exists()


@pytest.mark.parametrize("here, there, secret", [(0o644, 0o600, "old"), (0o600, 0o644, "old"),
                                                 (0o600, 0o644, "hidden-2")])
def test_the_stricter_mode_wins(nodes: Nodes, here: int, there: int, secret: str) -> None:
    nodes.fill(nodes.there, secret=secret)
    (nodes.here / "drbd.d/optzimbra.res").chmod(here)
    (nodes.there / "drbd.d/optzimbra.res").chmod(there)
    assert "1 file was copied" in nodes.copy("--yes").stdout
    assert mode_of(nodes.there / "drbd.d/optzimbra.res") == 0o600
    assert mode_of(nodes.there / "drbd.d/optzimbra.res.old") == 0o600
    assert "has the same files" in nodes.copy("--yes").stdout


@pytest.mark.parametrize("side", ["here", "there"])
def test_no_comment_is_shown(nodes: Nodes, side: str) -> None:
    nodes.fill(nodes.there)
    for name, added in [
            ("zcsmgr/zcsmgr.conf", "# sesame = 1\n// sesame: 2\n/* the old one was\n"
             "sesame: changed in May\nadmin sesame = old\n*/\nsilence = 30; # sesame\n"),
            ("drbd.d/optzimbra.res", "# sesame\nskip {\nnet { }\nsesame was the old one\n}\n"
             "common { protocol C; } # sesame\n"),
            ("corosync/corosync.conf", "# sesame\nquorum {\n\tprovider: x //sesame\n}\n")]:
        with (getattr(nodes, side) / name).open("a") as file:
            file.write(added)
    result = nodes.copy()
    assert "sesame" not in result.stdout + result.stderr
    sign = "+" if side == "here" else "-"
    for line in "#...", "silence ...", "common { protocol C; } #...", "quorum {":
        assert f"{sign} {line}\n" in result.stdout


def add_alerts(nodes: Nodes, *commands: str) -> None:
    with (nodes.here / "zcsmgr/zcsmgr.conf").open("a") as file:
        file.write("alerts = ( " + ", ".join(f'{{ command = "{one}"; }}' for one in commands) + " );")


def test_alert_commands_are_copied_and_never_shown(nodes: Nodes) -> None:
    add_alerts(nodes, "/etc/zcsmgr/chat", "/etc/zcsmgr/mail", "/etc/zcsmgr/pager")
    for name, mode in ("chat", 0o700), ("mail", 0o755), ("pager", 0o755):
        nodes.write(nodes.here / "zcsmgr" / name, "#!/bin/sh\nsesame now\n", mode)
    nodes.write(nodes.there / "zcsmgr/chat", "#!/bin/sh\n", 0o755)
    nodes.write(nodes.there / "zcsmgr/pager", "#!/bin/sh\nsesame now\n", 0o644)
    result = nodes.copy("--yes")
    assert "7 files were copied" in result.stdout and "not executable there" in result.stdout
    assert "sesame" not in result.stdout and "drbdadm adjust" not in result.stdout
    for name, mode in ("chat", 0o700), ("mail", 0o755), ("pager", 0o744):
        assert (nodes.there / "zcsmgr" / name).read_text() == "#!/bin/sh\nsesame now\n"
        assert mode_of(nodes.there / "zcsmgr" / name) == mode
    assert "has the same files" in nodes.copy("--yes").stdout


def test_alert_commands_that_are_not_copied_are_named(nodes: Nodes) -> None:
    add_alerts(nodes, "/bin/true", "/etc/zcsmgr/none", "/etc/zcsmgr/open")
    nodes.write(nodes.here / "zcsmgr/open", "#!/bin/sh\n", 0o777)
    answer = json.loads(nodes.copy("--yes", "--json").stdout)
    left = {file["path"]: file["text"] for file in answer["files"] if not file.get("copied")}
    assert answer["result"] == "done" and len(left) == 3
    assert "install it on every node" in left["/bin/true"]
    assert "not an executable file" in left["/etc/zcsmgr/none"]
    assert "non-root users can change it" in left["/etc/zcsmgr/open"]
    assert not (nodes.there / "zcsmgr/open").exists()


def test_a_missing_directory_of_an_alert_command_is_named(nodes: Nodes) -> None:
    add_alerts(nodes, "/etc/hooks/mail")
    (nodes.here / "hooks").mkdir(0o700)
    nodes.write(nodes.here / "hooks/mail", "#!/bin/sh\n", 0o755)
    result = nodes.copy("--yes")
    assert result.returncode == REFUSED and "/etc/hooks/mail; create it there" in result.stderr


@pytest.mark.parametrize("edit, steps", [
    (("192.0.2.9", "192.0.2.10"), 3), (("ffsplit", "lms"), 3),
    (("\t\tnet {", "# the third machine\nnet {"), 0), (("yes", "no"), 0)])
def test_only_new_settings_of_the_quorum_device_need_its_restart(nodes, edit, steps):
    nodes.fill(nodes.there)
    old = (nodes.here / "corosync/corosync.conf").read_text() + (
        "quorum {\n\tdevice {\n\t\tnet {\n\t\t\thost: 192.0.2.9\n\t\t\talgorithm: ffsplit\n\t\t}\n\t}\n}\n"
        "logging {\n\tto_syslog: yes\n}\n")
    nodes.write(nodes.there / "corosync/corosync.conf", old)
    nodes.write(nodes.here / "corosync/corosync.conf", old.replace(*edit))
    answer = json.loads(nodes.copy("--yes", "--json").stdout)
    assert answer["next"] == ["corosync-cfgtool -R"]
    assert [step["node"] for step in answer.get("then", [])] == ["braavos", None, "braavos"][:steps]
