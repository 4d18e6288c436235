# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's lines that need systemd and apt, typed as printed. One pair is installed from source, set up
by hand, changed to packages, and monitored. Its service is the example's without Zimbra. The tests run in
this order."""

import os
import re
import subprocess

import pytest

from support.lab.cluster import BASE, BUILD, PROGRAMS, SOURCE, Cluster, run, write
from support.lab.releases import CURRENT, REMOVE_THE_LABS
from support.lab.systemd_cluster import CONFIG, INSTALL_S, MAIL, SystemdCluster, example_file, is_debian_12
from support.manual.reader import Reader, printed

pytestmark = pytest.mark.skipif(not is_debian_12(), reason="needs Debian 12, which the examples are for")

TOOLS = ("bsd-mailx corosync-qnetd drbd-utils jq moreutils nagios-nrpe-plugin nagios-nrpe-server "
         "openssh-server sudo systemd-sysv")
IN_SOURCE = f"cd zcsmgr-{CURRENT} || exit\n"
QUICKLY = "export CMAKE_BUILD_TYPE=Debug CMAKE_BUILD_PARALLEL_LEVEL=4\n"
BUILD_S = 1800
APT = """Dir::Cache::archives "{0}/archives"; Dir::State::lists "{0}/lists"; APT::Sandbox::User "root";
APT::Get::Assume-Yes "true"; APT::Install-Recommends "false"; APT::Keep-Downloaded-Packages "true";
Binary::apt::APT::Keep-Downloaded-Packages "true";
"""


class Servers(Reader, SystemdCluster):
    """They have the configuration files, blank disks, and apt's cache in place of a mirror."""
    services, resources = ["zimbra"], ["optzimbra"]

    def search_path(self):
        return super().search_path().replace(f"{BUILD}/bin:", "")

    def drbd_res(self, resource):
        return super().drbd_res(resource).replace(f"{BUILD}/bin", "/usr/local/sbin")

    def corosync_conf(self):
        return super().corosync_conf().replace(MAIL.directory, "/opt/zimbra")

    def zcsmgr_conf(self):
        services = re.sub("#.*", "", example_file("zcsmgr.conf")).partition("fencing = (")[0]
        return (re.sub(r',\s*\{\s*type = "zimbra";[^}]*\}', "", services) +
                "".join(super().zcsmgr_conf().partition("fencing = (")[1:]))

    def _make_disk(self, resource):
        for node in self.nodes:
            write(self.node_path(node, "disk", f"{resource}.img"), "")
            os.truncate(self.node_path(node, "disk", f"{resource}.img"), self.DISK_MB << 20)

    def _write_node(self, node):
        super()._write_node(node)
        write(self.node_path(node, "rtc"), "")
        os.symlink(f"{PROGRAMS}/usr/sbin/dmsetup", self.node_path(node, "upper/usr/local/sbin/dmsetup"))
        for unit in "corosync.service", "corosync-qdevice.service":
            os.unlink(self.node_path(node, "upper/etc/systemd/system/multi-user.target.wants", unit))

    def _build(self, boot):
        layer = self.path("layer")
        write(f"{layer}/apt.conf", APT.format(layer))
        run(["sh", "-ec", "mkdir -p archives/partial lists/partial; apt-get -c apt.conf update; apt-get "
             f"-c apt.conf -o Debug::NoLocking=1 --download-only --reinstall install postfix {TOOLS}"],
            cwd=layer, timeout=INSTALL_S)
        run([f"{PROGRAMS}/systemd_layer", layer, BUILD, f"""
            cp {layer}/apt.conf /etc/apt/apt.conf; rm -rf /etc/dpkg/dpkg.cfg.d/docker /root/.ssh
            mkdir -p /run/lock
            printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d; chmod 755 /usr/sbin/policy-rc.d
            apt-get --no-download --reinstall -o DPkg::Use-Pty=0 install {TOOLS}; rm /usr/sbin/policy-rc.d
            systemctl disable dovecot postgresql corosync-qnetd; rm -rf /etc/corosync/qnetd/nssdb /lib/drbd
            ssh-keygen -q -t ed25519 -N '' -f /root/.ssh/id_ed25519
            cp /root/.ssh/id_ed25519.pub /root/.ssh/authorized_keys
            echo "* $(cat /etc/ssh/ssh_host_ed25519_key.pub)" >/root/.ssh/known_hosts"""],
            timeout=INSTALL_S, preexec_fn=self.enter_cgroup("outside"))
        Cluster._build(self, boot)

    def on_both(self, *lines):
        for node in self.nodes:
            for line in lines:
                self.enter(node, line, timeout=BUILD_S)

    def await_output(self, node, line, expected):
        self.until(f"`{line}` prints {expected}",
                   lambda: re.search(expected, self.enter(node, line, codes=range(256))), 120, 0.2)

    def await_ready(self):
        self.wait_settled(120)
        self.await_output(1, "zcsmgr status", "zimbra: OK on")


