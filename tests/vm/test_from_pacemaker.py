# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands of docs/from-pacemaker.md, as they stand there: from real Pacemaker to zcsmgr, and back, while
mail flows. Neither migration restarts the mail suite or delays a write. In between, the imported pair is
changed as docs/changes.md describes."""

import re
import time

import pytest

from support.lab.stage import audited, counted, reset
from support.lab.watched import VIP
from support.vm import pacemaker_cluster
from support.vm.machines import SSH_LOGIN
from support.vm.migration import follow

MAILS_A_SECOND = 0.5  # Pacemaker takes much of an emulated machine
CHECKS = 'checks = [ "smtp", "lmtp", "imap", "ldap", "mysql" ];'
RESOURCE = "/etc/drbd.d/optzimbra.res"


def prepare(lab):
    """Pacemaker has the service; zcsmgr is installed, but never started. The clients' host is the router."""
    reset(lab, home=False)
    lab.zcsmgr(1, "stop", "zimbra")
    for node in lab.nodes:
        lab.exec(node, "sh", "-ec", "systemctl disable --now zcsmgr; "
                 "rm -r /etc/zcsmgr/zcsmgr.conf /var/lib/zcsmgr/*; drbdadm down optzimbra; "
                 "ip route replace default via 172.17.18.10", timeout=240)
        pacemaker_cluster.set_handlers(lab, node)
    # A busy host makes emulated machines slow, and whoever is late with a stop is fenced.
    pacemaker_cluster.begin(lab, patience_s=600)


def clean_up(lab):
    """Other tests find these machines as they were."""
    lab.exec(1, "sh", "-ec", "crm configure property stop-all-resources=true; crm_resource --wait",
             timeout=900)
    for node in lab.nodes:
        lab.exec(node, "systemctl", "disable", "--now", "pacemaker", timeout=600)
        lab.put(node, RESOURCE, lab.drbd_res())
        lab.put(node, "/etc/corosync/corosync.conf", lab.corosync_conf())
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", lab.zcsmgr_conf())
        lab.exec(node, "sh", "-ec", "chmod 600 /etc/zcsmgr/zcsmgr.conf; ip route del default; "
                 "corosync-cfgtool -R; systemctl stop ssh; systemctl enable --now zcsmgr")
    lab.wait_settled()


@pytest.fixture(scope="module")
def built(built):
    prepare(built)
    yield built
    if built.is_kept():
        clean_up(built)


@pytest.fixture(name="active", scope="module")
def _active(built):
    """The service stays there all the time."""
    return next(node for node in built.nodes if built.facts(node)["mail"])


def interruptions(lab, node):
    """Addresses that went, and times when DRBD made whoever writes wait for the other node's fate.
    The way back deletes the VIP's /32, which is no interruption once it has added the /24."""
    found, is_replaced = [], False
    for line in lab.exec(node, "sh", "-c", "cat /run/addresses; dmesg").stdout.splitlines():
        if not line.startswith("Deleted"):
            is_replaced |= f"{VIP}/24" in line
        elif not (is_replaced and f"{VIP}/32" in line):
            found.append(line)
        if "susp( 0 -> 1 )" in line:
            found.append(line)
    return found


@pytest.fixture(name="unnoticed")
def _unnoticed(built, active, request):
    """It all runs on, on one node. How long a mail takes tells little: Pacemaker's start takes all of an
    emulated machine."""
    built.start(active, "sh", "-c", "exec ip -o monitor address >/run/addresses")
    before, interrupted = built.suite(active), interruptions(built, active)
    assert all(before.values())
    with audited(built), counted(built, request.node.name, MAILS_A_SECOND) as mails:
        begin = time.monotonic()
        yield
        mails.flows()
        print(f"longest gap between two mails: {mails.longest_gap(begin, time.monotonic()):.1f} s")
        assert built.suite(active) == before
        assert interruptions(built, active) == interrupted


def findings(answers, node):
    """Whether the emulated fence agent is too slow for the default delay depends on the host. The test
    sets a longer one before the second check, which must have no finding at all."""
    found = re.findall("^(?:ERROR|WARNING) .*", answers["zcsmgr check", node].stdout, re.M)
    return [one for one in found if "Set fencing_delay" not in one]


@pytest.mark.usefixtures("unnoticed")
def test_over_to_zcsmgr(built, active):
    passive = 3 - active
    answers = follow(built, active, "2. ", "3. ")
    handler, manager, partly, power = findings(answers, active)
    assert "set continue_alone_after" in power
    assert "the fence-peer handler is /usr/lib/drbd/crm-fence-peer.sh" in handler
    assert "Pacemaker is running on this node" in manager
    assert findings(answers, passive) == [handler, manager, power]
    # The page tells what to do about this one: the tests' suite has no web server.
    assert "only partly running on this node" in partly and "https (refused)" in partly
    for node in built.nodes:
        built.exec(node, "sh", "-c", "echo 'fencing_delay = 120; continue_alone_after = 240;' "
                   ">>/etc/zcsmgr/zcsmgr.conf")
        built.exec(node, "sed", "-i", f's/user = "zimbra";/& {CHECKS}/', "/etc/zcsmgr/zcsmgr.conf")
    answers = follow(built, active, "3. ", "Back")
    assert not any(answer.returncode for answer in answers.values())
    assert "adopts the service without a restart" in answers["zcsmgr check", active].stdout
    built.wait_settled()
    built.wait_active(active)
    built.wait_sync()


@pytest.fixture(name="apply", scope="module")
def _apply(built):
    """Lets root log in to the peer. Returns a function that runs an edit on a node, and then applies it."""
    for node in built.nodes:
        built.exec(node, "sh", "-ec", SSH_LOGIN, timeout=180)

    def apply(node, edit):
        script = f"{edit}\nzcsmgr copy-config --apply --yes"
        print(built.exec(node, "sh", "-ec", script, timeout=900).stdout)
    return apply


@pytest.mark.usefixtures("unnoticed")
def test_timeouts_of_the_imported_pair_change_without_an_interruption(built, active, apply):
    token_ms = built.options["token"] + 1000
    apply(3 - active, "sed -i 's/alone_after = 240/alone_after = 250/' /etc/zcsmgr/zcsmgr.conf\n"
                      f"sed -i 's/token: .*/token: {token_ms}/' /etc/corosync/corosync.conf")
    for node in built.nodes:
        assert "alone_after = 250" in built.exec(node, "cat", "/run/zcsmgr/in-force.conf").stdout
        assert built.status(node)["fencing"]["token_ms"] == token_ms


def test_a_mount_option_of_the_imported_pair_changes(built, active, apply, request):
    """zcsmgr stops resources that Pacemaker has started. Pacemaker then gets back what zcsmgr has started."""
    with audited(built), counted(built, request.node.name, MAILS_A_SECOND):
        apply(active, """sed -i 's/"ext4";/& options = "nodiratime";/' /etc/zcsmgr/zcsmgr.conf""")
        assert "nodiratime" in built.exec(active, "findmnt", "-no", "OPTIONS", "/opt/zimbra").stdout


@pytest.mark.usefixtures("unnoticed")
def test_back_to_pacemaker(built, active):
    answers = follow(built, active, "Back", "end")
    assert not any(answer.returncode for answer in answers.values())
    pacemaker_cluster.wait_watching(built)
    assert built.exec(1, "crm_mon", "-1").stdout.count("Started") >= 3
    assert re.findall(f"{VIP}/\\d+", built.exec(active, "ip", "address").stdout) == [f"{VIP}/24"]
