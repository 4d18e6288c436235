# SPDX-License-Identifier: GPL-2.0-or-later
"""The demonstration that tests/demo shows, once everything is built: in the lab, or with --vm in
machines with kernels of their own."""

import fcntl
import os
import signal
import subprocess
import sys
import time

from support.lab.cluster import BOARD_S, BUILD, Cluster
from support.lab.faults import SESSION_S
from support.lab.shipped import RECOMMENDED
from support.lab.watched import NAMES, VIP, Auditor
from support.lab.witness import Witness
from support.vm.machines import Machines
from support.waiting import LabError

BASE = os.environ["ZCSMGR_LAB"] = "/tmp/zcsmgr-demo"
TESTS = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))

KINDS = {  # how to look around, and what cuts the power
    True: (Machines, "vm/vm", "exec astapor zcsmgr status",
           "each VM has a BMC, simulated by ipmi_sim"),
    False: (Cluster, "lab/lab", "exec astapor                a shell there; `zcsmgr monitor` and more",
            f"the BMCs are as slow as real ones: a request takes {SESSION_S[0]} to "
            f"{SESSION_S[1]} s, and the power changes {BOARD_S} s later"),
}


class Screen:
    """Headings, what happens, and how long each part took."""

    def __init__(self):
        self.terminal = sys.stdout.isatty()
        self.begin = time.monotonic()
        self.parts = []

    def bold(self, text):
        return f"\033[1m{text}\033[0m" if self.terminal else text

    def heading(self, text):
        self.end_part()
        self.parts.append([text, time.monotonic(), 0.0])
        print(f"\n{self.bold(f'{len(self.parts)}. {text}')}\n", flush=True)

    def end_part(self):
        if self.parts:
            self.parts[-1][2] = time.monotonic() - self.parts[-1][1]

    def say(self, text):
        print(f"[{time.monotonic() - self.begin:5.1f} s] {text}", flush=True)

    def show(self, lab, node, *words):
        """A command as the operator types it on that node, and what it prints."""
        print(f"\n{NAMES[node - 1]}# {self.bold('zcsmgr ' + ' '.join(words))}")
        text = lab.zcsmgr(node, *words, check=False).stdout.rstrip("\n")
        print("\n".join("    " + line if line else "" for line in text.split("\n")), "\n",
              sep="", flush=True)


def all_well(lab):
    """Every node is a member, the disks are equal, the service is active and can fail over."""
    status = lab.status(1)
    if not status or not all(node["present"] for node in status["nodes"]):
        return False
    service = status["services"][0]
    return service["phase"] == "active" and service["failover"]["ready"] and all(
        side.get("storage") and side["storage"]["link"] == "Connected" and
        side["storage"]["disk"] == "UpToDate" and not side["storage"]["syncing"]
        for side in service["nodes"])


def number(name):
    return NAMES.index(name) + 1


def start(screen, lab, bmcs):
    screen.heading("Start the recommended installation and send mail")
    lab.up(**({"mode": "recommended"} if isinstance(lab, Machines) else RECOMMENDED))
    screen.say("astapor and braavos are powered on; Corosync and zcsmgrd are starting")
    screen.say("they have fence agents, a quorum device and watchdogs, with the times of conf/")
    screen.say(bmcs)
    lab.until("the service is active", lambda: all_well(lab), 60)
    screen.say("the service is active")
    screen.show(lab, 1, "status")
    witness = Witness(lab, lab.MAILS_A_SECOND)
    witness.flows()
    screen.say(f"a client sends {lab.MAILS_A_SECOND} mails a second to {VIP}")
    time.sleep(2)
    screen.say(f"{witness.acknowledged()} mails are acknowledged")
    return witness


def lose_power(screen, lab, witness):
    holder = number(lab.service(1)["holder"])
    other = 3 - holder
    screen.heading(f"{NAMES[holder - 1]} loses power")
    begin = time.monotonic()
    lab.crash(holder)
    screen.say(f"{NAMES[holder - 1]} is powered off without a shutdown")
    lab.wait_active(other)
    witness.flows()
    away = witness.longest_gap(begin, time.monotonic())
    screen.say(f"{NAMES[other - 1]} accepts mail after a downtime of {away:.1f} s")
    screen.show(lab, other, "history")
    return holder, other, away


