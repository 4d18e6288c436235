# SPDX-License-Identifier: GPL-2.0-or-later
"""The drivers with what this host's kernel may lack: a real NFS server, which loses its cable, and LVM on
shared storage and on DRBD. One machine is enough."""

import json
import os

import pytest

LAB = {"boot": False}
NODE = 1

# nas is a server in a network namespace of the machine.
SERVER = """
modprobe -a veth nfsd nfsv4 loop
grep -q nas /etc/hosts || echo 10.9.0.2 nas >>/etc/hosts
ip netns add nas
ip link add to-nas type veth peer name eth0 netns nas
ip address add 10.9.0.1/24 dev to-nas
ip link set to-nas up
ip -n nas address add 10.9.0.2/24 dev eth0
ip -n nas link set eth0 up
ip -n nas link set lo up
mkdir -p /export /run/rpc_pipefs
mount -t tmpfs export /export
mkdir /export/backup
echo '/export *(rw,no_root_squash,fsid=0,insecure,no_subtree_check)' >/etc/exports
ip netns exec nas sh -ec 'mount -t nfsd nfsd /proc/fs/nfsd
    exportfs -r
    rpc.mountd -N 3
    echo 10 >/proc/fs/nfsd/nfsv4gracetime
    echo 10 >/proc/fs/nfsd/nfsv4leasetime
    rpc.nfsd -N 3 2'
"""

# A resource of DRBD without its other copy.
DRBD = """resource extra {
    protocol C; device /dev/drbd7; disk DISK; meta-disk internal;
    on astapor { address 10.77.2.1:7799; NODE0 } on braavos { address 10.77.2.2:7799; NODE1 }
}
"""


class Guest:
    def __init__(self, lab):
        self.lab = lab

    def run(self, script, timeout=240):
        return self.lab.exec(NODE, "bash", "-ec", script, timeout=timeout).stdout

    def stack(self, *resources):
        self.lab.put(NODE, "/run/conf", 'services = ( { name = "mail"; nodes = [ "a", "b" ]; '
                     f"stack = ( {', '.join(f'{{ {one} }}' for one in resources)} ); }} );\n")

    def call(self, resource, function):
        lines = self.run("/usr/libexec/zcsmgr/zcsmgr-resource --json --node a --config /run/conf "
                         f"{function} mail {resource} || [ $? -le 2 ]")
        return [json.loads(line) for line in lines.splitlines()]

    def outcome(self, resource, function):
        (line,) = self.call(resource, function)
        return line.get("outcome") or line.get("verdict"), line["text"]

    def faults(self, resource):
        return [line["text"] for line in self.call(resource, "validate")
                if line["finding"] != "ok"]

    def filter(self, pattern):
        """What LVM sees of the machine's disks."""
        self.lab.put(NODE, "/etc/lvm/lvmlocal.conf", 'global { system_id_source = "uname" }\n'
                     f'devices {{ global_filter = [ "{pattern}" ] }}\n')

    def disk(self):
        """A loop device in memory."""
        return self.run("f=$(mktemp -p /dev/shm); truncate -s 100M $f; losetup -f --show $f").strip()


@pytest.fixture(name="guest", scope="module")
def _guest(built):
    """The drivers run by hand only outside a cluster."""
    if not built.is_on(NODE):
        built.boot(NODE)
    built.wait_up(NODE, 600)
    built.exec(NODE, "systemctl", "stop", "zcsmgr", "corosync", timeout=300)
    yield Guest(built)
    built.exec(NODE, "systemctl", "start", "corosync", "zcsmgr", timeout=300)


# ---- NFS ----------------------------------------------------------------------------------------

def test_a_server_that_dies_holds_nothing_up(guest):
    guest.run(SERVER)
    guest.run("mkdir -p /run/store /run/backup")
    nfs = 'type = "filesystem"; device = "nas:/backup"; monitor_timeout = 10; '
    guest.stack(nfs + 'name = "store"; directory = "/run/store"; fstype = "nfs4"; ',
                nfs + 'name = "backup"; directory = "/run/backup"; fstype = "nfs"; options = "nofail"; ')
    assert guest.outcome("store", "start") == ("ok", "")
    assert guest.outcome("store", "probe") == ("up", "")
    assert guest.outcome("store", "monitor") == ("ok", "")
    guest.run("mount -t nfs nas:/backup /run/backup")
    assert guest.outcome("backup", "probe") == ("up", "")
    assert guest.faults("store") + guest.faults("backup") == []
    # Somebody is writing.
    guest.run("""{ (head -c 3000000 /dev/zero; sleep 1000) | dd of=/run/store/mail bs=64k
        } >/dev/null 2>&1 &
        sleep 2; ip link set to-nas down""")
    assert guest.outcome("store", "monitor") == (
        "timeout", "nas:/backup on /run/store is not responding")
    assert guest.outcome("backup", "monitor") == (
        "ok", "nas:/backup on /run/backup is not responding")
    for name in ("store", "backup"):
        assert guest.outcome(name, "stop") == (
            "ok", "nas:/backup did not respond, and was unmounted by force")
        assert guest.outcome(name, "probe") == ("down", "")
    outcome, text = guest.outcome("backup", "start")
    assert outcome == "ok" and text == "cannot mount nas:/backup: timed out after 3 s"
    assert guest.outcome("backup", "probe") == ("up", "")
    assert guest.outcome("backup", "stop")[0] == "ok"
    assert "zcsmgr-resource" not in guest.run("ps -e -o comm")


