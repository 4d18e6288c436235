# SPDX-License-Identifier: GPL-2.0-or-later
"""tests/acceptance on a mailbox server that is also the LDAP master. The third host has a replica."""

import pytest

from support.lab.stage import audited
from support.lab.systemd_cluster import is_debian_12
from support.zimbra.site_hosts import MasterHosts

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, as all nodes with systemd do")

UNTESTED = {"ldap-stopped", "ldap-unreachable", "ldap-hung", "boot-orders", "patch"}


@pytest.fixture(scope="module")
def kind():
    return MasterHosts


def test_all_ldap_servers_agree_after_the_restore(built):
    with audited(built):
        built.accept("--until", "undo")
        built.offer(3)
        steps = built.accept()
    assert {name for name, step in steps.items() if step["result"] != "passed"} == UNTESTED
    assert "zcs-ha.got.com and volantis.got.com agree" in steps["ldap-agrees"]["seen"]
    late_account = "su - zimbra -c 'ldapsearch -xLLL -H ldap://zcs-ha.got.com -b \"\" uid=acceptance-* uid'"
    assert "uid: acceptance-" in built.shell(built.wait_holder(), late_account)
