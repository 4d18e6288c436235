# SPDX-License-Identifier: GPL-2.0-or-later
"""The plan of `zcsmgr setup`.

The peer's daemon starts last. Until then the service cannot move, the peer's replica is never mounted, and
this node has the only data that counts."""
from typing import List

from base.host import Host
from base.outcome import Failure, Interrupted
from base.plan import Action, Step, never
from node import cluster, corosync, daemon, lvm, network, replica, systemd
from node.accounts import Accounts
from verbs.setup import examples, files, former_replicas, new_disk, new_zimbra
from verbs.setup.adopt import adopt, cutover
from verbs.setup.spec import Pair
from verbs.zimbra_update import prepare
from zimbra import holds, zimbra, zimbra_settings

SETTINGS = "Prepare Zimbra for failover"


def accounts(pair: Pair) -> Accounts:
    found = Accounts(pair.review, pair.changes, pair.hosts)
    if pair.spec.service == "zimbra":
        zimbra.add_accounts(found)
    else:
        examples.add_accounts(pair, found)
    return found


def _prepare(pair: Pair, users: Accounts) -> Step:
    spec, changes, actions = pair.spec, pair.changes, list(users.actions)
    for host, node in pair.members:
        actions += [network.edit_hosts(changes, host, files.host_names(spec, node)),
                    changes.directory(host, spec.directory),
                    systemd.disable(changes, host, "drbd", run=["systemctl", "enable", "drbd"])]
        if node.new_volume:
            actions += [lvm.create(changes, host, spec.volume_group, spec.resource, spec.size),
                        replica.require_clean_volume(changes.record, host, node.disk)]
        if spec.qdevice:
            actions += daemon.load_watchdog(changes, host, spec.watchdog)
    return Step("Prepare both nodes", actions)


def _configure(pair: Pair) -> Step:
    changes = pair.changes

    def install(file: files.File) -> List[Action]:
        write = changes.write(pair.here, file.path, file.text, file.mode)._replace(content=file.shown)
        return changes.and_copy(changes.once(files.written_mark(file.path), write), pair.peer, file.path)

    return Step("Write the configuration",
                [action for file in files.of_pair(pair) for action in install(file)])


def _start_corosync(pair: Pair) -> Step:
    spec = pair.spec
    actions = [action for host in pair.hosts
               for action in corosync.start(pair.changes, host, bool(spec.qdevice))]
    actions += [corosync.await_link(pair.here, 2, link) for link in range(2 if spec.link else 1)]
    actions += [corosync.await_third_vote(host) for host in pair.hosts if spec.qdevice]
    return Step("Start Corosync", actions)


def _await_example(pair: Pair) -> Action:
    def apply() -> None:
        cluster.command(pair.here, "cleanup", pair.spec.service)  # the failures of an earlier run
        daemon.await_start(pair.changes.console, pair.here, pair.spec.service)
    return Action(pair.here, f"(wait for {pair.spec.service} to start)", never, apply)


def _prepare_example(pair: Pair) -> Step:
    """The file system of a former replica must not be filled again."""
    step = examples.step(pair)
    if not pair.changes.record.has(former_replicas.FILLED):
        return step
    return step._replace(actions=[one for one in step.actions if pair.spec.device not in one.text])


def _zimbra_settings(pair: Pair) -> List[Action]:
    """They need a running Zimbra."""
    return [zimbra.enable_sync(pair.hosts), zimbra_settings.use_hosts_file(pair.hosts)]


def _configure_zimbra(pair: Pair) -> Step:
    """Under zcsmgr, which may have to start Zimbra after an interruption. Once the peer's daemon may have
    run, that start can need the peer, so the settings are left to the last step."""
    changes = pair.changes
    settings = changes.each_once(_zimbra_settings(pair))
    start = daemon.command(pair.here, "start", pair.spec.service)._replace(is_done=settings[-1].is_done)
    return Step(SETTINGS, [] if changes.record.has(daemon.start_mark(pair.peer)) else [start, *settings])


