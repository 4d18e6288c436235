# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup PEER --undo`: reverts the recorded changes, newest first. No file system is erased."""
import argparse
from contextlib import suppress
from typing import Any, Dict

from base.changes import undo_action
from base.outcome import Failure, Refusal
from base.plan import DRY_RUN, Action, Plan, Step, never
from node import cluster, daemon, drbd, fencing, replica, systemd
from verbs.setup import arguments, files, former_replicas
from verbs.setup.adopt import cutover
from verbs.setup.spec import Pair
from zimbra import holds

BEGUN = "the undo has begun"


def _require_newest_data(pair: Pair) -> None:
    """Once the peer may have run the service, only DRBD knows which replica is the good one."""
    spec, here = pair.spec, pair.here
    state = drbd.state(here, spec.resource)
    if not (state.is_connected and state.disk == "UpToDate"):
        raise Refusal(f"the replica on {here.name} may be out of date. Wait until `zcsmgr status` shows it "
                      "connected and UpToDate")
    volumes = drbd.section(here, spec.resource, here.uname).volumes
    if spec.adoption and volumes != [spec.volume(spec.nodes[0])]:
        raise Refusal(f"the disks of {spec.resource} have changed since the adoption. Go back by hand, as "
                      "\"Going back\" in setup.md of the manual describes")
    others = [one["name"] for one in cluster.status(here)["services"] if one["name"] != spec.service]
    if others:
        raise Refusal(f"the cluster also runs {', '.join(others)}. Remove that from zcsmgr.conf first")


def _follow_replaced_disks(pair: Pair) -> None:
    """`replace-node` may have put another disk in place of the recorded one, which then has old data."""
    spec = pair.spec
    for node in spec.nodes if pair.here.exists(files.resource_path(spec)) and not spec.adoption else []:
        with suppress(Failure):
            for volume in drbd.section(pair.here, spec.resource, node.uname).volumes[:1]:
                node.new_volume, node.disk = node.new_volume and volume.disk == node.disk, volume.disk


def _stop_service(pair: Pair) -> None:
    cluster.command(pair.here, "stop", pair.spec.service)
    _require_newest_data(pair)
    pair.changes.record.mark(BEGUN)


def _action(pair: Pair, entry: Dict[str, Any]) -> Action:
    record, host = pair.changes.record, pair.here if entry["node"] == pair.here.name else pair.peer
    if "go_back" in entry:
        action = Action(host, "(remove DRBD below Zimbra, mount the disk from /etc/fstab, and start Zimbra)",
                        never, lambda: cutover.go_back(pair))
    elif "release" in entry:
        action = holds.release(host, entry["release"])
    else:
        action = undo_action(host, entry)

    def apply() -> None:
        record.mark(BEGUN)
        action.apply()
        host.flush()
        record.undo.remove(entry)
        record.save()
    return action._replace(apply=apply)


def _remains(pair: Pair) -> str:
    spec = pair.spec
    text = "The setup is undone."
    if pair.changes.record.has(replica.HAS_DATA):
        text += (" Users and packages remain, and so does whatever is on " +
                 " and ".join(f"{node.disk} of {node.name}" for node in spec.nodes) + ".")
    elif spec.volume_group:
        text += f" The logical volumes {spec.volume_group}/{spec.resource} remain, if they were made."
    if spec.adoption:
        text += f" Put {spec.vip} back into this server's boot configuration."
    elif pair.changes.record.has(former_replicas.FORMATTED):
        command = " ".join([f"zcsmgr setup {spec.peer}", *arguments.equivalent_flags(spec)])
        password = " --password-file FILE" * (f"={fencing.FROM_FILE}" in command)
        text += (f" To read the data: `{former_replicas.look_command(spec.nodes[0])}`. A new setup on this "
                 f"node takes both replicas back, with the data: `{command}{password}`")
    return text


def run(pair: Pair, options: argparse.Namespace) -> str:
    console, record = pair.changes.console, pair.changes.record
    actions = [_action(pair, entry)
               for entry in reversed(record.undo) if not record.has(entry.get("unless", ""))]
    daemon.check_never_ran(pair.review, record, pair.peer)
    pair.review.conclude()
    # After an interruption, the pair may have served again for as long as the peer had its daemon.
    if record.has(daemon.start_mark(pair.peer)) and (not record.has(BEGUN) or
                                                     systemd.is_wanted(pair.peer, daemon.UNIT)):
        _require_newest_data(pair)
        actions.insert(0, Action(pair.here, f"zcsmgr stop {pair.spec.service}", never,
                                 lambda: _stop_service(pair)))
    plan = Plan(console, [Step("Undo the setup", actions)])
    plan.show()
    if record.has(former_replicas.FORMATTED) and not pair.spec.adoption:
        console.paragraph(f"{pair.spec.service} stops, and stays down. Its data stays on both disks, and a "
                          "new setup takes it back. --timing, --fence and --qdevice can be changed without "
                          "an undo.")
    if options.dry_run:
        return DRY_RUN
    console.confirm("This dissolves the cluster. Apply this plan?", options.yes)
    _follow_replaced_disks(pair)
    pair.save_spec()
    plan.apply()
    former_replicas.store(pair)
    record.remove()
    return _remains(pair)
