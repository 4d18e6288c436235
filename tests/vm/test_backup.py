# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup` and `zcsmgr rehearse` on real LVM and DRBD, with restic and the shipped units, while mail
flows. tests/lab/cases/test_snapshot.py has the options, the refusals and the isolation, and
test_repositories.py the faults of the backup programs."""

import json
import os
import time

import pytest

from support.lab.stage import audited, counted
from support.vm.machines import BASE
from support.vm.on_lvm import OnLvm
from support.vm.repositories import EXAMPLE

UNIT = "zcsmgr-backup@zimbra"
SPARSE = "/opt/zimbra/data/ldap/mdb/db/data.mdb"
RESTIC = "restic --repository-file /etc/zcsmgr/restic-repository -p /etc/zcsmgr/restic-password"


@pytest.fixture(scope="module", params=["ext4", "xfs"])
def fstype(request):
    return request.param


@pytest.fixture(scope="module")
def built(fstype):
    lab = OnLvm(f"{BASE}-{os.getpid()}")
    try:
        lab.up(fstype, token=10000)
        for node in lab.nodes:
            lab.wait_up(node, 300)
        yield lab
    finally:
        lab.down()


@pytest.fixture
def lab(built):
    built.wait_holder(seconds=120)
    built.wait_settled()
    built.wait_sync()
    with audited(built):
        yield built
    for node in filter(built.is_on, built.nodes):
        wait_clean(built, node)


@pytest.fixture
def mail(lab, request):
    with counted(lab, request.node.name, lab.MAILS_A_SECOND) as mails:
        yield mails


def wait_clean(lab, node):
    lab.until("nothing is left behind", lambda: not lab.shell(
        node, "dmsetup info -c --noheadings -o name,suspended | grep -vx vg0-opt:Active; "
        "ls /var/lib/zcsmgr-snapshot/under-way || pgrep -f '^sleep 611'", check=False), 30, 0.1)


def wait_success(lab, node, kind):
    lab.until(f"the {kind} is published", lambda: lab.service(node).get(kind, {}).get("result") == "ok", 5)


def run_unit(lab, node, unit):
    lab.shell(node, f"systemctl start {unit}; while systemctl is-active -q {unit}; do sleep 2; done")
    log = lab.shell(node, f"journalctl -o cat -u {unit}")
    assert lab.shell(node, f"systemctl show --value -p Result {unit}") == "success\n", log
    return log


def test_the_nightly_backup_is_restored_and_started_with_every_mail(lab, active, passive, mail):
    lab.shell(active, f"truncate -s 80G {SPARSE}; sync {SPARSE}")
    lab.shell(passive, f"install {EXAMPLE} /etc/zcsmgr/backup; cd /etc/zcsmgr; echo pw >restic-password; "
              f"echo /srv/restic >restic-repository; {RESTIC} init")
    assert "it is the turn of" in run_unit(lab, active, UNIT)
    acknowledged = mail.acknowledged()
    assert "backed up in" in run_unit(lab, passive, UNIT)
    wait_success(lab, active, "backup")
    lab.shell(passive, "zcsmgr backup --forget")

    lab.shell(passive, f"{RESTIC} restore $({RESTIC} dump --host zimbra-whole latest id) -t /srv/restored; "
              "cd /srv/restored; chmod 755 .; "
              "runuser -u zimbra -- tar -xf - <var/lib/zcsmgr-snapshot/facts/ldap.tar")
    size, blocks = map(int, lab.shell(passive, f"stat -c '%s %b' /srv/restored{SPARSE}").split())
    assert size == 80 << 30 and blocks < 10000
    lab.put(passive, "/root/password", "inbox")
    subjects = lab.shell(passive, "zcsmgr rehearse --from /srv/restored/opt/zimbra --mailbox inbox@got.com "
                         "--password-file /root/password -- grep -rah ^Subject: /opt/zimbra/store")
    numbers = [one["number"] for one in mail.tries() if one["acknowledged"]][:acknowledged]
    assert numbers and set(numbers) <= {int(line.split()[-1]) for line in subjects.splitlines()}


def test_a_time_that_passes_during_a_run_starts_no_further_run(lab, passive):
    """The run outlasts the timer's second time, as one that fails at 08:00 outlasts 03:30."""
    first = int(lab.shell(passive, "date +%s")) + 60
    lab.put(passive, "/etc/zcsmgr/backup", "#!/bin/sh\necho >>/run/runs\n"
            f"until [ $(date +%s) -gt {first + 15} ]; do sleep 1; done; exit 1\n")
    lab.set_times(passive, f"{UNIT}.timer", *(time.strftime("%F %T UTC", time.gmtime(first + later))
                                              for later in (0, 10)))
    lab.shell(passive, f"""chmod +x /etc/zcsmgr/backup; systemctl start {UNIT}.timer
        until [ -e /run/runs ] && systemctl is-failed -q {UNIT}; do [ $SECONDS -lt 300 ]; sleep 1; done""")
    state = lab.shell(passive, f"systemctl show --value -p SubState {UNIT}.timer {UNIT}; wc -l </run/runs")
    assert state.split() == ["elapsed", "failed", "1"]
    lab.shell(passive, f"systemctl stop {UNIT}.timer; zcsmgr backup --forget")


