# SPDX-License-Identifier: GPL-2.0-or-later
"""What `check` says about the examples' durability, with Debian's PostgreSQL, Dovecot, postconf and exportfs
under a real systemd. The configurations are those of conf/, and a tmpfs stands for the replicated disk."""

import re
import subprocess

import pytest

from support.drivers.dangers import Dangers
from support.init.box import Box
from support.paths import SOURCE

PACKAGES = ("postgresql", "dovecot-core", "postfix", "nfs-kernel-server", "resource-agents")
DURABILITY, UNCHECKED, LOCAL = ("error", "durability"), ("warning", "durability"), ("error", "local-data")


class Node(Box):
    def shell(self, script):
        return self.exec("sh", "-ec", "cd /\n" + script).stdout

    def use(self, text, resource):
        self.write("/root/zcsmgr.conf", text)
        self.exec("chmod", "600", "/root/zcsmgr.conf")
        self.service, self.resource = re.search('name = "(.*?)"', text)[1], resource

    def risks(self, *options):
        return [(found["finding"], found["risk"], found["text"])
                for found in self.driver("validate", *options) if "risk" in found]

    def dangers(self) -> Dangers:
        return Dangers(self.shell, "/root/zcsmgr.conf", self.service, "astapor", "/build")

    def only_risk(self, kind, *options):
        (found,) = self.risks(*options)
        assert found[:2] == kind, found
        return found[2]

    def passes(self, text):
        found = self.driver("validate")
        assert not [one for one in found if "risk" in one]
        assert {"resource": self.resource, "finding": "ok", "text": text} in found

    def sql(self, *statements):
        self.exec("sh", "-c", 'cd /; exec runuser -u postgres -- psql -Xq "$@"', "sh",
                  *(f"--command={one}" for one in statements))


def example(name):
    return (SOURCE / "conf" / f"zcsmgr-{name}.conf").read_text()


def with_agent(text, agent, options):
    """The example with an OCF agent in place of its first unit."""
    return re.sub(r'\{ type = "systemd";.*\}', f'{{ type = "ocf"; agent = "heartbeat:{agent}"; '
                  f"options = {{ {options} }}; }}", text, count=1)


@pytest.fixture(scope="module")
def node(tmp_path_factory):
    node = Node(tmp_path_factory.mktemp("systemd"))
    try:
        for package in PACKAGES:
            files = subprocess.check_output(["tar", "-cC", SOURCE / "build-packages" / package, "."])
            subprocess.run(node.command("tar", "-xC", "/", "--keep-directory-symlink", "--no-overwrite-dir"),
                           input=files, check=True, timeout=120)
        node.shell("""ldconfig; ip link set lo up
            for user in postgres dovecot dovenull postfix; do getent passwd $user || useradd -r $user; done
            groupadd -f postdrop
            systemctl daemon-reload""")
        yield node
    finally:
        node.close()


# ---- PostgreSQL ---------------------------------------------------------------------------------

SYNCS = "PostgreSQL syncs every commit"


@pytest.fixture(scope="module")
def version(node):
    """Makes a database cluster, and keeps a copy of it."""
    node.shell("mkdir -p /run/zcsmgr /etc/systemd/system/postgresql@.service.d")
    # Debian's wrapper polls the server several times in each start, half a second apart.
    node.unit("postgresql@.service.d/quick.conf", """[Service]
        ExecStart=
        ExecStart=sh -c 'runuser -u postgres -- /usr/lib/postgresql/$$(dirname %I)/bin/pg_ctl start \\
            -D /etc/postgresql/%I -o "$$(cat /srv/local/options)"'
        """)
    # The package's installation would put createcluster.conf in place. It gives a new cluster its conf.d.
    return node.shell("""rm -rf /etc/postgresql /var/lib/postgresql
        install -D -m 644 -t /etc/postgresql-common /usr/share/postgresql-common/createcluster.conf
        install -d -o postgres /etc/postgresql /var/lib/postgresql /run/postgresql /var/log/postgresql
        version=$(ls /usr/lib/postgresql | tail -n 1)
        pg_createcluster $version main -o ssl=off -- --no-sync >&2
        cp -a /etc/postgresql /root/etc; cp -a /var/lib/postgresql /root/data
        echo $version""").strip()


