# SPDX-License-Identifier: GPL-2.0-or-later
"""A split brain loses no mail: each way to a choice between the replicas, on real DRBD with Postfix and
Dovecot. The discarded replica was stopped cleanly or has lost its power, and has mail in every state.
After `zcsmgr recover-split-brain`, IMAP must show each acknowledged mail once, in its owner's mailbox.

The cases share one pair, and its mailboxes fill up. After a failure, the pair begins afresh. Each case
leaves the journals of both nodes in vm-logs/ of the build directory."""

import time
from itertools import product

import pytest

from support.vm.machines import NAMES
from support.vm.mail_pair import HELD_SENDER, MailPair, Users
from support.vm.sequences import advice
from support.vm.snapshots import RECOVERY_S, saved_journals  # noqa: F401

LAB = {"mode": "manual", "boot": False}
DISCARDED, KEPT = 1, 2  # each case begins with the service on DISCARDED
SAVED = "/srv/mail/.zcsmgr-saved"
COMMAND_S = 600
VISIBLE_ROLLBACK_S = 20 + 10  # docs/virtual-machines.md, "Rollbacks that zcsmgr cannot see"


@pytest.fixture(scope="module")
def kind():
    return MailPair


@pytest.fixture(scope="module")
def intact(built):
    """Holds the Users of the pair while no case has left it broken."""
    built.prepare()
    return []


class Case:
    """The mail of one case. Postfix defers clara's mail on DISCARDED, and dora's on KEPT."""

    def __init__(self, lab, users, name, power_cut):
        self.lab, self.users, self.name, self.power_cut = lab, users, name, power_cut
        self.shared = {}  # the queue id of the deferred mail of clara and of dora, which both replicas have
        self.discarded_queue = {}

    def send(self, node, mails, **options):
        return self.users.send(node, {f"{self.name}: {text}": to for text, to in mails.items()}, **options)

    def wait_queue(self, node, queue):
        self.lab.until(f"the queue of {NAMES[node - 1]} is {queue}", lambda: self.lab.queue(node) == queue)

    def fill_both_replicas(self):
        self.lab.defer_mail_for(DISCARDED, "clara", "dora")
        self.lab.defer_mail_for(KEPT, "dora")
        self.send(DISCARDED, {"shared, stored": "anna", "shared, compressed": "berta"})
        for user in ("clara", "dora"):
            self.shared[user], = self.send(DISCARDED, {f"shared, deferred for {user}": user})
        self.wait_queue(DISCARDED, dict.fromkeys(self.shared.values(), "deferred"))
        self.lab.exec(DISCARDED, "sync", "-f", "/srv/mail")

    def fill_discarded_replica(self):
        """Also changes the shared mail: dora's is delivered, and reading renames anna's and berta's."""
        lab = self.lab
        lab.defer_mail_for(DISCARDED, "clara")
        lab.exec(DISCARDED, "postqueue", "-i", self.shared["dora"])
        self.send(DISCARDED, {"stored and read": "anna", "compressed and read": "berta"})
        queue = {self.shared["clara"]: "deferred"}
        self.wait_queue(DISCARDED, queue)
        self.users.read(DISCARDED, ("anna", "berta"))

        self.send(DISCARDED, {"stored": "anna", "compressed": "berta", "for three": "anna berta dora"})
        deferred = self.send(DISCARDED, {"deferred": "clara", "deferred for one of two": "anna clara"})
        held = self.send(DISCARDED, {"held": "anna"}, sender=HELD_SENDER)
        queue |= dict.fromkeys(deferred, "deferred") | dict.fromkeys(held, "hold")
        self.wait_queue(DISCARDED, queue)
        lab.exec(DISCARDED, "sh", "-ec", "gzip --test /srv/mail/home/berta/Maildir/[nc][eu][wr]/*")

        lab.exec(DISCARDED, "pkill", "-STOP", "-x", "qmgr")  # so that new mail stays in the queue
        queued = self.send(DISCARDED, {"queued": "anna", "queued for two": "berta dora"})
        self.discarded_queue = queue | dict.fromkeys(queued, "incoming")
        assert lab.queue(DISCARDED) == self.discarded_queue

    def fill_kept_replica(self):
        """Also delivers clara's shared mail, which the discarded replica has in its queue."""
        self.lab.exec(KEPT, "postqueue", "-i", self.shared["clara"])
        self.send(KEPT, {"kept, stored": "anna", "kept, compressed": "berta"})
        deferred = self.send(KEPT, {"kept, deferred": "dora"})
        self.wait_queue(KEPT, dict.fromkeys([self.shared["dora"], *deferred], "deferred"))

    def switch_off_discarded_node(self):
        (self.lab.crash if self.power_cut else self.lab.shut_down)(DISCARDED)


