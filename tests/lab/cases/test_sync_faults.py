# SPDX-License-Identifier: GPL-2.0-or-later
"""The recommended installation, with the default resource `zimbra`, loses nothing that was acknowledged:
with each setting that would, made before a start or later, in a power cut and in a partition."""

import contextlib
import subprocess

import pytest

from support.lab.cluster import write
from support.lab.shipped import RECOMMENDED
from support.zimbra.unsynced import (PATIENCE_S, SETTINGS, in_force, losses, maintenance, make,
                                     make_for_next_start, ready_to_fail_over, wait_repaired)
from support.zimbra.zimbra_clients import Deliveries, read_mailbox
from support.zimbra.zimbra_cluster import ZimbraCluster

LAB = {**RECOMMENDED, "settings": ""}
MAILS_A_SECOND = 10
HOLD = "hold-zmstatctl-start"  # zmcontrol's last step
AT_START = [name for name, setting in SETTINGS.items() if setting.stopped]


def cases(names):
    return [pytest.param(list(names), id="together"), *(pytest.param([name], id=name) for name in names)]


@pytest.fixture(scope="module")
def kind():
    return ZimbraCluster


@pytest.fixture(params=["power_cut", "partition"], name="fault")
def _fault(request, built):
    """In the partition the active node also loses the quorum device, so its peer takes over."""
    return built.crash if request.param == "power_cut" else built.unplug


def assert_loses_nothing(lab, node, fault):
    with Deliveries(lab, MAILS_A_SECOND) as mails:
        mails.wait_flowing()
        assert losses(lab, node, fault) == set()
    assert mails.lost() == set()
    assert in_force(lab, lab.wait_holder()) == []


@pytest.mark.parametrize("names", cases(AT_START))
def test_mail_is_safe_even_before_the_start_is_done(built, names, fault):
    node = ready_to_fail_over(built)
    make_for_next_start(built, node, *names)
    built.wait_sync()
    built.clear_events()
    write(built.node_path(node, "knobs", HOLD), "")

    def fail_and_release(node):
        """`start --on` still names that node, so the service may return before the peer has started it."""
        fault(node)
        built.set_knob(HOLD, False)

    command = built.command(node, ["zcsmgr", "start", "zimbra"])
    with subprocess.Popen(command, stdin=subprocess.DEVNULL) as start:
        try:
            built.wait_event(node, "held", "zmstatctl-start", PATIENCE_S)
            read_mailbox(built)
            assert built.service(node)["phase"] == "starting"
            assert_loses_nothing(built, node, fail_and_release)
        finally:
            start.kill()
            built.set_knob(HOLD, False)


@pytest.mark.parametrize("names", cases(SETTINGS))
def test_mail_is_safe_seconds_after_a_change(built, names, fault):
    node = ready_to_fail_over(built)
    # Two programs that edit one file at the same time lose an edit.
    with maintenance(built) if len(names) > 1 else contextlib.nullcontext():
        make(built, node, *names)
    wait_repaired(built, node, *names)
    assert_loses_nothing(built, node, fault)
