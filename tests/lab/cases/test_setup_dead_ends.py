# SPDX-License-Identifier: GPL-2.0-or-later
"""Whatever stops `zcsmgr setup`, its message leads on. Each test follows the printed advice."""

import glob
import json
import re

import pexpect
import pytest

from support.lab.cluster import BUILD, PACKAGES, require_programs, write
from support.setup.setup_hosts import PASSWORD, ZCSMGR, Hosts

RECORD = "/var/lib/zcsmgr/setup.json"


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    yield made
    made.close()


def drbdmeta(machine, version, command):
    program = glob.glob(f"{PACKAGES}/drbd-utils/**/sbin/drbdmeta", recursive=True)[0]
    machine.shell(f"mkdir -p /run/lock /var/lib/drbd; {program} --force 77 {version} {machine.disk} internal "
                  f"{command}")


def set_generation(machine, version, generation):
    """Of a replica that is consistent and up to date."""
    drbdmeta(machine, version, f"set-gi {generation}:0:0:0:1:1" + " --node-id 1" * (version == "v09"))


def add_marks(hosts, *marks):
    record = json.loads(hosts.here.shell(f"cat {RECORD}"))
    record["marks"] += marks
    write(hosts.folder / "record", json.dumps(record))
    hosts.here.shell(f"cp {hosts.folder}/record {RECORD}")
    return record["answers"]


def undo(hosts):
    text = hosts.setup("--undo --yes", 0)["text"]
    for machine in hosts.both:
        machine.shell("rm /run/corosync")  # The script for systemctl stops nothing.
    return text


def undo_a_pair(hosts, version="v08"):
    """A run ends at DRBD here, so the replicas are made by hand."""
    require_programs("drbd-utils")
    hosts.setup(f"{hosts.answers} --yes", 2)
    answers = add_marks(hosts, "the disks may hold data", "the file system is made", "Zimbra is installed")
    hosts.here.shell(f"mkfs.ext4 -q -U {answers['uuid']} {hosts.here.disk} 16M\n"
                     f"dd if={hosts.here.disk} of={hosts.peer.disk} bs=1M count=16 conv=fsync")
    for machine in hosts.both:
        drbdmeta(machine, version, "create-md" + " 2" * (version == "v09"))
        set_generation(machine, version, "1122334455667788")
    return undo(hosts)


def pending(answer):
    return "\n".join(f"{action['node']}: {action['text']}" for step in answer["steps"]
                     for action in step["actions"] if not action["done"])


def only_obstacle(hosts, options):
    obstacle, = hosts.setup(f"{options} --dry-run", 1)["obstacles"]
    assert "wipefs" not in obstacle["text"] and "erase" not in obstacle["text"]
    return obstacle["text"]


def add_package(machine, name, status, provides="nothing"):
    machine.shell("mkdir -p /var/lib/dpkg/updates /var/lib/dpkg/info\n"
                  f"echo 'Package: {name}\nStatus: {status}\nProvides: {provides}\nVersion: 1\n"
                  "Architecture: all\nMaintainer: none\nDescription: none\n' >>/var/lib/dpkg/status")


def mount_writable(machine):
    machine.shell(f"mount -t ext4 {machine.disk} /mnt; touch /mnt/mail; umount /mnt")


@pytest.mark.parametrize("version", ["v08", "v09"])
def test_after_an_undo_the_replicas_are_taken_back(hosts, version):
    mount, command = re.findall("`([^`]*)`", undo_a_pair(hosts, version))
    hosts.here.shell(f"{mount}; test -d /mnt/lost+found; umount /mnt")
    options = command.partition("braavos")[2].replace("FILE", f"{hosts.folder}/password")
    before = hosts.state()
    assert not re.search("create-md|mkfs|astapor: .*install.sh",
                         pending(hosts.setup(f"{options} --dry-run", 0)))
    assert hosts.state() == before
    mount_writable(hosts.here)
    plan = pending(hosts.setup(f"{options} --dry-run", 0))
    assert re.findall(r"(\w+): .*(create-md|mkfs)", plan) == [("braavos", "create-md")]
    set_generation(hosts.peer, version, "99AABBCCDDEEFF00")
    assert "written to since the undo" in only_obstacle(hosts, options)


def test_an_undo_names_the_disk_that_has_replaced_the_first_one(hosts):
    hosts.setup(f"{hosts.answers} --yes", 2)
    add_marks(hosts, "the disks may hold data", "the file system is made")
    hosts.tool("drbdadm", "echo '<config><resource><host name=\"astapor\"><volume><disk>/dev/vg0/new</disk>"
               "</volume></host></resource></config>'")
    text = undo(hosts)
    assert "--disk astapor=/dev/vg0/new" in text and f"astapor={hosts.here.disk} " not in text


