# SPDX-License-Identifier: GPL-2.0-or-later
"""The settings with which the full stand-in loses data: how an administrator makes them, whether they are in
force, and what a fault then loses. It asks the servers and reads the files, and never asks zcsmgr."""

import contextlib
import json
import uuid
from typing import Callable, Iterator, NamedTuple

from support.lab.reloading import exchange_heartbeats
from support.lab.watched import NAMES
from support.zimbra.zimbra_clients import deliver, read_mailbox
from support.zimbra.zimbra_cluster import ZimbraCluster

PATIENCE_S = 300
OK_OVER_DANGER_S = 10
MY_CNF = "/opt/zimbra/conf/my.cnf"
LOCALCONFIG = "/opt/zimbra/conf/localconfig.xml"
TUNING = "/opt/zimbra/conf/tuning/fast.cnf"
FLUSH = "innodb_flush_log_at_trx_commit"
DATABASE_LDIF = "'/opt/zimbra/data/ldap/config/cn=config/olcDatabase={2}mdb.ldif'"
# These need no JVM, so they also work while a knob holds zmlocalconfig.
SQL = "/opt/zimbra/common/bin/mysql -uzimbra -plab-mysql-password -Ne"
LDAP = "-x -H ldapi:/// -D cn=config -w lab-ldap-root-password"
NEXT_OPTIONS = f"/usr/sbin/mysqld --defaults-file={MY_CNF} --print-defaults | tr ' -' '\\n_'"


def ldap_replace(attribute: str, value: str) -> str:
    return (f"printf '%s\\n' 'dn: olcDatabase={{2}}mdb,cn=config' 'changetype: modify' "
            f"'replace: {attribute}' '{attribute}: {value}' | ldapmodify {LDAP}")


def ldif_append(line: str) -> str:
    return f"sed -i -e '/^# CRC32/d' -e '/^olcDbDirectory:/a {line}' {DATABASE_LDIF}"


def next_option(name: str) -> str:
    return f"$({NEXT_OPTIONS} | sed -n 's/.*{name}=//p' | tail -n 1)"


def key_is(key: str, pattern: str) -> str:
    return f"grep -A 1 'name=\"{key}\"' {LOCALCONFIG} | grep -q '{pattern}'"


class Setting(NamedTuple):
    """Commands for the Zimbra user."""
    running: str  # makes it while Zimbra runs
    stopped: str  # makes it for the next start; "": that is impossible
    is_in_force: str
    logged: str  # a part of the repair's event


def in_file(edit: str, is_in_force: str, logged: str) -> Setting:
    return Setting(edit, edit, is_in_force, logged)


def mailboxd_key(key: str) -> Setting:
    return in_file(f"zmlocalconfig -e {key}=true", key_is(key, "true"), f"{key}=false")


RUNS_UNSYNCED = f"[ \"$({SQL} 'SELECT @@{FLUSH}')\" != 1 ]"
STARTS_UNSYNCED = f"[ {next_option(FLUSH)} != 1 ] || {RUNS_UNSYNCED}"
LDAP_FLAGS = f"ldapsearch {LDAP} -b 'olcDatabase={{2}}mdb,cn=config' -s base"
SETTINGS = {
    "set_global": Setting(f"{SQL} 'SET GLOBAL {FLUSH} = 0'", "", RUNS_UNSYNCED, f"MariaDB: set {FLUSH} = 1"),
    "my_cnf": in_file(f"sed -i 's/^{FLUSH}.*/{FLUSH} = 0/' {MY_CNF}", STARTS_UNSYNCED,
                      f"my.cnf: set {FLUSH} = 1"),
    "include": in_file(f"mkdir -p $(dirname {TUNING}); printf '[server]\\n{FLUSH}=0\\n' >{TUNING}; "
                       f"echo \"!includedir $(dirname {TUNING})\" >>{MY_CNF}", STARTS_UNSYNCED,
                       f"my.cnf: set {FLUSH} = 1"),
    "flush_method": in_file(f"printf '[mysqld]\\ninnodb_flush_method = nosync\\n' >>{MY_CNF}",
                            f"[ {next_option('innodb_flush_method')} = nosync ] || "
                            f"[ $({SQL} 'SELECT @@innodb_flush_method') = nosync ]",
                            "set innodb_flush_method = O_DIRECT"),
    "ldap_nosync": Setting(ldap_replace("olcDbNoSync", "TRUE"), ldif_append("olcDbNoSync: TRUE"),
                           f"{LDAP_FLAGS} | grep -q 'olcDbNoSync: TRUE'", "removed olcDbNoSync: TRUE"),
    "ldap_flags": Setting(ldap_replace("olcDbEnvFlags", "writemap nometasync"),
                          ldif_append("olcDbEnvFlags: nometasync"),
                          f"{LDAP_FLAGS} | grep -q nometasync", "removed olcDbEnvFlags: nometasync"),
    "ldap_key": in_file("zmlocalconfig -e 'ldap_db_envflags=writemap nometasync'",
                        key_is("ldap_db_envflags", "nometasync"), "set ldap_db_envflags=writemap"),
    "blob_fsync": mailboxd_key("debug_disable_message_store_fsync"),
    "redolog_fsync": mailboxd_key("debug_disable_redolog_fsync"),
}
# Together, these give a running Zimbra the behaviour of its defaults, and need no JVM.
DEFAULTS = ("set_global", "my_cnf", "ldap_nosync", "ldap_flags")


