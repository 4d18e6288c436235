# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures of docs/backup.md and restore.md: a pair on plain disks is converted, backed up, lost and
restored. The tests run in this order."""

import os
import pathlib
import re

import pytest

from bare import ADOPT, CONTROL, NEW_PAIR, bare_machines
from machines import SOURCE
from repositories import Restic
from stage import audited, counted

UNIT = "zcsmgr-backup@zimbra"
PATCH_LEVEL, LARGE = "/opt/zimbra/lib/patch-level", "/opt/zimbra/store2/large.msg"
HSM = "/srv/hsm"  # a directory that was saved elsewhere
ROOT_FREE = 30 << 20  # on the new server's system disk
# The manual's disks and files on these machines.
ADAPTED = {"/dev/sdc": "/dev/vdb2", "--size 510G": "--size 320M", "/root/zcs-10.1": "/root/zcs",
           "zcsmgr replace-node": "zcsmgr replace-node --yes",
           "--size 500G": "--size 400M", "zcsmgr setup braavos --adopt": ADOPT}


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        yield lab


@pytest.fixture(scope="module")
def repository(built):
    with Restic(built) as made:
        yield made


def commands(title, page="backup.md"):
    """The commands in the steps of a section or a whole page, each with the node that the text names last."""
    text, node, found = pathlib.Path(SOURCE, "docs", page).read_text(encoding="utf-8"), 1, []
    text = text.split(f"\n## {title}\n")[1].split("\n## ")[0] if title else text
    for name, line in re.findall(r"[Oo]n `(astapor|braavos)`|^ {7}(\S.*)$", text, re.M):
        node = {"astapor": 1, "braavos": 2}.get(name, node)
        for old, new in ADAPTED.items():
            line = line.replace(old, new)
        found += [(node, line)] * bool(line)
    return found


def follow(lab, lines):
    for node, line in lines:
        lab.type(line, node).finish()


def publish_patch(lab, version):
    """Zimbra's repository has only its newest patch."""
    for node in lab.nodes:
        lab.shell(node, f"""
            mkdir -p /srv/zimbra /run/patch/{{DEBIAN,opt/zimbra/lib}}; cd /srv/zimbra
            echo {version} >/run/patch{PATCH_LEVEL}
            printf '{CONTROL.replace("core", "patch").replace("10.1", version)}' >/run/patch/DEBIAN/control
            dpkg-deb -Zgzip --build /run/patch patch.deb
            {{ dpkg-deb --field patch.deb; echo "Filename: ./patch.deb"; stat -c "Size: %s" patch.deb
              echo "SHA256: $(sha256sum <patch.deb | cut -c-64)"; }} >Packages
            rm -f /etc/apt/sources.list /etc/apt/sources.list.d/*
            echo "deb [trusted=yes] file:/srv/zimbra ./" >/etc/apt/sources.list.d/zimbra.list
            apt-get update""")


def schedule_backups(lab, repository):
    for node in lab.nodes:
        repository.configure(node)
        lab.shell(node, "\n".join(line for _, line in commands("Back up")[1:]))


def back_up_on_standby(lab, node):
    lab.shell(node, f"systemctl start {UNIT}; while systemctl is-active -q {UNIT}; do sleep 2; done")
    assert lab.service(node)["backup"]["result"] == "ok", lab.shell(node, f"journalctl -u {UNIT}")


def make_stock_servers(lab):
    """The old id of zimbra is taken, by postfix of all users, and the repository has a newer patch."""
    lab.reset()
    lab.make_volume_group(1, 2)
    lab.shell(1, """
        userdel zimbra; rmdir /opt/zimbra; echo secret >/root/restic-password
        ip address flush dev eth0
        ip address add 172.17.18.190/24 dev eth0; ip address add 172.17.18.191/24 dev eth0
        ip route add default via 172.17.18.10""")
    for node in lab.nodes:
        lab.shell(node, "usermod -u 6997 postfix; groupmod -g 6997 postfix; systemctl enable --now rsyslog")
    publish_patch(lab, "2")


