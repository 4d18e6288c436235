# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` up to its first write to a disk: the guards, the obstacles, the questions and the record."""

import glob
import json
import sys

import pexpect
import pytest

from support.drivers.lvm import lvm_command
from support.lab.cluster import PACKAGES, PROGRAMS, require_programs, write
from support.setup.setup_hosts import PASSWORD, TOOLS, ZCSMGR, Hosts

from verbs.setup.adopt import adopt

EVERY_WAIVER = " ".join(f"--waive {check}" for check in
                        ("address-in-use", "boot-address", "clock", "mtu", "system", "zimbra-packages"))
CONTENTS = {
    "ext4": ("mkfs.ext4 -q $disk", "holds ext4"),
    "xfs": ("mkfs.xfs -q $disk", "holds xfs"),
    "lvm": ("{lvm} pvcreate --devices $disk $disk", "holds an LVM physical volume"),
    "luks": ("echo key | cryptsetup -q luksFormat --pbkdf pbkdf2 --pbkdf-force-iterations 1000 $disk",
             "holds LUKS"),
    # Without --no-tell-kernel, sfdisk calls sync(), which waits for the stalled disks of parallel tests.
    "mbr": ("echo , | sfdisk -q --no-tell-kernel $disk", "holds a partition table"),
    "gpt-backup": ("echo label:gpt | sfdisk -q --no-tell-kernel $disk\n"
                   "dd if=/dev/zero of=$disk bs=1M count=1", "holds a partition table"),
    "swap": ("mkswap $disk", "holds swap"),
    "drbd-8": ("{drbdmeta} v08 $disk internal create-md", "holds DRBD metadata"),
    "drbd-9": ("{drbdmeta} v09 $disk internal create-md 2", "holds DRBD metadata"),
    "drbd-external": ("{drbdmeta} v08 $disk flex-external create-md", "holds external DRBD metadata")}


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    yield made
    made.close()


def checks(answer):
    return sorted((one["check"], one["node"] or "") for one in answer["obstacles"])


@pytest.mark.parametrize("content", CONTENTS)
def test_a_disk_with_data_is_refused_until_its_owner_erases_it(hosts, content):
    require_programs("drbd-utils")
    script, finding = CONTENTS[content]
    drbdmeta = glob.glob(f"{PACKAGES}/drbd-utils/**/sbin/drbdmeta", recursive=True)[0]
    hosts.peer.shell(f"mkdir -p /run/lock /var/lib/drbd; disk={hosts.peer.disk}\n" +
                     script.format(lvm=lvm_command(), drbdmeta=f"{drbdmeta} --force 77"))
    before = hosts.state()
    obstacle, = hosts.setup(f"{hosts.answers} {EVERY_WAIVER} --yes", 1)["obstacles"]
    assert (obstacle["check"], obstacle["node"], obstacle["waivable"]) == ("disk", "braavos", False)
    assert finding in obstacle["text"]
    assert hosts.state() == before
    hosts.peer.shell(obstacle["text"].split("`")[1])
    hosts.setup(f"{hosts.answers} --dry-run", 0)


def test_the_state_shows_a_write_at_once_while_another_process_has_the_disk_open(hosts):
    before = hosts.state()
    with open(hosts.peer.disk, "rb"):
        hosts.peer.shell(f"echo data >{hosts.peer.disk}")
        written = hosts.state()
    assert before != written == hosts.state()


def test_a_disk_in_use_gets_no_advice_to_erase_it(hosts):
    hosts.here.shell(f"ln -s {hosts.here.disk} /run/link; echo '/run/link /srv ext4 noauto' >/etc/fstab")
    hosts.here.shell(f"mkfs.ext4 -q {hosts.peer.disk}; mount {hosts.peer.disk} /var/log")  # another namespace
    first, second = (one["text"] for one in hosts.setup(f"{hosts.answers} --yes", 1)["obstacles"])
    assert "is listed in /etc/fstab" in first and "is in use" in second
    assert "wipefs" not in first + second


def test_a_disk_is_looked_at_again_just_before_it_is_written_to(hosts):
    hosts.tool("systemctl", f'{TOOLS["systemctl"]}\n[ "$1" != restart ] || mkfs.ext4 -qF {hosts.here.disk}')
    assert "holds ext4" in hosts.setup(f"{hosts.answers} --yes", 1)["text"]
    assert "create-md" not in hosts.calls


