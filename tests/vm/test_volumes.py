# SPDX-License-Identifier: GPL-2.0-or-later
"""A service on two volumes of one DRBD resource, which only a real kernel has: the worst one counts."""

import pytest

from support.vm.machines import DRBD_9, Machines

FENCING = "fencing resource-and-stonith;"
RESOURCE = f"""resource pg {{
	protocol C;
	net {{ ping-int 2; ping-timeout 5; timeout 15; {FENCING if DRBD_9 else ""} }}
	disk {{ c-plan-ahead 0; resync-rate 200M; {"" if DRBD_9 else FENCING} }}
	{"options { auto-promote no; }" if DRBD_9 else ""}
	handlers {{ fence-peer "/usr/sbin/zcsmgr drbd-fence-peer"; }}
	volume 0 {{ device /dev/drbd5; disk /dev/loop5; meta-disk internal; }}
	volume 1 {{ device /dev/drbd6; disk /dev/loop6; meta-disk internal; }}
	on astapor {{ address 10.77.2.1:7799; {"node-id 0;" if DRBD_9 else ""} }}
	on braavos {{ address 10.77.2.2:7799; {"node-id 1;" if DRBD_9 else ""} }}
}}
"""
SERVICE = """services = ( { name = "pg"; nodes = [ "astapor", "braavos" ];
  stack = (
    { type = "drbd"; resource = "pg"; start_timeout = 120; stop_timeout = 120; },
    { type = "filesystem"; device = "/dev/drbd5"; directory = "/srv/pg"; fstype = "ext4"; },
    { type = "filesystem"; name = "log"; device = "/dev/drbd6"; directory = "/srv/pg/log"; fstype = "ext4"; }
  ); } );
"""
DISKS = """cd /var/lib
for n in 5 6; do [ -e pg$n ] || truncate -s 40M pg$n; losetup /dev/loop$n pg$n; done"""


class Pair(Machines):
    def zcsmgr_conf(self):
        return SERVICE + super().zcsmgr_conf().partition("\n} );\n")[2]


@pytest.fixture(scope="module")
def kind():
    return Pair


@pytest.fixture(name="pg", scope="module")
def _pg(built):
    """The volumes are made before any daemon may look at them."""
    for node in built.nodes:
        built.wait_up(node, 600)
        built.put(node, "/etc/drbd.d/pg.res", RESOURCE)
        built.exec(node, "bash", "-ec", f"systemctl stop zcsmgr; modprobe loop; {DISKS}\n"
                   "mkdir -p /srv/pg; drbdadm create-md --force pg; drbdadm up pg", timeout=240)
    # Both copies are nothing but zeros.
    built.exec(1, "bash", "-ec", "until drbdadm cstate pg | grep -q Connected; do sleep 1; done\n"
               "drbdadm new-current-uuid --clear-bitmap pg/0\n"
               "drbdadm new-current-uuid --clear-bitmap pg/1\n"
               "drbdadm primary pg; mkfs.ext4 -q /dev/drbd5; mkfs.ext4 -q /dev/drbd6\n"
               "mount /dev/drbd5 /srv/pg; mkdir /srv/pg/log; umount /srv/pg; drbdadm secondary pg",
               timeout=400)
    for node in built.nodes:
        built.exec(node, "systemctl", "start", "--no-block", "zcsmgr")
    built.wait_active(1, "pg", 240)
    built.wait_sync("pg", 120)
    return built


def disks(lab, node):
    told = lab.exec(node, "drbdadm", "dstate", "pg").stdout
    return [line.split("/")[0] for line in told.split()]


def write(lab, node, text, *files):
    for file in files:
        lab.exec(node, "sh", "-ec", f"echo {text} >/srv/pg/{file}; sync")


def contents(lab, node):
    return lab.exec(node, "cat", "/srv/pg/data", "/srv/pg/log/log").stdout.split()


def test_both_volumes_move(pg):
    findings = pg.zcsmgr(1, "check", "--all", check=False).stdout
    assert "/dev/drbd5" in findings and "/dev/drbd6" in findings
    write(pg, 1, "first", "data", "log/log")
    pg.zcsmgr(1, "move", "pg", "braavos")
    assert contents(pg, 2) == ["first", "first"]
    pg.zcsmgr(1, "move", "pg", "astapor")


def test_a_copy_that_lacks_writes_on_one_volume_is_the_older_one(pg):
    pg.repl_cut()
    pg.until("both are outdated", lambda: disks(pg, 2) == ["Outdated"] * 2, 60)
    write(pg, 1, "alone", "log/log")
    pg.until("that begins a generation", lambda: pg.is_disconnected(1, "pg"), 30)
    refused = pg.zcsmgr(1, "move", "pg", "braavos", check=False)
    assert refused.returncode != 0
    assert contents(pg, 1) == ["first", "alone"]
    pg.repl_heal()
    pg.wait_sync("pg", 120)
    assert disks(pg, 2) == ["UpToDate"] * 2


def test_a_power_cut_loses_nothing_on_either(pg):
    write(pg, 1, "last", "data", "log/log")
    pg.crash(1)
    pg.wait_active(2, "pg", 240, seen_from=2)
    assert contents(pg, 2) == ["last", "last"]
    pg.switch_on(1)
    pg.wait_up(1, 600)
    pg.exec(1, "bash", "-ec", f"modprobe loop; {DISKS}")
    pg.wait_sync("pg", 240)