def accept_the_loss(case):
    """The command is refused until the peer is known to be gone."""
    command = "confirm-down", NAMES[DISCARDED - 1], "--accept-loss", "--yes"
    case.lab.until("the loss is accepted", lambda: not case.lab.zcsmgr(
        KEPT, *command, check=False, timeout=COMMAND_S).returncode, RECOVERY_S, 0.2)
    case.lab.wait_active(KEPT, seconds=RECOVERY_S)
    case.fill_kept_replica()


def cut_replication(lab):
    lab.repl_cut()
    lab.wait_disk(KEPT, "Outdated")


def snapshot(lab, node):
    """Returns a function that waits until a rollback to this snapshot would be recognised."""
    lab.snapshot(node, memory=False)
    end = time.monotonic() + VISIBLE_ROLLBACK_S
    return lambda: time.sleep(max(0, end - time.monotonic()))


def partition(case):
    """The active node continues alone, and an operator starts the standby too. Both nodes then serve."""
    lab = case.lab
    lab.cut()
    accept_the_loss(case)
    case.fill_discarded_replica()
    case.switch_off_discarded_node()
    lab.heal()
    lab.boot(DISCARDED)


def accepted_loss(case):
    """The active node writes alone and is lost. It returns after its peer was started anyway."""
    lab = case.lab
    cut_replication(lab)
    case.fill_discarded_replica()
    case.switch_off_discarded_node()
    lab.heal()
    accept_the_loss(case)
    lab.boot(DISCARDED)


def protocol_a(case):
    """The active node loses power while its last writes are in a dead link, so no generation shows them."""
    lab = case.lab
    for node in lab.nodes:  # DRBD refuses protocol A together with resource-and-stonith.
        lab.exec(node, "drbdadm", "disk-options", "--fencing=resource-only", "mail")
    lab.exec(DISCARDED, "drbdadm", "net-options", "--protocol=A", "--sndbuf-size=10M", "--timeout=600",
             "--ping-int=120", "--connect-int=120", "--ko-count=0", "mail")
    lab.until("the standby shows it", lambda: lab.is_told(KEPT, "on braavos, drbd mail: `protocol`"))
    lab.repl_cut()
    case.send(DISCARDED, {"stored": "anna", "compressed": "berta"})
    case.discarded_queue = dict.fromkeys(case.send(DISCARDED, {"held": "anna"}, sender=HELD_SENDER), "hold")
    assert lab.exec(DISCARDED, "drbdadm", "cstate", "mail").stdout.strip() == "Connected"
    case.switch_off_discarded_node()
    lab.heal()
    lab.exec(KEPT, "drbdadm", "adjust", "mail")  # as `why` advises
    accept_the_loss(case)
    lab.boot(DISCARDED)


def active_restored(case):
    """The active node is restored from a time when it wrote alone. The service waits for the choice."""
    lab = case.lab
    cut_replication(lab)
    case.fill_discarded_replica()
    if not case.power_cut:
        lab.zcsmgr(DISCARDED, "stop", "mail", timeout=COMMAND_S)
    wait_visible = snapshot(lab, DISCARDED)
    if not case.power_cut:
        lab.zcsmgr(DISCARDED, "start", "mail", timeout=COMMAND_S)
    wait_visible()
    lab.roll_back(DISCARDED, memory=False)
    lab.heal()


def standby_restored(case):
    """Both nodes are lost. The standby is restored and started anyway, and then its peer returns."""
    lab = case.lab
    wait_visible = snapshot(lab, KEPT)
    case.fill_discarded_replica()
    wait_visible()
    if not case.power_cut:  # or the shutdown would move the service, and the queue would be delivered
        lab.exec(KEPT, "systemctl", "stop", "zcsmgr", timeout=COMMAND_S)
    case.switch_off_discarded_node()
    lab.roll_back(KEPT, memory=False)
    accept_the_loss(case)
    lab.boot(DISCARDED)


def both_rolled_back(case):
    """The operator keeps the earlier snapshot. If the service was stopped for the later one, it stays so."""
    lab = case.lab
    wait_visible = snapshot(lab, KEPT)
    case.fill_discarded_replica()
    wait_visible()
    if not case.power_cut:
        lab.zcsmgr(DISCARDED, "stop", "mail", timeout=COMMAND_S)
    lab.snapshot(DISCARDED, memory=False)
    for node in lab.nodes:
        lab.crash(node)
    for node in lab.nodes:
        lab.roll_back(node, memory=False)