# ---- LVM ----------------------------------------------------------------------------------------

def test_a_volume_group_on_shared_storage_is_taken_over(guest):
    other = """--config 'global/system_id_source="lvmlocal" local/system_id="braavos"'"""
    guest.run(f"""vgcreate {other} vgmail {guest.disk()}
        lvcreate {other} -y -n mail -L 40M vgmail
        vgchange {other} -an vgmail""")
    guest.stack('type = "lvm"; group = "vgmail"')
    guest.run("rm -f /etc/lvm/lvmlocal.conf")
    assert any('system_id_source = "uname"' in text for text in guest.faults("lvm"))
    outcome, text = guest.outcome("lvm", "start")
    assert outcome == "failed" and "is owned by host 'braavos'" in text
    guest.run("""echo 'global { system_id_source = "uname" }' >/etc/lvm/lvmlocal.conf""")
    (text,) = guest.faults("lvm")
    assert "vgchange --setautoactivation n vgmail" in text
    assert guest.outcome("lvm", "probe") == ("down", "")
    assert guest.outcome("lvm", "start") == guest.outcome("lvm", "start") == ("ok", "")
    assert guest.run("vgs --noheadings -o systemid vgmail").strip() == "astapor"
    assert guest.outcome("lvm", "probe") == ("up", "")
    guest.run("vgchange --setautoactivation n vgmail")
    assert guest.faults("lvm") == []
    guest.run("sleep 1000 </dev/vgmail/mail >/dev/null 2>&1 & echo $! >/run/holder")
    outcome, text = guest.outcome("lvm", "stop")
    assert outcome == "busy" and "vgmail-mail is held open by sleep (" in text
    guest.run("kill $(cat /run/holder)")
    assert guest.outcome("lvm", "stop") == ("ok", "")
    assert guest.outcome("lvm", "monitor")[0] == "gone"


def test_a_volume_group_whose_disk_is_gone_is_stopped(guest):
    guest.stack('type = "lvm"; group = "vgmail"')
    assert guest.outcome("lvm", "start") == ("ok", "")
    guest.filter("r|.*|")
    assert guest.outcome("lvm", "stop") == ("ok", "")
    assert guest.outcome("lvm", "probe") == ("down", "")
    guest.filter("a|.*|")


def test_lvm_must_not_see_the_disk_below_drbd(guest):
    disk = guest.disk()
    ids = ("node-id 0;", "node-id 1;") if os.environ.get("ZCSMGR_VM_DRBD9") else ("", "")
    guest.lab.put(NODE, "/etc/drbd.d/extra.res", DRBD.replace("DISK", disk).replace(
        "NODE0", ids[0]).replace("NODE1", ids[1]))
    guest.run("""drbdadm create-md --force extra; drbdadm up extra; drbdadm primary --force extra
        vgcreate --setautoactivation n vgextra /dev/drbd7""")
    guest.stack('type = "drbd"; resource = "extra"', 'type = "lvm"; group = "vgextra"')
    reject = f'reject that device in global_filter in /etc/lvm/lvm.conf with "r|^{disk}$|"'
    for role in ("primary", "secondary"):
        guest.run(f"drbdadm {role} extra")
        (text,) = guest.faults("lvm")
        assert reject in text
    guest.filter(f"r|^{disk}$|")
    assert guest.faults("lvm") == []
    guest.run("drbdadm primary extra; lvcreate -y -n mail -L 40M vgextra; vgchange -an vgextra")
    assert guest.outcome("lvm", "start") == ("ok", "")
    assert guest.outcome("lvm", "stop") == ("ok", "")
    guest.run("drbdadm secondary extra")
    guest.filter("r|drbd|")
    assert any("global_filter in /etc/lvm/lvm.conf rejects /dev/drbd7" in text
               for text in guest.faults("lvm"))
    guest.run("drbdadm down extra; rm /etc/drbd.d/extra.res /etc/lvm/lvmlocal.conf")
