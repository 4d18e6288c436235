# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps of a Zimbra's life. Each types the manual's commands, checks their effect, and describes it.
Procedures of several commands are read from the manual itself."""

import re
import secrets
import shlex
import time
from typing import Callable

from support.manual import manual

from lifecycle import directory, outages, undo
from lifecycle.hosts import COMMAND_S, Host, Untested, as_zimbra, eventually, require
from lifecycle.run import KEPT, Json, Run, adapted

REPOSITORY = f"{KEPT}/restic"
BACKUP_UNIT = "zcsmgr-backup@zimbra"
PUBLISHED_S = 60
EXPORT = "/opt/zimbra/data/tmp/ldap.bak"  # of `zmslapcat data/tmp`
REPLICATED_S = 600  # A replica tries to reach its master once a minute.


def survey(run: Run) -> None:
    """Refuses hosts on which a later step would fail, and changes nothing."""
    options, first = run.options, run.first
    for host in run.hosts:
        for program in ("zcsmgr", "restic", "systemd-nspawn"):
            require(host.ask(f"command -v {program} || true"), f"install {program} on {host.name}")
        for release in [options.upgrade, *([options.release] if host is first else [])]:
            require(host.existing([f"{release}/install.sh"]), f"unpack a release in {release} on {host.name}")
        traces = ", ".join(sorted(host.existing(["/etc/zcsmgr/zcsmgr.conf", KEPT, "/root/restored"])))
        require(not traces, f"{host.name} has {traces}. The test needs hosts that were never a pair")
    packages, address = first.packages(), first.ask(f"ip -o address show to {options.vip}").split()
    require("zimbra-core" in packages, f"install Zimbra on {first.name} first")
    require(address, f"{options.vip} is not an address of {first.name}")
    if run.third:
        run.facts.update(server=directory.setting(first, "zimbra_server_hostname"),
                         has_own_ldap=directory.is_among(first, "ldap_url"),
                         has_own_master=directory.is_among(first, "ldap_master_url"))
        directory.shared_entries(run.third, run.facts["server"])
    run.load.read_back(set(), seconds=0)  # tries the password once, since retries would lock the account
    run.facts.update(packages=packages, address=f"{address[3]} dev {address[1]}", date=time.strftime("%F"),
                     system=first.ask('. /etc/os-release; echo "$PRETTY_NAME, $(uname -srm)"'),
                     drbd=first.ask("modinfo -F version drbd"), zcsmgr=first.ask("zcsmgr --version"))


def _adopt(run: Run, release: str, options: list[str]) -> None:
    run.type(run.first, shlex.join(["zcsmgr", "setup", run.second.name, "--adopt", "--installer", release,
                                    *options, "--yes"]))
    device = run.once("device", lambda: run.roles()[0].ask("findmnt -no SOURCE /opt/zimbra"))
    require(device.startswith("/dev/drbd"), f"/opt/zimbra is on {device}")


def adopt(run: Run) -> str:
    run.once("mail flows", run.load.await_new_mail)
    _adopt(run, run.options.release, run.options.setup)
    return "Zimbra runs on DRBD"


def _require_active(run: Run, host: Host) -> str:
    require(run.await_ready() == host.name, f"Zimbra does not run on {host.name}")
    return f"Zimbra runs on {host.name}"


def cut_power(run: Run) -> str:
    active, standby = run.roles()
    before = run.once("boot", active.boot_id)
    run.type(standby, "zcsmgr crash-test --yes")
    seen = _require_active(run, standby)
    require(eventually(active.boot_id, PUBLISHED_S) != before, f"{active.name} has not booted")
    return f"{seen}; {active.name} has booted"


def move(run: Run) -> str:
    active, standby = run.roles()
    run.type(active, f"zcsmgr move zimbra {standby.name}")
    return _require_active(run, standby)


def _update(run: Run, anchor: str, directory: str = "/root") -> tuple[dict[str, str], str]:
    """Follows a section of zimbra.md. Returns the packages that have changed, and what was seen."""
    roles = active, standby = run.roles()
    old_packages, old_jars = run.once("before", lambda: (active.packages(), sorted(active.jars())))
    for node, line in manual.steps(anchor):
        line = adapted(line, {"astapor": active.name, "braavos": standby.name})
        run.type(roles[node - 1], line.replace("zimbra-update", "zimbra-update --yes"),
                 f"cd {shlex.quote(directory)}")
    serving = active if run.await_ready() == active.name else standby
    packages, jars = active.packages(), active.jars()
    require(packages == standby.packages(), "the nodes have different packages")
    added, removed = jars - set(old_jars), set(old_jars) - jars
    wrong = serving.existing(added | removed) ^ added
    require(not wrong, f"the replica lacks new jars, or has old ones: {' '.join(sorted(wrong)[:5])}")
    changed = dict(packages.items() - old_packages.items())
    return changed, f"packages: {len(changed)} new; jars on the replica: +{len(added)} -{len(removed)}"


def patch(run: Run) -> str:
    changed, seen = _update(run, "patches")
    _require_active(run, run.roles()[1])
    if not changed:
        raise Untested("Zimbra's repository has no newer package")
    return seen


def upgrade(run: Run) -> str:
    active, count = run.roles()[0], "grep -c 'CONFIG SESSION COMPLETE' /opt/zimbra/.install_history"
    before = run.once("configurations", lambda: active.ask(count))
    changed, seen = _update(run, "upgrading-zimbra", run.options.upgrade)
    require("zimbra-core" in changed, "zimbra-core has its old version")
    require(active.ask(count) != before, "Zimbra's setup has not configured the new release")
    return f"zimbra-core {changed['zimbra-core']}; {seen}"


def _require_published(run: Run, kind: str) -> None:
    def look() -> None:
        last = run.service().get(kind) or {}
        require(last.get("result") == "ok", f"the status shows no good {kind}. {last.get('text', '')}")
    eventually(look, PUBLISHED_S)


def back_up(run: Run) -> str:
    """The repository is a directory of the first host, which is made the standby, and is restored later."""
    if run.roles()[0] is run.first:
        move(run)
    create, *schedule = manual.lines("back-up", "backup.md")
    run.first.write_secret(f"{KEPT}/restic-password", run.state["token"])
    for host in run.hosts:
        host.write_secret("/etc/zcsmgr/restic-repository", REPOSITORY)
        host.write_secret("/etc/zcsmgr/restic-password", run.state["token"])
    run.type(run.first, create)
    for host in run.hosts:
        for line in schedule:
            run.type(host, line)
    backed_up = run.load.acknowledged()
    run.read_back(backed_up)  # A third host's queue is not in the backup.
    run.facts["last_backed_up"] = max(backed_up)
    state = f"systemctl show --value -p ActiveState {BACKUP_UNIT}"
    run.first.ask(f"systemctl start {BACKUP_UNIT}")
    eventually(lambda: require(run.first.ask(state) in ("inactive", "failed"), "the backup runs"), COMMAND_S)
    require(run.first.ask(state) == "inactive", f"see `journalctl -u {BACKUP_UNIT}` on {run.first.name}")
    _require_published(run, "backup")
    return "the status shows the backup"


def _require_no_rehearsal(run: Run, standby: Host) -> str:
    """The container of a rehearsal reaches no other server."""
    began, answer = time.monotonic(), standby.ask('zcsmgr rehearse 2>&1 || echo "exit code $?"')
    seconds = time.monotonic() - began
    require(answer.endswith("exit code 1") and "LDAP" in answer, f"no refusal, but: {answer[-300:]}")
    require(not run.service().get("rehearsal"), "the status shows a rehearsal")
    return f"refused after {seconds:.0f} s, since the LDAP master is on another server"


def rehearse(run: Run) -> str:
    standby, account = run.roles()[1], run.options.account
    if run.third and not run.facts["has_own_master"]:
        return _require_no_rehearsal(run, standby)
    standby.write_secret(f"{KEPT}/mail-password", account.password)
    run.type(standby, shlex.join(["zcsmgr", "rehearse", "--mailbox", account.address,
                                  "--password-file", f"{KEPT}/mail-password"]))
    _require_published(run, "rehearsal")
    return "the copy delivered a mail"


def destroy(run: Run) -> str:
    """The only step whose commands are not in the manual."""
    active, standby = run.roles()
    size = 'blockdev --getsize64 "$(findmnt -no SOURCE /opt/zimbra)"'
    run.facts["size_mb"] = run.once("size", lambda: int(active.ask(size)) >> 20)
    if run.facts.get("has_own_ldap"):  # The backup lacks this account, and the other LDAP servers have it.
        address = f"acceptance-{run.state['token']}@{run.options.account.address.partition('@')[2]}"
        create = f"zmprov ca {address} aA1-{secrets.token_hex()}"
        run.once("account", lambda: active.ask_zimbra(create, "zmprov ca"))
        run.once("replicated", lambda: eventually(lambda: directory.require_agreement(active), REPLICATED_S))
    run.type(active, "zcsmgr stop zimbra")
    run.facts["last_destroyed"] = max(run.load.acknowledged())
    for host in (standby, active):
        run.type_script(host, "destroy")
        require(not host.packages() and not host.existing(["/opt/zimbra"]), f"{host.name} still has Zimbra")
    newer = run.load.acknowledged() - expected_mails(run)
    return f"both replicas are erased, with {len(newer)} mails that came after the backup began"


def _copy_export(source: Host, target: Host, path: str) -> None:
    target.ask(f"umask 077; base64 -d >{path}", source.ask(f"base64 {EXPORT}"))


def _keep_current_accounts(run: Run, line: str) -> None:
    """Gives zimbra-after-restore the third host's directory. If the restored server is the only master, the
    command prints how to reload the other servers; a repeated one only prints that again."""
    first, third, file = run.first, run.other, f"{KEPT}/ldap.bak"
    program, argument = line.split()
    run.type(third, as_zimbra("libexec/zmslapcat data/tmp"))
    run.once("copy", lambda: _copy_export(third, first, file))
    line = f"{program} --ldap {file} {argument}"
    run.type(first, line)
    if advice := re.findall(r"^ {4}(\S.*(?:\n {8}.*)*)", first.ask(line), re.M):
        export, reload = advice
        run.type(first, export)
        run.once("copy back", lambda: _copy_export(first, third, EXPORT))
        run.type(third, reload, f"chown zimbra: {EXPORT}")


def restore(run: Run) -> str:
    options = run.options
    values = {"/root/zcs-10.1": options.upgrade, "500G": f"{run.facts['size_mb']}M",
              "vg0": options.volume_group, "apt-get": run.first.ask("command -v apt-get || echo dnf")}
    shell = f"export RESTIC_REPOSITORY={REPOSITORY} RESTIC_PASSWORD_FILE={KEPT}/restic-password"
    run.type(run.first, f"ip address replace {run.facts['address']}")
    for line in manual.lines("restoring-a-lost-pair", "backup.md"):
        if line.startswith("id="):
            shell += "; id=" + run.once(line, lambda: run.first.ask(f"{shell}; {line}; echo $id"))
        elif line.startswith("zcsmgr setup"):
            _adopt(run, options.upgrade, options.setup_after_restore)
        elif "zimbra-after-restore" in line and run.facts.get("has_own_ldap"):
            _keep_current_accounts(run, line)
        else:
            run.type(run.first, adapted(line, values), shell)
    _update(run, "patches")
    return f"a pair again; {_require_active(run, run.second)}"


def compare_ldap_servers(run: Run) -> str:
    if not run.facts["has_own_ldap"]:
        raise Untested("the server has no LDAP of its own")
    active = run.roles()[0]
    return eventually(lambda: directory.require_agreement(active), REPLICATED_S)


def expected_mails(run: Run) -> set[int]:
    """Every acknowledged mail, except for those between the backup and the destruction."""
    destroyed = range(run.facts.get("last_backed_up", 0) + 1, run.facts.get("last_destroyed", 0) + 1)
    return {number for number in run.load.acknowledged() if number not in destroyed}


STEPS: dict[str, Callable[[Run], str]] = {
    "adopt": adopt, "power-cut": cut_power, "move": move, "ldap-stopped": outages.stop_ldap,
    "ldap-unreachable": outages.block_ldap, "ldap-hung": outages.hang_ldap,
    "boot-orders": outages.boot_in_all_orders,
    "patch": patch, "undo": undo.undo_bad_patch,  # A pending patch would be undone with the bad one.
    "upgrade": upgrade, "backup": back_up, "rehearse": rehearse, "destroy": destroy, "restore": restore,
    "ldap-agrees": compare_ldap_servers}
WITH_THIRD_HOST = ("ldap-stopped", "ldap-unreachable", "ldap-hung", "boot-orders", "ldap-agrees")


def of_run(state: Json) -> list[str]:
    return [name for name in STEPS if len(state["hosts"]) == 3 or name not in WITH_THIRD_HOST]
