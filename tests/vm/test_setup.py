# SPDX-License-Identifier: GPL-2.0-or-later
"""An adoption and its rollback. Then the life of a new pair on the same machines: set up with one command,
grown, and given a new node and a new disk. In this order."""

import json

import pytest

from support.lab.stage import audited, counted
from support.vm.bare import ADOPT, FENCE, NEW_PAIR, PLAIN_SERVER, THIRD, bare_machines
from support.vm.traces import traces

COMMAND = f"{NEW_PAIR} --volume-group vg0 --size 300M --qdevice volantis --crash-test"


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        lab.make_volume_group(1, 2)
        lab.boot_third_machine()
        yield lab


@pytest.fixture
def mail(built, request):
    with audited(built), counted(built, request.node.name, built.MAILS_A_SECOND) as mails:
        yield mails


@pytest.fixture
def single_server(built):
    built.install_single_server("mkfs.ext4 -q")
    yield
    built.reset()
    built.make_volume_group(1, 2)


def filesystem_mb(lab):
    return int(lab.shell(lab.wait_holder(), "df -m --output=size /opt/zimbra").split()[1])


def test_a_server_is_adopted_and_rolled_back_while_mail_is_served(built, single_server, mail):
    before = built.shell(1, PLAIN_SERVER)
    built.type(f"{ADOPT} --volume-group vg0").finish()
    assert built.shell(1, "findmnt -no SOURCE /opt/zimbra") == "/dev/drbd0\n"
    built.wait_sync(seconds=300)
    mail.flows()
    built.type("zcsmgr setup braavos --undo --yes").finish()
    assert built.shell(1, PLAIN_SERVER) == before


def test_a_dry_run_changes_nothing(built):
    before = traces(built)
    assert "mkfs.ext4" in built.type(f"{COMMAND} --dry-run").finish()
    assert traces(built) == before


def test_one_command_leads_from_blank_disks_to_a_passed_crash_test(built):
    boot = built.boot_id(2)
    with audited(built):
        output = built.type(COMMAND).finish()
    assert "The failover test has passed. Mail was not counted" in output
    assert built.boot_id(2) != boot
    assert built.service(1)["holder"] == "astapor"
    assert "zcs-ha.got.com" in built.shell(THIRD, "corosync-qnetd-tool -l")
    assert "<value>zcs-ha.got.com<" in built.shell(1, "cat /opt/zimbra/conf/localconfig.xml")
    assert built.shell(1, "hostname --fqdn") == "astapor.got.com\n"
    facts = "id -u zimbra; crontab -lu zimbra; cat /etc/rsyslog.d/*; systemctl is-active zcsmgr-verify.timer"
    assert built.shell(2, facts) == built.shell(1, facts)
    job = "env $(crontab -lu zimbra | head -n 1) bash -c 'echo the job runs'"
    assert [built.shell(node, job) for node in built.nodes] == ["the job runs\n", ""]


def test_the_replicas_of_the_new_pair_are_equal(built):
    assert built.zcsmgr(1, "verify", timeout=600).returncode == 0


def test_the_same_command_changes_nothing_on_a_finished_pair(built):
    before = traces(built)
    assert "nothing was changed" in built.type(COMMAND).finish()
    assert "nothing was changed" in built.type("zcsmgr setup astapor", node=2).finish()
    assert traces(built) == before


def test_the_disk_grows_while_mail_is_served(built, mail):
    server, before = built.pids(1, "master"), filesystem_mb(built)
    assert built.type("zcsmgr grow zimbra --to 5G --yes").finish(1).count("volume group vg0 has") == 2
    assert "cannot shrink" in built.type("zcsmgr grow zimbra --to 100M --yes").finish(1)
    built.type("zcsmgr grow zimbra --to 400M --yes", node=2).finish()
    assert filesystem_mb(built) > before + 80
    assert "nothing was changed" in built.type("zcsmgr grow zimbra --to 400M --yes").finish()
    assert built.pids(1, "master") == server
    assert built.service(1)["failover"]["ready"]


