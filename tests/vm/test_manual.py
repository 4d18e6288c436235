# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's command lines that need an adopted server on a real DRBD. In this order, under mail load."""

import json
import re
import shlex

import pytest

from support.lab.stage import audited, counted
from support.manual import manual
from support.vm.bare import ADOPT, PLAIN_SERVER, bare_machines
from support.vm.machines import BMC_PASSWORD, VIP

NEW_PASSWORD = "second"
NETWORK_CONFIGURATION = "/etc/systemd/system/lab-boot.service.d"
OTHER_MAIL_SERVER = """#!/bin/sh
### BEGIN INIT INFO
# Provides: other-mta
# Required-Start:
# Required-Stop:
# Default-Start: 2 3 4 5
# Default-Stop: 0 1 6
### END INIT INFO
case $1 in
start) python3 -c 'import os, signal, socket; port = socket.create_server(("", 25))
os.fork() or signal.pause()' ;;
stop) pkill -f create_server ;;
esac
"""


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        lab.make_volume_group(1, 2)
        lab.install_single_server("mkfs.ext4 -q")
        yield lab


@pytest.fixture(scope="module")
def before_the_adoption(built):
    before = built.shell(1, PLAIN_SERVER)
    built.type(f"{ADOPT} --volume-group vg0").finish()
    built.wait_sync(seconds=300)
    return before


@pytest.fixture
def mail(built, before_the_adoption, request):
    with audited(built), counted(built, request.node.name, built.MAILS_A_SECOND) as mails:
        yield mails


@pytest.mark.usefixtures("before_the_adoption")
def test_a_mail_server_with_a_sysv_script_is_stopped_as_check_advises(built):
    built.put(2, "/etc/init.d/other-mta", OTHER_MAIL_SERVER)
    built.shell(2, "chmod +x /etc/init.d/other-mta; systemctl enable other-mta; systemctl start other-mta")
    findings = json.loads(built.shell(2, "zcsmgr check --json || true"))
    text, = (one["text"] for one in findings if one.get("cause") == "port-in-use")
    built.shell(2, re.search("`(.*?)`", text)[1])
    assert built.shell(2, "ss -Hltn sport = :25; find /etc/rc?.d -name 'S*other-mta'") == ""


def test_setup_changes_the_password_of_the_bmcs(built, mail):
    server = built.pids(1, "master")
    for node in built.nodes:
        built.shell(1, f"ipmitool -I lanplus -C 3 -H 10.77.3.10{node} -U zcsmgr -P {BMC_PASSWORD} "
                       f"user set password 2 {NEW_PASSWORD}")
    assert "fencing braavos" in built.type("zcsmgr check").finish(2)
    built.shell(1, f"echo {NEW_PASSWORD} >/root/bmc")
    built.type("zcsmgr setup braavos --password-file /root/bmc --yes").finish()
    built.mark()
    built.zcsmgr(1, "fence", "braavos", "--yes", timeout=300)
    assert built.news(1, "FENCED")
    assert built.pids(1, "master") == server
    built.wait_powered_on(2)
    built.wait_up(2)
    built.wait_back(2, 120)
    built.wait_sync()


def test_an_adoption_is_undone_by_hand_without_the_peer(built, before_the_adoption, mail):
    built.bmc_unplug(2)
    built.crash(2)
    built.until("DRBD has lost the peer", lambda: built.is_disconnected(1), 120)
    mail.flows(300)

    stop, wipe, release, start = manual.lines("going-back", "setup.md")
    built.shell(1, stop)
    built.shell(1, f"echo yes | script -qec {shlex.quote(wipe)} /dev/null")
    built.shell(1, release)
    built.shell(1, f"""
        sed -i 's/^# disabled by zcsmgr setup: //' /etc/fstab; mount /opt/zimbra
        mkdir -p {NETWORK_CONFIGURATION}; add='ip address add {VIP}/24 dev eth0'; $add
        printf '[Service]\\nExecStartPost=%s\\n' "$add" >{NETWORK_CONFIGURATION}/vip.conf""")
    built.shell(1, f"{start}; sync")
    mail.flows(300)

    built.power_cycle(1)
    mail.flows(300)
    assert built.shell(1, PLAIN_SERVER) == before_the_adoption
    assert built.shell(1, "systemctl list-units --no-legend --state=active,activating,failed "
                          "'zcsmgr*' 'corosync.*' 'corosync-qdevice.*'; apt-mark showhold") == ""
