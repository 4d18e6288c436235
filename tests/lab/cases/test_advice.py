# SPDX-License-Identifier: GPL-2.0-or-later
"""Takes the commands out of a message, runs them as printed, and sees the problem gone."""

import os
import re

from support.lab.by_hand import ssh_to_braavos, type_on
from support.lab.reloading import reloaded
from support.manual.following import await_advice, follow, follow_finding, lines

LAB = {"mode": "manual"}


def await_ok(lab, node):
    lab.until("the status is OK", lambda: lab.zcsmgr(node, "status", check=False).returncode == 0, 60, 0.3)


def test_programs_with_wrong_permissions(lab):
    lab.exec(1, "sh", "-c", "echo '#!/bin/sh' >'/etc/zcsmgr/my program'")
    alerts = 'alerts = ( { command = "/etc/zcsmgr/my program"; } );'
    lab.put(1, "/etc/zcsmgr/new.conf", lab.zcsmgr_conf() + alerts)
    lab.exec(1, "chmod", "600", "/etc/zcsmgr/new.conf")
    for mode, problem in ("644", "not an executable file"), ("777", "my program is writable by"):
        lab.exec(1, "chmod", mode, "/etc/zcsmgr/my program")
        follow_finding(lab, 1, problem, "/etc/zcsmgr/new.conf")
    lab.exec(1, "chmod", "666", "/etc/zcsmgr/new.conf")
    follow_finding(lab, 1, "writable by non-root users", "/etc/zcsmgr/new.conf")


def test_the_states_that_an_operator_has_set(lab, mail):
    for verb, problem in ((["stop", "zimbra"], "stopped by the operator"),
                          (["maintenance", "on", "zimbra"], "in maintenance mode"),
                          (["standby", "braavos"], "braavos is in standby")):
        lab.zcsmgr(1, *verb)
        follow(lab, 2, await_advice(lab, 2, problem))
        await_ok(lab, 2)


def test_a_ban_after_failed_starts(lab, mail):
    lab.exec(2, "touch", "/run/lab/zmcontrol-start-fail")
    assert lab.zcsmgr(1, "move", "zimbra", "braavos", check=False).returncode == 2
    lab.exec(2, "rm", "/run/lab/zmcontrol-start-fail")
    lab.wait_active(1)
    follow(lab, 1, await_advice(lab, 1, "banned from braavos"))
    await_ok(lab, 1)


def test_a_file_that_was_edited_without_a_reload(lab, mail):
    with reloaded(lab, lab.zcsmgr_conf()):
        lab.put(1, "/etc/zcsmgr/zcsmgr.conf", lab.zcsmgr_conf().replace("window = 600", "window = 601"))
        assert await_advice(lab, 1, "differs from the configuration in force", 90) == [
            "zcsmgr copy-config --apply"]
        with ssh_to_braavos(lab):
            type_on(lab, 1, "zcsmgr copy-config --apply --yes", timeout=180)
        await_ok(lab, 1)


def test_a_file_system_that_was_left_frozen(lab, mail):
    lab.exec(1, "fsfreeze", "-f", "/opt/zimbra")
    try:
        commands = await_advice(lab, 2, "/opt/zimbra is frozen", 60)
        assert lab.zcsmgr(2, "status", check=False).returncode == 1
        follow(lab, 1, commands)
        await_ok(lab, 2)
    finally:
        lab.exec(1, "fsfreeze", "-u", "/opt/zimbra", check=False)
    assert not lab.news(1, "STOPPING")


def test_errors_that_ext4_has_recorded(lab, mail):
    number = lab.exec(1, "mountpoint", "-d", "/opt/zimbra").stdout.strip()
    device = os.path.basename(os.readlink(f"/sys/dev/block/{number}"))
    with open(f"/sys/fs/ext4/{device}/trigger_fs_error", "w", encoding="ascii") as file:
        file.write("a test's")
    commands = await_advice(lab, 1, "ext4 has recorded")
    # Without a terminal e2fsck needs -y, and it exits with 1 after a repair.
    follow(lab, 1, [f"{one} -y || [ $? -eq 1 ]" if one.startswith("e2fsck") else one for one in commands])
    lab.wait_active(1)
    await_ok(lab, 1)


def test_the_active_node_is_lost_without_a_fence_device(lab, mail):
    lab.crash(1)
    command, = await_advice(lab, 2, "failover is blocked", 60)
    assert command == "zcsmgr confirm-down astapor --accept-loss"
    assert set(re.findall(r"`(zcsmgr confirm-down [a-z].*?)`", " ".join(lines(lab, 2)))) == {command}
    follow(lab, 2, [f"{command} --yes"])
    lab.wait_active(2)