@pytest.fixture
def postgresql(node, version):
    node.unit_name = f"postgresql@{version}-main.service"
    node.etc, node.data = f"/etc/postgresql/{version}/main", f"/var/lib/postgresql/{version}/main"
    node.example = example("postgresql").replace("@15-", f"@{version}-")
    node.use(node.example, "systemd")
    node.shell(f"""mount -t tmpfs disk /var/lib/postgresql; cp -a /root/data/. /var/lib/postgresql
        rm -r /etc/postgresql; cp -a /root/etc /etc/postgresql; install -d -o postgres /srv/local
        systemctl reset-failed; systemctl start {node.unit_name}""")
    yield node
    node.shell(f"systemctl stop {node.unit_name}; umount /var/lib/postgresql; rm -r /srv/local")


def apply_fix(node, text):
    node.sql(*re.findall("`(.*?)`", text))


@pytest.mark.parametrize("edit, said", [
    ("echo 'fsync = off' >>{etc}/postgresql.conf", "fsync = off in {etc}/postgresql.conf:"),
    (r"printf 'Full_Page_Writes \047FALSE\047\t# fast\r\n' >{etc}/conf.d/fast.conf",
     "full_page_writes = off in {etc}/conf.d/fast.conf:1, so a failover can corrupt"),
    ("printf synchronous_commit=0 >/srv/local/x; echo \"include '/srv/local/x'\" >>{etc}/postgresql.conf",
     "synchronous_commit = off in /srv/local/x:1, so a failover can lose committed"),
    ("runuser -u postgres -- psql -c 'ALTER SYSTEM SET fsync TO no'",
     "fsync = off in {data}/postgresql.auto.conf:"),
])
def test_a_setting_in_any_file_is_found_before_and_after_a_restart_and_the_fix_works(postgresql, edit, said):
    postgresql.shell(edit.format(**vars(postgresql)))
    text = postgresql.only_risk(DURABILITY)
    assert said.format(**vars(postgresql)) in text
    postgresql.exec("systemctl", "restart", postgresql.unit_name)
    assert postgresql.only_risk(DURABILITY) == text
    apply_fix(postgresql, text)
    postgresql.passes(SYNCS)


def test_the_example_passes_also_with_settings_that_are_overridden_or_safe(postgresql):
    postgresql.passes(SYNCS)
    postgresql.write(f"{postgresql.etc}/conf.d/x.conf", "fsync=off\nfsync=on\nsynchronous_commit=local\n")
    postgresql.sql("SELECT pg_reload_conf()", "ALTER ROLE postgres SET synchronous_commit = remote_apply")
    postgresql.passes(SYNCS)


def test_settings_of_roles_and_databases_are_found_and_their_fixes_work(postgresql):
    postgresql.sql('CREATE ROLE "Shop Bot"', "CREATE DATABASE shop",
                   "ALTER DATABASE shop SET synchronous_commit = off",
                   'ALTER ROLE "Shop Bot" IN DATABASE shop SET synchronous_commit = false',
                   "ALTER ROLE postgres SET synchronous_commit = 'OFF'",
                   "ALTER ROLE ALL SET synchronous_commit = 0")
    found = postgresql.risks()
    assert {one[:2] for one in found} == {DURABILITY}
    assert sorted(re.search("off for (.*?),", one[2])[1] for one in found) == [
        "all roles", "all roles in database shop", "role Shop Bot in database shop", "role postgres"]
    for one in found:
        apply_fix(postgresql, one[2])
    postgresql.passes(SYNCS)


def test_a_setting_of_the_superuser_does_not_hide_that_of_the_server(postgresql):
    postgresql.sql("ALTER ROLE postgres SET synchronous_commit = on",
                   "ALTER SYSTEM SET synchronous_commit = off", "SELECT pg_reload_conf()")
    assert "postgresql.auto.conf" in postgresql.only_risk(DURABILITY)


def test_a_setting_that_only_the_running_server_has_is_found(postgresql):
    postgresql.shell(f"""echo 'fsync = off' >{postgresql.etc}/conf.d/x.conf
        systemctl restart {postgresql.unit_name}; rm {postgresql.etc}/conf.d/x.conf""")
    assert "fsync = off in the running server" in postgresql.only_risk(DURABILITY)
    postgresql.shell(f"""echo -F >/srv/local/options
        systemctl restart {postgresql.unit_name}""")
    assert "fsync = off on the command line" in postgresql.only_risk(DURABILITY)


