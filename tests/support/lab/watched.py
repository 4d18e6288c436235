# SPDX-License-Identifier: GPL-2.0-or-later
"""What a cluster does, by its own words and seen from outside; the same for all kinds of nodes."""

import itertools
import json
import subprocess
import threading

from support.waiting import LabError, until

NAMES = ["astapor", "braavos", "volantis"]
VIP = "172.17.18.190"


class Watched:
    """Its heirs have nodes, and say how to run a command on one and what it really has."""

    PATIENCE = 1  # times as long as in the lab, for deadlines
    PAUSE = 1  # and between two looks
    MAILS_A_SECOND = 20
    MAILS_AFTER_BURST = 20
    MAIL_TIMEOUT = 2  # seconds for each of the mail server's answers
    MAIL_OPTIONS = ()  # of tests/lab/programs/witness
    SUITE = ("master", "zmconfigd")

    def until(self, what, condition, seconds=30.0, pause=0.05):
        return until(what, condition, seconds * self.PATIENCE, pause * self.PAUSE)

    @property
    def nodes(self):
        raise NotImplementedError

    @staticmethod
    def number(name):
        return int(name) if str(name).isdigit() else NAMES.index(name) + 1

    # ---- what zcsmgr says -----------------------------------------------------------------

    def zcsmgr(self, node, *arguments, check=True, timeout=120):
        return self.exec(node, "zcsmgr", *arguments, check=check, timeout=timeout)

    def status(self, node):
        """The status object, or None if the daemon does not answer or has not begun."""
        try:
            result = self.zcsmgr(node, "--json", "status", check=False, timeout=20)
            status = json.loads(result.stdout)
            return status if "settled" in status else None
        except (LabError, ValueError, subprocess.TimeoutExpired):
            return None

    def is_told(self, node, text):
        """Whether a line under 'attention' in the node's status has that text."""
        return any(text in one["text"] for one in self.status(node)["attention"])

    def service(self, node, name="zimbra"):
        status = self.status(node) or {"services": []}
        return next((one for one in status["services"] if one["name"] == name), None)

    def wait_active(self, node, name="zimbra", seconds=60, seen_from=None):
        def active():
            service = self.service(seen_from or node, name)
            return (service and service["phase"] == "active" and
                    service["holder"] == NAMES[node - 1])
        self.until(f"{name} is active on {NAMES[node - 1]}", active, seconds, 0.1)

    def wait_reset(self, node, seconds=60):
        self.until(f"{NAMES[node - 1]} has reset itself", lambda: not self.is_on(node), seconds)
        self.crash(node)  # what the kernel has left of it

    def wait_powered_on(self, node):
        """Until a fenced node has booted. The deadline covers the peer's pause after the failover, the
        fence agent, and the two steps of boot(), which may take 30 s each."""
        self.until(f"{NAMES[node - 1]} is powered on again", lambda: self.is_on(node), 90)

    def wait_back(self, node, seconds=40):
        """Until its daemon is settled, together with all nodes that have power, and all have heard
        what runs there."""
        def knows(status):
            return (status and status["settled"] and
                    all(one["present"] for one in status["nodes"]
                        if self.is_on(self.number(one["name"]))) and
                    all(line["code"] not in ("WHY_PROBING", "WHY_STATE")
                        for service in status["services"] for line in service["why"]))

        def back():
            others = [other for other in self.nodes if other != node and self.is_on(other)]
            return all(knows(self.status(one)) for one in [node, *others])
        self.until(f"{NAMES[node - 1]} is back", back, seconds, 0.1)

    def why(self, node, name="zimbra"):
        service = self.service(node, name)
        return [line["code"] for line in service["why"]] if service else []

    def wait_why(self, node, code, name="zimbra", seconds=40):
        self.until(f"{NAMES[node - 1]} says {code}", lambda: code in self.why(node, name),
                   seconds, 0.1)

    def wait_holder(self, name="zimbra", seconds=60):
        """Until somebody has the service active; the node."""
        def holder():
            for node in self.nodes:
                service = self.service(node, name) if self.is_on(node) else None
                if service and service["phase"] == "active" and service["holder"]:
                    return self.number(service["holder"])
            return None
        return self.until(f"somebody holds {name}", holder, seconds, 0.1)

    def settled(self):
        """Whether all nodes are in one cluster."""
        statuses = [self.status(node) for node in self.nodes]
        return all(status and status["connected"] and status["settled"] and status["quorate"] and
                   all(one["present"] for one in status["nodes"]
                       if self.number(one["name"]) in self.nodes) for status in statuses)

    def wait_settled(self, seconds=60):
        self.until("all nodes are settled", self.settled, seconds, 0.2)

    def storage(self, node, name="zimbra", seen_from=None):
        """What is said of the node's copy; by itself, if by no other."""
        service = self.service(seen_from or node, name)
        return service["nodes"][node - 1].get("storage") or {} if service else {}

    def is_disconnected(self, node, name="zimbra"):
        """False also while the state is unknown, as it is during a restart of the DRBD monitor."""
        return self.storage(node, name).get("link") in ("StandAlone", "Connecting")

    def wait_disk(self, node, disk, seconds=60):
        self.until(f"the copy of {NAMES[node - 1]} is {disk}",
                   lambda: self.storage(node).get("disk") == disk, seconds, 0.1)

    def in_sync(self, name="zimbra"):
        service = self.service(1, name)
        return service and all(
            side["current"] and side.get("storage") and side["storage"]["link"] == "Connected" and
            side["storage"]["disk"] == "UpToDate" and not side["storage"]["syncing"]
            for side in service["nodes"])

    def wait_sync(self, name="zimbra", seconds=60):
        self.until(f"the disks of {name} are in sync", lambda: self.in_sync(name), seconds, 0.2)

    def history(self, node):
        return json.loads(self.zcsmgr(node, "--json", "history", "--all").stdout)

    def suite(self, node):
        """The pids of the suite's main processes: the same ones, if nothing was restarted."""
        return {program: self.pids(node, program) for program in self.SUITE}

    def mark(self):
        """What news() tells begins here."""
        self.marks = {node: max((record["time"] for record in self.history(node)), default=0)
                      for node in self.nodes}

    def news(self, node, code=None):
        """What the node has recorded since the mark."""
        return [record for record in self.history(node)
                if record["time"] > self.marks[node] and code in (None, record["code"])]

    # ---- what is so, seen from outside ----------------------------------------------------

    def violations(self):
        """Everything that is on two nodes at once. The nodes cannot be looked at in one instant:
        what has just moved on is not a double, so the first one must still have it afterwards."""
        before = {node: self.facts(node) for node in self.nodes}
        found = self._doubles(before, before)
        if found:
            found = self._doubles(before, {node: self.facts(node) for node in self.nodes})
        return found

    def _doubles(self, before, after):
        found = []
        for first, second in itertools.combinations(self.nodes, 2):
            where = f"{NAMES[first - 1]} and {NAMES[second - 1]}"
            for kind in ("primary", "mounted", "addresses"):
                for thing in before[first][kind]:
                    if thing in before[second][kind] and thing in after[first][kind]:
                        found.append(f"{thing} is {kind} on {where}")
            if before[first]["mail"] and before[second]["mail"] and after[first]["mail"]:
                found.append(f"the mail service runs on {where}")
        return found


class Auditor(threading.Thread):
    """Looks for doubles all the time, from outside zcsmgr, until it is stopped."""

    def __init__(self, cluster):
        super().__init__(daemon=True)
        self.cluster = cluster
        self.found = []
        self.looks = 0
        self.ended = threading.Event()

    def run(self):
        while True:
            self.looks += 1
            for violation in self.cluster.violations():
                if violation not in self.found:
                    self.found.append(violation)
            if self.ended.wait(0.05 * self.cluster.PAUSE):
                return

    def stop(self):
        self.ended.set()
        self.join()
        return self.found
