# SPDX-License-Identifier: GPL-2.0-or-later
"""What `zcsmgr setup` meets on a server as its distribution installs it. The tests run the printed fixes."""

import json
import os
import signal

import pytest

from support.lab.cluster import write
from support.manual import advice
from support.setup.setup_hosts import TOOLS, Hosts
from support.setup.stock_server import StockHosts
from support.setup.surveys import by_check, python, register
from support.waiting import until

CLOUD_INIT = """
    mkdir -p /etc/cloud/cloud.cfg.d /var/lib/cloud/instance
    printf 'cloud_init_modules:\\n - update_hostname\\n - update_etc_hosts\\n' >/etc/cloud/cloud.cfg
    echo 'manage_etc_hosts: false' >/etc/cloud/cloud.cfg.d/99-own.cfg
    echo 'manage_etc_hosts: true' >/var/lib/cloud/instance/cloud-config.txt"""
SECURE_BOOT = """[ ! -e /var/lib/dkms/mok.pub ] ||
    { echo "modprobe: ERROR: could not insert 'drbd': Key was rejected by service" >&2; exit 1; }"""
NETWORK = ("[Match]\nName=eth0\n[Network]\nAddress=172.17.18.{}/24\nGateway=172.17.18.1\n"
           "LinkLocalAddressing=no")
NETWORKD = """case $1 in
    show) echo ActiveState=active ;;
    restart)
        [ ! -e /run/networkd.pid ] || { kill $(cat /run/networkd.pid); flock /run/networkd.lock true; }
        : >/run/networkd.log
        flock -F /run/networkd.lock /lib/systemd/systemd-networkd >/run/networkd.log 2>&1 &
        echo $! >/run/networkd.pid
        until grep -q 'Enumeration completed' /run/networkd.log; do sleep 0.1; done
    esac"""
FORGET = """
from types import SimpleNamespace
from verbs.setup.adopt import cutover
from verbs.setup.spec import Node, Spec
spec = Spec([Node("astapor", "astapor")])
vars(spec).update(vip="172.17.18.190", network="172.17.18.0/24")
vars(spec.nodes[0]).update(interface="eth0", address="172.17.18.191")
cutover.network_manager.SETTLE_S = {}
stages = cutover._stages(SimpleNamespace(spec=spec, here=here), None)
stage, = [stage for text, stage in stages if "forget" in text]
try:
    stage()
except Failure as failure:
    print(failure)"""
# The probes of replace-node on a survivor whose Corosync has another port for link 1, and a quorum device.
REPLACE = """
from unittest import mock
from base.ssh import Remote
from node import corosync, drbd
from verbs.replace_node import machine
members = {name: corosync.Member(number, {0: f"172.17.18.19{number}", 1: f"192.168.10.{number}"})
           for number, name in enumerate(("astapor", "braavos"), 1)}
machine.corosync.nodes, machine.cluster.status = lambda host: members, lambda host: {"node": "astapor"}
drbd.section = lambda *arguments: mock.Mock(address="192.168.10.1")
job = mock.Mock(here=here, new=Remote(here, "braavos", False), node="braavos", review=review,
                services=[{"stack": [{"type": "address", "ips": dict.fromkeys(members, "172.17.18.191")}]}])
replicas = mock.Mock(sections={"optzimbra": mock.Mock(address="192.168.10.2", port=7789)})
here.call("open_ports", [["tcp", "172.17.18.191", 25]])
machine.Machine(job, replicas)._check_ports()
print(*(one["text"] for one in review.obstacles), *console.details["notes"], sep="\\n")"""


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    yield made
    made.close()


@pytest.fixture
def stock(tmp_path):
    made = StockHosts(tmp_path)
    yield made
    made.close()


