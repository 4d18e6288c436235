# SPDX-License-Identifier: GPL-2.0-or-later
"""How long a service is not served, seen by a client that asks for the server's greeting."""

import os
import subprocess
import time
from typing import Optional

from support.lab.watched import VIP
from support.waiting import until

HERE = os.path.dirname(os.path.abspath(__file__))

GAP = 0.5  # seconds without a greeting that are no hiccup
STEADY = 2  # seconds after which it is over


class Greetings:
    """When a client was greeted by the mail server, or by another one. All its times are divided by the
    speed: 1 in emulation. With mails: when the server acknowledged a mail."""

    def __init__(self, lab, speed=1, address=VIP, port=25, mails=False):
        self.path = lab.path(f"greetings-{port}")
        self.gap, self.steady = GAP / speed, STEADY / speed
        with open(self.path, "w", encoding="ascii") as log:
            self.process = subprocess.Popen(
                lab.client_command("/usr/bin/python3", os.path.join(HERE, "greetings"), address,
                                   str(port), str(speed), *(["mail"] if mails else [])),
                stdin=subprocess.DEVNULL, stdout=log, preexec_fn=lab.enter_cgroup("outside"))
        try:
            until("the client is served", lambda: len(self.times()) > 2, 60)
        except BaseException:
            self.stop()
            raise

    def times(self):
        with open(self.path, encoding="ascii") as log:
            return [float(line) for line in log.read().split("\n")[:-1]]

    def interruption(self, since):
        """The longest time without a greeting, as its begin and end; None while it is not over."""
        times = self.times()
        length, begin, end = max(((after - before, before, after)
                                  for before, after in zip(times, times[1:]) if after > since),
                                 default=(0, 0, 0))
        now = time.monotonic()
        is_over = length > self.gap and now > end + self.steady and now < times[-1] + self.gap
        return (begin, end) if is_over else None

    def first_after(self, moment: float) -> Optional[float]:
        return next((one for one in self.times() if one > moment), None)

    def stop(self):
        self.process.kill()
        self.process.wait()
