# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup --adopt` of a running server with Zimbra's defaults, up to the cutover."""

import json
import types

import pytest

from support.lab.cluster import VIP, write
from support.manual import advice, manual
from support.setup.setup_hosts import Hosts
from support.setup.surveys import OPEN_PAIR, SERVER, by_check, path, prepare_for_installer, python, register
from support.waiting import until
from support.zimbra import recovering
from support.zimbra.description import DEFAULT_PACKAGES, DNSCACHE_DEPENDENCIES, DNSCACHE_SUDOERS, SERVER_NAME
from support.zimbra.release import Publisher

# As in Zimbra, the resolver is restored through a sudo rule that goes with the package.
DNS_CACHE_TOOLS = {
    "zmhostname": f"echo {SERVER_NAME}",
    "zmprov": f'[ "$1 $2" = "ms {SERVER_NAME}" ] || exit\n'
              'while shift 2; [ $# -gt 0 ]; do sed -i "/^${1#-}: $2$/d" ~/conf/server.ldif; done',
    "zmdnscachectl": f"[ $1 = stop -a -e {DNSCACHE_SUDOERS} ] && sed -i /127.0.0.1/d ~/conf/resolv.conf"}
CONFIG = "/etc/zcsmgr/zcsmgr.conf"
SYNC, COMPARISON, CUTOVER = "zimbra-enable-sync", "(compare the nodes", "zmcontrol stop"
START, PEER_JOINS = "zcsmgr start zimbra\n", "braavos: systemctl enable --now zcsmgr\n"


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    made.adopt = f"{made.answers} --adopt"
    yield made
    made.here.shell("[ ! -e /opt/zimbra/log/ldap.pid ] || kill $(cat /opt/zimbra/log/*.pid)")
    made.close()


def serve(hosts, ldap_address=VIP):
    here = hosts.here
    here.shell(SERVER)
    host = types.SimpleNamespace(path=lambda name: path(here, name), run=here.namespace.run)
    recovering.install(host, "ldap", address=ldap_address)
    here.shell("su - zimbra -c 'zmcontrol startup'")
    until("slapd listens", lambda: here.shell("ss -Hltn sport = :389"), 30)


def install_default_packages(machine):
    register(machine, *((name, "10.1", "") for name in DEFAULT_PACKAGES + DNSCACHE_DEPENDENCIES))
    write(path(machine, DNSCACHE_SUDOERS), "%zimbra ALL=NOPASSWD:/sbin/resolvconf\n")
    write(path(machine, "/var/lib/dpkg/info/zimbra-dnscache.list"), f"{DNSCACHE_SUDOERS}\n")
    machine.shell("mount -t tmpfs none /var/cache")


def assert_only_the_dns_cache_is_gone(machine):
    left = machine.shell("dpkg-query -W -f '${Package} '").split()
    assert set(left) == set(DEFAULT_PACKAGES) - {"zimbra-dnscache"}
    assert not path(machine, DNSCACHE_SUDOERS).exists()


def pending(hosts, options, *texts):
    """Those of the texts that the plan has, in its order."""
    plan = "".join(f"{action['node']}: {action['text']}\n"
                   for step in hosts.setup(f"{options} --dry-run", 0)["steps"]
                   for action in step["actions"] if not action["done"])
    return sorted((text for text in texts if text in plan), key=plan.index)


def mark(hosts, name):
    python(hosts, f"{OPEN_PAIR}changes.record.mark({name!r})")


def test_a_server_whose_ldap_listens_only_at_its_name_is_synced_and_compared_before_the_cutover(hosts):
    serve(hosts)
    order = [SYNC, "zimbraMtaLmtpHostLookup native", COMPARISON, "expected downtime", CUTOVER, PEER_JOINS]
    assert pending(hosts, hosts.adopt, *order) == order


def test_an_ldap_that_the_daemon_would_not_reach_is_an_obstacle(hosts):
    serve(hosts, "172.17.18.191")
    obstacle, = hosts.setup(f"{hosts.adopt} --yes", 1)["obstacles"]
    assert "ldap (refused)" in obstacle["text"]


def test_the_dns_cache_is_one_obstacle_with_one_command(hosts):
    serve(hosts)
    install_default_packages(hosts.here)
    hosts.peer.shell("mount -o remount,size=6G /opt")
    for name, script in DNS_CACHE_TOOLS.items():
        write(path(hosts.here, f"/opt/zimbra/bin/{name}"), f"#!/bin/sh\n{script}\n", 0o755)
    hosts.here.shell("""cd /opt/zimbra/conf; printf 'nameserver %s\\n' 127.0.0.1 172.17.18.1 >resolv.conf
        printf 'zimbraService%s: %s\\n' Enabled ldap Enabled dnscache Installed dnscache >server.ldif""")
    obstacle, = hosts.setup(f"{hosts.adopt} --waive zimbra-packages --dry-run", 1)["obstacles"]
    hosts.here.shell(advice.script(obstacle["text"]))
    assert_only_the_dns_cache_is_gone(hosts.here)
    assert hosts.here.shell("cd /opt/zimbra/conf; cat resolv.conf server.ldif").splitlines() == [
        "nameserver 172.17.18.1", "zimbraServiceEnabled: ldap"]
    hosts.setup(f"{hosts.adopt} --dry-run", 0)