def test_the_traits_of_a_stock_server_are_listed_before_the_first_change(hosts):
    release = hosts.folder / "release"
    for name in ("install.sh", "packages/zimbra-store_10.1.deb", "packages/zimbra-mta_10.1.deb"):
        write(release / name, "", 0o755)
    hosts.tool("modprobe", SECURE_BOOT)
    hosts.tool("getenforce", "cat /run/selinux 2>/dev/null")
    hosts.tool("semodule", "cat /run/selinux-modules")
    hosts.tool("semanage", 'echo "400 $1_$3 cil" >>/run/selinux-modules')
    hosts.tool("modinfo", f'[ ! -e /run/virtual-kernel ] || exit 1; {TOOLS["modinfo"]}')
    hosts.here.shell("touch /run/virtual-kernel; rm /etc/os-release; echo ID=ubuntu >/etc/os-release\n"
                     "echo '127.0.0.1 mail localhost' >/etc/hosts")
    hosts.peer.shell(CLOUD_INIT + """
        mkdir -p /etc/selinux /var/lib/dkms; touch /var/lib/dkms/mok.pub
        echo SELINUX=enforcing >/etc/selinux/config; echo Enforcing >/run/selinux
        printf '%s pp\\n' '200 drbd' '100 drbd' '100 unconfined' >/run/selinux-modules
        echo '/dev/gone /opt/zimbra/ ext4 defaults' >/etc/fstab
        mount -o remount,size=1G /opt; mount --bind /dev/null /usr/bin/perl""")
    register(hosts.peer, ("exim4-daemon-light", "4", "mail-transport-agent"))
    before, options = hosts.state(), f"{hosts.answers} --waive system"

    found = by_check(hosts.setup(f"{options} --installer {release} --yes", 1))
    assert hosts.state() == before
    for key, words in {("drbd", "astapor"): ["linux-modules-extra-$(uname -r)"],
                       ("drbd", "braavos"): ["Secure Boot", "mokutil --import /var/lib/dkms/mok.pub"],
                       ("installer", "astapor"): ["the disk has 320 MiB", "Move mail behind it"],
                       ("installer", "braavos"): ["5 GiB free", "has 1 GiB", "purge exim4-daemon-light"],
                       ("programs", "braavos"): ["perl"], ("fstab", "braavos"): ["/dev/gone"]}.items():
        text = found.pop(key)
        assert all(word in text for word in words), text
    assert sorted(found) == [("cloud-init", "braavos"), ("selinux", "braavos")]

    hosts.peer.shell("\n".join([f"PATH={hosts.environment['PATH']}", *map(advice.script, found.values())]))
    hosts.peer.shell("rm /var/lib/dkms/mok.pub; umount /usr/bin/perl; sed -i s/defaults/noauto/ /etc/fstab")
    hosts.here.shell("rm /run/virtual-kernel; echo '127.0.0.1 astapor localhost mail' >/etc/hosts")
    notes = " ".join(hosts.setup(f"{options} --dry-run", 0)["notes"])  # Its packages are now unknown.
    assert "5 GiB free" in notes and "exim4" in notes
    assert "modprobe -r drbd" in hosts.calls


def test_closed_ports_are_opened_by_the_printed_commands(stock):
    stock.here.shell("""echo '<zone><interface name="eth1"/></zone>' >/etc/firewalld/zones/internal.xml""")
    stock.start_firewalld(stock.here)
    for machine in (stock.peer, stock.third):
        stock.start_ufw(machine)
    stock.peer.shell("ufw allow 5406/udp")
    options = f"{stock.answers} --qdevice admin@volantis --dry-run"
    answer = stock.setup(options, 1)
    found = by_check(answer)
    assert sorted(found) == [("firewall", name) for name in ("astapor", "braavos", "volantis")]
    assert "braavos cannot reach UDP 5405, UDP 5406, TCP 7788 at" in found["firewall", "astapor"]
    assert "astapor cannot reach UDP 5405, TCP 7788 at" in found["firewall", "braavos"]
    assert "astapor and braavos cannot reach TCP 5403" in found["firewall", "volantis"]
    for machine, name in ((stock.here, "astapor"), (stock.peer, "braavos"), (stock.third, "volantis")):
        notes = [text for text in answer["notes"] if f"TCP 25, TCP 443, TCP 587, TCP 993 on {name}" in text]
        assert len(notes) == (name != "volantis")
        machine.shell(advice.script(" ".join([found["firewall", name], *notes])))
    assert "cannot reach" not in json.dumps(stock.setup(options, 0))


def test_replace_node_probes_the_ports_of_the_running_cluster(hosts):
    hosts.tool("corosync-cmapctl", "echo 'totem.interface.1.mcastport (u16) = 5500'\n"
               "echo 'quorum.device.net.host (str) = 172.17.18.191'")
    hosts.here.shell("for port in 25 5406 5500; do ip rule add iif lo dport $port prohibit; done")
    cluster, quorum, clients = python(hosts, REPLACE).splitlines()
    assert "astapor cannot reach UDP 5500 at 192.168.10.2. Neither firewalld nor ufw" in cluster
    assert "quorum host 172.17.18.191 at TCP 5403" in quorum and "need TCP 25 on braavos" in clients


