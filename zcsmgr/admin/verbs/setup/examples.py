# SPDX-License-Identifier: GPL-2.0-or-later
"""The services of docs/examples.md, for the packages of Debian 12."""
from functools import partial
from typing import Dict, List, NamedTuple

from base.host import LONG_S, Host, quote
from base.plan import Action, Step, never
from node import disks, filesystems, postgresql, replica, system, systemd
from node.accounts import Accounts
from node.filesystems import STAGING
from verbs.setup.spec import OLD_SUFFIX, Pair, Spec

RELEASE = "debian 12"
QUEUE, DATABASES = "/var/spool/postfix", postgresql.DATA
FIRST_USER_OID = 16384  # PostgreSQL names a database's directory by its OID


class Example(NamedTuple):
    packages: Dict[str, str]  # by program
    units: List[str]  # first those that start at boot
    fill: List[str]  # the command that fills the new file system


def _example(spec: Spec) -> Example:
    return {
        "mail": Example({"postconf": "postfix", "/usr/lib/dovecot/imap": "dovecot-imapd"},
                        ["postfix", "dovecot", "postfix@-"], ["cp", "-afT", QUEUE, f"{STAGING}/queue"]),
        "postgresql": Example({}, ["postgresql", postgresql.unit(spec.postgresql_version)],
                              ["cp", "-afT", DATABASES, STAGING]),
        "nfs": Example({"rpc.nfsd": "nfs-kernel-server"}, ["nfs-server", "nfsdcld"],
                       ["mkdir", "-p", f"{STAGING}/data", f"{STAGING}/clients"])}[spec.service]


def _detect_postgresql(pair: Pair) -> None:
    versions = []
    for host in pair.hosts:
        with pair.review.collecting("programs", host):
            versions.append(postgresql.find_version(host))
    if versions:
        pair.spec.postgresql_version = versions[0]
    if len(set(versions)) > 1:
        pair.review.obstacle("programs", pair.peer, f"it has PostgreSQL {versions[1]}, and {pair.here.name} "
                             f"has {versions[0]}. Install the same major version on both")


def _data_in_the_way(pair: Pair, host: Host) -> str:
    """This node's queue and databases are copied. Anything else would vanish below a mount."""
    service, directory = pair.spec.service, pair.spec.directory
    if disks.mount_at(host, directory):
        return f"a file system is mounted on {directory}"
    if service == "postgresql":
        databases = f"{postgresql.data_directory(pair.spec.postgresql_version)}/base"
        oids = [int(name) for name in host.entries(databases) if name.isdigit()]
        if host.exists(directory + OLD_SUFFIX):
            return f"{directory}{OLD_SUFFIX} exists"
        has_databases = any(oid >= FIRST_USER_OID for oid in oids)
        return "it has databases of its own" if host is pair.peer and has_databases else ""
    if service == "mail" and host is pair.peer and host.matches(f"{QUEUE}/deferred/*/*", f"{QUEUE}/hold/*"):
        return "it has mail in its queue"
    return f"{directory} is not empty" if host.entries(directory) else ""


def check(pair: Pair) -> None:
    service = pair.spec.service
    if system.release(pair.here) != RELEASE:
        pair.review.obstacle("system", pair.here, f"--service {service} has the units and paths of Debian "
                             "12. Follow examples.md in the manual instead")
    if service == "postgresql":
        _detect_postgresql(pair)
    for host in pair.hosts:
        system.check_programs(pair.review, host, _example(pair.spec).packages)
        found = _data_in_the_way(pair, host)
        if found:
            pair.review.obstacle("data", host, f"{found}. Move that data away")
    pair.review.note(f"{service} is stopped on both nodes during the setup. Its files in /etc are not "
                     "replicated: keep them equal on both.")
    if service == "mail":
        pair.review.note("Existing mailboxes are not moved. Create each mail user on both nodes, with the "
                         "same id and a home below /srv/mail.")


def add_accounts(pair: Pair, accounts: Accounts) -> None:
    accounts.add_residents([pair.spec.directory] + [QUEUE] * (pair.spec.service == "mail"))


def _edit(pair: Pair, host: Host, path: str, *argv: str) -> Action:
    def apply() -> None:
        pair.changes.back_up(host, path)
        host.run(*argv)
    return Action(host, quote(argv), never, apply)


def _settings(pair: Pair, host: Host) -> List[Action]:
    spec, write = pair.spec, partial(pair.changes.write, host)
    networks = list(dict.fromkeys(spec.site(node).network for node in spec.nodes))
    if spec.service == "mail":
        return [_edit(pair, host, "/etc/postfix/main.cf", "postconf", f"myhostname={spec.name}",
                      "home_mailbox=Maildir/"),
                write("/etc/dovecot/conf.d/99-zcsmgr.conf", "mail_location = maildir:~/Maildir\n")]
    if spec.service == "postgresql":
        directory = postgresql.settings_directory(spec.postgresql_version)
        access = f"{directory}/pg_hba.conf"
        lines = "\\n".join(f"host all all {network} scram-sha-256" for network in networks)
        return [write(f"{directory}/conf.d/zcsmgr.conf", "listen_addresses = '*'\n"),
                _edit(pair, host, access, "sed", "-i", f"$a {lines}", access),
                write("/etc/systemd/system/postgresql@.service.d/zcsmgr.conf",
                      "[Service]\nTimeoutStopSec=90\n")]
    clients = " ".join(f"{network}(rw,fsid=1,no_subtree_check)" for network in networks)
    return [pair.changes.directory(host, "/var/lib/nfs/nfsdcld"),
            write("/etc/exports.d/zcsmgr.exports", f"{spec.directory}/data {clients}\n"),
            write("/etc/nfs.conf.d/zcsmgr.conf", "[nfsd]\nvers3 = n\n"),
            write("/etc/systemd/system/nfs-server.service.d/zcsmgr.conf", "[Service]\nExecStart=\n"
                  f'ExecStart=unshare --uts sh -c "hostname {spec.name} && exec rpc.nfsd"\n')]


def _stop_units(pair: Pair, host: Host) -> None:
    for unit in _example(pair.spec).units:
        if systemd.is_wanted(host, unit):
            host.run("systemctl", "disable", "--now", unit, timeout_s=LONG_S)


def _fill(pair: Pair) -> None:
    here, spec = pair.here, pair.spec
    _stop_units(pair, here)  # They may have been started again since an interrupted run.
    here.run("drbdadm", "primary", spec.resource)
    filesystems.mount_staging(here, spec.device, spec.uuid)
    here.run(*_example(spec).fill, timeout_s=LONG_S)
    filesystems.unmount(here, STAGING)
    replica.demote(here, spec.resource)


def step(pair: Pair) -> Step:
    spec, example, actions = pair.spec, _example(pair.spec), []
    for host in pair.hosts:
        actions += [Action(host, f"systemctl disable --now {' '.join(example.units)}", never,
                           partial(_stop_units, pair, host)),
                    *_settings(pair, host), pair.changes.command(host, ["systemctl", "daemon-reload"], never)]
    actions.append(Action(pair.here, f"{quote(example.fill)} (with {spec.device} mounted there)", never,
                          lambda: _fill(pair)))
    if spec.service == "postgresql":
        actions += [Action(host, f"mv {DATABASES} {DATABASES}{OLD_SUFFIX} && mkdir {DATABASES}", never,
                           partial(filesystems.set_aside, host, DATABASES, DATABASES + OLD_SUFFIX))
                    for host in pair.hosts]
    return Step(f"Prepare {spec.service}", pair.changes.each_once(actions))