def come_back(screen, lab, lost, holder):
    screen.heading(f"{NAMES[lost - 1]} rejoins")
    lab.wait_powered_on(lost)
    screen.say(f"the fence agent powered {NAMES[lost - 1]} on")
    lab.until("it is back and in sync", lambda: all_well(lab), 60)
    screen.say(f"{NAMES[lost - 1]} is online and its replica is up to date; "
               f"the service stays on {NAMES[holder - 1]}")
    screen.show(lab, holder, "status")


def move_back(screen, lab, witness, target):
    screen.heading(f"The service moves back to {NAMES[target - 1]}")
    begin = time.monotonic()
    screen.show(lab, target, "move", "zimbra", NAMES[target - 1])
    lab.wait_active(target)
    witness.flows()
    away = witness.longest_gap(begin, time.monotonic())
    screen.say(f"{NAMES[target - 1]} accepts mail after a downtime of {away:.1f} s")
    return away


def add_up(screen, lab, witness, auditor, takeover, move):
    screen.heading("Results")
    witness.stop()
    counted = lab.count_mails(witness)
    doubles = auditor.stop() + lab.violations()
    lost = str(len(counted["lost"]))
    screen.end_part()
    print(f"    mails sent                   {counted['sent']}\n"
          f"    acknowledged by the service  {counted['acknowledged']}\n"
          f"    acknowledged but lost        {screen.bold(lost)}\n"
          f"    downtime, failover           {takeover:.1f} s\n"
          f"    downtime, planned move       {move:.1f} s\n"
          f"    active on both nodes at once {'; '.join(doubles) or 'never'} "
          f"({auditor.looks} checks from outside the cluster)\n")
    for text, _, seconds in screen.parts:
        print(f"    {seconds:5.1f} s  {text}")
    print(f"    {time.monotonic() - screen.begin:5.1f} s  total", flush=True)
    return not counted["lost"] and not doubles


def demonstrate(screen, lab, bmcs):
    auditor = Auditor(lab)
    witness = start(screen, lab, bmcs)
    auditor.start()
    lost, holder, takeover = lose_power(screen, lab, witness)
    come_back(screen, lab, lost, holder)
    move = move_back(screen, lab, witness, lost)
    return add_up(screen, lab, witness, auditor, takeover, move)


def keep(command, look):
    print(f"""
The cluster stays up. To look around in it, as root:

    export ZCSMGR_LAB={BASE} ZCSMGR_BUILD={BUILD}
    {command} {look}
    {command} crash astapor               powers it off; `boot astapor` powers it on
    {command} cut                         a network partition; `heal` ends it
    {command} audit                       the resources of each node, seen from outside
    {command} down                        removes everything
""")


def interrupted(number_, _frame):
    sys.exit(128 + number_)


def main():
    for one in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(one, interrupted)
    lock = open(BASE + ".lock", "w", encoding="ascii")
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        sys.exit("tests/demo: another demo is running on this machine; wait until it has finished")
    kind, command, look, bmcs = KINDS["--vm" in sys.argv[1:]]
    command = os.path.relpath(os.path.join(TESTS, command))
    lab = kind()
    if lab.is_kept():
        sys.exit(f"tests/demo: the cluster of an earlier --keep is still up; remove it first:\n"
                 f"    ZCSMGR_LAB={BASE} {command} down")
    lab.down()  # what an earlier one left when it was killed
    kept = False
    try:
        good = demonstrate(Screen(), lab, bmcs)
        if "--keep" in sys.argv[1:]:
            lab.keep()
            keep(command, look)
            kept = True
        return 0 if good else 1
    except (LabError, subprocess.TimeoutExpired) as error:
        print(f"\ntests/demo: {error}", file=sys.stderr)
        for node in lab.nodes:
            if lab.is_on(node):
                print(lab.zcsmgr(node, "history", check=False).stdout, file=sys.stderr)
        return 1
    finally:
        if not kept:
            lab.down()
            os.unlink(BASE + ".lock")


if __name__ == "__main__":
    sys.exit(main())
