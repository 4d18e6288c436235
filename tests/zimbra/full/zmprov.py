# SPDX-License-Identifier: GPL-2.0-or-later
"""zmprov [-l] [-f FILE | COMMAND...]: the commands for accounts. `tool` has those for servers.

With -l it changes only LDAP, so that the table of mailboxes and mailboxd's cache stay as they were."""

import base64
import getopt
import subprocess
import sys
import uuid

import accounts
import store
from console import Error, call_mailboxd, interact, require_entry, succeeds

PAIRS, WORDS = getopt.getopt(sys.argv[1:], "lf:")
OPTIONS = dict(PAIRS)
USES_MAILBOXD = "-l" not in OPTIONS


def change(*lines: str) -> None:
    done = subprocess.run(["ldapmodify", "-x", "-o", "nettimeout=30", "-H", store.CONFIG["ldap_master_url"],
                           "-D", "uid=zimbra,cn=admins,cn=zimbra", "-w", "lab-ldap-password"],
                          input="\n".join(lines) + "\n", capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise Error("service.FAILURE", f"system failure: {' '.join(done.stderr.split())}")
    if USES_MAILBOXD:
        call_mailboxd()


def require_unused(address: str) -> None:
    if accounts.find_entry(address):
        raise Error("account.ACCOUNT_EXISTS", f"email address already exists: {address}")


def create_account(address: str, password: str) -> None:
    require_unused(address)
    (user, domain), account_id = address.split("@"), uuid.uuid4()
    change(f"dn: uid={user},ou=people,dc={domain.replace('.', ',dc=')}", "changetype: add",
           "objectClass: device", "objectClass: extensibleObject", f"cn: {user}", f"uid: {user}",
           f"mail: {address}", f"zimbraId: {account_id}",
           f"userPassword:: {base64.b64encode(password.encode()).decode()}")
    print(account_id)


def get_account(key: str, *names: str) -> None:
    entry = require_entry(key)
    account = accounts.from_entry(entry)
    entry |= {"zimbraAccountStatus": [account.status], "zimbraMailQuota": [str(account.quota)]}
    print(f"# name {account.name}")
    for name in sorted(entry.keys() - {"dn"}):
        if not names or name.lower() in map(str.lower, names):
            print("\n".join(f"{name}: {value}" for value in entry[name]))
    print()


def modify(key: str, *lines: str) -> None:
    change(f"dn: {require_entry(key)['dn'][0]}", "changetype: modify", *lines)


def modify_account(key: str, name: str, value: str) -> None:
    modify(key, f"replace: {name}", f"{name}: {value}")


def add_alias(key: str, alias: str) -> None:
    require_unused(alias)
    modify(key, "add: mail", f"mail: {alias}")


def rename_account(key: str, address: str) -> None:
    """Within its domain."""
    require_unused(address)
    entry = require_entry(key)
    account = accounts.from_entry(entry)
    modify(key, "delete: mail", f"mail: {account.name}", "-", "add: mail", f"mail: {address}")
    change(f"dn: {entry['dn'][0]}", "changetype: modrdn", f"newrdn: uid={address.split('@')[0]}",
           "deleteoldrdn: 1")
    if USES_MAILBOXD:
        mailbox = store.Mailbox(account)
        with store.transaction() as sql:
            sql.execute("UPDATE mailbox SET comment = %s WHERE id = %s", [address, mailbox.id])


def delete_account(key: str) -> None:
    entry = require_entry(key)
    if USES_MAILBOXD:
        store.delete_mailbox(accounts.from_entry(entry))
    change(f"dn: {entry['dn'][0]}", "changetype: delete")


def get_mailbox_info(key: str) -> None:
    if not USES_MAILBOXD:
        raise Error("service.INVALID_REQUEST", "invalid request: can only be used with SOAP")
    mailbox = store.Mailbox(accounts.from_entry(require_entry(key)))
    print(f"mailboxId: {mailbox.id}\nquotaUsed: {mailbox.totals()[0]}")


COMMANDS = {("ca", "createAccount"): create_account, ("ga", "getAccount"): get_account,
            ("ma", "modifyAccount"): modify_account, ("aaa", "addAccountAlias"): add_alias,
            ("ra", "renameAccount"): rename_account, ("da", "deleteAccount"): delete_account,
            ("gmi", "getMailboxInfo"): get_mailbox_info}


def execute(verb: str, *arguments: str) -> None:
    command = next((command for names, command in COMMANDS.items() if verb in names), None)
    (command or sys.exit(f"zmprov: the stand-in does not know {verb}"))(*arguments)


def main() -> bool:
    if USES_MAILBOXD and not succeeds(call_mailboxd):
        return False
    if WORDS:
        return succeeds(execute, *WORDS)
    interact(OPTIONS.get("-f"), lambda: "prov> ", execute)
    return True


if __name__ == "__main__":
    sys.exit(0 if main() else 2)
