# SPDX-License-Identifier: GPL-2.0-or-later
"""What the old mail costs recover-split-brain and recover-mail. tests/bench/scale imports this module.

Each size gets a pair in the lab, with Zimbra's full stand-in. Its old mail is a day old, and has rows in
MariaDB, so the database's files grow with it. In the split, each side delivers NEW mails to each of the four
BUSY mailboxes. "Saving" lasts from the start of the command until the tree is synced. For an
archive, one user deletes NEW mails, and the time is that of the manual's mount, recover-mail and unmount.
The mount reads the archive's whole index, so recover-mail is also timed alone.
A wrong number of mails raises an error."""

import json
import re
import signal
import statistics
import time
from typing import Iterator

from support.lab import shipped
from support.lab.cluster import run
from support.waiting import LabError
from support.zimbra.zimbra_clients import PASSWORD, delete_mail, deliver
from support.zimbra.zimbra_cluster import ZimbraCluster

from scale_table import AT_MOST, Row

MAILS, MAILBOXES, NEW, ROUNDS = 20_000, 20, 10, 3
BUSY = [f"user{number}@got.com" for number in range(4)]
PATIENCE_S, DAY_S = 900, 86400
REPOSITORIES = ("export RESTIC_REPOSITORY=/var/tmp/restic RESTIC_PASSWORD=secret BORG_REPO=/var/tmp/borg "
                "BORG_PASSPHRASE=secret\n")
RECOVER = f"TIMEFORMAT='recovered in %R'; time zcsmgr --json recover-mail --yes --mailbox {BUSY[0]} --from"
BACK_UP = {"restic": "restic -q init; restic -q backup /opt/zimbra/store /opt/zimbra/index",
           "borg": "borg init -e repokey; borg create ::one /opt/zimbra/store /opt/zimbra/index"}
RESTORE = {"restic": "restic mount /mnt >&2 & until [ -d /mnt/snapshots ]; do sleep 0.02; done\n"
                     f"{RECOVER} /mnt/snapshots/latest/; umount /mnt; wait",
           "borg": "borg mount ::one /mnt opt/zimbra/store opt/zimbra/index\n"
                   f"{RECOVER} /mnt; borg umount /mnt"}


class Pair(ZimbraCluster):
    DISK_MB = 1500

    def _format(self, image: str) -> None:
        """The tiny blobs fit into their inodes."""
        run(["mkfs.ext4", "-q", "-F", "-b", "4096", "-O", "inline_data", "-N", "300000", image])

    def shell(self, node: int, script: str) -> str:
        return self.exec(node, "bash", "-ec", script, timeout=PATIENCE_S).stdout

    def confirm_down(self, node: int, name: str, *options: str) -> None:
        self.until(f"{name} is confirmed off", lambda: not self.zcsmgr(
            node, "confirm-down", name, "--yes", *options, check=False).returncode, 120, 0.5)

    def deliver_new(self, name: str, users: list[str]) -> None:
        if any(deliver(self, name, user,
                       body=f"mail {number}") != 250 for user in users for number in range(NEW)):
            raise LabError("a mail was not delivered")


def _fill(lab: Pair, mails: int, mailboxes: int) -> None:
    fill = f"python3 -B /opt/zimbra/lab/fill_store.py %d %s {int(time.time()) - DAY_S}"
    commands = [f"zmprov ca {user} {PASSWORD}" for user in BUSY]
    commands.append(fill % (mails * len(BUSY) // mailboxes, ",".join(BUSY)))
    if mailboxes > len(BUSY):
        commands.append(fill % (mails - mails * len(BUSY) // mailboxes, mailboxes - len(BUSY)))
    lab.exec(1, *lab.login(" && ".join(commands)), timeout=PATIENCE_S)


def _archive_s(lab: Pair, tool: str) -> dict[str, float]:
    times, own_times = [], []
    lab.deliver_new(tool, BUSY[:1])
    lab.shell(1, REPOSITORIES + BACK_UP[tool])
    for folder in ["INBOX"] + [time.strftime("Recovered %Y-%m-%d")] * (ROUNDS - 1):
        delete_mail(lab, tool, BUSY[0], folder)
        began = time.monotonic()
        result = lab.exec(1, "bash", "-ec", REPOSITORIES + RESTORE[tool], timeout=PATIENCE_S)
        times.append(time.monotonic() - began)
        own_times.append(float(result.stderr.rpartition("recovered in ")[2].split()[0]))
        answer = json.loads(result.stdout)
        if answer["recovery"]["delivered"] != NEW:
            raise LabError(f"{tool} has not brought back {NEW} mails: {answer}")
    return {f"deleted mail from {tool}": statistics.median(times),
            f"recover-mail alone, from {tool}": statistics.median(own_times)}


def _split(lab: Pair) -> None:
    lab.wait_sync(seconds=PATIENCE_S)
    lab.lose_power(2)
    lab.confirm_down(1, "braavos")
    lab.deliver_new("discarded", BUSY)
    lab.exec(1, "touch", "/run/lab/no-restart")
    lab.kill(1, "zcsmgrd", signal.SIGTERM)
    lab.until("zcsmgrd has ended", lambda: not lab.pids(1, "zcsmgrd"), PATIENCE_S)
    lab.lose_power(1)
    lab.restore_power(2)
    lab.confirm_down(2, "astapor", "--accept-loss")
    lab.wait_active(2, seconds=PATIENCE_S)
    lab.deliver_new("kept", BUSY)
    lab.restore_power(1)
    lab.until("the pair asks for a choice",
              lambda: "recover-split-brain" in lab.zcsmgr(2, "why", check=False).stdout, 180, 0.5)


def _saving_s(lab: Pair) -> float:
    output = lab.shell(2, 'echo "$EPOCHREALTIME"; zcsmgr recover-split-brain --discard astapor --yes | '
                          'while read -r line; do echo "$EPOCHREALTIME $line"; done')
    saved = re.search(r"^(\S+) Saved in ", output, re.M)
    if not saved or f" {NEW * len(BUSY)} mails delivered" not in output:
        raise LabError(f"the recovery has missed mail:\n{output}")
    return float(saved[1]) - float(output.split()[0])


def measure(mails: int, mailboxes: int) -> dict[str, float]:
    lab = Pair()
    lab.down()
    try:
        lab.up(**shipped.PAIR, board_s=0.2)
        lab.wait_active(1, seconds=PATIENCE_S)
        _fill(lab, mails, mailboxes)
        times = _archive_s(lab, "restic") | _archive_s(lab, "borg")
        _split(lab)
        return {"saving before a discard": _saving_s(lab), **times}
    finally:
        lab.down()


def rows() -> Iterator[Row]:
    small = measure(MAILS, MAILBOXES)
    for what, mailboxes, target in (("old mails", MAILBOXES, 2),
                                    ("old mails and mailboxes", 10 * MAILBOXES, None)):
        for title, seconds in measure(10 * MAILS, mailboxes).items():
            yield Row(f"{title}, ten times the {what}: s", None, seconds, small[title], AT_MOST, target,
                      f"beside {MAILS} mails in {MAILBOXES} mailboxes")