def test_a_former_replica_gets_no_advice_to_erase_it(hosts):
    undo_a_pair(hosts)
    other_name = hosts.answers.replace("zcs-ha", "other")
    hosts.setup(f"{other_name} {only_obstacle(hosts, other_name).split('`')[1]} --dry-run", 0)

    hosts.here.shell("mv /var/lib/zcsmgr/former-replicas.json /run")
    assert "identifier 1122334455667788" in only_obstacle(hosts, hosts.answers)
    hosts.here.shell("mv /run/former-replicas.json /var/lib/zcsmgr")

    set_generation(hosts.here, "v08", "99AABBCCDDEEFF00")
    assert "its data may be older" in only_obstacle(hosts, hosts.answers)
    hosts.here.shell(f"wipefs --all --types drbd {hosts.here.disk}")
    assert "--adopt" in only_obstacle(hosts, hosts.answers)
    hosts.here.shell(f"wipefs --all {hosts.here.disk}")
    assert f"its former disk, {hosts.here.disk}" in only_obstacle(hosts, hosts.answers)


def test_a_peer_that_was_mounted_after_the_plan_is_not_overwritten(hosts):
    undo_a_pair(hosts)
    hosts.tool("systemctl", '[ "$1" != restart ] || { touch /run/corosync; mount -t ext4 '
               f"{hosts.peer.disk} /mnt; umount /mnt; }}")
    calls = hosts.calls.count("create-md")
    assert "does not overwrite it" in hosts.setup(f"{hosts.answers} --yes", 1)["text"]
    undo(hosts)
    assert "does not overwrite it" in only_obstacle(hosts, hosts.answers)
    assert hosts.calls.count("create-md") == calls


def test_another_answer_for_a_finished_pair_names_what_to_edit(hosts):
    hosts.setup(f"{hosts.answers} --yes", 2)
    add_marks(hosts, "finished")
    before = hosts.state()
    answer = hosts.setup("--address 172.17.18.189 --link none --timing fast --yes", 1)
    assert answer["code"] == "OTHER_ANSWERS" and "--undo" not in answer["text"]
    assert "`ip` in /etc/zcsmgr/zcsmgr.conf" in answer["text"] and "ring1_addr" in answer["text"]
    assert {one["check"] for one in hosts.setup("--timing fast --yes", 1)["obstacles"]} == {"daemon"}
    assert hosts.setup(f"{hosts.answers} --yes", 0)["code"] == "DONE_ALREADY"
    (hosts.folder / "password").unlink()
    assert hosts.setup(f"{hosts.answers} --yes", 0)["code"] == "DONE_ALREADY"
    assert hosts.state() == before


def test_a_changed_fence_device_is_tested_before_the_plan(hosts):
    def obstacles(options):
        answer = hosts.setup(f"{options} --yes", 1)
        assert "ss,word" not in json.dumps(answer)
        return " ".join(one["text"] for one in answer["obstacles"] if one["check"] != "daemon")

    hosts.setup(f"{hosts.answers} --yes", 2)
    add_marks(hosts, "finished")
    device = "--fence braavos=fence_ipmilan,ip=192.168.20.{},username=zcsmgr,password=-,lanplus=1"
    assert "same options" in obstacles(device.format(1))
    write(hosts.folder / "stale", "mistyped")
    assert "device of astapor" in obstacles(f"--password-file astapor={hosts.folder}/stale")
    for machine in hosts.both:
        machine.shell("sed -i s/20.2/20.7/ /etc/zcsmgr/zcsmgr.conf")
    assert "has been edited where setup would set fencing.braavos.options" in obstacles(device.format(9))
    assert obstacles(f"{device.format(9)} --waive edited") == ""


def test_the_answers_survive_a_mistyped_password_and_an_obstacle(hosts):
    hosts.peer.shell(f"mkswap {hosts.peer.disk}")
    program, *arguments = hosts.command("--color never --name zcs-ha.got.com")
    terminal = pexpect.spawn(program, arguments, env=hosts.environment, encoding="utf-8", timeout=60)
    for question, answer in [
            ("(VIP): ", "172.17.18.190"), ("on astapor: ", hosts.here.disk),
            ("on braavos: ", hosts.peer.disk),
            ("none): ", "fence_ipmilan,ip=192.168.20.1"), ("none): ", PASSWORD),
            ("none): ", "fence_ipmilan,ip=192.168.20.2"), ("none): ", "mistyped"),
            ("password again? [y/N] ", "y"), ("none): ", PASSWORD), ("none): ", "")]:
        terminal.expect_exact(question)
        terminal.sendline(answer)
    terminal.expect(pexpect.EOF)
    assert terminal.wait() == 1 and "1 obstacle;" in terminal.before
    hosts.peer.shell(terminal.before.partition("Obstacles")[2].split("`")[1])
    options = terminal.before.partition("zcsmgr setup braavos")[2].partition("zcsmgr:")[0].replace("\\", "")
    log = hosts.setup(f"{options.replace('FILE', f'{hosts.folder}/password')} --dry-run", 0)["log"]
    summary = log.partition("\nSummary\n")[2]
    assert all(word in summary for word in (hosts.peer.disk, "192.168.20.2", "There is no quorum device"))
    assert len(summary.splitlines()) < 22


