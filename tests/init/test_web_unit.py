# SPDX-License-Identifier: GPL-2.0-or-later
"""The unit of zcsmgr-web, as its package sets it up, under a real systemd."""

import pathlib
import re

import pytest

from support.init.box import BUILD, Box
from support.waiting import until

PACKAGING = pathlib.Path(__file__).resolve().parents[2] / "packaging"
ASK = """import urllib.request
print(urllib.request.urlopen("http://127.0.0.1:7632/", timeout=20).read().decode())
"""
CONFIG = """services = ( { name = "zimbra"; nodes = [ "astapor", "braavos" ];
  stack = ( { type = "filesystem"; device = "/dev/sdz1"; directory = "/opt/zimbra"; fstype = "ext4"; } ); } );
"""


@pytest.fixture(scope="module")
def box(tmp_path_factory):
    made = Box(tmp_path_factory.mktemp("systemd"))
    made.exec("ip", "link", "set", "lo", "up")
    made.exec("mount", "--make-rshared", "/")  # as systemd does it outside of containers
    made.exec("groupadd", "--force", "--system", "zcsview")
    made.write("/root/postinst", (PACKAGING / "debian" / "zcsmgr-web.postinst").read_text())
    made.exec("sh", "/root/postinst", "configure", "")
    made.exec("sh", "-c", "ln -sf /build/bin/zcsmgr* /usr/local/sbin/; mkdir -p /etc/zcsmgr /srv/disk")
    made.write("/etc/zcsmgr/zcsmgr.conf", CONFIG)
    made.unit("zcsmgr-web.service", (BUILD / "init" / "zcsmgr-web.service").read_text())
    made.exec("systemd-run", "--quiet", "--unit=zcsmgr", "/usr/local/sbin/zcsmgrd")
    yield made
    made.close()


def test_the_unit_serves_the_page_and_can_do_little_else(box):
    box.exec("mount", "-t", "tmpfs", "disk", "/srv/disk")
    box.exec("systemctl", "start", "zcsmgr-web")
    page = until("the page is there", lambda: box.exec("/usr/bin/python3", "-c", ASK, check=False).stdout, 20)
    until("the daemon answers it", lambda: "this node is not connected to corosync" in
          box.exec("/usr/bin/python3", "-c", ASK).stdout, 20)
    assert page.startswith("<!DOCTYPE html>")
    pid = box.exec("systemctl", "show", "--value", "--property=MainPID", "zcsmgr-web").stdout.strip()
    status = box.exec("cat", f"/proc/{pid}/status").stdout
    assert not re.search(r"^Uid:.*\t0\b", status, re.M)
    assert re.search(r"^CapBnd:\t0+$", status, re.M) and re.search(r"^NoNewPrivs:\t1$", status, re.M)
    # It has mounts of its own, and must not hold a disk that a service has to let go.
    assert "/srv/disk" in box.exec("cat", f"/proc/{pid}/mountinfo").stdout
    box.exec("umount", "/srv/disk")
    assert "/srv/disk" not in box.exec("cat", f"/proc/{pid}/mountinfo").stdout
    assert box.exec("systemctl", "stop", "zcsmgr-web").returncode == 0


def test_options_come_from_its_file(box):
    box.write("/root/web.password", "night:watch")
    box.exec("install", "-m", "640", "-g", "zcsmgr-web", "/root/web.password", "/etc/zcsmgr/")
    box.write("/etc/default/zcsmgr-web", 'OPTIONS="--port 7633 --password /etc/zcsmgr/web.password"\n')
    box.exec("systemctl", "start", "zcsmgr-web")
    ask = ASK.replace("7632", "7633")
    until("it asks for a password", lambda: "401" in
          box.exec("sh", "-c", 'python3 -c "$1" 2>&1 || true', "sh", ask).stdout, 20)