def test_the_record_does_not_vouch_for_a_disk_that_was_used_since(hosts):
    assert "no DRBD here" in hosts.setup(f"{hosts.answers} --yes", 2)["text"]
    hosts.here.shell(f"mkfs.ext4 -q {hosts.here.disk}")
    assert "holds ext4" in hosts.setup("--yes", 1)["text"]
    assert hosts.calls.count("create-md") == 1
    hosts.setup("--undo --yes", 0)
    hosts.here.shell(f"e2fsck -fn {hosts.here.disk}")


def test_all_obstacles_are_listed_at_once(hosts):
    hosts.here.shell("groupadd -g 7300 postdrop; mkdir -p /opt/zimbra/store /etc/corosync\n"
                     "echo 'ring0_addr: 192.0.2.1' >/etc/corosync/corosync.conf")
    hosts.peer.shell("groupadd -g 7301 postdrop; mkdir -p /opt/zimbra/store; ip link set eth1 mtu 1400\n"
                     f"ip address add 172.17.18.190/24 dev eth0; mkswap {hosts.peer.disk}")
    (hosts.folder / "password").write_text("mistyped")
    before = hosts.state()
    answer = hosts.setup(f"{hosts.answers} --qdevice 172.17.18.192 --installer /run --yes", 1)
    assert checks(answer) == [
        ("address-in-use", ""), ("configuration", "astapor"), ("data", "astapor"), ("data", "braavos"),
        ("disk", "braavos"), ("fencing", "astapor"), ("fencing", "braavos"), ("ids", "braavos"),
        ("installer", "astapor"), ("mtu", ""), ("network", "braavos"), ("qdevice", "")]
    assert "password=***" in answer["log"] and "mistyped" not in json.dumps(answer)
    assert hosts.state() == before


def test_without_a_terminal_nothing_is_asked_or_guessed(hosts):
    hosts.tool("lsblk", f"echo {hosts.here.disk} disk")
    before = hosts.state()
    texts = " ".join(one["text"] for one in hosts.setup("--yes", 1)["obstacles"])
    assert all(word in texts for word in ("--name", "--address", "--disk", "--fence", "(320 MiB)"))
    assert hosts.setup(hosts.answers, 1)["code"] == "NOT_CONFIRMED"
    assert ("adopt", "astapor") in checks(hosts.setup("--adopt --yes", 1))
    assert hosts.state() == before


def test_the_questions_lead_to_an_equivalent_command(hosts):
    program, *arguments = hosts.command("--color never")
    terminal = pexpect.spawn(program, arguments, env=hosts.environment, encoding="utf-8", timeout=60)
    seen = ""
    for question, answer in [
            ("host name, as clients know it: ", "ZCS-HA.got.com."), ("(VIP): ", "172.17.18"),
            ("(VIP): ", "172.17.18.190"), ("on astapor: ", hosts.here.disk),
            ("on braavos: ", hosts.peer.disk),
            ("none): ", "fence_ipmilan,ip=192.168.20.1"), ("none): ", PASSWORD),
            ("none): ", "fence_ipmilan,ip=192.168.20.2"), ("none): ", PASSWORD), ("none): ", ""),
            ("Apply this plan? [y/N] ", "")]:
        terminal.expect_exact(question)
        seen += terminal.before
        terminal.sendline(answer)
    terminal.expect(pexpect.EOF)
    assert terminal.wait() == 1
    assert "There is no quorum device" in seen and "ss,word" not in seen
    options = seen.partition("zcsmgr setup braavos")[2].partition("Plan")[0].replace("\\", "")
    options = options.replace("FILE", f"{hosts.folder}/password")
    assert hosts.setup(f"{options} --dry-run", 0)["command"].split()[3:] == options.split()


