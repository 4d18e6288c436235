# SPDX-License-Identifier: GPL-2.0-or-later
"""The commands of docs/from-pacemaker.md that change DRBD's configuration, with the real drbdadm and
`zcsmgr check`. A script plays drbdsetup, and keeps the fencing policy that the kernel would have.
tests/vm/test_from_pacemaker.py follows the whole page on real kernels."""

import json
import pathlib
import re
import subprocess

import pytest

from support.drivers.netfs_util import Namespace
from support.lab.cluster import BUILD, PACKAGES, require_programs, write

PAGE = pathlib.Path(__file__).parents[3] / "docs" / "from-pacemaker.md"
UTILS = f"{PACKAGES}/drbd-utils"
HOSTS = """
  on astapor { device /dev/drbd0; disk /dev/vdb1; address 192.168.10.1:7788; meta-disk internal; }
  on braavos { device /dev/drbd0; disk /dev/vdb1; address 192.168.10.2:7788; meta-disk internal; }
}
"""
NO_FENCING = """resource optzimbra {
  protocol C;
  handlers { pri-on-incon-degr "halt -f"; }
  startup { degr-wfc-timeout 120; }
  disk { on-io-error detach; }
  syncer { rate 40M; }""" + HOSTS
RESOURCE_ONLY = """resource optzimbra {
  net { cram-hmac-alg sha1; shared-secret "ab&c<d"; }
  disk { fencing resource-only; }
  handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh --timeout 30"; \
after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh"; }""" + HOSTS
BARE = "resource optzimbra {" + HOSTS
SHORT_COMMON = "global { usage-count no; }\ncommon {\n  net { protocol C; }\n}\n"
FENCED_COMMON = """global { usage-count no; }
common {
  disk {
    fencing resource-only;
  }
  handlers {
    fence-peer /usr/lib/drbd/crm-fence-peer.sh;
    after-resync-target "/usr/lib/drbd/unsnapshot-resync-target-lvm.sh; /usr/lib/drbd/crm-unfence-peer.sh";
  }
}
"""
DRBD_9 = """resource optzimbra {
  options { auto-promote no; }
  net { fencing resource-only; }
  handlers {
    fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh";
    unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
  }""" + HOSTS
# With DRBD 9 it shows nothing, so that drbdadm sets the whole resource up.
DRBDSETUP = """#!/bin/sh
case $1 in
show) [ $VERSION = 9 ] || echo "resource optzimbra {
    options { }
    net { }
    _remote_host { address ipv4 192.168.10.2:7788; }
    _this_host {
        address ipv4 192.168.10.1:7788;
        volume 0 {
            device minor 0; disk \\"/dev/vdb1\\"; meta-disk internal;
            disk {
                fencing $(cat /run/policy);
            }
        }
    }
}" ;;
disk-options | new-peer) echo "$*" | grep -oP '(?<=--fencing=)[a-z-]+' >/run/policy ||
    echo dont-care >/run/policy ;;
esac
"""
BOOT = """
    hostname astapor; ip link set lo up; ip address add 192.168.10.1/24 dev lo
    mount -t tmpfs none $1/layers
    for directory in etc root usr/sbin; do
        mkdir -p $1/layers/$directory/upper $1/layers/$directory/work
        mount -t overlay none /$directory \
            -o lowerdir=/$directory,upperdir=$1/layers/$directory/upper,workdir=$1/layers/$directory/work
    done
    for directory in /run /var/lib /sys/module; do mount -t tmpfs none $directory; done
    mkdir -p /run/lock /var/lib/drbd /sys/module/drbd
    rm -rf /etc/drbd.* /root/drbd.d-pacemaker; cp -a $2/etc/drbd.* /etc; ln -sf $3 /usr/sbin/zcsmgr"""
CONFIG = ('services = ({ name = "zimbra"; nodes = [ "astapor", "braavos" ];\n'
          '              stack = ({ type = "drbd"; resource = "optzimbra"; }); });\n')


class Node:
    def __init__(self, folder, version):
        require_programs("drbd-utils")
        self.folder, self.version = folder, version
        self.namespace = Namespace("--mount", "--uts", "--net")
        (folder / "layers").mkdir()
        self.namespace.run("sh", "-ec", BOOT, "sh", folder, UTILS, f"{BUILD}/bin/zcsmgr")
        for name in "drbdsetup", "drbdsetup-84":
            write(folder / "tools" / name, DRBDSETUP, 0o755)
        write(folder / "tools" / "drbdmeta", "#!/bin/sh\n", 0o755)
        drbdadm = "sbin/drbdadm" if version == 9 else "lib/drbd/drbdadm-84"
        (folder / "tools" / "drbdadm").symlink_to(f"{UTILS}/{drbdadm}")
        write(folder / "zcsmgr.conf", CONFIG, 0o600)
        self.release = "9.2.16" if version == 9 else "8.4.11"
        self.put("/sys/module/drbd/version", self.release)

    def shell(self, script, **options):
        return self.namespace.run("env", f"PATH={self.folder}/tools:/usr/sbin:/usr/bin:/sbin:/bin",
                                  f"VERSION={self.version}", f"DRBD_DRIVER_VERSION_OVERRIDE={self.release}",
                                  "bash", "-ec", script, **options)

    def put(self, path, text):
        self.shell(f"cat >{path}", input=text)

    def follow(self, heading):
        section = PAGE.read_text().partition(f"\n## {heading}")[2].partition("\n## ")[0]
        for command in re.findall(r"^ {4}(?! )(.*drbd.*)$", section, re.M):
            self.shell(command.replace("disk", "net") if self.version == 9 else command)

    def errors(self):
        answer = self.shell(f"zcsmgr check --json --config {self.folder}/zcsmgr.conf "
                            f"--socket {self.folder}/socket", check=False, stdin=subprocess.DEVNULL)
        return [one["text"] for one in json.loads(answer)
                if one["finding"] == "error" and "drbd optzimbra" in one["text"]]

    def state(self):
        return self.shell("cat /run/policy /etc/drbd.d/*")


@pytest.fixture
def node(tmp_path, version):
    made = Node(tmp_path, version)
    yield made
    made.namespace.close()


@pytest.mark.parametrize("version, common, resource, policy", [
    (8, None, NO_FENCING, "dont-care"), (8, None, RESOURCE_ONLY, "resource-only"),
    (8, SHORT_COMMON, BARE, "dont-care"), (8, FENCED_COMMON, BARE, "resource-only"),
    (9, None, DRBD_9, "resource-only"),
], ids=["no fencing", "resource-only", "no sections", "fencing in common", "DRBD 9"])
def test_step_4_resolves_the_findings_and_back_restores_the_settings(node, common, resource, policy):
    if common:
        node.put("/etc/drbd.d/global_common.conf", common)
    node.put("/etc/drbd.d/optzimbra.res", resource)
    node.put("/run/policy", f"{policy}\n")
    before = node.state()
    about_policy, about_handler = node.errors()
    assert "fencing resource-and-stonith" in about_policy and "fence-peer handler" in about_handler

    for _ in range(2):  # as after an interruption
        node.follow("4. ")
        assert node.errors() == []
        assert node.shell("cat /run/policy") == "resource-and-stonith\n"
    dump = node.shell("drbdadm -v dump optzimbra")
    assert "crm-" not in dump
    for kept in "halt -f", "on-io-error", "ab&c<d", "unsnapshot-resync-target-lvm.sh":
        assert (kept in dump) == (kept in resource + (common or ""))

    node.follow("Back")
    assert node.state() == before
