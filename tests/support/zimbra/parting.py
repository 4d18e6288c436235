# SPDX-License-Identifier: GPL-2.0-or-later
"""The ways in which a pair with Zimbra's full stand-in comes to ask for a choice between its replicas, and
the mail that each replica has by then."""

import collections
import email.utils
import json
import os
import pathlib
import shutil
import signal
import tempfile
import time
import uuid

from support.lab import shipped
from support.lab.cluster import PROGRAMS, run
from support.lab.rollback import Snapshot
from support.lab.watched import NAMES, VIP
from support.zimbra.zimbra_clients import PASSWORD, delete_mail, read_folders, smtp
from support.zimbra.zimbra_cluster import ZimbraCluster

PATIENCE_S = 300
ANN, BOB = "ann@got.com", "bob@got.com"
LARGE = "A line of a mail that is large enough to be compressed.\r\n" * 100
POSTFIX = "/opt/zimbra/common/sbin"
HELD_TOOL = f"{PROGRAMS}/held_tool"


class MailPair(ZimbraCluster):
    DISK_MB = 400
    STATE_MB = 200  # of /var/lib/zcsmgr, where a tree is staged
    is_fit = False  # for a further case
    server = None  # The clients connect to this node's own address, because both nodes may have the VIP.

    def up(self):
        with tempfile.TemporaryDirectory() as overlay:
            os.makedirs(f"{overlay}/common/sbin")
            os.symlink(HELD_TOOL, f"{overlay}/common/sbin/postsuper")
            super().up(**shipped.PAIR, board_s=0.2, overlay=overlay)
        self.wait_active(1, seconds=PATIENCE_S)
        self.wait_sync()
        self.as_zimbra(1, "zmvolume -e -id 1 -c true")

    def _build(self, boot):
        os.mkdir(self.path("held"))
        for tool in "mount", "tar", "sync", "mkdir", "mv":
            os.symlink(HELD_TOOL, self.path("held", tool))
        super()._build(boot)

    def search_path(self):
        return f"{self.path('held')}:{super().search_path()}"

    def _write_node(self, node):
        super()._write_node(node)
        run(["mkfs.ext4", "-q", "-F", "-m", "0", self.node_path(node, "state.img"), f"{self.STATE_MB}M"])

    def address_for(self, port):
        return f"172.17.18.19{self.server}" if self.server else VIP

    def shell(self, node, script, check=True):
        return self.exec(node, "sh", "-ec", script, check=check, timeout=PATIENCE_S).stdout

    def queue(self, node):
        """The name, the queue and the id of each mail that Postfix has."""
        mails = [json.loads(line) for line in self.postqueue(node, "-j").splitlines()]
        return [(mail["sender"].partition("@")[0], mail["queue_name"], mail["queue_id"]) for mail in mails]

    def mailboxes(self, *users):
        """How often each user can read each mail, in any folder."""
        return collections.Counter((user, mail.name) for user in users for mail in read_folders(self, user))


