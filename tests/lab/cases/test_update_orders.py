# SPDX-License-Identifier: GPL-2.0-or-later
"""In whatever order the nodes are updated, moved or lost, the replica ends with a single server's files.

All orders follow each other on one pair. Each ends with the update of the active node and of the standby."""


import pytest

from support.lab.watched import NAMES
from support.zimbra.package_cluster import UPDATE
from support.zimbra.updates import installed, kind  # noqa: F401

STANDBY = ("not_yet", "updated", "lost")
# What happens to the active node, and to the service. Its last update follows in any case.
MOVED = [("not_yet", "moves"), ("updated", "moves")]
LOST = [("lost", "stays"), ("lost", "moves")]
LOST_AT_PURGE = [("lost_at_purge", "stays"), ("lost_at_purge", "moves")]


def happen(lab, node, event, line, point):
    """A lost node stays off."""
    if event == "updated":
        lab.type(node, line)
    elif event != "not_yet":
        with lab.stuck(node, line, point):
            lab.crash(node)


def play(lab, active, line, standby_is, active_is, service, point, meanwhile=lambda: None):
    """point: where a node is lost; see release.py."""
    standby, is_lost = 3 - active, active_is.startswith("lost")
    lab.type(active, f"echo '<!-- {lab.version} -->' >>/opt/zimbra/conf/localconfig.xml")
    settings = lab.type(active, "cat /opt/zimbra/conf/localconfig.xml")
    happen(lab, standby, standby_is, line, point)
    if standby_is == "lost":
        lab.bring_back(standby)
    happen(lab, active, active_is, line, point)
    if is_lost and service == "moves":
        lab.confirm_loss(active)
    elif is_lost:
        lab.bring_back(active)
        lab.until("a node has the disk again", lambda: lab.facts(active)["addresses"])
    elif service == "moves":
        lab.zcsmgr(active, "move", "--force", "zimbra", NAMES[standby - 1])
    if service == "moves":
        active, standby = standby, active
    meanwhile()
    output = lab.type(active, line)
    assert "delete" not in output.lower().replace("deleting versionlock", "")
    if is_lost and service == "moves":
        lab.bring_back(standby)
    lab.assert_like_single_server(active)
    assert lab.type(active, "cat /opt/zimbra/conf/localconfig.xml") == settings
    lab.type(standby, line)
    if is_lost and service == "moves" and line != UPDATE:
        lab.share_settings(active)
    assert lab.problems() == {} and lab.facts(active)["mail"]


@pytest.mark.parametrize("active_is, service", MOVED + LOST)
@pytest.mark.parametrize("standby_is", STANDBY)
def test_a_patch(lab, active, standby_is, active_is, service):
    lab.publish_patch()
    play(lab, active, UPDATE, standby_is, active_is, service, "postinst")


@pytest.mark.parametrize("active_is", ("not_yet", "updated", "lost"))
@pytest.mark.parametrize("standby_is", STANDBY[:2])
def test_a_newer_patch_appears_before_the_peer_finishes(lab, active, standby_is, active_is):
    lab.publish_patch()
    play(lab, active, UPDATE, standby_is, active_is, "moves", "postinst", lab.publish_patch)


@pytest.mark.parametrize("active_is, service", MOVED + LOST + LOST_AT_PURGE)
@pytest.mark.parametrize("standby_is", STANDBY)
def test_an_upgrade(lab, active, standby_is, active_is, service):
    point = "purge" if active_is == "lost_at_purge" else "unpack"
    lab.publish_release(same_build=point == "purge")
    play(lab, active, f"{UPDATE} .", standby_is, active_is, service, point)


def test_a_former_standby_is_lost_in_its_purge_and_the_node_with_the_old_release_finishes(lab, active):
    """That node's installer would not purge, nor install the packages whose version stays."""
    lab.publish_release()
    lab.type(3 - active, f"{UPDATE} . && zcsmgr move --force zimbra {NAMES[2 - active]}")
    play(lab, 3 - active, f"{UPDATE} .", "not_yet", "lost", "moves", "purge")
