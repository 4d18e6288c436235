# SPDX-License-Identifier: GPL-2.0-or-later
"""Looks for obstacles on both machines. A repeated run skips the checks that its own work would fail."""
from typing import Sequence

from base.host import Host
from base.outcome import Refusal
from base.units import MIB, format_size
from node import cluster, corosync, daemon, disks, drbd, fencing, lvm, network, ports, query, replica, system
from verbs.setup import dns, examples, files, generated, limits, sites
from verbs.setup.adopt import adopt_survey, other_servers
from verbs.setup.spec import IN_PLACE, Node, Pair
from zimbra import zimbra, zimbra_needs

SMALLEST_DATA = 16 * MIB


def _require_disk(pair: Pair, host: Host, node: Node) -> None:
    spec = pair.spec
    if node.new_volume and not host.exists(node.disk):
        lvm.require_room(host, spec.volume_group, spec.size)
        size = spec.size
    else:
        disks.require_empty(host, node.disk)
        size = disks.size(host, node.disk)
    needed = drbd.disk_size_for(max(spec.data_size, SMALLEST_DATA), spec.slots)
    is_guessed = node.new_volume and spec.adoption == IN_PLACE and not spec.data_size  # after an obstacle
    if 0 < size < needed and not is_guessed:
        raise Refusal(f"{node.disk} has {format_size(size)}, which is {format_size(needed - size)} too small "
                      "for the data and DRBD's metadata. Choose a larger disk")


def _check_disks(pair: Pair) -> None:
    for host, node in pair.members[pair.spec.adoption == IN_PLACE:]:
        if node.disk and not replica.is_claimed(pair.changes.record, host, node.disk):
            with pair.review.collecting("disk", host):
                _require_disk(pair, host, node)


def ask_missing_passwords(pair: Pair) -> None:
    """check() asks no questions, so that it can run below a progress line."""
    if pair.changes.record.has(files.written_mark(cluster.CONFIG)):
        return
    for node in pair.spec.nodes:
        if node.fence_device and node.fence_device.needs_password and node.name not in pair.passwords:
            pair.passwords[node.name] = fencing.ask_password(pair.changes.console, node.name)


def _check_fencing(pair: Pair) -> None:
    first, second = pair.spec.nodes
    if first.fence and first.fence == second.fence:
        pair.review.obstacle("fencing", None, "both nodes have the same fence options, so one would be "
                             "powered off in place of the other. Give each its own ip or plug")
    for caller, node in zip(reversed(pair.hosts), pair.spec.nodes):
        device = node.fence_device
        if device:
            fencing.check(pair.review, caller, node.name, device, pair.passwords.get(node.name, ""))


def _check_network(pair: Pair) -> None:
    spec, review, mtus = pair.spec, pair.review, []
    for host, node in pair.members:
        for own in network.addresses(host):
            if own.ip == node.drbd_address:
                mtus.append(network.mtu(host, own.interface))
            if own.ip == spec.site(node).vip and not (spec.adoption and host is pair.here):
                review.obstacle("network", host,
                                f"{own.ip} is one of its own addresses. The VIP must be free")
            if own.ip in (node.address, node.link_address) and own.is_dynamic:
                review.note(f"{host.name} has {own.ip} from DHCP. The address must never change.")
    if len(set(mtus)) > 1:
        review.obstacle("mtu", None,
                        f"the replication link has the MTUs {' and '.join(mtus)}. Make them equal")
    for host, vip, is_new in ((pair.here, spec.vip, spec.network and not spec.adoption),
                              (pair.peer, spec.peer_vip, spec.peer_network)):
        if is_new and network.is_in_use(host, vip):
            review.obstacle("address-in-use", None, f"another machine answers for {vip}. Choose a free VIP")
    if spec.network and not spec.link and not spec.peer_vip:
        review.note("The nodes have no second link. When the switch restarts, they lose each other, and a "
                    "node may be fenced. Add a direct cable, and give its network with --link.")


def _tune_drbd(pair: Pair) -> None:
    """For the slower end of the replication link."""
    spec = pair.spec
    speeds = [network.speed_mbit(host, own.interface) for host, node in pair.members
              for own in network.addresses(host) if own.ip == node.drbd_address]
    spec.drbd_tuning = query.ask(pair.here, "drbd-tuning", str(min(filter(None, speeds), default=0)),
                                 "wan" if spec.wan_times else "lan", str(spec.drbd_timeout))