def test_a_server_on_another_port_and_socket_is_found_through_the_wrapper_unit(postgresql):
    postgresql.shell(f"""cd {postgresql.etc}/conf.d
        printf 'port=5555\nunix_socket_directories=\\047/srv/local\\047\nfsync=off\n' >x.conf
        systemctl restart {postgresql.unit_name}""")
    postgresql.use(postgresql.example.replace(postgresql.unit_name, "postgresql.service"), "systemd")
    assert "fsync = off" in postgresql.only_risk(DURABILITY)


def test_a_server_that_refuses_or_hangs_is_a_warning(postgresql):
    postgresql.shell(f"""echo 'local all all scram-sha-256' >{postgresql.etc}/pg_hba.conf
        systemctl restart {postgresql.unit_name}""")
    text = postgresql.only_risk(UNCHECKED)
    assert "no password supplied" in text and "`local all postgres peer`" in text
    postgresql.exec("systemctl", "kill", "--signal=STOP", postgresql.unit_name)
    try:
        assert "psql: no answer in time" in postgresql.only_risk(UNCHECKED, "--timeout", "5")
    finally:
        postgresql.exec("systemctl", "kill", "--signal=CONT", postgresql.unit_name)


def test_a_stopped_server_raises_no_alarm_with_or_without_its_disk(postgresql):
    postgresql.exec("systemctl", "stop", postgresql.unit_name)
    assert postgresql.risks() == []
    postgresql.shell("umount /var/lib/postgresql")
    found = postgresql.risks()
    postgresql.shell("mount -t tmpfs disk /var/lib/postgresql")
    assert found == []


def test_a_tablespace_a_log_and_a_data_directory_on_the_local_disk_are_errors(postgresql):
    postgresql.shell("install -d -o postgres /srv/local/fast /var/lib/postgresql/slow")
    postgresql.sql("CREATE TABLESPACE fast LOCATION '/srv/local/fast'",
                   "CREATE TABLESPACE slow LOCATION '/var/lib/postgresql/slow'")
    assert "tablespace fast is in /srv/local/fast" in postgresql.only_risk(LOCAL)
    postgresql.sql("DROP TABLESPACE fast")
    for path, said in (("/pg_wal", "pg_wal is in /srv/local/"), ("", "data_directory is in /srv/local/")):
        postgresql.shell(f"""systemctl stop {postgresql.unit_name}; path={postgresql.data}{path}
            mv $path /srv/local; ln -s /srv/local/${{path##*/}} $path
            systemctl start {postgresql.unit_name}""")
        assert said in postgresql.only_risk(LOCAL)


def test_the_server_of_the_ocf_agent_is_asked_once_it_runs(postgresql, version):
    programs = f"/usr/lib/postgresql/{version}/bin"
    postgresql.use(with_agent(postgresql.example, "pgsql", f"""pgdata = "{postgresql.data}";
        pgctl = "{programs}/pg_ctl"; psql = "{programs}/psql"; config = "{postgresql.etc}/postgresql.conf";
        socketdir = "/run/postgresql"; start_opt = "-c synchronous_commit=off";"""), "ocf")
    # The pid file that a failover leaves, with the pid of some other process.
    postgresql.shell(f"""sed '1s/.*/1/' {postgresql.data}/postmaster.pid >/root/pid
        systemctl stop {postgresql.unit_name}
        install -o postgres /root/pid {postgresql.data}/postmaster.pid""")
    assert postgresql.risks() == []
    assert postgresql.outcome("start")[0] == "ok"
    try:
        assert "synchronous_commit = off on the command line" in postgresql.only_risk(DURABILITY)
    finally:
        assert postgresql.outcome("stop")[0] == "ok"


# ---- Dovecot and Postfix ------------------------------------------------------------------------

@pytest.fixture
def mail(node):
    node.use(example("mail"), "dovecot")
    node.shell("""mkdir -p /srv/mail /etc/dovecot /etc/postfix /var/spool/postfix
        mount -t tmpfs disk /srv/mail; mkdir /srv/mail/queue; mount --bind /srv/mail/queue /var/spool/postfix
        printf 'ssl = no\nprotocols =\nlisten = 127.0.0.1\n' >/etc/dovecot/dovecot.conf
        echo '!include_try local.conf' >>/etc/dovecot/dovecot.conf
        printf 'myhostname = mail.example.org\ncompatibility_level = 2\n' >/etc/postfix/main.cf
        touch /etc/postfix/master.cf; rm -f /etc/dovecot/local.conf; systemctl reset-failed""")
    yield node
    node.shell("""rm -f /etc/dovecot/local.conf; systemctl stop dovecot
        umount -q /var/spool/postfix /srv/mail || :""")


