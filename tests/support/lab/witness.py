# SPDX-License-Identifier: GPL-2.0-or-later
"""Mails that flow through the virtual address, and are counted. See tests/lab/programs/witness."""

import json
import os
import signal
import subprocess
import tempfile

from support.paths import PROGRAMS

WITNESS = str(PROGRAMS / "witness")


class Witness:
    """Sends numbered mails from the clients' network until it is stopped."""

    def __init__(self, lab, rate):
        self.lab = lab
        self.log = tempfile.mktemp(prefix="witness-", dir=lab.base)
        self.process = subprocess.Popen(
            lab.client_command("/usr/bin/python3", WITNESS, "send", "--log", self.log,
                               "--rate", str(rate), "--timeout", str(lab.MAIL_TIMEOUT),
                               "--calm-rate", str(lab.MAILS_AFTER_BURST), *lab.MAIL_OPTIONS),
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            start_new_session=True, preexec_fn=lab.enter_cgroup("outside"))

    def tries(self):
        found = []
        if not os.path.exists(self.log):
            return found
        with open(self.log, encoding="ascii") as log:
            for line in log:
                try:
                    found.append(json.loads(line))
                except ValueError:
                    pass  # it is still being written
        return found

    def acknowledged(self):
        return sum(one["acknowledged"] for one in self.tries())

    def failures(self):
        return sum(not one["acknowledged"] for one in self.tries())

    def flows(self, seconds=20):
        """Waits for a mail that is sent and acknowledged from now on."""
        seen = len(self.tries())
        self.lab.until("mail flows", lambda: any(one["acknowledged"]
                                                 for one in self.tries()[seen + 1:]), seconds)

    def longest_gap(self, begin, end):
        """The longest time without an acknowledgement that touches [begin, end], in seconds."""
        ends = [one["end"] for one in self.tries() if one["acknowledged"]]
        return max((after - before for before, after in zip(ends, ends[1:])
                    if after > begin and before < end), default=0.0)

    def failing_time(self, begin, end):
        """The part of longest_gap() in which mail surely failed: until the last failed try began.
        The service may have returned at any moment of that try and the next."""
        longest, acknowledged = 0.0, None
        for one in self.tries():
            if one["acknowledged"]:
                acknowledged = one["end"]
            elif acknowledged and begin < one["begin"] < end:
                longest = max(longest, one["begin"] - acknowledged)
        return longest

    def calm(self):
        """Ends a burst, which would leave a slow machine no time to start its servers."""
        self.process.send_signal(signal.SIGUSR1)

    def stop(self):
        if self.process.poll() is None:
            self.process.send_signal(signal.SIGTERM)
        self.process.communicate(timeout=20)

    def count(self, node):
        """What is in the mailboxes and the queue on that node, of what was acknowledged so far."""
        result = self.lab.exec(node, "/usr/bin/python3", WITNESS, "verify", "--log", self.log,
                               "--wait", "20", check=False)
        return json.loads(result.stdout)

    def fetch(self, wait_s=60):
        """What its owner finds in the mailbox over IMAP; call it after stop()."""
        result = self.lab.client("/usr/bin/python3", WITNESS, "fetch", "--log", self.log,
                                 "--wait", str(wait_s), *self.lab.MAIL_OPTIONS, check=False, timeout=180)
        return json.loads(result.stdout)
