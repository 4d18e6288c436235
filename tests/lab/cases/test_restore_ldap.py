# SPDX-License-Identifier: GPL-2.0-or-later
"""The backup and the restore of a server whose LDAP is replicated, with real slapd and restic.

The pair has the LDAP server "pair". It is backed up by conf/backup, and lost after further changes. Each test
then follows what zimbra-after-restore prints, until both servers agree."""

import re
import shlex
import subprocess

import pytest

from support.lab.cluster import FULL_ZIMBRA, PACKAGES, SOURCE, read, require_programs, write
from support.setup.setup_hosts import Machine
from support.setup.surveys import path
from support.waiting import until
from support.zimbra import ldap_config
from support.zimbra.description import ZIMBRA_ID

ADDRESSES = {"pair": "172.17.18.190", "other": "172.17.18.20"}
EXPORT = "/opt/zimbra/data/tmp/ldap.bak"
# Zimbra's programs, as far as LDAP goes. Like zmslapadd, slapadd loads into whatever database is there.
PROGRAMS = {
    "bin/ldap": """pid=~/data/ldap/state/run/slapd.pid; ulimit -n 1024
        runs() { [ -e $pid ] && grep -qs slapd /proc/$(cat $pid)/cmdline; }
        case $1 in
        start) ! runs && /usr/sbin/slapd -F ~/data/ldap/config -h ldap:/// ;;
        stop) runs || exit 0; kill $(cat $pid); while runs; do sleep 0.1; done ;;
        status) runs
        esac""",
    "bin/zmcontrol": 'exec ~/bin/ldap "$1"',
    "bin/zmhostname": "hostname",
    "libexec/zmslapcat": 'umask 027; /usr/sbin/slapcat -F ~/data/ldap/config -b "" -l $1/ldap.bak',
    "libexec/zmslapadd": 'umask 027; [ -f $1 ] && /usr/sbin/slapadd -w -q -F ~/data/ldap/config -b "" -l $1',
    "libexec/zmfixperms": "", "libexec/zmsyslogsetup": ""}
INSTALL = f"""
    mount -t overlay -o lowerdir={PACKAGES}/zimbra-servers/usr:/usr none /usr; mount -t tmpfs none /root
    echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start
    useradd -M -U -u {ZIMBRA_ID} -d /opt/zimbra -s /bin/bash zimbra
    printf '%s\\n' {" ".join(f"'{address} {name}'" for name, address in ADDRESSES.items())} >/etc/hosts
    mkdir -p /opt/zimbra; cd /opt/zimbra; mkdir -p conf data/tmp data/ldap/config data/ldap/state/run
    mkdir -p data/ldap/mdb/db; touch conf/localconfig.xml
    echo 'PATH=/opt/zimbra/bin:$PATH' >.bash_profile
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ldap \\
        -keyout conf/slapd.key -out conf/slapd.crt"""
BACKUP = f"""
    mkdir -p /etc/zcsmgr /run/bin; ln -s /bin/true /run/bin/dpkg-query
    printf '#!/bin/sh\\necho whole\\n' >/run/bin/zcsmgr; chmod +x /run/bin/zcsmgr
    echo /root/repository >/etc/zcsmgr/restic-repository; echo secret >/etc/zcsmgr/restic-password
    restic init; unset RESTIC_REPOSITORY RESTIC_PASSWORD
    PATH=/run/bin:$PATH ZCSMGR_SERVICE=zimbra ZCSMGR_DIRECTORY=/opt/zimbra {SOURCE}/conf/backup"""
RESTIC = "export HOME=/root RESTIC_REPOSITORY=/root/repository RESTIC_PASSWORD=secret\n"
RESTORE = """id=$(restic dump --host zimbra-whole latest id)
    restic restore $id --exclude /opt/zimbra --target /root/restored
    restic restore $id --include /opt/zimbra --target /"""
