# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures of docs/changes.md that affect quorum, on a pair with `two_node` and BMCs alone."""

import re

import pytest

from support.lab import shipped
from support.lab.stage import own_cluster
from support.zimbra import procedures
from support.zimbra.procedures import admin, lab, pytestmark  # noqa: F401
from support.zimbra.years_cluster import DEVICE_SECTION, YearsCluster


class TwoNodeCluster(YearsCluster):
    INSTALLATION = {**shipped.PAIR, "continue_alone_after": shipped.CONTINUE_ALONE_S}

    def corosync_conf(self):
        return re.sub(DEVICE_SECTION, "\ttwo_node: 1\n", super().corosync_conf(), flags=re.S)

    def start_qnetd(self):
        """This pair has no quorum host."""

    stop_qnetd = start_qnetd


@pytest.fixture(scope="module")
def kind():
    return TwoNodeCluster


@pytest.mark.parametrize("procedure", [
    procedures.a_timeout, procedures.the_authkey, procedures.a_setting_while_a_node_is_away,
    procedures.the_node_addresses, procedures.a_site_shutdown])
def test_a_procedure(lab, admin, procedure):  # noqa: F811
    procedure(lab, admin)


@own_cluster("one-server")
def test_back_to_one_server(lab, admin):  # noqa: F811
    """The active node dies with its BMC, so the standby needs the command that `why` prints."""
    dead = lab.wait_holder()
    lab.lose_power(dead)
    advice = lab.until("`why` asks for a confirmation", lambda: re.search(
        r"zcsmgr confirm-down \w+( --accept-loss)?", lab.zcsmgr(3 - dead, "why", check=False).stdout), 240, 1)
    lab.type(3 - dead, f"{advice[0]} --yes")
    procedures.continue_without(lab, admin, dead)