def _check_ports(pair: Pair) -> None:
    spec = pair.spec
    service_ports: Sequence[int] = ports.SERVICE_PORTS[spec.service]
    if spec.adoption:
        service_ports = ports.served(pair.peer, spec.vip, has_other_servers=other_servers.check(pair))
    for (sender, source), (host, node) in zip(reversed(pair.members), pair.members):
        links = [(node.address, source.address), (node.link_address, source.link_address)]
        ports.check(pair.review, sender, host, [
            *(ports.Port("udp", address, corosync.FIRST_PORT + link, origin)
              for link, (address, origin) in enumerate(links) if address),
            ports.Port("tcp", node.drbd_address, spec.port, source.drbd_address)])
        if not (spec.adoption and host is pair.here):
            ports.note_clients(pair.review, sender, host, node.address, service_ports)


def check_installer_needs(pair: Pair, installer: str) -> None:
    spec, here, disk = pair.spec, pair.here, pair.spec.nodes[0].disk
    if spec.service != "zimbra" or pair.changes.record.resumed:
        return
    wanted = list(zimbra.packages(here)) if spec.adoption else zimbra_needs.offered(installer)
    zimbra_needs.check(pair.review, pair.peer, wanted)
    if spec.adoption:
        zimbra_needs.check_original(pair.review, here)
    else:
        size = disks.size(here, disk) if disk and disks.number(here, disk) else spec.size
        zimbra_needs.check(pair.review, here, wanted, size)


def _check_names(pair: Pair) -> None:
    spec = pair.spec
    for host in pair.hosts:
        if host.name.lower() in (spec.name.partition(".")[0], "localhost"):
            pair.review.obstacle("name", host, "the machine needs a name of its own, other than the "
                                 "service's: `hostnamectl set-hostname NAME`")
        if spec.resource in host.attempt("drbdadm", "sh-resources").output.split() or host.exists(
                files.resource_path(spec)):
            pair.review.obstacle("configuration", host, f"a DRBD resource {spec.resource} exists. If it is "
                                 "no longer used, take it down and move its file out of /etc/drbd.d")
    if spec.service == "zimbra" and spec.name and "." not in spec.name:
        pair.review.obstacle("name", None, f"Zimbra needs a name with a domain: --name {spec.name}.DOMAIN")


def _check_service(pair: Pair) -> None:
    if pair.spec.service != "zimbra":
        examples.check(pair)
        return
    if not pair.spec.checks or "smtp" in pair.spec.checks:
        system.check_smtp_port(pair.review, pair.peer, "" if pair.spec.adoption else zimbra_needs.WITHOUT_MTA)
    zimbra.check_standby(pair.review, pair.peer)
    if pair.spec.adoption:
        return
    if disks.mount_at(pair.here, zimbra.HOME) or pair.here.entries(zimbra.HOME):
        pair.review.obstacle("data", pair.here, f"{zimbra.HOME} is mounted or not empty. To make this "
                             "server's Zimbra highly available, add --adopt")
    else:
        system.check_smtp_port(pair.review, pair.here, zimbra_needs.WITHOUT_MTA)


def _check_before_first_change(pair: Pair) -> None:
    for host in pair.hosts:
        system.check_machine(pair.review, host, bool(pair.spec.qdevice))
        system.check_unconfigured(pair.review, host)
        if not (pair.spec.adoption and host is pair.here):
            system.check_fstab(pair.review, host, pair.spec.directory)
    system.check_alike(pair.review, pair.here, pair.peer)
    _check_names(pair)
    _check_network(pair)
    if all(node.address for node in pair.spec.nodes):
        _check_ports(pair)
        sites.measure(pair)
        sites.check_third_vote(pair)
        _tune_drbd(pair)
    _check_service(pair)
    limits.note_timing(pair)


def check(pair: Pair) -> None:
    spec, record = pair.spec, pair.changes.record
    if not record.resumed:
        _check_before_first_change(pair)
    for host in pair.hosts:
        daemon.check_never_ran(pair.review, record, host)
    _check_disks(pair)
    if spec.adoption:
        adopt_survey.check(pair)
    if not record.has(files.written_mark(cluster.CONFIG)):
        _check_fencing(pair)
    if spec.name and not record.has(files.written_mark(dns.KEY)):
        dns.check(pair)
    if not pair.review.obstacles:
        generated.check(pair)
        if not record.resumed:
            limits.note_snapshots(pair)
        limits.note_installation(pair)
        limits.note_virtual_machines(pair)