@pytest.fixture(scope="module", name="lab")
def _lab():
    lab = Servers(f"{BASE}-{os.getpid()}")
    try:
        lab.up()
        lab.on_both(REMOVE_THE_LABS)
        yield lab
    finally:
        lab.down()


def test_the_tarball_is_built_and_installed(lab):
    run([f"{SOURCE}/packaging/tarball", lab.path("tarball")])
    lab.enter(1, f"cp {lab.path('tarball')}/* .")
    assert ": OK" in lab.enter(1, printed("sha256sum --check"))
    lab.enter(1, printed("tar -xf zcsmgr-"), timeout=BUILD_S)
    lab.enter(1, IN_SOURCE + "mkdir build-package && mv ../*.deb build-package")
    lab.enter(1, IN_SOURCE + QUICKLY + printed("cmake -B build"), timeout=BUILD_S)
    lab.enter(1, f"tar --format=posix -c zcsmgr-{CURRENT} | ssh braavos tar -x")  # saves a build
    lab.on_both(IN_SOURCE + printed("cmake -B build"), printed("groupadd -rf"),
                "useradd --system --user-group zcsmgr-web", "systemctl daemon-reload")
    assert CURRENT in lab.enter(2, "zcsmgr version")
    assert "crash" in lab.enter(1, "man zcsmgr") and "stall_grace" in lab.enter(1, "man zcsmgr.conf")


def test_a_quorum_server_is_started(lab):
    """On a node, because the lab's third machine has no systemd."""
    lab.enter(2, "corosync-qnetd-certutil -i && chgrp -R coroqnetd /etc/corosync/qnetd/nssdb")
    lab.enter(2, "systemctl enable --now corosync-qnetd")
    lab.await_output(2, "ss -Hltn sport = 5403", "LISTEN")
    lab.enter(2, "systemctl disable --now corosync-qnetd")


def test_the_pair_is_set_up_by_hand(lab):
    lab.enter(1, "corosync-keygen")
    lab.enter(2, f"rm {CONFIG}")
    lab.enter(1, "zcsmgr copy-config", "yes")
    lab.on_both(printed("systemctl enable corosync &&"), "systemctl enable --now corosync-qdevice")
    lab.await_output(1, "corosync-quorumtool", r"(?s)Total votes: +3.*Quorate Qdevice")
    lab.on_both("mkdir -p /opt/zimbra", "systemctl disable --now drbd",
                "drbdadm create-md optzimbra && drbdadm up optzimbra")
    lab.await_output(1, "drbdadm cstate optzimbra", "Connected")
    lab.enter(1, printed("drbdadm new-current-uuid").removesuffix("/0"))  # The stand-in has no volumes.
    lab.enter(1, printed("drbdadm primary optzimbra && mkfs"))
    lab.await_output(1, "drbdadm dstate optzimbra", "UpToDate/UpToDate")
    lab.on_both("zcsmgr check", "systemctl enable --now zcsmgr")
    lab.await_ready()
    assert lab.facts(1)["mounted"] and lab.facts(1)["addresses"]
    assert "OK on astapor" in lab.enter(2, "zcsmgr status")


