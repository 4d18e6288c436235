# SPDX-License-Identifier: GPL-2.0-or-later
"""What an operator reads is true on every node: is the mail served, since when, what comes next?"""
import json
import re

import pytest

from support.waiting import until

LAB = {"mode": "fencing"}
FINE = "zimbra: OK on astapor"


def end(lab, node):
    """What stands below the details: the problems, and then whether the users are served."""
    return lab.zcsmgr(node, "status", check=False).stdout.rpartition("\n\n")[2]


def ends(lab):
    return [end(lab, node) for node in (1, 2)]


def verdicts(lab):
    return [text.splitlines()[-1] for text in ends(lab)]


@pytest.fixture(name="mail_disk")
def _mail_disk(lab):
    """A file that takes all room of the mail disk; there is room again afterwards."""
    yield "/opt/zimbra/big"
    lab.exec(1, "rm", "-f", "/opt/zimbra/big")


def test_who_serves_is_said_everywhere(lab):
    until("both are content", lambda: all(FINE in text for text in ends(lab)))
    for text in ends(lab):
        assert text.startswith(FINE), "no problem is listed before it"


def test_a_full_disk_is_told_everywhere_and_journaled_once(lab, mail_disk):
    lab.mark()
    # At once, or it would be seen nearly full before.
    lab.exec(1, "sh", "-c", f"fallocate -l $(($(stat -f -c '%a * %S' /opt/zimbra))) {mail_disk}; "
             f"cat /dev/zero >>{mail_disk} 2>/dev/null || true")
    until("both say so", lambda: all("/opt/zimbra is full: " in text for text in ends(lab)))
    assert all(text.startswith("zimbra: DEGRADED on astapor") for text in verdicts(lab))
    why = lab.zcsmgr(1, "why", "zimbra").stdout
    assert "active on astapor, but degraded" in why
    until("it was looked at some times more", lambda: float(json.loads(
        lab.zcsmgr(1, "--json", "status", check=False).stdout)
        ["services"][0]["users"]["since_s"]) > 12)
    assert len(lab.news(1, "FILESYSTEM_TROUBLE")) == 1
    lab.exec(1, "rm", mail_disk)
    until("all is well", lambda: all(FINE in text for text in ends(lab)))
    assert len(lab.news(1, "FILESYSTEM_FINE")) == 1


def test_a_full_disk_stays_the_cause_of_failed_starts_and_the_advice_leads_out(lab):
    big, knob = "/opt/zimbra/big", "/run/lab/zmcontrol-start-fail"
    lab.exec(1, "sh", "-c", f"fallocate -l $(($(stat -f -c '%a * %S' /opt/zimbra))) {big}")
    try:
        for node in (1, 2):
            lab.exec(node, "touch", knob)
        lab.zcsmgr(1, "--timeout", "1", "restart", "zimbra", "zimbra", check=False)

        def while_unmounted(verb):
            text = " ".join(lab.zcsmgr(2, verb, check=False).stdout.split())
            return text if "failed on every eligible node" in text and \
                text.count("before it was stopped") == 2 else None
        for verb in ("status", "why"):
            text = until("the starts have failed on both nodes", lambda: while_unmounted(verb), 60)
            for node in ("astapor", "braavos"):
                assert f"resource zimbra failed to start on {node}" in text
                assert f"filesystem on {node}, before it was stopped: /opt/zimbra is full" in text
            assert text.count("zcsmgr cleanup") == 1
            is_first = text.index("resource zimbra failed to start on") < text.index("banned from")
            assert is_first == (verb == "why"), "the status shows the most important line last"
            assert verb == "why" or "stopped; failed on astapor, braavos" in text
        mount, start = re.findall(r"`zcsmgr (start [^`]+)`", text)
        assert mount == "start zimbra --until address --on braavos"
        lab.zcsmgr(2, *mount.split())
        lab.exec(2, "rm", big)
    finally:
        for node in (1, 2):
            lab.exec(node, "rm", "-f", knob, big)
    lab.zcsmgr(2, *start.split())
    until("all is well", lambda: all(text.startswith("zimbra: OK on braavos") for text in ends(lab)))


def test_a_service_on_its_way_is_not_called_well(lab):
    lab.zcsmgr(1, "stop", "zimbra")
    lab.exec(1, "sh", "-c", "mkdir -p /run/lab; touch /run/lab/zmcontrol-start-hang")
    lab.exec(2, "sh", "-c", "mkdir -p /run/lab; touch /run/lab/zmcontrol-start-hang")
    try:
        lab.zcsmgr(1, "--timeout", "1", "start", "zimbra", check=False)
        until("it is being started", lambda: all(
            "zimbra: not up yet: starting resource zimbra on " in text and
            "step 4 of 4" in text for text in ends(lab)))
        assert all(text.startswith("zimbra: DOWN") and "(starting on " in text for text in verdicts(lab))
    finally:
        for node in (1, 2):
            lab.exec(node, "rm", "/run/lab/zmcontrol-start-hang")
    lab.wait_holder()


def test_status_does_not_exit_with_0_while_nobody_is_served(lab):
    assert lab.zcsmgr(2, "status", check=False).returncode == 0
    lab.zcsmgr(2, "stop", "zimbra")
    assert [lab.zcsmgr(node, "status", check=False).returncode for node in (1, 2)] == [1, 1]
    lab.zcsmgr(2, "start", "zimbra", "--until", "address", "--on", "astapor")
    assert [lab.zcsmgr(node, "status", check=False).returncode for node in (1, 2)] == [1, 1]
    lab.zcsmgr(2, "start", "zimbra")


def test_check_goes_by_corosyncs_name(lab):
    """Whatever the host is called."""
    lab.exec(2, "hostname", "mail2.example.org")
    try:
        text = lab.zcsmgr(2, "check", "--all", check=False).stdout
    finally:
        lab.exec(2, "hostname", "braavos")
    assert "checking as node braavos\n" in text
    assert "no service lists this node" not in text