def wait_choice(case):
    lab = case.lab
    lab.wait_settled(RECOVERY_S)
    lab.until("`why` asks for a choice",
              lambda: advice(lab, KEPT, "zcsmgr recover-split-brain")[0], RECOVERY_S, 0.2)
    features = lab.exec(DISCARDED, "dumpe2fs", "-h", "/dev/mapper/optdisk").stdout
    assert ("needs_recovery" in features) == case.power_cut, "the state of the journal"


def type_command(lab, node, *arguments):
    began = time.monotonic()
    result = lab.zcsmgr(node, *arguments, check=False, timeout=COMMAND_S)
    print(f"{NAMES[node - 1]}# zcsmgr {' '.join(arguments)}    ({time.monotonic() - began:.0f} s)\n"
          f"{result.stdout}{result.stderr}")
    assert result.returncode == 0


def recover(case, service_is_stopped):
    lab, node = case.lab, DISCARDED if case.power_cut else KEPT  # either node will do
    type_command(lab, node, "recover-split-brain", "mail", "--discard", NAMES[DISCARDED - 1], "--yes")
    if service_is_stopped:
        lab.zcsmgr(node, "start", "mail", timeout=COMMAND_S)
        type_command(lab, node, "recover-mail", "mail", "--yes")
    assert lab.exec(DISCARDED, "losetup", "--all").stdout == ""
    assert lab.exec(DISCARDED, "dmsetup", "ls").stdout.split()[::2] == ["optdisk"]


def deliver_the_queue(lab, node):
    def is_empty():
        lab.exec(node, "postqueue", "-f")
        return not lab.queue(node)
    lab.defer_mail_for(node)
    lab.exec(node, "postsuper", "-H", "ALL")
    lab.until("the queue is empty", is_empty, 60, 0.2)


def private_tree(lab, node):
    """The path of the only saved tree, and the checksum of each of its files."""
    name, = lab.exec(node, "ls", SAVED).stdout.split()
    assert lab.exec(node, "stat", "-c", "%a %U", SAVED, f"{SAVED}/{name}").stdout == "700 root\n" * 2
    lines = lab.exec(node, "find", f"{SAVED}/{name}", "-type", "f", "-exec", "md5sum", "{}", "+").stdout
    return f"{SAVED}/{name}", {line[34:]: line[:32] for line in lines.splitlines()}


def check_recovery(case, repeat=False):
    """The service may have started on either node, because the resync is short."""
    lab = case.lab
    active = lab.wait_holder()
    standby = 3 - active
    assert list(lab.queue(active).values()).count("hold") == 1, "held mail must stay on hold"
    deliver_the_queue(lab, active)
    case.users.assert_each_mail_is_there_once(active)

    tree, files = private_tree(lab, active)
    assert f"{tree}/tree.json" in files
    only_discarded = case.discarded_queue.keys() - case.shared.values()
    assert only_discarded <= {path.split("/")[-1] for path in files}, "queue files were not saved"
    lab.wait_sync(seconds=RECOVERY_S)
    lab.until("DRBD's settings count as safe", lambda: "WHY_UNSAFE_DRBD" not in lab.why(active))
    lab.zcsmgr(active, "move", "mail", NAMES[standby - 1], timeout=COMMAND_S)
    assert private_tree(lab, standby) == (tree, files)

    if repeat:
        type_command(lab, active, "recover-mail", "--yes")
        deliver_the_queue(lab, standby)
    case.users.assert_each_mail_is_there_once(standby)
    lab.exec(standby, "rm", "-r", tree)


WAYS = partition, accepted_loss, active_restored, standby_restored, both_rolled_back


@pytest.mark.parametrize("way, stop", [*product(WAYS, ("clean", "power_cut")), (protocol_a, "power_cut")])
def test_no_mail_is_lost_or_doubled(built, intact, way, stop):
    if not intact:
        built.start_afresh()
    built.zcsmgr(DISCARDED, "move", "mail", NAMES[DISCARDED - 1], timeout=COMMAND_S)
    users = intact.pop() if intact else Users(built)
    case = Case(built, users, f"{way.__name__} {stop}", stop == "power_cut")
    case.fill_both_replicas()
    way(case)
    wait_choice(case)
    recover(case, service_is_stopped=way is both_rolled_back and not case.power_cut)
    check_recovery(case, repeat=way is partition and case.power_cut)
    intact.append(users)