PROGRAM = f"{SOURCE}/zcsmgr/helpers/restore/zimbra-after-restore"
SITES = {  # the arguments of ldap_config.config() for each server
    "master": {"pair": (True,), "other": (False, "ldap://pair:389")},
    "replica": {"pair": (False, "ldap://other:389"), "other": (True,)},
    "two masters": {"pair": (True, "ldap://other:389", 1), "other": (True, "ldap://pair:389", 2)}}

ARCHIVED = dict.fromkeys(("ann", "bob", "cat", "dan"), True)
CURRENT = {"ann": False, **dict.fromkeys(("cat", "dan", "eve", "fay"), True)}


class Server(Machine):
    def install(self, is_master, *replication):
        self.is_master = is_master
        self.shell(INSTALL + "; mkdir -p data/ldap/accesslog/db" * is_master)
        for name, script in PROGRAMS.items():
            write(path(self, f"/opt/zimbra/{name}"), f"#!/bin/bash\n{script}\n", 0o755)
        write(path(self, "/root/config.ldif"), ldap_config.config("/opt/zimbra", is_master, *replication))
        self.shell("/usr/sbin/slapadd -F /opt/zimbra/data/ldap/config -n 0 -l /root/config.ldif\n"
                   "chown -R zimbra: /opt/zimbra")

    def as_zimbra(self, script):
        return self.shell(f"su - zimbra -c {shlex.quote(script)}")

    def modify(self, ldif):
        login = shlex.join(ldap_config.ADMIN)
        self.shell(f"echo {shlex.quote(ldif)} | ldapmodify -a {login} -H ldap://127.0.0.1")

    def set_password(self, user, password):
        self.modify(f"dn: uid={user},ou=people,dc=got,dc=com\nchangetype: modify\nreplace: userPassword\n"
                    f"userPassword: {password}")

    def create(self, user):
        self.modify(f"dn: uid={user},ou=people,dc=got,dc=com\nobjectClass: device\n"
                    f"objectClass: extensibleObject\ncn: {user}\nuid: {user}\nuserPassword: secret")

    def entries(self):
        found = self.shell("ldapsearch -xLLL -H ldap://127.0.0.1 -b '' '*' entryCSN || true")
        return sorted(sorted(entry.splitlines()) for entry in found.split("\n\n") if entry.strip())

    def accounts(self):
        """Each with whether it has its first password."""
        return {line[5:]: "userPassword:: c2VjcmV0" in entry for entry in self.entries() for line in entry
                if line.startswith("uid: ") and line != "uid: zimbra"}

    def kill(self):
        self.shell("kill -KILL $(cat /opt/zimbra/data/ldap/state/run/slapd.pid) || true")