def test_a_repeated_command_remembers_the_installer(hosts):
    write(hosts.folder / "zcs" / "install.sh", "#!/bin/sh\n", 0o755)
    hosts.setup(f"{hosts.answers} --installer {hosts.folder}/zcs --yes", 2)
    assert f"cd {hosts.folder}/zcs && ./install.sh" in pending(hosts.setup("--dry-run", 0))


def test_what_an_installer_has_left_is_accepted_or_named(hosts):
    hosts.peer.shell("mkdir -p /opt/zimbra/.saveconfig")
    hosts.setup(f"{hosts.answers} --dry-run", 0)
    hosts.peer.shell("touch /opt/zimbra/.saveconfig/localconfig.xml")
    assert "not empty (.saveconfig)" in only_obstacle(hosts, hosts.answers)
    hosts.peer.shell("mv /opt/zimbra/.saveconfig /opt")

    write(hosts.folder / "status", "Package: zimbra-core\nStatus: hold ok installed\nVersion: 1\n"
          "Architecture: all\nMaintainer: none\nDescription: none\n\n")
    hosts.here.shell("mkdir -p /var/lib/dpkg/updates /var/lib/dpkg/info\n"
                     f"cp {hosts.folder}/status /var/lib/dpkg")
    hosts.here.shell(only_obstacle(hosts, hosts.answers).split("`")[1])
    hosts.setup(f"{hosts.answers} --dry-run", 0)


def test_a_link_a_user_and_a_broken_mail_server_that_the_installer_refuses(hosts):
    for name in ("install.sh", "packages/zimbra-mta_10.1.deb"):
        write(hosts.folder / "zcs" / name, "", 0o755)
    options = f"{hosts.answers} --installer {hosts.folder}/zcs"
    add_package(hosts.peer, "postfix", "install ok half-configured", "mail-transport-agent")
    add_package(hosts.peer, "exim4", "deinstall ok config-files", "mail-transport-agent")
    hosts.peer.shell("mkdir /opt/big; ln -s big /opt/zimbra; useradd -M -U -u 6995 -s /bin/bash zimbra")
    link, user, server = (one["text"] for one in hosts.setup(f"{options} --yes", 1)["obstacles"])
    assert "/opt/zimbra is a symbolic link" in link and "/home/zimbra" in user and "purge postfix`" in server
    hosts.peer.shell(server.split("`")[1] + " --yes")
    hosts.peer.shell("rm /opt/zimbra; usermod -d /opt/zimbra -s /bin/sh zimbra")
    hosts.peer.shell(only_obstacle(hosts, options).split("`")[1])
    hosts.setup(f"{options} --dry-run", 0)


def test_a_standby_has_the_packages_without_their_files(hosts):
    add_package(hosts.peer, "zimbra-core", "hold ok installed")
    hosts.peer.shell("mkdir /opt/zimbra.packages\n"
                     "echo '1: INSTALL SESSION COMPLETE' >/opt/zimbra.packages/.install_history")
    hosts.setup(f"{hosts.answers} --dry-run", 0)
    hosts.peer.shell("rm -r /opt/zimbra.packages; mkdir -p /opt/zimbra/store")
    assert "may hold mail" in only_obstacle(hosts, hosts.answers)
    hosts.peer.shell("rmdir /opt/zimbra/store")
    hosts.peer.shell(only_obstacle(hosts, hosts.answers).split("`")[1])
    hosts.setup(f"{hosts.answers} --dry-run", 0)


def test_a_fresh_machine_points_to_setup_and_a_refused_start_is_no_obstacle(hosts):
    for command in (f"{ZCSMGR} status", f"{ZCSMGR} check", f"{BUILD}/bin/zcsmgrd"):
        assert "`zcsmgr setup PEER`" in " ".join(hosts.here.shell(f"! {command} 2>&1").split())
    hosts.setup(f"{hosts.answers} --dry-run", 0)