def test_zcsmgr_is_upgraded_and_changed_to_a_package(lab):
    def restarts(node, line, directory):
        before = lab.pids(node, "zcsmgrd")
        lab.enter(node, IN_SOURCE + line)
        lab.wait_back(node)
        assert lab.pids(node, "zcsmgrd") != before
        assert lab.enter(node, "readlink /proc/$(cat /run/zcsmgr/zcsmgr.pid)/exe") == f"{directory}/zcsmgrd\n"

    lab.mark()
    for node in 2, 1:
        lab.enter(node, IN_SOURCE + printed("cmake --build build &&"))
        restarts(node, "systemctl restart zcsmgr", "/usr/local/sbin")
        restarts(node, "service zcsmgr restart", "/usr/local/sbin")
        lab.enter(node, IN_SOURCE + "xargs rm -f <build/install_manifest.txt")
        lab.enter(node, IN_SOURCE + "apt install --no-install-recommends ./build-package/zcsmgr_*.deb")
        restarts(node, printed("systemctl reenable"), "/usr/sbin")
    lab.on_both("sed -i s,/usr/local,/usr, /etc/drbd.d/optzimbra.res", "drbdadm adjust optzimbra")
    lab.enter(1, "zcsmgr check")
    assert not lab.news(1, "STOPPING")


def test_units_are_stopped_and_started(lab):
    lab.mark()
    for node, line in ((2, "corosync-cfgtool -R"), (2, "systemctl stop corosync-qdevice"),
                       (1, "systemctl restart corosync-qdevice"), (2, "systemctl start corosync-qdevice")):
        lab.enter(node, line)
    lab.await_ready()
    before = lab.pids(2, "corosync")
    lab.enter(2, "systemctl restart corosync")
    lab.await_ready()
    assert lab.pids(2, "corosync") != before and not lab.news(1, "STOPPING")
    lab.enter(1, "systemctl stop zcsmgr")
    lab.wait_active(2)
    lab.enter(1, "systemctl stop corosync")
    lab.enter(1, "systemctl start corosync")
    assert lab.pids(1, "corosync")
    lab.enter(1, "systemctl start zcsmgr")
    lab.await_ready()
    assert "zcsmgrd" in lab.enter(1, "journalctl -u zcsmgr")
    assert "[QUORUM]" in lab.enter(1, printed("journalctl -u corosync -u"))


def test_the_unit_is_edited(lab):
    lab.put(1, "/root/drop-in", "[Unit]\nAfter=docker.service\n")
    lab.enter(1, "export EDITOR='cp /root/drop-in'; exec >&0 2>&0; systemctl edit zcsmgr")
    assert "docker.service" in lab.enter(1, "systemctl show -p After zcsmgr")


def test_the_page_is_installed_and_protected(lab):
    lab.enter(1, IN_SOURCE + printed("apt install --no-install-recommends ./build-package/zcsmgr-web"))
    lab.enter(1, "systemctl enable --now zcsmgr-web")
    with subprocess.Popen(lab.command(2, ["sh", "-c", printed("ssh -L")]), stdin=subprocess.PIPE):
        lab.await_output(2, "curl -sm 10 http://127.0.0.1:7632/", "braavos")
    lab.enter(1, "cd /etc/zcsmgr && openssl req -x509 -nodes -subj /CN=astapor -keyout web.key -out web.crt")
    lab.enter(1, printed("echo 'night:"))
    lab.enter(1, printed("chgrp zcsmgr-web"))
    lab.enter(1, f"grep -o 'OPTIONS=\"--address.*' {SOURCE}/docs/monitoring.md >/etc/default/zcsmgr-web")
    lab.enter(1, "systemctl restart zcsmgr-web")
    lab.await_output(2, "curl -skm 10 -u night:PASSWORD https://astapor:7632/", "braavos")
    assert " 401 " in lab.enter(2, "curl -skim 10 https://astapor:7632/")


