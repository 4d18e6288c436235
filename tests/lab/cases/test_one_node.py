# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair becomes one node, as "Back to one server" in docs/changes.md describes it."""

import re
import signal

from support.lab.shipped import RECOMMENDED

LAB = {**RECOMMENDED, "rtc": True}
ZCSMGR_CONF, COROSYNC_CONF = "/etc/zcsmgr/zcsmgr.conf", "/etc/corosync/corosync.conf"


def remove_astapor_from_zcsmgr(lab):
    text = lab.zcsmgr_conf().replace('"astapor", "braavos"', '"braavos"')
    lab.put(2, ZCSMGR_CONF, re.sub(r"fencing = \(.*? \);\n", "", text, flags=re.S))


def remove_astapor_from_corosync(lab):
    text = re.sub(r"\tnode \{\n\t\tnodeid: 1\n.*?\}\n", "", lab.corosync_conf(), flags=re.S)
    lab.put(2, COROSYNC_CONF, re.sub(r"\tdevice \{.*?\n\t\}\n", "", text, flags=re.S))


def reboot_braavos(lab):
    lab.exec(2, "sync", "-f", ZCSMGR_CONF)
    lab.crash(2)
    lab.boot(2)


def test_a_peer_that_is_removed_too_early_is_put_back_and_then_removed_for_good(lab):
    remove_astapor_from_zcsmgr(lab)  # on the standby, and without a reload that could object
    remove_astapor_from_corosync(lab)
    lab.lose_power(1)
    reboot_braavos(lab)
    lab.wait_why(2, "WHY_NO_PEER")

    lab.put(2, COROSYNC_CONF, lab.corosync_conf())
    lab.put(2, ZCSMGR_CONF, lab.zcsmgr_conf())
    lab.exec(2, "corosync-cfgtool", "-R")
    lab.kill(2, "zcsmgrd", signal.SIGKILL)  # its supervisor restarts it
    lab.until("why names the command", lambda: "confirm-down astapor --accept-loss" in
              " ".join(lab.zcsmgr(2, "why", check=False).stdout.split()))
    assert not lab.facts(2)["primary"]
    lab.zcsmgr(2, "confirm-down", "astapor", "--accept-loss", "--yes")
    lab.wait_active(2)

    remove_astapor_from_zcsmgr(lab)
    lab.zcsmgr(2, "reload")
    remove_astapor_from_corosync(lab)
    for _ in range(2):  # the first start alone must leave the replica usable for the next
        reboot_braavos(lab)
        lab.wait_active(2)
    assert not lab.is_told(2, "is not connected"), "the last node would stay degraded for ever"
