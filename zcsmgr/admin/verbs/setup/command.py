# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup PEER`: questions, obstacles, the plan, and its application."""
import argparse
import os
import time

from base.changes import Changes
from base.console import WIDTH, Console
from base.host import Host
from base.outcome import Refusal
from base.plan import DRY_RUN, Plan
from base.record import Record
from base.review import Review
from base.ssh import Remote, host_of, with_recorded_user
from base.units import format_duration
from node import cluster, corosync, daemon, drbd, fence_secrets
from verbs.setup import (arguments, change_answers, files, former_replicas, new_zimbra, qdevice, questions,
                         steps, summary, survey, undo)
from verbs.setup.change import Change
from verbs.setup.spec import Node, Pair, Spec
from zimbra import zimbra

FINISHED, TESTED = "finished", "the failover test has passed"
add_arguments = arguments.add


def _is_set_up_otherwise(options: argparse.Namespace, here: Host) -> bool:
    """By hand, or by a setup that was typed on the peer."""
    status = cluster.find_status(here)
    if not status:
        return False
    peers = [node["name"] for node in status["nodes"] if not node["self"]]
    vips = [address.partition("/")[0] for service in status["services"]
            if options.service in (None, service["name"]) for resource in service["resources"]
            for address in (resource.get("address", ""), *resource.get("addresses", {}).values())]
    if (host_of(options.peer).partition(".")[0] not in peers
            or (options.address or "").partition("/")[0] not in vips):
        raise Refusal(f"{here.name} is already a node of another cluster than the one described. To add a "
                      "service, edit zcsmgr.conf. For a new peer, use `zcsmgr replace-node`")
    return True


def _connect(options: argparse.Namespace, changes: Changes, here: Host) -> Pair:
    console, record = changes.console, changes.record
    console.line(f"Looking at {here.name} and {options.peer} ...")
    peer = Remote(here, with_recorded_user(here, options.peer), console.interactive)
    if peer.name.lower() == here.name.lower():
        raise Refusal(f"{options.peer} calls itself {peer.name}, as this node does. Name the second node, or "
                      "rename it with `hostnamectl set-hostname`")
    spec = Spec.from_json(record.answers) if record.resumed else Spec(
        [Node(host.name, host.uname) for host in (here, peer)])
    if [node.uname for node in spec.nodes] != [here.uname, peer.uname]:
        raise Refusal(f"this node's setup was begun for {' and '.join(node.uname for node in spec.nodes)}. "
                      f"Continue it with `zcsmgr setup {spec.peer}`", "OTHER_ANSWERS")
    pair = Pair(spec, here, peer, Review(console, options.waive), changes, {})
    if not options.undo and not record.has(files.written_mark(cluster.CONFIG)):
        questions.read_passwords(pair, options)
    if not record.resumed:
        questions.Interview(pair, options).conduct()
    if spec.nodes[0].address and peer.source_address() == spec.vip:  # The VIP will go away.
        peer.reconnect_from(spec.nodes[0].address)
    peer.lock(here.name)
    return pair


def _show_command(pair: Pair, options: argparse.Namespace, title: str) -> None:
    console, parts = pair.changes.console, arguments.equivalent_command(pair.spec, options)
    console.details["command"] = " ".join(parts)
    console.heading(f"\n{title}")
    line = " "
    for part in parts:
        if len(line) + len(part) > WIDTH - 3:
            console.line(line + " \\")
            line = "     "
        line += " " + part
    console.line(line)


def _write_files(pair: Pair, directory: str) -> str:
    generated = {os.path.join(directory, os.path.basename(file.path)): file
                 for file in files.of_pair(pair)}
    for path in filter(pair.here.exists, generated):
        raise Refusal(f"{path} exists. Give --write an empty directory", "NOT_WRITTEN")
    for path, file in generated.items():
        pair.here.write(path, file.text, file.mode)
    return f"Wrote {', '.join(map(os.path.basename, generated))} to {directory}. Nothing else was changed."


def _plan(pair: Pair, options: argparse.Namespace) -> Plan:
    spec, record, console = pair.spec, pair.changes.record, pair.changes.console
    console.line("Looking for obstacles ...")
    installer = spec.installer = options.installer or (
        spec.installer if spec.installer and pair.here.exists(spec.installer) else "")
    if not record.resumed:
        former_replicas.recognise(pair)
        if spec.service == "zimbra" and not spec.adoption:
            new_zimbra.check_not_installed(pair)
    if not pair.changes.record.has(daemon.start_mark(pair.peer)):
        zimbra.check_installer(pair.review, pair.here, installer)
    third_machine = qdevice.step(pair)  # ssh may ask questions, which a progress line would overwrite
    survey.ask_missing_passwords(pair)
    with console.busy("  checking the nodes, the network and the fence devices"):
        users = steps.accounts(pair)
        survey.check_installer_needs(pair, installer)
        survey.check(pair)
    try:
        pair.review.conclude()
    except Refusal:
        if console.interactive and not record.resumed:
            _show_command(pair, options, "Your answers, for the next attempt")
        raise
    _show_command(pair, options, "The same setup without questions")
    with console.busy("Making the plan"):
        return Plan(console, [third_machine, *steps.build(pair, users, installer, options.yes)])