def test_a_pair_is_converted_backed_up_lost_and_restored(built, repository, request):
    lab = built
    publish_patch(lab, "1")
    for node in lab.nodes:  # Two partitions, without a table, stand for the old disk and the new one.
        lab.shell(node, "addpart /dev/vdb 1 2048 614400; addpart /dev/vdb 2 819200 2048000; udevadm settle")
    assert "is no logical volume" in lab.type(f"{NEW_PAIR} --disk /dev/vdb1").finish()
    with audited(lab), counted(lab, request.node.name, lab.MAILS_A_SECOND) as mails:
        server = lab.pids(1, "master")
        assert "backup.md" in lab.type("zcsmgr backup -- true", 2).finish(1)
        follow(lab, commands("Convert a pair on plain disks"))
        assert lab.pids(1, "master") == server
    lab.shell(1, f"""mkdir {os.path.dirname(LARGE)}; head -c {2 * ROOT_FREE} /dev/zero >{LARGE}
        chown zimbra: {LARGE}; sync -f {LARGE}""")
    schedule_backups(lab, repository)
    repository.create(2)
    back_up_on_standby(lab, 2)

    make_stock_servers(lab)
    lines = [line for _, line in commands(None, "restore.md")]
    installed = next(number for number, line in enumerate(lines) if line.startswith("lvcreate"))
    shrink_root = f"fallocate -l $(($(df -B1 --output=avail / | tail -n 1) - {ROOT_FREE})) /filler"
    after_restore = [f"echo {HSM} >>/root/restored/var/lib/zcsmgr-snapshot/facts/not-in-this-archive",
                     f"if {lines[-2]} 2>/root/refusal; then exit 1; fi",
                     f"install -D -o 6997 /dev/null {HSM}/old.msg",
                     lines[-2], lines[-2]]  # Step 4 can be repeated.
    lab.type("\n".join([f"set -e; export RESTIC_REPOSITORY={repository.URL}",
                        "export RESTIC_PASSWORD_FILE=/root/restic-password", *lines[:installed], shrink_root,
                        *lines[installed:-2], *after_restore,
                        f"stat -c '%i %Z' {LARGE} >/root/inode", lines[-1],
                        "rm /filler"])).finish()
    assert lab.shell(1, f"stat -c '%i %Z' {LARGE}") == lab.shell(1, "cat /root/inode")  # not copied again
    assert f"{HSM} is not in the archive" in lab.shell(1, "cat /root/refusal")
    assert lab.shell(1, f"stat -c %U {HSM}/old.msg") == "zimbra\n"
    assert lab.shell(1, f"cat {PATCH_LEVEL}") == "1\n"
    lab.wait_sync(seconds=300)
    for node in 2, 1:
        lab.type("zcsmgr zimbra-update --yes", node).finish()
    lab.zcsmgr(1, "move", "zimbra", "braavos", timeout=600)
    assert lab.shell(2, f"cat {PATCH_LEVEL}; stat -c %U:%G {LARGE}").split() == ["2", "zimbra:zimbra"]
    found = lab.count_mails(mails)
    assert found["acknowledged"] > 0 and not found["unreadable"] and found["lost"] == []
    for node in lab.nodes:
        assert "@" not in lab.shell(node, "cat /etc/rsyslog.d/60-zimbra.conf; logger -p local0.err restored")
        lab.until("the line is logged", lambda: "restored" in lab.shell(node, "cat /var/log/zimbra.log"))


def test_a_replaced_node_takes_the_schedule_over(built, repository, request):
    lab = built
    schedule_backups(lab, repository)
    lab.crash(1)
    lab.until("astapor was fenced and powered on", lambda: lab.is_on(1), 120)
    lab.reinstall(1)
    lab.make_volume_group(1)
    key = lab.shell(1, "usermod -u 6997 postfix; groupmod -g 6997 postfix; lvcreate -qq -L 500M -n new vg0\n"
                    "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key").split()[1]
    publish_patch(lab, "2")
    lab.type(f"zcsmgr replace-node astapor --host-key {key} --disk /dev/vg0/new --installer /root/zcs --yes",
             2).finish()
    assert lab.shell(1, f"systemctl is-enabled {UNIT}.timer; systemctl is-active {UNIT}.timer").split() == [
        "enabled", "active"]
    before = repository.chosen()
    with counted(lab, request.node.name, lab.MAILS_A_SECOND):
        back_up_on_standby(lab, 1)
    assert repository.chosen() != before
