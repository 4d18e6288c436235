# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update --undo`: the programs go back, and the data stays.

    plan and ask --> take Zimbra out of control --> store the plan --> stop --> rename files --> start

Of the downtime, only the stop and the start take long. No node starts Zimbra by itself in between, and a
repetition finishes the stored plan."""
import argparse
import os
import time
from typing import Any, Dict, List

from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import LONG_S, Host, wait_until
from base.outcome import Failure, Refusal
from node import cluster, peers
from verbs.zimbra_update import contents, formats, history, localconfig, program_tree, saved
from verbs.zimbra_update.history import CORE
from verbs.zimbra_update.saved import CONTROL, LOCALCONFIG
from verbs.zimbra_update.service import Service
from zimbra import zimbra
from zimbra.zimbra import HOME

# "files": {NAME: whether the copy has it}; "generated": those to declare current; "undone": as UNDONE
Plan = Dict[str, Any]
QUESTION = "Undo the update? Zimbra is restarted once."
SETTINGS = (LOCALCONFIG, "conf/my.cnf", "common/etc/java/cacerts")  # An update may break these too.
MAIN_CF = "common/conf/main.cf"  # zmconfigd only edits it, so it has the administrator's settings too.
RESTORE = "Install a newer patch, or restore a backup from before the update; see backup.md in the manual"
NAMES_SHOWN = 20


def _show(console: Console, heading: str, names: List[str]) -> None:
    if names:
        more = [f"and {len(names) - NAMES_SHOWN} more"] if len(names) > NAMES_SHOWN else []
        console.paragraph(f"{heading}: {', '.join([*sorted(names)[:NAMES_SHOWN], *more])}.")


def _require_usable(host: Host, copy: saved.Copy, versions: Dict[str, str]) -> None:
    converted = formats.conversions(copy.state["formats"], formats.look(host, versions))
    if converted:
        raise Refusal(f"the update has converted Zimbra's data ({'; '.join(converted)}), which the earlier "
                      f"programs cannot use. {RESTORE}", "DATA_CONVERTED")
    expected = (copy.state["versions"].get(CORE), copy.state["new"].get(CORE), versions.get(CORE), None)
    if "changes" in copy.state and (versions != copy.state["new"] or
                                    history.configured(host).get(CORE) not in expected):
        raise Refusal(f"Zimbra was updated again, without a copy. {RESTORE}", "NOTHING_TO_UNDO")


def _plan(console: Console, host: Host, copy: saved.Copy) -> Plan:
    old, generated = copy.state["versions"], copy.state["generated"]
    versions = contents.read(host, contents.VERSIONS, str)
    _require_usable(host, copy, versions)
    with console.busy("Comparing the programs with their copy"):
        changes = copy.changes()
    later = {name for name, (_, then) in changes.items() if saved.modified(name) not in (0, then)}
    staying = later.intersection(SETTINGS)
    files = {name: is_old for name, (is_old, _) in changes.items() if name not in staying}
    new = copy.state["new"]
    undone = {name: new.get(name, "") for name in {*old, *new} if new.get(name) != old.get(name)}

    console.heading(f"Back to the programs of {time.strftime('%F %R', time.localtime(copy.state['time']))}:")
    for name, version in sorted(undone.items()):
        console.line(f"    {name}: {version or 'none'} -> {old.get(name, 'none')}")
    console.paragraph(f"{len(files)} files and directories go back. Mail, the database, LDAP, certificates, "
                      "and files that the update has not changed stay as they are.")
    _show(console, "These settings stay, because they may have been changed since", list(staying))
    _show(console, f"These may have been changed since, but go back; {saved.REPLACED} will have them",
          [name for name in later - staying - set(generated)
           if "changes" in copy.state or name.startswith("conf/") or "/etc/" in name])
    # A parallel start needs generated files that fit the templates, and the passwords in localconfig.xml.
    if LOCALCONFIG not in files and not program_tree.is_same(copy.tree, LOCALCONFIG):
        generated = []
    files.update({name: True for name in [*generated, CONTROL] if name != MAIN_CF})
    return {"files": files, "generated": generated, "undone": undone}


def _put_back(host: Host, copy: saved.Copy, plan: Plan) -> None:
    """zmcontrol goes first and returns last, so that not even an administrator starts a mixture."""
    files, replaced = plan["files"], f"{saved.REPLACED}/{int(copy.state['time'])}"
    names = sorted(files, key=lambda name: (name == CONTROL, name))
    for name in reversed(names):
        if not files[name] or os.path.lexists(f"{copy.tree}/{name}"):
            program_tree.set_aside(name, replaced, keeps_directory=files[name] and
                                   os.path.isdir(f"{copy.tree}/{name}") and
                                   not os.path.islink(f"{copy.tree}/{name}"))
    for name in filter(files.get, names):
        program_tree.put_back(name, copy.tree)
    for name in plan["generated"]:
        program_tree.touch(name)
    localconfig.preserve(host)
    host.run("sync", "--file-system", HOME, timeout_s=SLOW_COMMAND_S)
    contents.write(host, contents.UNDONE, plan["undone"])
    for directory in (saved.LAST, saved.OPEN):
        saved.Copy(host, directory).invalidate()


def _start(host: Host, service: Service) -> str:
    """Returns the node on which Zimbra is healthy."""
    try:
        service.hand_back()
        if not wait_until(lambda: cluster.service(host, service.name)["users"]["state"] == "served",
                          cluster.SETTLE_S):
            raise Failure("Zimbra is not healthy")
    except Failure as failure:
        raise Failure(f"{failure}. The earlier programs are back; see `zcsmgr why`") from None
    holder = str(cluster.service(host, service.name)["holder"])
    if holder == service.node:
        host.run(zimbra.helper_program(zimbra.ENABLE_SYNC), timeout_s=LONG_S)
        for directory in (saved.LAST, saved.OPEN):
            saved.delete(host, directory)
    return holder


def _confirmed_plan(options: argparse.Namespace, console: Console, host: Host, copy: saved.Copy) -> Plan:
    if "plan" in copy.state:
        console.line("Continuing an interrupted undo.")
        return dict(copy.state["plan"])
    plan = _plan(console, host, copy)
    console.confirm(QUESTION, options.yes)
    return plan


def _undo(options: argparse.Namespace, console: Console, host: Host, service: Service) -> str:
    copy = saved.newest(host)
    if not copy and not host.exists(contents.UNDONE):
        raise Refusal(f"the replicated disk has no copy of earlier programs. {RESTORE}", "NOTHING_TO_UNDO")
    if not copy:
        return f"The update was already undone, and Zimbra is healthy on {_start(host, service)}."
    plan = _confirmed_plan(options, console, host, copy)
    if cluster.service(host, service.name)["holder"] != service.node:
        raise Refusal(f"{service.name} has moved meanwhile. Repeat the command")
    service.require_ldap()
    service.take_out_of_control()
    copy.save(plan=plan)
    service.stop()
    _put_back(host, copy, plan)
    return (f"The update is undone, and Zimbra is healthy on {_start(host, service)}. The nodes keep the "
            "newer packages.")


def _undo_on_peer(options: argparse.Namespace, console: Console, host: Host, node: str) -> str:
    """Only the active node can read the copy while Zimbra runs."""
    peer = peers.connect(console, host, node, options.login or "")

    def ask(*more: str) -> Dict[str, Any]:
        with console.busy(f"Working on {node}"):
            result = peer.attempt("zcsmgr", "zimbra-update", "--undo", "--json", *more, timeout_s=LONG_S)
        if options.yes or not more:
            console.line(result.errors.rstrip())
        return dict(result.parsed(Failure(f"{node}: {result.message}")))

    answer = ask("--yes") if options.yes else ask()
    if answer["code"] == "NOT_CONFIRMED":
        console.confirm(QUESTION, False)
        answer = ask("--yes")
    if answer["result"] != "done":
        raise (Refusal if answer["result"] == "refused" else Failure)(answer["text"], answer["code"])
    return str(answer["text"])


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    service = Service(console, host)
    state = service.state
    is_active = state["phase"] == "active" and state["holder"] in service.present
    if is_active and state["holder"] != service.node:
        return _undo_on_peer(options, console, host, state["holder"])
    host.lock()
    service.require_ldap()
    if is_active:
        return _undo(options, console, host, service)
    console.confirm(f"{service.name} is not running. Mount its disk here, to see what can go back? That "
                    f"aborts a start, which ends the shells in {HOME}.", options.yes)
    try:
        service.abort_start()
        service.take_out_of_control()
    except Failure:
        service.restore_intent()
        raise
    try:
        return _undo(options, console, host, service)
    except Refusal:
        service.restore_intent()
        raise
