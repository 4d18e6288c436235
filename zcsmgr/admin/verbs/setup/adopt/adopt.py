# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps of --adopt. Whatever can fail while mail is still served comes before the cutover."""
import json
from functools import partial
from typing import List, Sequence

from base.changes import wait
from base.console import Console
from base.host import Host
from base.outcome import Refusal
from base.plan import Action, Step, never
from node import cluster, daemon, drbd, lvm, network, replica, systemd
from verbs.setup.adopt import cutover, mail_copy
from verbs.setup.adopt.copy_pass import Copier
from verbs.setup.spec import BY_COPY, Pair
from zimbra import zimbra

# The causes of findings on a Zimbra that still runs without DRBD. The cutover or a later step removes each.
EXPECTED = {"drbd-down", "enabled-at-boot", "foreign-vip", "in-fstab", "mount-point", "partly-running",
            "port-in-use", "unsynced"}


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


def steps(pair: Pair, is_serving: bool) -> List[Step]:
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
    return [room,
            Step(f"Start an empty replica on {peer.name}", [
                before_cutover(_new_replica(pair)), replica.bring_up(changes, peer, spec.volume(other)),
                before_cutover(port), before_cutover(daemon.check(changes.console, peer)),
                before_cutover(module), before_cutover(daemon.check(changes.console, here, is_expected)),
                *([compare_nodes(changes.console, pair.hosts)] if is_serving else [])]),
            Step("Put DRBD below Zimbra (mail is down during this step)", [
                cutover.action(pair, copier), systemd.enable(changes, here, daemon.UNIT)])]