def test_edited_files_are_applied_while_mail_is_served(built, mail):
    command, server = "zcsmgr copy-config --apply --yes", built.pids(1, "master")
    resource, = built.shell(2, "drbdadm sh-resources").split()
    file = f"/etc/drbd.d/{resource}.res"
    for edit, code, reason in [("s/protocol C/protocol A/", 1, "protocol A"),
                               ("s/:7788/:7799/", 1, "address"),
                               ("s/verify-alg .*;/verify-alg none;/", 2, "drbdadm adjust")]:
        before = built.shell(2, f"drbdsetup show; cat {file}; sed -i.good '{edit}' {file}")
        assert reason in built.type(command, node=2).finish(code)
        built.shell(2, f"mv {file}.good {file}")
        assert built.shell(2, "drbdsetup show") + built.shell(1, f"cat {file}") == before

    built.shell(2, f"sed -i 's/\\(max-buffers\\) .*/\\1 4321;/; s/\\(c-max-rate\\) .*/\\1 54321k;/' {file}\n"
                "sed -i 's/^\\s*tls: off/&\\ntie_breaker: highest/' /etc/corosync/corosync.conf\n"
                "corosync-keygen")
    built.type(command, node=2).finish()
    for node in built.nodes:
        in_force = built.shell(node, "drbdsetup show; corosync-qdevice-tool -s")
        assert all(word in in_force.split() for word in ("4321;", "54321k;", "highest")), in_force
    assert "drbdadm adjust" not in built.type(command).finish()
    assert built.pids(1, "master") == server


def test_growing_continues_after_a_power_cut_before_the_metadata_has_moved(built, mail):
    before, command = filesystem_mb(built), "zcsmgr grow zimbra --to 500M --yes"
    session = built.type(command)
    session.wait_for("\n  astapor: lvextend")
    built.power_cycle(1, 2)
    session.abandon()
    built.wait_settled()
    built.type(command).finish()
    assert filesystem_mb(built) > before + 80
    assert not built.service(1)["maintenance"]


def test_a_node_is_replaced_while_mail_is_served(built, mail):
    server = built.pids(1, "master")
    assert "nothing was changed" in built.type("zcsmgr replace-node braavos --yes").finish()
    boot = built.boot_id(2)
    built.crash(2)
    built.until("braavos was fenced and powered on", lambda: built.is_on(2), 120)
    built.reinstall(2)
    assert built.boot_id(2) != boot
    key = built.shell(2, "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key").split()[1]
    command = (f"zcsmgr replace-node braavos --fence {FENCE[2]},ipport=623 --password-file /root/bmc "
               "--installer /root/zcs --yes")
    assert key in built.type(command).finish(1)
    built.make_volume_group(2)
    built.shell(2, "lvcreate -L 500M -n new vg0; lvcreate -L 300M -n small vg0")
    command += f" --host-key {key}"
    answer = json.loads(built.type(f"{command} --disk /dev/vg0/small --json 2>/dev/null").finish(1))
    assert [obstacle["check"] for obstacle in answer["obstacles"]] == ["disk"]
    assert "drbdadm adjust" not in built.type(f"{command} --disk /dev/vg0/new").finish()
    assert built.pids(1, "master") == server
    assert 'ipport = "623"' in built.shell(2, "cat /etc/zcsmgr/zcsmgr.conf")
    built.zcsmgr(1, "move", "zimbra", "braavos", timeout=600)  # The mails are counted on the new node.


def test_a_disk_is_replaced_while_mail_is_served(built, mail):
    server, command = built.pids(2, "master"), "zcsmgr replace-node astapor --disk-only --yes"
    built.shell(1, "drbdadm detach optzimbra; lvcreate -L 500M -n new vg0")
    assert "holds DRBD metadata, ext4" in built.type(command, node=2).finish(1)
    built.type(f"{command} --disk /dev/vg0/new", node=2).finish()
    assert built.pids(2, "master") == server
    built.zcsmgr(2, "move", "zimbra", "astapor", timeout=600)