def make(lab: ZimbraCluster, node: int, *names: str) -> None:
    lab.as_zimbra(node, "set -e; " + "; ".join(SETTINGS[name].running for name in names))


def make_for_next_start(lab: ZimbraCluster, node: int, *names: str) -> None:
    """Leaves Zimbra stopped, with its disk on that node."""
    lab.zcsmgr(node, "stop", "zimbra", timeout=PATIENCE_S)
    lab.zcsmgr(node, "start", "zimbra", "--until", "address", "--on", NAMES[node - 1])
    lab.as_zimbra(node, "set -e; " + "; ".join(SETTINGS[name].stopped for name in names) + "; sync -f ~")


@contextlib.contextmanager
def maintenance(lab: ZimbraCluster) -> Iterator[None]:
    lab.zcsmgr(1, "maintenance", "on", "zimbra")
    try:
        yield
    finally:
        lab.zcsmgr(1, "maintenance", "off", "zimbra")


@contextlib.contextmanager
def unrepairable_my_cnf(lab: ZimbraCluster, node: int) -> Iterator[None]:
    """The file has Zimbra's default, and is immutable. The service must be on that node at the end."""
    with maintenance(lab):
        make(lab, node, "my_cnf")
        lab.exec(node, "chattr", "+i", MY_CNF)
    try:
        yield
    finally:
        lab.exec(node, "chattr", "-i", MY_CNF)


def in_force(lab: ZimbraCluster, node: int, *names: str) -> list[str]:
    """Which of those settings, or of all, are in force."""
    tests = (f"if {SETTINGS[name].is_in_force}; then echo {name}; fi" for name in names or SETTINGS)
    servers_answer = f"{SQL} 'DO 1' && {LDAP_FLAGS} >/dev/null || exit; "
    return lab.as_zimbra(node, servers_answer + "; ".join(tests)).stdout.split()


def repairs(lab: ZimbraCluster, node: int) -> str:
    """Those that were logged since lab.mark()."""
    return "\n".join(event["text"] for event in lab.news(node, "SETTING_REPAIRED"))


def complaint(lab: ZimbraCluster, node: int) -> str:
    """What the status of that node has from Zimbra's monitor."""
    status = json.loads(lab.zcsmgr(node, "--json", "status", check=False).stdout)
    return "\n".join(line["text"] for line in status["attention"]
                     if line["code"] == "WHY_COMPLAINT" and line.get("resource") == "zimbra")


def wait_shown(lab: ZimbraCluster, text: str) -> None:
    """No node's status may stay OK for long. The cause may follow later, on a busy machine."""
    lab.until("the status shows a problem", lambda: all(complaint(lab, node) for node in lab.nodes),
              OK_OVER_DANGER_S)
    lab.until(f"the status says: {text}", lambda: all(text in complaint(lab, node) for node in lab.nodes),
              PATIENCE_S, 0.3)
    assert "DEGRADED" in lab.zcsmgr(2, "status", check=False).stdout


def wait_fine(lab: ZimbraCluster, node: int) -> None:
    """Until the driver has examined all changes, and the status shows nothing."""
    def is_fine() -> bool:
        script = lab.exec(node, "pgrep", "-f", "zimbra-guard$", check=False).stdout
        return not script and not any(complaint(lab, one) for one in lab.nodes)

    lab.until("the driver has no complaint", is_fine, PATIENCE_S, 0.3)


def wait_repaired(lab: ZimbraCluster, node: int, *names: str) -> None:
    lab.until("the status is not OK over the danger",
              lambda: not in_force(lab, node, *names) or complaint(lab, node), OK_OVER_DANGER_S)
    lab.until("the repairs are logged",
              lambda: all(SETTINGS[name].logged in repairs(lab, node) for name in names), PATIENCE_S, 0.3)
    assert in_force(lab, node, *names) == []
    wait_fine(lab, node)


def ready_to_fail_over(lab: ZimbraCluster) -> int:
    """Returns the active node."""
    lab.restore()
    lab.wait_settled(120)
    lab.wait_sync(seconds=180)
    exchange_heartbeats(lab)
    read_mailbox(lab)
    node = lab.wait_holder(seconds=PATIENCE_S)
    lab.mark()
    return int(node)


def losses(lab: ZimbraCluster, node: int, fault: Callable[[int], object]) -> set[str]:
    """Creates an account, delivers mail, and lets the fault hit the node right after the last 250. Returns
    which of "mail" and "account" the peer lacks after the failover."""
    user = uuid.uuid4().hex
    lab.as_zimbra(node, f"printf '%s\\n' 'dn: uid={user},ou=people,dc=got,dc=com' 'objectClass: device' "
                        f"'objectClass: extensibleObject' 'cn: {user}' 'mail: {user}@got.com' | "
                        f"ldapadd {LDAP}")
    names = [uuid.uuid4().hex for _ in range(3)]
    assert [deliver(lab, name) for name in names] == [250] * len(names)
    fault(node)

    lab.until("the peer has promoted its replica", lambda: lab.facts(3 - node)["primary"], PATIENCE_S, 0.2)
    active = lab.wait_holder(seconds=PATIENCE_S)
    readable = {mail["X-Name"] for mail in read_mailbox(lab)}
    found = lab.as_zimbra(active, f"zmprov ga {user}@got.com", check=False)
    assert found.returncode == 0 or "NO_SUCH_ACCOUNT" in found.stderr
    return {kind for kind, is_lost in (("mail", set(names) - readable), ("account", found.returncode))
            if is_lost}
