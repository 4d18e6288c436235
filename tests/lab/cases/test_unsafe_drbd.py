# SPDX-License-Identifier: GPL-2.0-or-later
"""An unsafe DRBD setting stops the automatic failover, but not the service. The recommended installation,
with the times of conf/."""

import pytest

from support.lab import unsafe_drbd
from support.lab.releases import cluster, released, upgrade  # noqa: F401
from support.lab.shipped import RECOMMENDED
from support.lab.stage import own_cluster
from support.lab.unsafe_drbd import SETTINGS
from support.lab.watched import NAMES

LAB = RECOMMENDED


@pytest.fixture(scope="module")
def commit():
    return "e9e14b45"  # 0.6.0 is the last release that ignores the settings


def test_the_service_stays_and_can_be_moved_but_not_crash_tested(lab, mail, active, passive):
    suite, failures = lab.suite(active), mail.failures()
    with unsafe_drbd.in_file(lab, "protocol-a", "no-handler"):
        unsafe_drbd.adjust(lab)
        for name in ("protocol-a", "no-handler"):
            unsafe_drbd.wait_shown(lab, name)
        unsafe_drbd.wait_no_failover(lab)
        refused = lab.zcsmgr(passive, "fence", NAMES[active - 1], "--yes", check=False)
        assert refused.returncode == 1 and "no automatic failover" in refused.stdout + refused.stderr
        assert lab.zcsmgr(passive, "check", check=False).returncode != 0
        assert (lab.suite(active), mail.failures()) == (suite, failures)
        lab.zcsmgr(active, "move", "zimbra", NAMES[passive - 1])
        mail.flows()


def test_a_setting_that_is_only_in_the_file_is_shown_and_stops_no_failover(lab, mail, active, passive):
    with unsafe_drbd.in_file(lab, "protocol-b"):
        unsafe_drbd.wait_shown(lab, "protocol-b")
        assert "WHY_UNSAFE_DRBD" not in lab.why(passive)
        lab.crash(active)
        lab.wait_active(passive)
        mail.flows()


@own_cluster("loss accepted")
def test_only_an_accepted_loss_lets_the_standby_take_over_without_a_handler(lab, active):
    unsafe_drbd.write_file(lab, lab.drbd_res("optzimbra").replace("drbd-fence-peer", "status"))
    unsafe_drbd.wait_no_failover(lab)
    lab.lose_power(active)
    unsafe_drbd.accept_loss(lab, active)


@pytest.mark.parametrize("fault", ["power-cut", "partition"])
@pytest.mark.parametrize("when", ["at-boot", "later"])
@pytest.mark.parametrize("name", SETTINGS)
def test_each_setting_loses_no_mail(lab, mail, name, when, fault):
    with unsafe_drbd.in_file(lab, name):
        if when == "later":
            unsafe_drbd.adjust(lab)
        else:
            for node in lab.nodes:
                lab.crash(node)
            lab.restore()
            lab.wait_settled(120)
            lab.wait_sync()
        active = lab.wait_holder(seconds=120)
        unsafe_drbd.wait_shown(lab, name)
        mail.flows(60)
        lab.mark()
        if (name, when) == ("discards", "at-boot"):  # zcsmgr has connected with the safe policy
            assert not unsafe_drbd.kernel_has_policy(lab)
            lab.until("failover is automatic", lambda: lab.service(3 - active)["failover"]["ready"])
            if fault == "power-cut":
                lab.crash(active)
            else:
                unsafe_drbd.isolate(lab, active)
            lab.wait_active(3 - active, seconds=180)
            lab.wait_powered_on(active)
            return
        unsafe_drbd.wait_no_failover(lab)
        if fault == "power-cut":
            unsafe_drbd.cut_power(lab, active)
        else:
            unsafe_drbd.partition(lab, active)
        lab.wait_holder(seconds=180)
        mail.flows(60)


@pytest.mark.parametrize("name", SETTINGS)
def test_each_setting_survives_the_upgrade_without_an_interruption(cluster, mail, name):
    lab = cluster
    with unsafe_drbd.in_file(lab, name):
        unsafe_drbd.adjust(lab)
        suite, failures = lab.suite(1), mail.failures()
        for node in (2, 1):
            upgrade(lab, node)
            lab.wait_settled()
            mail.flows()
        unsafe_drbd.wait_shown(lab, name)
        unsafe_drbd.wait_no_failover(lab)
        assert lab.in_sync()
        assert (lab.suite(1), mail.failures()) == (suite, failures)