def test_a_failed_run_is_continued_or_undone_and_leaks_no_password(hosts):
    before = hosts.state()
    first = hosts.setup(f"{hosts.answers} --yes", 2)
    assert hosts.peer.shell("id zimbra; id postfix") == hosts.here.shell("id zimbra; id postfix")
    assert hosts.peer.shell("stat -c %a /etc/zcsmgr/zcsmgr.conf /etc/corosync/authkey") == "600\n400\n"
    layout = json.loads(hosts.peer.shell(f"{ZCSMGR} config-layout /etc/zcsmgr/zcsmgr.conf"))
    assert layout["fencing"][0]["options"]["password"] == PASSWORD
    record = hosts.here.shell("cat /var/lib/zcsmgr/setup.json")
    assert "ss,word" not in json.dumps(first) + hosts.calls + record

    key = hosts.here.shell("cksum /etc/corosync/authkey; echo '# edited' >>/etc/zcsmgr/zcsmgr.conf")
    assert hosts.setup("--address 172.17.18.189 --yes", 1)["code"] == "OTHER_ANSWERS"
    (hosts.folder / "password").unlink()
    assert "Prepare both nodes: done" in hosts.setup(f"{hosts.answers} --yes", 2)["log"]
    assert hosts.peer.shell("cksum /etc/corosync/authkey; grep -q edited /etc/zcsmgr/zcsmgr.conf") == key

    hosts.setup("--undo --yes", 0)
    assert hosts.state() == before
    assert "Nothing to undo" in hosts.setup("--undo --yes", 0)["text"]


def test_write_makes_only_the_files_and_drbd_9_gets_a_spare_slot(hosts):
    hosts.tool("modinfo", "echo 9.2.12")
    before, options = hosts.state(), f"{hosts.answers} --write {hosts.folder}/out"
    assert json.dumps(hosts.setup(options, 0)["steps"]).count("create-md --force --max-peers=2") == 2
    assert sorted(path.name for path in (hosts.folder / "out").iterdir()) == [
        "authkey", "corosync.conf", "optzimbra.res", "zcsmgr.conf"]
    assert hosts.setup(options, 1)["code"] == "NOT_WRITTEN"
    assert hosts.state() == before


@pytest.mark.parametrize("speeds, rate", [((10000, 10000), "2000M"), ((10000, 100), "20M"),
                                          ((-1, 2500), "500M"), ((-1, -1), "200M")])
def test_drbd_is_tuned_for_the_slower_end_of_its_link(hosts, speeds, rate):
    for machine, speed in zip(hosts.both, speeds):
        machine.shell("mount -t tmpfs none /sys/class/net; cd /sys/class/net; mkdir eth0 eth1\n"
                      f"echo 10 >eth0/speed; echo {speed} >eth1/speed")
    hosts.setup(f"{hosts.answers} --write {hosts.folder}/out", 0)
    assert f"c-max-rate {rate};" in (hosts.folder / "out/optzimbra.res").read_text()


def test_a_second_run_at_the_same_time_is_refused(hosts):
    hosts.tool("modinfo", f"{ZCSMGR} setup other --json >>{hosts.folder}/second; echo 8.4.11")
    hosts.tool("ssh", f'case "$*" in *other*) exit 255 ;; esac; {TOOLS["ssh"]}')
    hosts.setup(f"{hosts.answers} --dry-run", 0)
    answers = (hosts.folder / "second").read_text()
    assert "working on astapor" in answers and "working on braavos" in answers and "SSH" not in answers


@pytest.mark.parametrize("script, code", [
    ("echo 'root@braavos: Permission denied (publickey).' >&2; exit 255", "SSH_LOGIN"),
    ("echo 'Host key verification failed.' >&2; exit 255", "SSH_HOST_KEY"),
    ("echo 'ssh: connect to host braavos port 22: No route to host' >&2; exit 255", "SSH_FAILED"),
    ("exit 127", "NOT_INSTALLED")])
def test_a_failed_login_is_explained(hosts, script, code):
    hosts.tool("ssh", script)
    assert hosts.setup(hosts.answers, 2)["code"] == code


def test_a_store_outside_zimbras_directory_is_an_obstacle_to_adoption(hosts):
    def obstacles():
        answer = hosts.setup(f"{hosts.answers} --adopt {EVERY_WAIVER} --yes", 1)
        return [one["text"] for one in answer["obstacles"] if "not replicated" in one["text"]]

    hosts.here.shell("mkdir -p /opt/zimbra/bin /opt/store; install /bin/true /opt/zimbra/bin/zmcontrol; "
                     "ln -s /opt/store /opt/zimbra/store")
    text, = obstacles()
    assert "store directory is in /opt/store" in text
    hosts.here.shell("rm /opt/zimbra/store; mv /opt/store /opt/zimbra")
    assert obstacles() == []