def _offer_test(pair: Pair, options: argparse.Namespace, may_ask: bool) -> str:
    console, record, step = pair.changes.console, pair.changes.record, steps.failover_test(pair)
    is_synced = drbd.state(pair.here, pair.spec.resource).is_synced
    if options.crash_test or (may_ask and is_synced and console.agrees(
            f"\n{step.title}? This interrupts the service twice.")):
        Plan(console, [step]).apply()
        record.mark(TESTED)
        return (f"The {'failover' if pair.spec.has_agents else 'switchover'} test has passed."
                + (daemon.MAIL_NOT_COUNTED if pair.spec.service in ("zimbra", "mail") else ""))
    resync = "" if is_synced else "No failover is possible until the initial resync has finished. "
    return f"{resync}Failover is untested: run `zcsmgr setup {pair.spec.peer} --crash-test`."


def _set_up(pair: Pair, options: argparse.Namespace) -> str:
    console, record, plan = pair.changes.console, pair.changes.record, _plan(pair, options)
    if options.write and not options.dry_run:
        return _write_files(pair, options.write)
    plan.show()
    if options.crash_test:
        console.line(f"Afterwards: {steps.failover_test(pair).title}.\n")
    summary.show_setup(pair)
    if options.dry_run:
        return DRY_RUN
    console.confirm("Setup asks again before it stops Zimbra. Do you have a current backup? Apply this plan?"
                    if pair.spec.adoption else "Apply this plan?", options.yes)
    began = time.monotonic()
    pair.save_spec()
    plan.apply()
    for host in pair.hosts:
        host.flush()
    record.mark(FINISHED)
    if any(node.former_replica for node in pair.spec.nodes):
        former_replicas.forget(pair.here)
    tested = _offer_test(pair, options, not options.yes)
    console.line(f"\n{daemon.summary(pair.here)}")
    return f"The pair is set up, after {format_duration(time.monotonic() - began)}. {tested}"


def _change(change: Change, options: argparse.Namespace) -> str:
    """A failover that was tested with the old answers proves nothing for the new ones."""
    text, pair = change.run(), change.new
    if options.dry_run:
        return text
    pair.changes.record.unmark(TESTED)
    if options.crash_test:
        pair.changes.console.confirm(f"{steps.failover_test(pair).title}?", options.yes)
    return f"{text} {_offer_test(pair, options, False)}"


def run(options: argparse.Namespace, console: Console, here: Host) -> str:
    fence_secrets.require_none(here, (device for _, device in options.fence))
    arguments.check_combination(options)
    here.lock()
    record = Record(here, "setup")
    changes = Changes(console, record, options.timeout)
    if options.undo:
        return undo.run(_connect(options, changes, here), options) if record.resumed else (
            f"Nothing to undo: {here.name} has no record of a setup. It is on the node where setup was "
            "typed.")
    if record.has(undo.BEGUN):
        raise Refusal(f"first finish `zcsmgr setup {options.peer} --undo`", "OTHER_ANSWERS")
    if record.resumed and options.write:
        raise Refusal("--write is for machines on which no setup has begun. To see what the command would "
                      "do here, use --dry-run", "OTHER_ANSWERS")
    if record.resumed:
        require = change_answers.require_changeable if record.has(FINISHED) else arguments.require_same_pair
        require(Spec.from_json(record.answers), options)
    if record.has(FINISHED):
        pair = _connect(options, changes, here)
        change = Change(pair, options)
        if change.is_needed():
            return _change(change, options)
        if options.crash_test and not record.has(TESTED) and not options.dry_run:
            console.confirm(f"{steps.failover_test(pair).title}?", options.yes)
            return _offer_test(pair, options, False)
    elif record.resumed or not _is_set_up_otherwise(options, here):
        return _set_up(_connect(options, changes, here), options)
    console.line(daemon.summary(here))
    console.details["code"] = "DONE_ALREADY"
    elsewhere = (f" {here.name} has no record of a setup. To change an answer, type the command on the node "
                 f"that has {record.path}. Or edit {cluster.CONFIG} and {corosync.CONFIG} on one node, and "
                 "run `zcsmgr copy-config --apply` there.")
    return "The pair is already set up; nothing was changed." + elsewhere * (not record.resumed)