class Parting:
    """One way to a choice, on a pair that is in sync. `ending` is "stop" or "cut", for the node whose replica
    is to be discarded."""

    def __init__(self, lab, way, ending):
        self.lab, self.ending, self.tag = lab, ending, uuid.uuid4().hex[:6]
        self.users = [ANN, BOB]
        self.stranger = f"carol{self.tag}@got.com"  # Only the discarded replica has this account.
        self.stranger_id = None  # of her mailbox
        self.queued = ["deferred", "held", "queued"]  # only on the discarded replica
        self.node = self._serve(lab.wait_holder(seconds=PATIENCE_S))
        self.discarded, self.kept = self.node, 3 - self.node
        self.expected = lab.mailboxes(*self.users)
        self.snapshots = pathlib.Path(tempfile.mkdtemp(dir=lab.base))
        self._receive_shared_mail()
        getattr(self, way)()
        shutil.rmtree(self.snapshots)
        lab.server, self.ended = None, time.time()
        lab.wait_back(self.discarded, 120)
        lab.zcsmgr(self.kept, "online", NAMES[self.kept - 1])
        for node in lab.nodes:
            lab.until(f"{NAMES[node - 1]} asks for a choice", lambda node=node: (
                "recover-split-brain" in lab.zcsmgr(node, "why", check=False).stdout), 180, 0.5)

    # ---- mail -----------------------------------------------------------------------------

    def name(self, word):
        return f"{word}-{self.tag}"

    def send(self, word, *users, body="Hello"):
        """The sender has the mail's name, so that the queue's listing shows it."""
        name = self.name(word)
        text = (f"From: {name}@got.com\r\nTo: {', '.join(users)}\r\nSubject: {name}\r\nX-Name: {name}\r\n"
                f"Date: {email.utils.formatdate()}\r\nMessage-ID: <{name}@client.got.com>\r\n\r\n{body}\r\n.")
        recipients = [f"RCPT TO:<{user}>" for user in users]
        assert smtp(self.lab, [f"MAIL FROM:<{name}@got.com>", *recipients, "DATA", text], 60) == 250
        self.expected.update((user, name) for user in users if user in self.users)

    def _queues(self, word):
        return [queue for name, queue, _ in self.lab.queue(self.node) if name == self.name(word)]

    def _queue_id(self, word):
        return next(number for name, _, number in self.lab.queue(self.node) if name == self.name(word))

    def _wait_delivered(self, word, users):
        self.lab.until(f"{word} is delivered", lambda: not self._queues(word) and all(
            self.lab.mailboxes(user)[user, self.name(word)] for user in users), 120, 0.2)

    def store(self, word, *users, body="Hello"):
        self.send(word, *users, body=body)
        self._wait_delivered(word, users)

    def _configure_postfix(self, change):
        old = self.lab.pids(self.node, "qmgr")
        self.lab.as_zimbra(self.node, f"postconf {change} && sudo {POSTFIX}/postfix reload")
        self.lab.until("qmgr is replaced", lambda: self.lab.pids(self.node, "qmgr") not in ([], old))

    def defer(self, transport, **mails):
        """Defers them before amavis, or before LMTP. mails: word=recipients."""
        self._configure_postfix(f"-e defer_transports={transport}")
        for word, users in mails.items():
            self.send(word, *users)
        self.lab.until("the mail is deferred", lambda: all(
            self._queues(word) == ["deferred"] for word in mails), 120, 0.2)
        self._configure_postfix("-X defer_transports")

    def release(self, word, *users):
        self.lab.shell(self.node, f"{POSTFIX}/postqueue -i {self._queue_id(word)}")
        self._wait_delivered(word, users)

    def _create_account(self, user):
        """Returns the id of the mailbox."""
        self.lab.as_zimbra(self.node, f"zmprov ca {user} {PASSWORD}")
        read_folders(self.lab, user)
        return int(self.lab.as_zimbra(self.node, f"zmprov gmi {user}").stdout.split()[1])

    def _receive_shared_mail(self):
        """Of the queued mails, both sides will deliver the first, and one side each of the next two."""
        self.store("deleted", BOB)
        self.store("old", ANN, BOB)
        self.defer("amavis", both=[BOB])
        self.defer("lmtp", early=[ANN], late=[BOB], waiting=[ANN])
        self.lab.shell(self.node, "sync -f /opt/zimbra")

    def _use_discarded(self):
        """It leaves Postfix without a queue manager, so the node must end next."""
        lab, node = self.lab, self._serve(self.discarded)
        self.release("both", BOB)
        self.release("late", BOB)
        self.store("stored", BOB)
        self.store("compressed", ANN, body=LARGE)
        assert lab.shell(node, f"find /opt/zimbra/store -name '*.msg' -newer /opt/zimbra/redolog -exec "
                               f"gzip -cd {{}} + 2>/dev/null | grep 'X-Name: {self.name('compressed')}'")
        # The newest mail is imported first. A power cut during that import would tear a compressed one.
        self.store("shared", ANN, BOB)
        self.stranger_id = self._create_account(self.stranger)
        self.store("private", self.stranger)
        self.defer("lmtp", deferred=[ANN, BOB], held=[BOB])
        lab.shell(node, f"{POSTFIX}/postsuper -h {self._queue_id('held')}")
        lab.kill(node, "qmgr", signal.SIGSTOP)
        self.send("queued", BOB)
        assert self._queues("queued") == ["incoming"]

    def _use_kept(self):
        self._serve(self.kept)
        self.release("both", BOB)
        self.release("early", ANN)
        self.store("new", ANN, BOB)
        delete_mail(self.lab, self.name("deleted"), BOB)
        del self.expected[BOB, self.name("deleted")]
        self.users.append(f"dave{self.tag}@got.com")
        assert self._create_account(self.users[-1]) == self.stranger_id or not self.stranger_id
        self.store("welcome", self.users[-1])

    # ---- nodes ----------------------------------------------------------------------------

    def _serve(self, node):
        self.lab.wait_active(node, seconds=PATIENCE_S)
        self.node = self.lab.server = node
        return node

    def _end(self, node):
        lab = self.lab
        if self.ending == "stop":
            lab.exec(node, "touch", "/run/lab/no-restart")
            lab.kill(node, "zcsmgrd", signal.SIGTERM)
            lab.until("zcsmgrd has ended", lambda: not lab.pids(node, "zcsmgrd"), PATIENCE_S)
            assert not lab.facts(node)["mounted"]
        lab.lose_power(node)

    def _confirm_down(self, node, *options):
        self.lab.until(f"{NAMES[node - 1]} is confirmed off", lambda: not self.lab.zcsmgr(
            3 - node, "confirm-down", NAMES[node - 1], "--yes", *options, check=False).returncode, 120, 0.5)

    def _snapshot(self, node):
        return Snapshot(self.lab, node, self.snapshots)

    # ---- the ways -------------------------------------------------------------------------

    def partition(self):
        """No BMC answers, and on each side somebody confirms that the other is off."""
        lab = self.lab
        lab.bmc_unplug(self.kept)
        lab.cut()
        for node in lab.nodes:
            self._confirm_down(node)
        self._use_discarded()
        self._end(self.discarded)
        self._use_kept()
        lab.heal()
        lab.restore_power(self.discarded)

    def accepted_loss(self):
        """The active node writes alone and is lost. The standby returns first."""
        lab = self.lab
        lab.lose_power(self.kept)
        self._confirm_down(self.kept)
        self._use_discarded()
        self._end(self.discarded)
        lab.restore_power(self.kept)
        self._confirm_down(self.discarded, "--accept-loss")
        self._use_kept()
        lab.restore_power(self.discarded)

    def active_restored(self):
        """The snapshot is of an active node without its standby. So it serves the old replica again."""
        lab = self.lab
        self.kept, self.discarded = self.discarded, self.kept
        lab.lose_power(self.discarded)
        self._confirm_down(self.discarded)
        lab.shell(self.kept, "touch /opt/zimbra/log/alone; sync -f /opt/zimbra")
        snapshot = self._snapshot(self.kept)
        lab.restore_power(self.discarded)
        lab.wait_back(self.discarded)
        lab.wait_sync(seconds=PATIENCE_S)
        lab.zcsmgr(self.kept, "move", "zimbra", NAMES[self.discarded - 1], timeout=PATIENCE_S)
        snapshot.grow_old()
        snapshot.restore()
        self._confirm_down(self.kept)
        self._use_discarded()
        self._end(self.discarded)
        snapshot.start()
        self._confirm_down(self.discarded)
        self._use_kept()
        lab.restore_power(self.discarded)

    def standby_restored(self):
        """The active node reboots while the standby is restored. The administrator keeps the old replica."""
        lab = self.lab
        snapshot = self._snapshot(self.kept)
        self._use_discarded()
        snapshot.grow_old()
        lab.bmc_unplug(self.kept)
        self._end_both(snapshot)
        snapshot.start()
        lab.restore_power(self.discarded)
        if self.ending == "stop":  # It knows that its replica is newer, and serves it again.
            self._serve(self.discarded)
            self._wait_delivered("queued", [BOB])
            self.queued.remove("queued")

    def _end_both(self, snapshot):
        """The standby must not take over, and deliver the queue."""
        if self.ending == "cut":
            self.lab.lose_power(self.discarded)
            snapshot.restore()
        else:
            snapshot.restore()
            self._confirm_down(self.kept)
            self._end(self.discarded)

    def both_rolled_back(self):
        """From two backups. The later one is of the active node, and is discarded."""
        lab = self.lab
        earlier = self._snapshot(self.kept)
        self._use_discarded()
        earlier.grow_old()
        if self.ending == "stop":
            lab.zcsmgr(self.kept, "standby", NAMES[self.kept - 1])
            lab.zcsmgr(self.kept, "stop", "zimbra", timeout=PATIENCE_S)
        later = self._snapshot(self.discarded)
        for step in (later.restore, earlier.restore, earlier.start, later.start):
            step()


WAYS = ("partition", "accepted_loss", "active_restored", "standby_restored", "both_rolled_back")