def _adopt(pair: Pair, yes: bool) -> List[Step]:
    """Before the cutover, a failure of the settings costs no downtime. The cutover's start then makes
    mailboxd read them, and generates the files with which the first failover starts."""
    if cutover.is_still_serving(pair):
        return [Step(SETTINGS, pair.changes.each_once(_zimbra_settings(pair))),
                *adopt.steps(pair, is_serving=True, yes=yes)]
    return [*adopt.steps(pair, is_serving=False, yes=yes), _configure_zimbra(pair)]


def _start_first_node(pair: Pair, installer: str, yes: bool) -> List[Step]:
    """From a running Corosync to a service that runs here, and a peer that has its programs."""
    spec, here, changes = pair.spec, pair.here, pair.changes
    start = Step(f"Start zcsmgr on {here.name}",
                 [*daemon.start(changes, here), daemon.await_node(here, here.name)])
    if spec.service != "zimbra":
        start.actions.extend(changes.each_once([_await_example(pair)]))
        return [*new_disk.steps(pair), _prepare_example(pair), start]
    standby = zimbra.Standby(pair.review, changes, here, pair.peer, installer).step()
    packages = [standby, holds.step(changes, pair.hosts), prepare.step(changes, here, pair.peer)]
    if spec.adoption:
        return [*packages, *_adopt(pair, yes)]
    # An installer that has failed in an earlier setup leaves this enabled.
    start.actions.insert(0, zimbra.disable_boot_service(here))
    return [*new_disk.steps(pair), start, new_zimbra.step(pair, installer), _configure_zimbra(pair),
            *packages]


def build(pair: Pair, users: Accounts, installer: str, yes: bool) -> List[Step]:
    changes, here, peer = pair.changes, pair.here, pair.peer
    settings: List[Action] = []
    if pair.spec.service == "zimbra":
        if changes.record.has(daemon.start_mark(peer)):  # 0.4.0 came this far without them
            settings += _zimbra_settings(pair)
        settings += zimbra_settings.silence_cron(changes, pair.hosts)
    return [_prepare(pair, users), _configure(pair), _start_corosync(pair),
            *_start_first_node(pair, installer, yes),
            Step(f"Start zcsmgr on {peer.name}", [
                *daemon.start(changes, peer, is_checked=bool(pair.spec.adoption)),
                daemon.await_node(here, peer.name),
                *(systemd.enable(changes, host, daemon.VERIFY_TIMER) for host in pair.hosts)]),
            Step("Check the pair", [daemon.command(here, "start", pair.spec.service), *settings,
                                    daemon.check(changes.console, here)])]


def failover_test(pair: Pair) -> Step:
    """A crash test powers the active node off, so the service first moves away from this node. crash-test
    refuses if it cannot reach the service there, and the service must not stay where clients are shut out."""
    spec, here, console = pair.spec, pair.here, pair.changes.console

    def is_on_peer() -> bool:
        service = cluster.find_service(here, spec.service)
        return (service.get("holder"), service.get("phase")) == (pair.peer.name, "active")

    def move(source: Host, target: Host) -> None:
        with console.busy(f"    stopping {spec.service} on {source.name}, and starting it on {target.name}"):
            cluster.command(here, "move", spec.service, target.name)

    def or_move_back(action: Action) -> Action:
        def apply() -> None:
            try:
                action.apply()
            except Failure as failure:
                if not isinstance(failure, Interrupted) and is_on_peer():
                    console.line(f"  Failed: {failure}\n  Moving {spec.service} back to {here.name} ...")
                    move(pair.peer, here)
                raise
        return action._replace(apply=apply)

    actions: List[Action] = [replica.await_resync(pair.changes, here, spec.volume(spec.nodes[0])),
                             daemon.await_readiness(here, spec.service, "switchover")]
    if not spec.has_agents:
        return Step("Test a switchover", [*actions, daemon.crash_test(console, here, "--move", spec.service)])
    return Step(f"Test a switchover to {pair.peer.name}, and a failover by powering it off", [
        *actions, daemon.command(here, "move", spec.service, pair.peer.name)._replace(
            is_done=is_on_peer, apply=lambda: move(here, pair.peer)),
        or_move_back(daemon.await_readiness(here, spec.service, "failover")),
        or_move_back(daemon.crash_test(console, here, spec.service))])