class Site:
    def __init__(self, folder):
        require_programs("zimbra-servers")
        self.pair, self.other = self.both = [Server(folder, name) for name in ADDRESSES]
        self.late = {}

    def install(self, kind):
        self.pair.shell(f"ip link add eth0 type veth peer name eth0 netns {self.other.pid}")
        for server, name in zip(self.both, ADDRESSES):
            server.shell(f"ip address add {ADDRESSES[name]}/24 dev eth0; ip link set eth0 up")
            server.install(*SITES[kind][name])
        self.masters = [server for server in self.both if server.is_master]
        first, second = self.masters[0], self.other if self.masters[0] is self.pair else self.pair
        write(path(first, EXPORT),
              read(f"{FULL_ZIMBRA}/conf/server.ldif").replace("{SERVER_NAME}", "pair"))
        first.as_zimbra(f"libexec/zmslapadd {EXPORT} && rm -f {EXPORT} && ldap start")
        first.create("cat")
        second.as_zimbra("ldap start")
        self.await_agreement()
        self.masters[-1].create("dan")
        self.await_agreement()

    def await_agreement(self):
        until("all LDAP servers agree", lambda: self.pair.entries() == self.other.entries() != [], 60)

    def back_up_change_and_lose_the_pair(self):
        self.pair.shell(RESTIC + BACKUP)
        self.masters[0].create("eve")
        self.masters[0].set_password("ann", "changed")
        self.masters[0].modify("dn: uid=bob,ou=people,dc=got,dc=com\nchangetype: delete")
        self.masters[-1].create("fay")
        self.await_agreement()
        assert self.other.accounts() == CURRENT
        self.pair.kill()
        self.pair.shell(f"rm -r /opt/zimbra\n{RESTIC}{RESTORE}")

    def after_restore(self, exit_code, *options):
        result = subprocess.run(self.pair.namespace.words(PROGRAM, *options, "/root/restored"),
                                capture_output=True, text=True, timeout=120)
        assert result.returncode == exit_code, result.stdout + result.stderr
        return result.stdout + result.stderr

    def copy_export(self, source, target, name=EXPORT):
        write(path(target, name), path(source, EXPORT).read_text(), 0o600)
        target.shell(f"chown zimbra {name}")

    def reload_other_as_advised(self, output):
        export, reload = re.findall(r"su - zimbra -c '.*?'", output, re.S)
        self.pair.shell(export)
        self.pair.create("hal")  # too late for the export
        self.copy_export(self.pair, self.other)
        self.other.shell(reload)
        self.late = {"hal": True}

    def expect(self, accounts):
        """Also after a change on each master, and a restart of both servers."""
        for number, master in enumerate(self.masters):
            master.create(f"later{number}")
            accounts = {**accounts, f"later{number}": True}
        self.await_agreement()
        for server in self.both:
            server.as_zimbra("ldap stop; ldap start")
        self.masters[0].create("last")
        self.await_agreement()
        assert self.pair.accounts() == self.other.accounts() == {**accounts, **self.late, "last": True}


@pytest.fixture
def site(tmp_path):
    made = Site(tmp_path)
    yield made
    for server in made.both:
        server.kill()
        server.close()


def lose(site, kind):
    """Returns the refusal of the command as the manual prints it."""
    site.install(kind)
    site.back_up_change_and_lose_the_pair()
    before = site.other.entries()
    refusal = site.after_restore(1)
    assert site.pair.entries() == [] and site.other.entries() == before
    return refusal


@pytest.mark.parametrize("kind", SITES)
def test_the_current_accounts_are_kept(site, kind):
    refusal = lose(site, kind)
    site.other.shell(re.search(r"`(su .*?)`", refusal)[1])
    site.copy_export(site.other, site.pair, "/root/ldap.bak")
    assert "no export" in site.after_restore(1, "--ldap", "/etc/hosts")
    if kind == "replica":
        assert "its master's accounts count" in site.after_restore(1, "--ldap", "restored")
    if site.other.is_master:  # after the export
        site.other.create("gus")
    output = site.after_restore(0, "--ldap", "/root/ldap.bak")
    assert ("reload" in output) == (kind == "master")
    if kind == "master":
        site.reload_other_as_advised(output)
    site.expect({**CURRENT, "gus": True} if site.other.is_master else CURRENT)

    before = site.pair.entries()
    site.after_restore(0, "--ldap", "/root/ldap.bak")
    assert "already" in site.after_restore(1, "--ldap", "restored") and site.pair.entries() == before


@pytest.mark.parametrize("kind", ["master", "two masters"])
def test_all_servers_return_to_the_archive(site, kind):
    assert "--ldap restored" in lose(site, kind)
    write(path(site.pair, "/root/damaged"), "dn: cn=servers,cn=zimbra\nobjectClass: device\n\nnonsense\n")
    assert "could not be loaded" in site.after_restore(1, "--ldap", "/root/damaged")
    if kind == "two masters":
        site.other.shell(re.search(r"`(su .*?)`", site.after_restore(1, "--ldap", "restored"))[1])
    output = site.after_restore(0, "--ldap", "restored")
    used_kib = site.pair.shell("du -k /opt/zimbra/data/ldap/*/db/data.mdb | cut -f1").split()
    assert len(used_kib) == 2 and max(map(int, used_kib)) < 4096, "both sparse files were packed"
    site.pair.create("gus")  # as the first login writes
    site.reload_other_as_advised(output)
    site.expect({**ARCHIVED, "gus": True})