def test_zcsmgrs_groups_give_their_ids_to_zimbras_and_etc_hosts_shows_what_is_disabled(hosts):
    for machine in hosts.both:
        machine.shell("sed -i -E '/^zcs(adm|view):/d' /etc/group /etc/gshadow")
    hosts.here.shell("useradd -U -u 6995 -d /opt/zimbra -s /bin/bash zimbra; useradd -U -u 6994 postfix\n"
                     "printf '10.0.0.9 zcs-ha#old\\n2001:db8::190 zcs-ha.got.com\\n' >>/etc/hosts")
    hosts.peer.shell("groupadd -g 6995 zcsadm; groupadd -g 6994 zcsview")
    before = hosts.state()
    log = hosts.setup(f"{hosts.answers} --yes", 2)["log"]
    assert hosts.peer.shell("id zimbra; id postfix") == hosts.here.shell("id zimbra; id postfix")
    ids = [line.split(":")[2] for line in hosts.peer.shell("cat /etc/group").splitlines()]
    assert len(set(ids)) == len(ids)
    assert "disabled by zcsmgr setup: 2001:db8::190 zcs-ha.got.com" in log
    assert set(hosts.here.shell("getent ahosts zcs-ha | cut -d' ' -f1").split()) == {"172.17.18.190"}
    hosts.setup("--undo --yes", 0)
    assert hosts.state() == before


def test_an_adoption_asks_to_patch_a_server_that_is_behind_the_repository(hosts):
    register(hosts.here, ("zimbra-core", "10.1", ""), ("zimbra-core-components", "4.0.1", ""))
    hosts.here.shell("""
        mount -t tmpfs none /var/cache; mkdir -p /var/lib/apt/lists/partial /run/repository
        rm -rf /etc/apt/*/*
        printf 'Package: zimbra-core-components\\nVersion: 4.0.10\\nArchitecture: all\\n%s\\n%s\\n' \\
            'Filename: a' 'Size: 1' >/run/repository/Packages
        echo 'deb [trusted=yes] file:/run/repository ./' >/etc/apt/sources.list
        apt-get -qq update 2>&1; apt-mark hold 'zimbra-*'""")
    answer = hosts.setup(f"{hosts.answers} --adopt --yes", 1)
    assert "newer zimbra-core-components, which" in by_check(answer)["zimbra-packages", "astapor"]


def test_a_refused_adoption_has_no_obstacle_about_a_size_that_is_unknown(hosts):
    hosts.tool("vgs", "echo 1000000000")
    hosts.here.shell(f"disk={hosts.here.disk}; mkfs.ext4 -q $disk; mount --mkdir $disk /opt/zimbra\n"
                     "install -D /bin/true /opt/zimbra/bin/zmcontrol")
    found = by_check(hosts.setup("--adopt --volume-group vg0 --yes", 1))
    assert "not in /etc/fstab" in found["adopt", "astapor"] and ("disk", "braavos") not in found


def test_networkd_forgets_the_vip_in_the_cutover(hosts):
    def configure(number):
        hosts.here.shell(f"echo '{NETWORK.format(number)}' >/etc/systemd/network/eth0.network")

    def addresses():
        return hosts.here.shell("ip -4 -brief address show dev eth0").split()[2:]

    hosts.tool("systemctl", NETWORKD)
    hosts.here.shell("""
        mount -t sysfs none /sys; ip address flush dev eth0
        mkdir -p /run/udev/data; echo I:1 >/run/udev/data/n$(cat /sys/class/net/eth0/ifindex)  # initialized
        rm -rf /etc/systemd/network; mkdir /etc/systemd/network; chmod 755 /run
        getent passwd systemd-network || useradd --system systemd-network""")
    configure(190)
    hosts.here.shell(f"{hosts.folder}/tools/systemctl restart")
    try:
        until("the server has its old address", lambda: addresses() == ["172.17.18.190/24"], 60)
        hosts.here.shell("ip address add 172.17.18.191/24 dev eth0")
        assert "lacks 172.17.18.191" in python(hosts, FORGET.format(5))
        assert "172.17.18.191/24" in addresses()

        configure(191)
        assert python(hosts, FORGET.format(30)) == ""
        hosts.peer.shell("ip link set eth0 down")
        until("networkd has seen the loss of carrier", lambda: not addresses(), 30)
        hosts.peer.shell("ip link set eth0 up")
        until("networkd has configured the interface", addresses, 60)
        assert addresses() == ["172.17.18.191/24"]
    finally:
        os.kill(int(hosts.here.shell("cat /run/networkd.pid")), signal.SIGKILL)