def test_the_plan_makes_zimbra_sync_before_the_last_check(hosts):
    steps = {step["title"]: step["actions"] for step in hosts.setup(f"{hosts.answers} --dry-run", 0)["steps"]}
    _, sync, lookup = steps["Prepare Zimbra for failover"]
    _, *cron, check = steps["Check the pair"]
    assert check["text"] == "zcsmgr check"
    assert "zimbraMtaLmtpHostLookup native" in lookup["text"]
    assert ["/etc/zimbra-cron" in action["text"] for action in cron] == [True] * 4
    assert "Usage: zimbra-enable-sync" in hosts.here.shell(sync["text"].split()[0] + " --help")


def test_the_plan_holds_the_packages_of_both_nodes_after_the_installers(hosts):
    steps = hosts.setup(f"{hosts.answers} --dry-run", 0)["steps"]
    after = steps[[step["title"] for step in steps].index("Install Zimbra's packages on braavos") + 1]
    assert [(one["node"], one["text"].split()[:2], one["done"]) for one in after["actions"]] == [
        (node, ["apt-mark", "hold"], False) for node in ("astapor", "braavos")]


def test_undo_releases_only_the_holds_that_setup_has_set(hosts):
    def apply(step):
        return hosts.here.shell(f"PATH={hosts.environment['PATH']} {sys.executable} "
                                f"{PROGRAMS}/setup_steps.py none {step} >&2; apt-mark showhold").split()

    write(hosts.folder / "status", "".join(
        f"Package: {name}\nStatus: install ok installed\nVersion: 1\nArchitecture: all\nMaintainer: none\n"
        "Description: none\n\n" for name in ("other", "zimbra-core", "zimbra-mta", "zimbra-store")))
    hosts.here.shell(f"mkdir -p /var/lib/dpkg/updates; cp {hosts.folder}/status /var/lib/dpkg\n"
                     "mount -t tmpfs none /var/cache; apt-mark hold zimbra-mta")
    assert apply("hold") == apply("hold") == ["zimbra-core", "zimbra-mta", "zimbra-store"]
    hosts.here.shell("sed -i '/^Package: zimbra-store/,/^$/d' /var/lib/dpkg/status")
    assert apply("undo") == ["zimbra-mta"]


def test_before_the_cutover_only_what_the_adoption_fixes_is_ignored(hosts):
    def errors():
        findings = json.loads(hosts.here.shell(
            f"PATH={hosts.environment['PATH']} {ZCSMGR} check --json --config {config} || true"))
        found = [one for one in findings if one["finding"] == "error"
                 and one["object"].startswith("zimbra") and one["object"] != "zimbra/drbd"]
        assert any(adopt.is_expected(one) for one in found)
        return [one["text"] for one in found if not adopt.is_expected(one)]

    hosts.setup(f"{hosts.answers} --write {hosts.folder}/out", 0)
    config, disk = hosts.folder / "out" / "zcsmgr.conf", hosts.here.disk
    hosts.peer.shell("ip address add 172.17.18.1/24 dev eth0")  # the gateway
    hosts.here.shell(f"""
        mkfs.ext4 -q {disk}; mkdir /opt/zimbra; mount {disk} /opt/zimbra
        echo '{disk} /opt/zimbra ext4 defaults' >/etc/fstab; echo zimbra:x:7100:7100::/:/bin/sh >>/etc/passwd
        install -D /bin/true /opt/zimbra/bin/zmcontrol; ip address add 172.17.18.190/24 dev eth0
        mkdir -p /etc/rc3.d; install /bin/true /etc/rc3.d/S01zimbra""")
    assert errors() == []
    hosts.here.shell("umount /opt/zimbra; rmdir /opt/zimbra")  # as after a power cut in the last pass
    assert errors() == []
    config.write_text(config.read_text().replace('fstype = "ext4";', 'fstype = "ext4"; options = "noload";'))
    text, = errors()
    assert "without its journal" in text
