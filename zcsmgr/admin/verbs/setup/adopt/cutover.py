# SPDX-License-Identifier: GPL-2.0-or-later
"""The downtime of an adoption: one stop, DRBD below the file system, one start by zcsmgr. And the way back.

Until the mark HANDED_OVER, this node's backing disk has the only data that counts, and may have been mounted
without DRBD in between. So each attempt makes new metadata on both nodes, and the resync is complete."""
import ipaddress
import signal
import time
from contextlib import contextmanager
from typing import Callable, Iterator, List, Tuple

from base import agent
from base.changes import SLOW_COMMAND_S
from base.host import LONG_S, quote
from base.outcome import Failure
from base.plan import Action
from base.units import format_duration
from node import cluster, daemon, disks, drbd, filesystems, network, network_manager, replica, systemd
from verbs.setup.adopt import mail_copy, plain_server
from verbs.setup.adopt.copy_pass import Copier
from verbs.setup.spec import BY_COPY, OLD_SUFFIX, Pair
from zimbra.zimbra import HOME, UNIT

HANDED_OVER = "zcsmgr has started the adopted Zimbra"
STARTED_AT_BOOT = "Zimbra's boot service was enabled"


@contextmanager
def _uninterrupted() -> Iterator[None]:
    """A closed terminal or Ctrl-C must not leave mail down. Unlike SIG_IGN, a handler is not inherited."""
    handlers = {number: signal.signal(number, lambda *_: None) for number in agent.ENDING_SIGNALS}
    try:
        yield
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)


def has_daemon(pair: Pair) -> bool:
    """Also true if an earlier run was killed while zcsmgr was starting Zimbra."""
    return pair.changes.record.has(HANDED_OVER) or systemd.look(pair.here, daemon.UNIT).is_active


def is_still_serving(pair: Pair) -> bool:
    """Whether the adopted Zimbra runs, and without zcsmgr. The survey of a first run insists on that."""
    return not pair.changes.record.resumed or (not has_daemon(pair) and plain_server.is_running(pair.here))


def _leave_boot(pair: Pair) -> None:
    if systemd.look(pair.here, UNIT).is_enabled:
        pair.changes.record.mark(STARTED_AT_BOOT)
        pair.here.run("systemctl", "disable", UNIT)
    plain_server.remove_from_fstab(pair.here)
    pair.here.flush()


def _create_metadata(pair: Pair) -> None:
    spec, here, node = pair.spec, pair.here, pair.spec.nodes[0]
    if not disks.has_filesystem(here, node.disk, spec.uuid):
        raise Failure(f"{node.disk} no longer holds the file system that was on {HOME}")
    if here.call("is_busy", node.disk):
        raise Failure(f"{node.disk} is still in use, perhaps mounted in a container")
    room = drbd.usable_size(disks.size(here, node.disk), spec.slots)
    if node.meta_disk:
        replica.claim(pair.changes.record, here, node.meta_disk)
    elif filesystems.size(here, node.disk, spec.fstype) > room:
        raise Failure(f"the file system has grown into the room for DRBD's metadata. Enlarge {node.disk}")
    here.run("modprobe", "drbd")
    here.run(*replica.metadata_command(spec.volume(node), spec.slots), timeout_s=LONG_S)


def _become_sync_source(pair: Pair) -> None:
    spec, here, node = pair.spec, pair.here, pair.spec.nodes[0]
    needed = filesystems.size(here, node.disk, spec.fstype)
    here.run("drbdadm", "up", spec.resource)
    replica.await_connection(here, spec.volume(node), spec.port).apply()
    state = drbd.state(here, spec.resource)
    if state.peer_disk != "Inconsistent" or state.size < needed:
        raise Failure(f"the replica on {pair.peer.name} is not new, or is smaller than the file system")
    here.run("drbdadm", "primary", "--force", spec.resource)
    replica.demote(here, spec.resource)


def _forget_address(pair: Pair) -> None:
    spec, here, node = pair.spec, pair.here, pair.spec.nodes[0]
    own = network.Address(node.interface, node.address, ipaddress.ip_network(spec.network), False)
    gateway = network.gateway(here, own)
    plain_server.remove_address(here, spec)
    network_manager.reload(here, own, gateway, spec.vip)


def _start_daemon(pair: Pair) -> None:
    """It is not enabled yet: after a power failure, the next attempt begins from the top."""
    pair.changes.record.mark(daemon.start_mark(pair.here))
    pair.here.remove(cluster.STATE)
    pair.here.run("systemctl", "start", daemon.UNIT)


