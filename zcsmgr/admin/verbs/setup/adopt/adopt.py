# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps of --adopt. Whatever can fail while mail is still served comes before the cutover."""
import json
import termios
import time
from functools import partial
from typing import List, Sequence

from base.changes import wait
from base.console import STDIN, Console
from base.host import Host
from base.outcome import Refusal
from base.plan import Action, Step, never
from base.units import format_duration
from node import cluster, daemon, drbd, lvm, network, replica, systemd
from verbs.setup.adopt import adopt_survey, cutover, mail_copy
from verbs.setup.adopt.copy_pass import Copier
from verbs.setup.spec import BY_COPY, Pair
from zimbra import zimbra

# The causes of findings on a Zimbra that still runs without DRBD. The cutover or a later step removes each.
EXPECTED = {"drbd-down", "enabled-at-boot", "foreign-vip", "in-fstab", "mount-point", "partly-running",
            "port-in-use", "unsynced"}
FRESH_S = 60  # So long a pass of the copy, or a check, counts as current.
TOLERATED_S = 60  # of downtime beyond the estimate to which the administrator has agreed


def is_expected(finding: cluster.Json) -> bool:
    """Any other error is cheaper to fix now than with mail down, or with the file system on DRBD."""
    return str(finding["object"]).partition("/")[0] == "zimbra" and finding.get("cause") in EXPECTED


def compare_nodes(console: Console, hosts: Sequence[Host]) -> Action:
    """`zcsmgr check` does this only through the daemons, which start after the cutover."""
    helper = zimbra.helper_program("zcsmgr-check")

    def describe(host: Host) -> cluster.Json:
        output = host.run(helper, "host", cluster.CONFIG, "", host.name, timeout_s=cluster.COMMAND_S)
        return {**json.loads(output), "findings": []}  # steps() judges each node's own

    def apply() -> None:
        reports = json.dumps({host.name: describe(host) for host in hosts})
        findings = json.loads(hosts[0].run(helper, "--compare", stdin=reports))
        daemon.report(console, findings, "the comparison of the nodes")
    return Action(hosts[0], "(compare the nodes, as `zcsmgr check` will)", never, apply)


def _new_replica(pair: Pair) -> Action:
    spec, peer = pair.spec, pair.peer
    metadata = replica.create_metadata(pair.changes, peer, spec.volume(spec.nodes[1]), spec.slots, spec.uuid)

    def apply() -> None:
        if drbd.state(peer, spec.resource).role == "Primary":
            raise Refusal(f"{peer.name} was made Primary by hand, and may have newer mail than "
                          f"{pair.here.name}. Setup does not overwrite it")
        for host in pair.hosts:
            replica.take_down(host, spec.resource)
        metadata.apply()
    return metadata._replace(apply=apply)


def _ask_to_stop(pair: Pair, is_serving: bool) -> None:
    console = pair.changes.console
    served = "Mail is still served. " if is_serving else ""
    kept = "The copy is kept. " if pair.spec.adoption == BY_COPY else ""
    console.paragraph(f"{served}You can leave this question open until a quiet hour, or answer no and repeat "
                      "the command then.", "  ")
    if console.interactive:  # A key that was pressed during the copy is no answer.
        termios.tcflush(STDIN, termios.TCIFLUSH)
    if not console.agrees("  Stop Zimbra now?"):
        raise Refusal(f"not confirmed. {served}{kept}Repeat the command when Zimbra may be stopped",
                      "NOT_CONFIRMED")


def confirm_downtime(pair: Pair, copier: Copier, checks: List[Action], is_serving: bool, yes: bool) -> Action:
    """The answer may come hours later. Then the checks are repeated, and the copy catches up."""
    console = pair.changes.console

    def catch_up() -> None:
        if mail_copy.is_pending(pair) and time.monotonic() > copier.ended + FRESH_S:
            console.line("  Copying the latest changes ...")
            mail_copy.catch_up(copier)

    def check_again() -> None:
        adopt_survey.check_users(pair)
        if pair.review.obstacles:
            pair.review.conclude()
        for check in checks:
            if not check.is_done():
                check.apply()

    def apply() -> None:
        catch_up()
        while True:
            shown_s, asked = copier.needed_s, time.monotonic()
            copy = f", and about {format_duration(max(shown_s, 1))} for the last pass of the copy"
            console.line(f"  Expected downtime: one stop and start of Zimbra{copy if shown_s else ''}.")
            if yes:
                return
            _ask_to_stop(pair, is_serving)
            if time.monotonic() > asked + FRESH_S:
                check_again()
            catch_up()
            if copier.needed_s <= shown_s + TOLERATED_S:
                return
    return Action(pair.here, "(show the expected downtime, and ask unless --yes was given)",
                  lambda: cutover.has_daemon(pair), apply)


def steps(pair: Pair, is_serving: bool, yes: bool) -> List[Step]:
    """If an interruption has left Zimbra stopped, a difference between the nodes must not keep mail down."""
    spec, changes, here, peer = pair.spec, pair.changes, pair.here, pair.peer
    own, other = spec.nodes
    copier = Copier(pair)

    def before_cutover(action: Action) -> Action:
        return action._replace(is_done=lambda: cutover.has_daemon(pair))

    if spec.adoption == BY_COPY:
        room = Step("Copy the mail to the new disk, while it is served", mail_copy.actions(pair, copier))
    else:
        room = Step("Make room for DRBD's metadata", [] if own.meta_disk else lvm.extend(
            changes, here, own.disk, drbd.disk_size_for(spec.data_size, spec.slots)))
    port = wait(here, f"DRBD's port on {peer.name}",
                partial(network.reaches, here, other.drbd_address, spec.port),
                f"Allow TCP port {spec.port} between the nodes")
    # `check` only looks the module up. Secure Boot may still refuse to load it.
    module = changes.command(here, ["modprobe", "drbd"], never)
    checks = [replica.bring_up(changes, peer, spec.volume(other)),
              before_cutover(port), before_cutover(daemon.check(changes.console, peer)),
              before_cutover(module), before_cutover(daemon.check(changes.console, here, is_expected)),
              *([compare_nodes(changes.console, pair.hosts)] if is_serving else [])]
    return [room,
            Step(f"Start an empty replica on {peer.name}", [before_cutover(_new_replica(pair)), *checks]),
            Step("Confirm the downtime", [confirm_downtime(pair, copier, checks, is_serving, yes)]),
            Step("Put DRBD below Zimbra (mail is down during this step)", [
                cutover.action(pair, copier), systemd.enable(changes, here, daemon.UNIT)])]