def test_dovecot_passes_unless_any_block_says_never(mail):
    mail.exec("systemctl", "start", "dovecot")
    for text in ("", "#mail_fsync = never\n", "mail_fsync = never\nmail_fsync = always\n"):
        mail.write("/etc/dovecot/local.conf", text)
        mail.passes("Dovecot syncs the mail that it stores")
    for text, place in (
            ('mail_fsync="never" # fast\r\n', "its configuration"),
            ("mail_fsync = never\nprotocol lmtp {\n mail_fsync = optimized\n}\n", "its configuration"),
            ("protocol lda {\n}\nprotocol imap {\n\tmail_fsync\t= never\n}", "`protocol imap {}`"),
            ("remote 192.0.2.0/24 {\nprotocol imap {\nmail_fsync=never\n}\n}\n", "`remote 192.0.2.0/24 {}`")):
        mail.write("/etc/dovecot/local.conf", text)
        assert f"mail_fsync = never in {place}, so" in mail.only_risk(DURABILITY)
    *_, setting, reload = re.findall("`(.*?)`", mail.only_risk(DURABILITY))
    mail.shell(f"sed -i 's/mail_fsync=never/{setting}/' /etc/dovecot/local.conf; {reload}")
    mail.passes("Dovecot syncs the mail that it stores")


def test_a_configuration_that_dovecot_cannot_read_is_a_warning_only_where_it_runs(mail):
    mail.exec("systemctl", "start", "dovecot")
    mail.write("/etc/dovecot/local.conf", "!include /srv/mail/dovecot.conf\n")
    assert "doveconf: " in mail.only_risk(UNCHECKED)
    mail.exec("systemctl", "stop", "dovecot")
    assert mail.risks() == []


def test_the_daemons_checks_follow_dovecots_includes_also_in_a_loop(mail):
    mail.exec("systemctl", "start", "dovecot")
    mail.write("/etc/dovecot/local.conf", "!include_try /srv/mail/*.conf\n!include dovecot.conf\n")
    found = mail.dangers()
    assert found.watches("/etc/dovecot/local.conf") and found.watches("/srv/mail/new.conf")
    assert found.watches("/etc/postfix/main.cf")
    assert found.unreadable == ["mail/drbd", "mail/dovecot"]  # this host has no drbdadm


def test_the_file_that_dovecot_is_started_with_counts(mail):
    mail.shell("{ cat /etc/dovecot/dovecot.conf; echo mail_fsync = never; } >/etc/dovecot/other.conf")
    mail.unit("dovecot.service", "[Service]\nType=notify\nExecStart=dovecot -F -c /etc/dovecot/other.conf\n")
    try:
        mail.exec("systemctl", "start", "dovecot")
        assert "mail_fsync = never" in mail.only_risk(DURABILITY)
    finally:
        mail.shell("rm /etc/systemd/system/dovecot.service; systemctl daemon-reload")
    mail.use(with_agent(example("mail"), "dovecot", 'config_file = "/etc/dovecot/other.conf";'), "ocf")
    assert "mail_fsync = never" in mail.only_risk(DURABILITY)


@pytest.mark.parametrize("agent", [False, True])
def test_the_queue_of_postfix_must_be_replicated_but_not_on_a_standby(mail, agent):
    if agent:
        mail.use(with_agent(example("mail"), "postfix", 'config_dir = "/etc/postfix";'), "ocf")
    else:
        mail.use(example("mail"), "postfix")
    mail.passes("Postfix's queue fails over")
    mail.shell("mkdir -p /var/spool/fast; postconf queue_directory=/var/spool/fast")
    assert "Postfix's queue is in /var/spool/fast" in mail.only_risk(LOCAL)
    mail.shell("umount /var/spool/postfix /srv/mail")
    assert mail.risks() == []


def test_a_maildir_on_another_disk_than_the_queue_needs_dirsync(mail):
    mail.use(example("mail"), "postfix")
    mail.shell("postconf home_mailbox=Maildir/")
    assert mail.risks() == []
    mail.shell("umount /var/spool/postfix; mount -t tmpfs other /var/spool/postfix")
    assert "/srv/mail is not the file system of Postfix's queue" in mail.only_risk(DURABILITY)
    mail.shell("postconf home_mailbox=Mailbox")
    assert mail.risks() == []
    mail.shell("postconf home_mailbox=Maildir/; umount /srv/mail; mount -t tmpfs -o dirsync disk /srv/mail")
    assert mail.risks() == []


