# SPDX-License-Identifier: GPL-2.0-or-later
"""Edits a node's files, and types `zcsmgr copy-config --apply`, on the nodes without systemd."""

import concurrent.futures
import contextlib
import json
import pathlib

from support.lab.by_hand import ssh_to, type_on
from support.lab.cluster import write

ZCSMGR, COROSYNC = "/etc/zcsmgr/zcsmgr.conf", "/etc/corosync/corosync.conf"
AUTHKEY, DRBD = "/etc/corosync/authkey", "/etc/drbd.d/optzimbra.res"
IN_FORCE, HOSTS = "/run/zcsmgr/in-force.conf", "/etc/hosts"
MOUNT_OPTION = ('"ext4";', '"ext4"; options = "nodiratime";')
BAD_MOUNT_OPTION = ('"ext4";', '"ext4"; options = "sb=77";')  # Only the mount finds that wrong.


def text(lab, node, path):
    return lab.exec(node, "cat", path).stdout


def edit(lab, node, path, old, new):
    before = text(lab, node, path)
    assert old in before
    lab.put(node, path, before.replace(old, new))


def run(lab, node, options):
    with ssh_to(lab, 3 - node):
        return type_on(lab, node, f"zcsmgr copy-config --apply {options}", check=False, timeout=300)


def apply(lab, node, code="DONE", options="--yes"):
    result = run(lab, node, f"--json {options}")
    assert result.stdout, result.stderr
    answer = json.loads(result.stdout)
    assert (answer["code"], result.returncode == 0) == (code, code == "DONE"), result.stderr + answer["text"]
    return answer


def files(lab):
    """The files of both nodes. They must be the same, and in force."""
    first, second = ({path: text(lab, node, path) for path in (ZCSMGR, COROSYNC, DRBD)} for node in lab.nodes)
    assert first == second
    assert len({lab.exec(node, "sha256sum", AUTHKEY).stdout for node in lab.nodes}) == 1
    for node in lab.nodes:
        assert text(lab, node, IN_FORCE) == first[ZCSMGR]
        assert lab.exec(node, "drbdadm", "--dry-run", "adjust", "optzimbra").stdout == ""
        assert not is_unfinished(lab, node)
    findings = json.loads(lab.zcsmgr(1, "--json", "check", check=False).stdout)
    assert [one["finding"] for one in findings if one["object"] in ("next boot", COROSYNC)] == ["ok", "ok"]
    return first


def is_unfinished(lab, node):
    return any(one["code"] == "CHANGE_UNFINISHED" for one in lab.status(node)["attention"])


def wait_healthy(lab):
    """The service is served without a ban, with all votes, and ready for failover."""
    def is_healthy(node):
        status = lab.status(node)
        service = status and status["services"][0]
        return (status and service["users"]["state"] == "served" and service["failover"]["ready"] and
                not any(one["barred"] for one in service["nodes"]) and
                (status["votes"] or {}).get("total") == 3)
    lab.until("the pair is healthy", lambda: all(map(is_healthy, lab.nodes)), 90, 0.5)


@contextlib.contextmanager
def keeping_files(lab):
    """Afterwards the pair has its present files again."""
    for node in lab.nodes:
        lab.exec(node, "chmod", "600", ZCSMGR)
    original = {path: text(lab, 1, path) for path in (ZCSMGR, COROSYNC, DRBD, HOSTS)}
    yield
    lab.restore()
    lab.wait_settled()
    for path, content in original.items():
        lab.put(1, path, content)
    if any(text(lab, 2, path) != content for path, content in original.items()):
        apply(lab, 1)


# Runs the command, and pauses before the first change to a node that the file `passed` does not list yet.
PAUSING = r"""import os, re, sys, time
sys.path.insert(0, os.path.join(os.path.dirname(sys.argv[1]), "setup"))
import main
from base.host import Host
CHANGES = (r"(write|remove) /(etc|var/lib/zcsmgr/change)\S*|config-files.*\"write\"|drbdadm', 'adjust|'-R'|"
           r"'(mask|unmask|restart|stop|reload|cleanup|start)'")
directory, wanted, call, seen = sys.argv[2], sys.argv[3], Host.call, []
def pause_and_call(host, *request, **options):
    change = re.search(CHANGES, " ".join(map(str, request)))
    is_back = os.path.exists("/var/lib/zcsmgr/change.json") and '"undoing": ""' not in open(
        "/var/lib/zcsmgr/change.json").read()
    step = change and f"{'back' if is_back else 'forward'} {host.name} {change[0][:40]}"
    if step and not seen and re.search(wanted, step) and step + "\n" not in open(directory + "/passed"):
        seen.append(step)
        with open(directory + "/passed", "a") as file:
            print(step, file=file)
        with open(directory + "/pid", "w") as file:
            print(os.getpid(), file=file)
        os.rename(directory + "/pid", directory + "/paused")
        while os.path.exists(directory + "/paused"):
            time.sleep(0.05)
    return call(host, *request, **options)
Host.call = pause_and_call
sys.exit(main.main(sys.argv[1], "copy-config", ["--apply", "--yes", "--json"]))
"""


class Interrupter:
    """Each run pauses before the next step at which no earlier run has paused."""

    def __init__(self, lab, steps=""):
        self._lab, self._steps, self._directory = lab, steps, pathlib.Path(lab.path("pausing"))
        write(f"{self._directory}/pausing.py", PAUSING)
        write(f"{self._directory}/passed", "")

    @property
    def passed(self):
        return (self._directory / "passed").read_text().splitlines()

    def run(self, node, during_pause):
        """during_pause gets the command's pid. Returns whether the command has paused, and its answer."""
        lab, paused = self._lab, self._directory / "paused"
        script = f"python3 -B {self._directory}/pausing.py $(which zcsmgr) {self._directory} '{self._steps}'"
        with ssh_to(lab, 3 - node), concurrent.futures.ThreadPoolExecutor() as pool:
            command = pool.submit(type_on, lab, node, script, check=False, timeout=300)
            lab.until("the command pauses or ends", lambda: paused.exists() or command.done(), 300)
            has_paused = paused.exists()
            try:
                if has_paused:
                    during_pause(paused.read_text().strip())
            finally:
                paused.unlink(missing_ok=True)
            result = command.result()
        print(self.passed[-1:], result.stderr[-1500:], result.stdout[:600])
        return has_paused, json.loads(result.stdout or "{}")