def test_a_long_run_shows_its_reads_and_can_be_stopped(lab, passive):
    lab.put(passive, "/etc/zcsmgr/backup", "#!/bin/sh\ntar -c /opt/zimbra/conf | wc -c\nexec sleep 611\n")
    since = lab.shell(passive, "date +@%s").strip()
    lab.shell(passive, f"chmod +x /etc/zcsmgr/backup; systemctl start {UNIT}")
    lab.until("the reads are shown", lambda: "iB read; the snapshot is" in lab.shell(
        passive, f"journalctl -o cat -u {UNIT} --since {since}"), 300, 3)
    lab.shell(passive, "systemctl stop zcsmgr-backup@zimbra")
    wait_clean(lab, passive)
    assert lab.service(passive)["backup"]["result"] == "interrupted"
    lab.shell(passive, "zcsmgr backup --forget")


def test_an_automounted_destination_works_and_a_unit_does_not_see_the_snapshot(lab, passive):
    lab.shell(passive, "systemd-mount --automount=yes --type tmpfs tmpfs /mnt/nas")
    lab.shell(passive, "zcsmgr backup --force -- tar -cf /mnt/nas/conf.tar /opt/zimbra/conf")
    assert "main.cf" in lab.shell(passive, "tar -tf /mnt/nas/conf.tar")
    answer = lab.shell(passive, "zcsmgr backup --force --json -- sh -c 'test -d /opt/zimbra/store && "
                       "systemd-run --wait tar -cf /mnt/nas/all.tar /opt/zimbra'", check=False)
    assert json.loads(answer)["code"] == "SNAPSHOT_NOT_READ"


def test_the_weekly_rehearsal_starts_zimbra_from_a_snapshot(lab, active, passive, mail):
    lab.put(passive, "/root/password", "inbox")
    lab.put(passive, "/etc/zcsmgr/rehearse-options",
            'OPTIONS="--mailbox inbox@got.com --password-file /root/password"\n')
    lab.set_times(passive, "zcsmgr-rehearse.timer", "*:*:0/10")
    lab.shell(passive, "systemctl start zcsmgr-rehearse.timer\nuntil systemctl is-active -q zcsmgr-rehearse\n"
              "do sleep 1; done; systemctl stop zcsmgr-rehearse.timer")
    assert "a new mail was delivered and read" in run_unit(lab, passive, "zcsmgr-rehearse")
    wait_success(lab, active, "rehearsal")
    lab.shell(passive, "zcsmgr rehearse --forget")


def test_a_snapshot_that_fills_fails_the_backup_and_spares_the_replica(lab, active, passive, mail):
    lab.begin(passive, "backup --force --size 16M")
    lab.shell(active, "cd /opt/zimbra; dd if=/dev/zero of=filler bs=1M count=20 conv=fsync; rm filler")
    assert lab.result(passive)["code"] == "SNAPSHOT_FULL"
    assert lab.in_sync()


def test_a_killed_backup_leaves_no_snapshot_and_no_suspended_disk(lab, passive, mail):
    """A killed lvcreate would leave the volume suspended."""
    lab.begin(passive, "backup --force")
    lab.shell(passive, "dmsetup suspend vg0-opt; pkill -KILL --oldest -f 'main.py .* [b]ackup'")
    wait_clean(lab, passive)
    assert "was killed" in lab.service(passive)["backup"]["text"]
    lab.wait_sync()


def test_a_standby_that_lacks_a_library_fails_the_rehearsal(lab, passive, mail):
    lab.shell(passive, "mv /usr/lib/*/libwrap.so.0* /root")
    answer = json.loads(lab.shell(passive, "zcsmgr rehearse --json", check=False))
    lab.shell(passive, "mv /root/lib*.so* /usr/lib/x86_64-linux-gnu")
    assert answer["code"] == "FAILED_REHEARSAL" and "shared libraries: lib" in answer["text"], answer


def test_the_standby_loses_power_during_a_backup(lab, active, passive, mail):
    lab.begin(passive, "backup --force")
    lab.crash(passive)
    lab.wait_powered_on(passive)
    lab.wait_up(passive, 300)
    wait_clean(lab, passive)
    assert "lost power" in lab.service(passive)["backup"]["text"]
    lab.wait_sync()
    assert lab.zcsmgr(active, "verify", timeout=600).returncode == 0


@pytest.mark.parametrize("verb", ["backup --force", "rehearse"])
def test_the_active_node_dies_during_a_run(lab, active, passive, mail, verb):
    lab.begin(passive, verb)
    lab.crash(active)
    assert lab.result(passive)["code"] == "INTERRUPTED"
    lab.wait_active(passive, seconds=120)
    lab.wait_powered_on(active)
    lab.wait_up(active, 300)