def test_the_dns_cache_that_the_installer_gives_only_the_standby_is_removed(hosts):
    register(hosts.here, ("zimbra-core", "10.1", ""))
    install_default_packages(hosts.peer)
    python(hosts, OPEN_PAIR + """
for action in zimbra.Standby(review, changes, here, peer, "").step().actions:
    if "dnscache" in action.text:
        action.apply()""")
    assert_only_the_dns_cache_is_gone(hosts.peer)


def test_the_patches_that_the_open_source_installer_leaves_out_are_added(hosts):
    """To the first node by the command of backup.md, and to the peer by setup."""
    publisher = Publisher(hosts.folder / "repository", "", roles=["zimbra-core"])
    release = hosts.folder / "release"
    publisher.release(release)
    patch = publisher.patch()
    (release / ".open-source").touch()
    for machine in hosts.here, hosts.peer:
        prepare_for_installer(machine)
        machine.shell(f"cd {release}; yes | ./install.sh -s; test ! -e /opt/zimbra/lib/patch-level")
    write(hosts.folder / "var/lib/zcsmgr-snapshot/facts/packages", "zimbra-core\t10.1\nzimbra-patch\t1\n")
    command, = (line for line in manual.lines("restoring-a-lost-pair", "backup.md") if "apt-get" in line)
    hosts.here.shell(command.replace("/root/restored", str(hosts.folder)))
    python(hosts, OPEN_PAIR + """
for action in zimbra.Standby(review, changes, here, peer, "").step().actions:
    if "patches" in action.text or "compare" in action.text:
        action.apply()""")
    assert hosts.peer.shell("cat /opt/zimbra/lib/patch-level") == patch


def test_a_file_system_without_a_journal_is_an_obstacle(hosts):
    def obstacles():
        answer = hosts.setup(f"--adopt --disk braavos={hosts.peer.disk} --dry-run", 1)
        return [one["text"] for one in answer["obstacles"] if "journal" in one["text"]]

    hosts.here.shell(f"""disk={hosts.here.disk}; mkfs.ext4 -q -O ^has_journal $disk
        echo "$disk /opt/zimbra ext4 defaults" >/etc/fstab; mount --mkdir /opt/zimbra
        install -D /bin/true /opt/zimbra/bin/zmcontrol""")
    text, = obstacles()
    hosts.here.shell(f"umount /opt/zimbra; {advice.script(text)}; mount /opt/zimbra")
    assert obstacles() == []


def test_a_flush_method_that_setup_cannot_change_is_an_obstacle(hosts):
    serve(hosts)
    answer = "innodb_flush_method nosync"
    write(path(hosts.here, "/opt/zimbra/common/bin/mysql"), f"#!/bin/sh\necho {answer}\n", 0o755)
    hosts.here.shell("echo export mysql_mycnf=/dev/null >>/opt/zimbra/bin/zmshutil")
    obstacle = by_check(hosts.setup(f"{hosts.adopt} --dry-run", 1))["adopt", "astapor"]
    assert "MariaDB has started with its syncs off" in obstacle


def test_the_nodes_are_compared_without_a_daemon(hosts):
    def errors():
        output = python(hosts, OPEN_PAIR + """
import json
try:
    adopt.compare_nodes(console, [here, peer]).apply()
    print([])
except Failure:
    print(json.dumps([one["object"] for one in console.details["findings"] if one["finding"] == "error"]))""")
        return json.loads(output.splitlines()[-1])

    serve(hosts)
    assert hosts.setup(f"{hosts.adopt} --yes", 1)["code"] == "INSTALLER_NEEDED"
    for machine, expected in (hosts.here, ["Zimbra's sudoers"]), (hosts.peer, []):
        write(path(machine, "/etc/sudoers.d/monitoring"), "nagios ALL=(zimbra) /opt/zimbra/bin/zmcontrol\n")
        assert errors() == expected
    hosts.setup("--undo --yes", 0)
    assert hosts.here.shell("ss -Hltn sport = :389") and not path(hosts.here, CONFIG).exists()


def test_an_interrupted_adoption_enables_syncing_as_soon_as_zimbra_runs(hosts):
    """As one of 0.4.0, this record has no mark for that."""
    serve(hosts)
    assert hosts.setup(f"{hosts.adopt} --yes", 1)["code"] == "INSTALLER_NEEDED"
    texts = SYNC, COMPARISON, CUTOVER, START, PEER_JOINS
    assert pending(hosts, hosts.adopt, *texts) == [SYNC, COMPARISON, CUTOVER, PEER_JOINS, START]
    hosts.here.shell("install /bin/false /opt/zimbra/bin/zmcontrol")
    assert pending(hosts, hosts.adopt, *texts) == [CUTOVER, START, SYNC, PEER_JOINS]
    mark(hosts, "zcsmgr has started the adopted Zimbra")
    assert pending(hosts, hosts.adopt, *texts) == [START, SYNC, PEER_JOINS]
    mark(hosts, "zcsmgrd may run on braavos")
    assert pending(hosts, hosts.adopt, *texts) == [PEER_JOINS, START, SYNC]


def test_a_new_pair_syncs_before_the_peer_joins(hosts):
    assert pending(hosts, hosts.answers, START, SYNC, PEER_JOINS) == [START, SYNC, PEER_JOINS]


def test_the_greeting_of_the_peers_shell_is_not_taken_for_its_files(hosts):
    python(hosts, OPEN_PAIR + 'peer.run_with_output_to("tar -c -C /etc hosts", "tar -x -C /opt")')
    assert hosts.here.shell("cat /opt/hosts") == hosts.peer.shell("cat /etc/hosts")