def _stages(pair: Pair, copier: Copier) -> List[Tuple[str, Callable[[], None]]]:
    spec, here, resource = pair.spec, pair.here, pair.spec.resource
    last_copy = (f"(rename {HOME}, copy the last changes, and keep it as {HOME}{OLD_SUFFIX})",
                 lambda: mail_copy.commit(pair, copier))
    reload = " && ".join(map(quote, network_manager.reload_commands(here, spec.nodes[0].interface)))
    return [(f"(disable the boot service {UNIT}, and {HOME} in /etc/fstab)", lambda: _leave_boot(pair)),
            ("zmcontrol stop", lambda: plain_server.stop(here)),
            *([(f"{reload}  # to forget {spec.vip}", lambda: _forget_address(pair))] if reload else []),
            *([last_copy] if spec.adoption == BY_COPY else []),
            (f"umount {HOME}", lambda: plain_server.unmount(here)),
            (quote(replica.metadata_command(spec.volume(spec.nodes[0]), spec.slots)),
             lambda: _create_metadata(pair)),
            (f"drbdadm up {resource} && drbdadm primary --force {resource} && drbdadm secondary {resource}",
             lambda: _become_sync_source(pair)),
            (f"ip address del {spec.vip_with_prefix} dev {spec.nodes[0].interface}",
             lambda: plain_server.remove_address(here, spec)),
            (f"systemctl start {daemon.UNIT}", lambda: _start_daemon(pair))]


def go_back(pair: Pair) -> None:
    """Serves this node's data without DRBD and zcsmgr again. The peer's daemon must not be running."""
    spec, here, node, record = pair.spec, pair.here, pair.spec.nodes[0], pair.changes.record
    if systemd.is_wanted(here, daemon.UNIT):
        here.run("systemctl", "disable", "--now", daemon.UNIT, timeout_s=SLOW_COMMAND_S)
    here.remove(cluster.STATE)
    replica.take_down(here, spec.resource)
    # The metadata would be wrong after the first write. It also hides the file system's UUID from the boot.
    is_ours = not node.meta_disk or replica.is_claimed(record, here, node.meta_disk)
    if is_ours and disks.has_metadata(here, node.meta_disk or node.disk):
        here.run("drbdadm", "--", "--force", "wipe-md", spec.resource)
    if mail_copy.is_pending(pair):
        mail_copy.thaw(here)
    else:
        plain_server.mount_from_fstab(here, spec)
    plain_server.add_address(here, spec)
    if record.has(STARTED_AT_BOOT):
        here.run("systemctl", "enable", UNIT)
    here.flush()
    record.unmark(daemon.start_mark(here))
    plain_server.start(here)


def _hand_over(pair: Pair, copier: Copier) -> None:
    here, console = pair.here, pair.changes.console
    began = time.monotonic()
    for text, stage in [] if has_daemon(pair) else _stages(pair, copier):
        console.line(f"  {here.name}: {text}")
        stage()
    daemon.await_start(console, here, pair.spec.service)
    pair.changes.record.mark(HANDED_OVER)
    console.line(f"  Zimbra is up again after {format_duration(time.monotonic() - began)}.")


def _hand_over_or_go_back(pair: Pair, copier: Copier) -> None:
    try:
        _hand_over(pair, copier)
    except Exception as cause:  # Even a bug must not leave mail down.
        pair.changes.console.line(f"  Failed: {cause}\n  Going back to Zimbra without DRBD ...")
        try:
            go_back(pair)
        except Failure as failure:
            raise Failure(f"{cause}\nGoing back has failed too, and MAIL IS DOWN: {failure}\nThe data is "
                          f"intact. `zcsmgr setup {pair.spec.peer} --undo` tries to go back again") from None
        raise Failure(f"{cause}\nZimbra is running without DRBD again. {pair.spec.vip} is not in the boot "
                      "configuration", "ROLLED_BACK") from None


def action(pair: Pair, copier: Copier) -> Action:
    def apply() -> None:
        pair.changes.remember(pair.here, go_back=True)
        with _uninterrupted():
            _hand_over_or_go_back(pair, copier)
    lines = ["(if one of these fails, go back to Zimbra without DRBD)",
             *(text for text, _ in _stages(pair, copier))]
    return Action(pair.here, "\n".join(lines), lambda: pair.changes.record.has(HANDED_OVER), apply)
