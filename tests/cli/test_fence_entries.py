# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr replace-node` tests the entries of an existing zcsmgr.conf with all their settings."""

import pytest

from support.cli.command import ZCSMGR

from base.console import Console
from base.host import Host
from base.review import Review
from node import cluster, query

ONLY_REBOOTS = """echo '<actions><action name="reboot"/></actions>'"""


@pytest.mark.parametrize("script, settings, error", [
    (ONLY_REBOOTS, 'action = "reboot";', None), (ONLY_REBOOTS, "", "does not support the action `off`"),
    ("grep -qx on=1", 'options = { on = true; }; level = 2;', None),
    ("grep -q metadata || sleep 60", "timeout = 1;", "timed out after 1 s")])
def test_an_entry_is_tested_as_it_is_configured(tmp_path, script, settings, error):
    agent, config = tmp_path / "fence_test", tmp_path / "zcsmgr.conf"
    agent.write_text(f"#!/bin/sh\n{script}\n")
    agent.chmod(0o755)
    config.write_text('services = ( { name = "mail"; nodes = [ "a", "b" ];\n'
                      '  stack = ( { type = "drbd"; resource = "r0"; } ); } );\n'
                      f'fencing = ( {{ node = "b"; agent = "{agent}"; {settings} }} );')
    here, review = Host(str(ZCSMGR)), Review(Console(False))
    query.check_fence_entries(review, here, cluster.layout(here, str(config))["fencing"])
    texts = [one["text"] for one in review.obstacles]
    assert len(texts) == 1 and error in texts[0] if error else texts == []
