# SPDX-License-Identifier: GPL-2.0-or-later
"""The procedures of docs/backup.md: a pair on plain disks is converted, backed up, lost and restored."""

import pathlib
import re

import pytest

from bare import ADOPT, NEW_PAIR, bare_machines
from machines import SOURCE
from stage import audited, counted

PAGE = pathlib.Path(SOURCE, "docs", "backup.md")
# The manual's disks and files on these machines.
ADAPTED = {"/dev/sdc": "/dev/vdb2", "--size 510G": "--size 320M", "/root/zcs-10.1": "/root/zcs",
           "zcsmgr replace-node": "zcsmgr replace-node --yes",
           "zmcontrol start'": "zmcontrol start' >/dev/null 2>&1",  # The stand-in's servers keep ssh open.
           "zcsmgr setup braavos --adopt --installer /root/zcs": f"{ADOPT} --volume-group vg0 --size 400M"}


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        yield lab


def commands(title):
    """The indented commands of a section, each with the node that the text names last."""
    text, node, found = PAGE.read_text(encoding="utf-8").split(f"\n## {title}\n")[1].split("\n## ")[0], 1, []
    for name, line in re.findall(r"[Oo]n `(astapor|braavos)`|^ {7}(\S.*)$", text, re.M):
        node = {"astapor": 1, "braavos": 2}.get(name, node)
        for old, new in ADAPTED.items():
            line = line.replace(old, new)
        found += [(node, line)] * bool(line)
    return found


def follow(lab, lines):
    for node, line in lines:
        lab.type(line, node).finish()


def test_a_pair_is_converted_backed_up_lost_and_restored(built, request):
    lab = built
    for node in lab.nodes:  # Two partitions, without a table, stand for the old disk and the new one.
        lab.shell(node, "addpart /dev/vdb 1 2048 614400; addpart /dev/vdb 2 819200 2048000; udevadm settle")
    assert "is no logical volume" in lab.type(f"{NEW_PAIR} --disk /dev/vdb1").finish()
    with audited(lab), counted(lab, request.node.name, lab.MAILS_A_SECOND) as mails:
        server = lab.pids(1, "master")
        assert "backup.md" in lab.type("zcsmgr backup -- true", 2).finish(1)
        follow(lab, commands("Convert a pair on plain disks"))
        assert lab.pids(1, "master") == server
    lab.shell(2, "cd /etc/zcsmgr; install /usr/share/doc/zcsmgr/examples/backup .; echo pw >restic-password\n"
              "echo /srv/restic >restic-repository; restic -r /srv/restic -p restic-password init")
    lab.type("zcsmgr backup -- /etc/zcsmgr/backup", 2).finish()
    archive = lab.path("restic.tar")
    lab.client("sh", "-c", f'"$@" >{archive}', "sh", *lab.ssh("172.17.18.192", "tar -cP /srv/restic"))

    lab.reset()
    lab.make_volume_group(1, 2)
    lab.client("sh", "-c", f'"$@" <{archive}', "sh", *lab.ssh("172.17.18.191", "tar -xP"))
    lab.shell(1, """
        userdel zimbra; rmdir /opt/zimbra; echo pw >/root/restic-password
        echo RESTIC_REPOSITORY=/srv/restic >>/etc/environment
        echo RESTIC_PASSWORD_FILE=/root/restic-password >>/etc/environment
        ip address flush dev eth0
        ip address add 172.17.18.190/24 dev eth0; ip address add 172.17.18.191/24 dev eth0
        ip route add default via 172.17.18.10""")
    follow(lab, commands("Restore a lost pair"))
    lab.wait_sync(seconds=300)
    lab.zcsmgr(1, "move", "zimbra", "braavos", timeout=600)
    found = lab.count_mails(mails)
    assert found["acknowledged"] > 0 and not found["unreadable"] and found["lost"] == []