def test_monitoring_systems_get_the_status(lab):
    lab.enter(1, "mkdir -p /var/lib/prometheus/node-exporter")
    lab.enter(1, printed("zcsmgr metrics |"))
    assert 'service="zimbra"' in lab.enter(1, "cat /var/lib/prometheus/node-exporter/zcsmgr.prom")
    lab.enter(1, "systemd-tmpfiles --create --prefix /run/nagios")  # as a full boot does
    for beginning in "usermod --append", "echo 'command[", "systemctl restart nagios":
        lab.enter(1, printed(beginning))
    lab.await_output(1, "/usr/lib/nagios/plugins/check_nrpe -H 127.0.0.1 -c check_zcsmgr", "ZCSMGR OK")
    assert re.fullmatch(r"zimbra \w+ braavos\n", lab.enter(1, printed("zcsmgr status --json |")))
    assert re.match(r"\d{4}-\S+Z zimbra", lab.enter(2, printed("zcsmgr history --all --json |")))
    lab.enter(1, "zcsmgr stop zimbra")
    lab.enter(1, printed("zcsmgr status ||"))
    lab.await_output(1, "cat /var/mail/*", "Subject: check the mail server")
    lab.enter(1, "zcsmgr start zimbra && zcsmgr move zimbra astapor")


def test_a_node_is_fenced_and_its_logs_are_read(lab):
    lab.await_ready()
    lab.enter(1, "zcsmgr fence braavos", "yes")
    lab.wait_powered_on(2)
    lab.await_ready()
    assert "braavos" in lab.enter(1, printed("zcsmgr history --json |"))


def test_a_node_returns_after_its_loss_was_accepted(lab):
    """A masked unit stands for the option on the kernel's command line."""
    lab.enter(1, "systemctl mask zcsmgr")
    lab.bmc_unplug(1)
    for node in lab.nodes:
        lab.crash(node)
    lab.boot(2)
    lab.await_output(2, "zcsmgr why", "--accept-loss")
    lab.enter(2, "zcsmgr confirm-down astapor --accept-loss", "yes")
    lab.wait_active(2)
    lab.boot(1)
    lab.enter(1, "systemctl unmask zcsmgr")
    lab.enter(1, "rm /var/lib/zcsmgr/state")
    lab.exec(1, "reboot", check=False)  # The shutdown may end the command first.
    lab.wait_reset(1, 120)
    lab.boot(1)
    lab.await_output(2, "zcsmgr why", r"--discard\s+NODE")  # because braavos has rebooted meanwhile
    lab.enter(2, "zcsmgr recover-split-brain zimbra --discard astapor", "discard astapor")
    lab.wait_sync()
    assert lab.facts(2)["mounted"]


def test_the_timers_are_enabled(lab):
    lab.enter(1, printed("echo 'OPTIONS="))
    assert lab.enter(1, ". /etc/zcsmgr/rehearse-options; echo $OPTIONS").startswith("--mailbox test@")
    for name in "backup@zimbra", "rehearse", "verify":
        lab.enter(1, f"systemctl enable --now zcsmgr-{name}.timer")
        assert f"zcsmgr-{name}.timer" in lab.enter(1, "systemctl list-timers")
    lab.enter(1, "systemctl start zcsmgr-verify zcsmgr-backup@zimbra")
    for unit in "zcsmgr-verify", "zcsmgr-backup@zimbra":
        lab.await_output(1, f"journalctl -u {unit}", r"zcsmgr\[\d+\]: ")


def test_a_machine_is_renamed(lab):
    lab.enter(1, "hostname zcs-ha && echo zcs-ha >/etc/hostname")
    lab.enter(1, "hostnamectl set-hostname astapor")
    assert lab.enter(1, "hostname; cat /etc/hostname").split() == ["astapor", "astapor"]