# ---- NFS ----------------------------------------------------------------------------------------

CLIENTS = "192.0.2.0/24"
NO_ASYNC = "no writable NFS export is async"


@pytest.fixture
def nfs(node):
    """The kernel may lack the server, so the unit only fills the table of exports."""
    node.use(example("nfs"), "server")
    node.unit("nfs-server.service", "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=exportfs -r\n")
    node.shell("""mkdir -p /srv/nfs /srv/other /var/lib/nfs/nfsdcld /etc/exports.d; : >/var/lib/nfs/etab
        mount -t tmpfs disk /srv/nfs; mkdir /srv/nfs/clients /srv/nfs/data '/srv/nfs/our files'
        mount --bind /srv/nfs/clients /var/lib/nfs/nfsdcld""")
    yield node
    node.shell("systemctl stop nfs-server; umount /var/lib/nfs/nfsdcld /srv/nfs; rm -r /etc/exports.d")


def export(node, *lines):
    node.write("/etc/exports", "".join(line + "\n" for line in lines))
    node.shell("systemctl reset-failed; systemctl restart nfs-server")


def test_writable_exports_with_async_are_found_and_the_fix_works(nfs):
    export(nfs, f"/srv/nfs/data {CLIENTS}(rw,fsid=1,no_subtree_check) 192.0.2.9(ro,async,fsid=1)")
    nfs.passes(NO_ASYNC)
    nfs.write("/etc/exports.d/x.exports", f'"/srv/nfs/our files" -async,fsid=2 \\\n {CLIENTS}(rw)')
    nfs.shell("exportfs -r")
    text = nfs.only_risk(DURABILITY)
    assert text.startswith("/srv/nfs/our files is exported with async")
    nfs.shell("sed -i s/async/sync/ /etc/exports.d/x.exports; " + re.search("`(.*?)`", text)[1])
    nfs.passes(NO_ASYNC)
    nfs.shell(f"exportfs -o rw,async,fsid=1 {CLIENTS}:/srv/nfs/data")
    assert "/srv/nfs/data is exported with async" in nfs.only_risk(DURABILITY)
    nfs.exec("systemctl", "stop", "nfs-server")
    assert nfs.risks() == []


def test_the_daemons_checks_follow_the_table_of_exports(nfs):
    export(nfs, f"/srv/nfs/data {CLIENTS}(rw,fsid=1,no_subtree_check)")
    before = nfs.shell("stat /var/lib/nfs/etab | grep -v Access")
    found = nfs.dangers()
    assert found.texts == [] and found.watches("/var/lib/nfs/etab")
    assert nfs.shell("stat /var/lib/nfs/etab | grep -v Access") == before
    nfs.shell(f"exportfs -o rw,async,fsid=1 {CLIENTS}:/srv/nfs/data")
    assert nfs.shell("stat /var/lib/nfs/etab | grep -v Access") != before
    assert "is exported with async" in nfs.dangers().texts[0]


def test_a_writable_export_must_be_on_the_disk_of_a_service(nfs):
    export(nfs, f"/srv {CLIENTS}(rw,fsid=0)", f"/srv/other {CLIENTS}(ro,fsid=2)")
    nfs.passes(NO_ASYNC)
    export(nfs, f"/srv/other {CLIENTS}(rw,fsid=2) 192.0.2.9(rw,fsid=2)")
    assert "export is in /srv/other" in nfs.only_risk(LOCAL)
    nfs.use(example("nfs").replace("  }\n);", """  },
        { name = "other"; nodes = [ "astapor", "braavos" ]; stack = (
        { type = "filesystem"; device = "/dev/sdz"; directory = "/srv/other"; fstype = "ext4"; } ); }
        );""", 1), "server")
    nfs.passes(NO_ASYNC)


@pytest.mark.parametrize("directory, options, expected", [
    ("/srv/nfs/data", "rw", []), ("/srv/other", "ro,async", []),
    ("/srv/nfs/data", "rw,async", [DURABILITY]), ("/srv/nfs/data /srv/other", "rw,sync", [LOCAL])])
def test_the_exports_of_the_ocf_agent_are_checked_too(nfs, directory, options, expected):
    nfs.use(with_agent(example("nfs"), "exportfs", f'directory = "{directory}"; options = "{options}"; '
                       f'clientspec = "{CLIENTS}"; fsid = 1;'), "ocf")
    assert [one[:2] for one in nfs.risks()] == expected
