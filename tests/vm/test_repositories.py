# SPDX-License-Identifier: GPL-2.0-or-later
"""The example script with restic and borg, on real LVM and DRBD, started by the real timer. After each fault
the restore takes the last whole archive, and the next run succeeds without help. The tests run in this
order."""

import contextlib
import os

import pytest

from support.lab.stage import audited
from support.vm.machines import BASE
from support.vm.on_lvm import OnLvm
from support.vm.repositories import EXAMPLE, Borg, Restic, let_a_day_pass

UNIT = "zcsmgr-backup@zimbra"
OLD, OLD_MAILS = "/opt/zimbra/store/old", 500
RUN_S = 900
SUPERVISOR = "main.py .* [b]ackup zimbra"
# Runs the example, and counts the old mails that it reads.
COUNTING = f"""#!/usr/bin/python3 -S
import ctypes, os, re, sys
libc = ctypes.CDLL(None)
fd = libc.inotify_init1(os.O_NONBLOCK)
libc.inotify_add_watch(fd, b"{OLD}", 1)  # IN_ACCESS
code = os.spawnl(os.P_WAIT, "{EXAMPLE}", "backup")
if code == 0:
    open("/run/mails-read", "w").write(str(len(set(re.findall(rb"mail-[0-9]+", os.read(fd, 1 << 20))))))
sys.exit(code)
"""


@pytest.fixture(scope="module")
def built():
    lab = OnLvm(f"{BASE}-{os.getpid()}")
    try:
        lab.up(token=10000)
        for node in lab.nodes:
            lab.wait_up(node, 300)
            lab.put(node, "/etc/zcsmgr/backup", COUNTING)
            lab.shell(node, "chmod +x /etc/zcsmgr/backup")
            lab.set_times(node, f"{UNIT}.timer", "*:*:0/10")
        lab.shell(lab.wait_holder(seconds=300), f"""mkdir {OLD}; cd {OLD}
            head -c {OLD_MAILS * 4000} /dev/urandom | split -b 4000 -d -a 4 - mail-; sync -f .""")
        yield lab
    finally:
        lab.down()


@pytest.fixture(scope="module", params=[Restic, Borg], ids=["restic", "borg"])
def repository(built, request):
    with request.param(built) as made:
        for node in built.nodes:
            made.configure(node)
        made.create(3 - built.wait_holder(seconds=300))
        yield made


@pytest.fixture
def lab(built):
    wait_healthy(built)
    with audited(built):
        yield built


def wait_healthy(lab):
    lab.wait_holder(seconds=300)
    lab.wait_settled()
    lab.wait_sync(seconds=300)


def begin(lab, node):
    """Lets the timer fire once, as if a day had passed."""
    let_a_day_pass(lab)
    lab.shell(node, f"""rm -f /run/mails-read; date +@%s >/run/began; systemctl start {UNIT}.timer
        until systemctl is-active -q {UNIT}; do sleep 1; done; systemctl stop {UNIT}.timer""")


def finish(lab, node):
    lab.until("the run ends", lambda: not lab.shell(node, f"pgrep -f '{SUPERVISOR}'", check=False), RUN_S, 3)
    print(lab.shell(node, f"while systemctl is-active -q {UNIT}; do sleep 1; done\n"
                    f"journalctl -o short-monotonic -u {UNIT} --since $(</run/began)"))
    return lab.service(node)["backup"]


def back_up(lab, repository, node):
    """Returns the number of old mails that the run has read."""
    name = lab.shell(3 - node, "mktemp /opt/zimbra/store/new-XXXXXX; sync -f /opt/zimbra").strip()
    begin(lab, node)
    assert finish(lab, node)["result"] == "ok"
    assert int(repository.restored(f"ls {name} /root/restored/etc/hosts >&2; ls {OLD} | wc -l")) == OLD_MAILS
    return int(lab.shell(node, "cat /run/mails-read"))


def send(lab, node, name, pattern):
    lab.exec(node, "pkill", f"-{name}", "-f", pattern)


@contextlib.contextmanager
def paused_run(lab, repository, node):
    """The backup program has begun, and is stopped during the block. That run's archive is never chosen."""
    whole = repository.chosen()
    begin(lab, node)
    lab.shell(node, f"until pkill -STOP -f '{repository.working}'; do sleep 0.5; done")
    yield
    assert repository.chosen() == whole != ""


def test_the_first_backup_reads_every_mail(lab, repository, passive):
    assert back_up(lab, repository, passive) == OLD_MAILS


def test_after_a_failover_the_other_node_makes_an_incremental_backup(lab, repository, active, passive):
    with paused_run(lab, repository, passive):
        lab.crash(active)
        assert finish(lab, passive)["result"] == "interrupted"
    lab.wait_active(passive, seconds=300)
    lab.wait_powered_on(active)
    lab.wait_up(active, 300)
    wait_healthy(lab)
    mails_read = back_up(lab, repository, active)
    print(f"{repository.program} has read {mails_read} of {OLD_MAILS} unchanged mails")
    assert mails_read <= OLD_MAILS * 0.05


def test_the_snapshot_fills(lab, repository, active, passive):
    """The worst case: the program finishes before zcsmgr looks at the snapshot again."""
    archives = repository.archives()
    lab.put(passive, "/etc/zcsmgr/backup-options", 'OPTIONS="--size 32M" # too small\n')
    with paused_run(lab, repository, passive):
        send(lab, passive, "STOP", SUPERVISOR)
        lab.shell(active, "cd /opt/zimbra; dd if=/dev/zero of=filler bs=1M count=40 conv=fsync; rm filler")
        assert "Invalid" in lab.shell(passive, "dmsetup status")
        send(lab, passive, "CONT", repository.working)
        lab.until("the script ends", lambda: not lab.shell(passive, f"pgrep -f '^/bin/bash {EXAMPLE}'",
                                                           check=False), RUN_S, 3)
        send(lab, passive, "CONT", SUPERVISOR)
        assert "the snapshot has filled up" in finish(lab, passive)["text"]
    assert repository.archives() == archives + 1  # It is there, and `latest` would take it.
    lab.shell(passive, "rm /etc/zcsmgr/backup-options")
    back_up(lab, repository, passive)


@pytest.mark.parametrize("fault", ["fills", "vanishes"])
def test_the_destination(lab, repository, active, passive, fault):
    lab.shell(active, "head -c 4M /dev/urandom >/opt/zimbra/store/large; sync -f /opt/zimbra")
    with paused_run(lab, repository, passive):
        if fault == "fills":
            repository.leave_free(1 << 20)
        else:
            repository.stop()
        send(lab, passive, "CONT", repository.working)
        assert finish(lab, passive)["result"] == "failed"
        if fault == "fills":
            repository.leave_free()
        else:
            repository.start()
    back_up(lab, repository, passive)


def test_the_standby_loses_power(lab, repository, passive):
    with paused_run(lab, repository, passive):
        before = repository.locks()
        send(lab, passive, "CONT", repository.working)
        lab.until("the program has locked the repository", lambda: repository.locks() - before, RUN_S)
        lab.crash(passive)
        lab.wait_powered_on(passive)
        lab.wait_up(passive, 300)
        lab.until("the run counts as failed", lambda: "lost power" in str(lab.service(3 - passive)["backup"]),
                  300)
    wait_healthy(lab)
    back_up(lab, repository, passive)
