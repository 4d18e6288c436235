# SPDX-License-Identifier: GPL-2.0-or-later
"""Fills in the Spec: from the options, from the machines, and on a terminal from the administrator.
Without a terminal, a missing answer is an obstacle that names its option."""
import argparse
import ipaddress
import itertools
import re
import time
import uuid
from typing import Callable, List, Optional, TypeVar

from base.console import Console
from base.host import Host, absolute
from base.review import Review
from base.ssh import host_of, parse_target
from base.units import MIB, parse_size, round_up
from node import disks, drbd, fence_secrets, fencing, lvm, network
from verbs.setup import arguments, former_replicas
from verbs.setup.adopt import adopt_survey
from verbs.setup.spec import IN_PLACE, Node, Pair, Site

Answer = TypeVar("Answer")


def read_passwords(pair: Pair, options: argparse.Namespace) -> None:
    """Each file is read once: it may be a pipe."""
    passwords = {path: fencing.read_password(path) for path in {path for _, path in options.password_file}}
    for node in pair.spec.nodes:
        path = arguments.for_node("--password-file", options.password_file, pair.spec, node)
        if path:
            pair.passwords[node.name] = passwords[path]


def qdevice_address(here: Host, name: str) -> str:
    """Quorum must not depend on a name server."""
    try:
        return str(ipaddress.ip_address(host_of(name)))
    except ValueError:
        return network.resolve(here, host_of(name))


class Interview:
    def __init__(self, pair: Pair, options: argparse.Namespace) -> None:
        self._pair, self._spec, self._options = pair, pair.spec, options
        self._console = pair.changes.console
        self._addresses = [network.addresses(host) for host in pair.hosts]

    def _ask(self, question: str, parse: Callable[[str], Answer], intro: str = "") -> Optional[Answer]:
        """None without a terminal, and for an empty answer."""
        if intro and self._console.interactive:
            self._console.paragraph(intro)
        while self._console.interactive:
            answer = self._console.ask(question)
            try:
                return parse(answer) if answer else None
            except argparse.ArgumentTypeError as error:
                self._console.paragraph(str(error), "  ")
        return None

    def _missing(self, text: str, host: Optional[Host] = None) -> None:
        self._pair.review.obstacle("answer", host, text)

    def _service_address(self) -> None:
        spec, here, address = self._spec, self._pair.here, self._options.address
        known = network.name_of(here, address.partition("/")[0]) if address else ""
        spec.name = (spec.name or self._options.name or known or
                     self._ask("The service's host name, as clients know it:", arguments.host_name) or "")
        address = (address or (spec.name and network.resolve(here, spec.name)) or
                   self._ask("The service's virtual IP (VIP):", arguments.address) or "")
        if not spec.name:
            self._missing("give the service's host name with --name")
        if not address:
            self._missing("give the service's virtual IP with --address")
            return
        spec.vip = address.partition("/")[0]
        peer_address = self._options.peer_address or self._ask_peer_address()
        own = self._site(0, address, "--address")
        other = self._site(1, peer_address or spec.vip, "--peer-address")
        if other.vip != own.vip:
            spec.peer_vip, spec.peer_network, spec.peer_gateway = other
            spec.network, spec.gateway = own.network, own.gateway
        else:
            spec.network, spec.gateway = own.network or other.network, own.gateway or other.gateway

    def _ask_peer_address(self) -> str:
        here_has_it, peer_has_it = (network.address_beside(own, self._spec.vip) for own in self._addresses)
        if peer_has_it or not here_has_it:
            return ""
        return self._ask("If it is at another site, the VIP there (otherwise Enter):", arguments.address,
                         f"{self._pair.peer.name} is not in the network of {self._spec.vip}.") or ""

    def _site(self, index: int, address: str, flag: str) -> Site:
        (host, node), vip = self._pair.members[index], address.partition("/")[0]
        own = network.address_beside(self._addresses[index], vip)
        if not own:
            elsewhere = ". If it is at another site, give --peer-address a VIP of its network" * index
            self._pair.review.obstacle("network", host, "it has no address of its own in the network of "
                                       f"{vip}. Add one to its network configuration{elsewhere}")
            return Site(vip, "", "")
        node.interface, node.address = own.interface, own.ip
        site = Site(vip, str(own.network), network.gateway(host, own))
        if "/" in address and address != site.vip_with_prefix:
            self._missing(f"the network of {host.name} is {site.network}; give {flag} {site.vip_with_prefix}")
        return site

    def _dns(self) -> None:
        spec = self._spec
        spec.dns_server, spec.dns_key = self._options.dns_server or "", self._options.dns_key or ""
        if spec.peer_vip and not spec.dns_server and not self._options.peer_address:
            spec.dns_server = self._ask(f"The DNS server that takes updates of {spec.name} (Enter for none):",
                                        arguments.ip) or ""
        while spec.dns_server and not spec.dns_key:
            spec.dns_key = self._ask("The file with its TSIG key:", absolute) or ""

    def _link(self) -> None:
        spec = self._spec
        # With the same address on both nodes, as on docker0, a network does not connect them.
        common = {str(own.network): (own, other) for own, other in itertools.product(*self._addresses)
                  if own.network == other.network and own.ip != other.ip
                  and own.interface != spec.nodes[0].interface}
        choices = ", ".join([*common, arguments.NO_LINK])
        link = self._options.link or (
            next(iter(common), arguments.NO_LINK) if len(common) < 2 else
            self._ask(f"The network for replication ({choices}):", arguments.link))
        if link in common:
            spec.link = link
            for node, own in zip(spec.nodes, common[link]):
                node.link_address = own.ip
        elif link != arguments.NO_LINK:
            spec.unanswered.append("link")
            self._missing(f"give the network for replication with --link: {choices}")

    def _disk(self, host: Host, node: Node) -> None:
        spec, options = self._spec, self._options
        choice = arguments.for_node("--disk", options.disk, spec,
                                    node) or options.volume_group or spec.volume_group
        if not choice:
            found = (f"Empty disks: {', '.join(disks.list_empty(host)) or 'none'}. "
                     "Volume groups, which allow backups without downtime: "
                     f"{', '.join(lvm.list_groups(host)) or 'none'}")
            former = former_replicas.load(self._pair.here)
            found += "".join(f". The setup that was undone has left its replica on {one.disk}"
                             for one in (former.spec.nodes if former else []) if one.name == node.name)
            choice = self._ask(f"The disk or volume group on {host.name}:",
                               lambda text: disks.parse_path(text)
                               if "/" in text else arguments.word(text), f"{host.name}: {found}.") or ""
            if not choice:
                self._missing(f"give --disk, or --volume-group and --size. {found}", host)
        if "/" in choice:
            node.disk = disks.stable_path(host, choice)
        elif choice:
            spec.volume_group, node.new_volume, node.disk = choice, True, f"/dev/{choice}/{spec.resource}"

    def _disks(self) -> None:
        spec, in_place = self._spec, self._spec.adoption == IN_PLACE
        for host, node in self._pair.members[in_place:]:
            self._disk(host, node)
        if spec.volume_group:
            spec.size = self._options.size or (
                round_up(drbd.disk_size_for(spec.data_size, spec.slots), MIB) if in_place else
                self._ask("The size of the new volume, such as 500G:", parse_size) or 0)
            if not spec.size:
                self._missing("give the size of the new volume with --size")

    def _ask_password(self, host: Host, node: Node, device: fencing.Device) -> str:
        """A typed password is tried at once, so that a typo costs only this answer."""
        caller = self._pair.peer if host is self._pair.here else self._pair.here
        password = fencing.ask_password(self._console, node.name)
        while password:
            trial = Review(Console(as_json=False))
            fencing.check(trial, caller, node.name, device.expecting_password(), password)
            for obstacle in trial.obstacles:
                self._console.paragraph(obstacle["text"], "  ")
            if not trial.obstacles or not self._console.agrees("Type the password again?"):
                break
            password = fencing.ask_password(self._console, node.name)
        return password

    def _fence_device(self, host: Host, node: Node, may_ask: bool) -> None:
        device = arguments.for_node("--fence", self._options.fence, self._spec, node)
        if not device and may_ask and self._console.interactive:
            device = self._ask(f"The fence device that powers off {host.name} (Enter for none):",
                               lambda text: fence_secrets.parse_answer(self._pair.here, text),
                               fencing.suggestion(host))
        if device:
            password = self._pair.passwords.get(node.name) or self._ask_password(host, node, device)
            self._pair.passwords[node.name] = password
            node.fence = (device.expecting_password() if password else device).argument()

    def _fencing(self) -> None:
        spec, options = self._spec, self._options
        is_open = not (options.fence or options.qdevice or options.manual)
        if is_open and self._console.interactive:
            self._console.paragraph(
                "A lost node must be proved off before its peer takes over. With a fence device for each "
                "node and a quorum device on a quorum host, that is automatic after any single failure. A "
                "fence device looks like this: fence_ipmilan,ip=192.0.2.1,username=admin,lanplus=1")
        for host, node in self._pair.members:
            self._fence_device(host, node, is_open or bool(options.fence))
        spec.qdevice = options.qdevice or ""
        if is_open:
            spec.qdevice = self._ask("The quorum device's host (Enter for none):", parse_target) or ""
        if spec.qdevice == arguments.NO_QDEVICE:
            spec.qdevice = ""
        if any(node.fence for node in spec.nodes) and not spec.has_agents:
            spec.unanswered.append("manual")
            self._missing("give --fence for each of the two nodes")
        elif not (spec.has_agents or spec.qdevice or options.manual or
                  self._console.agrees("Then every failover waits for an operator. Is that what you want?")):
            spec.unanswered.append("manual")
            self._missing("say how a lost node is proved off: --fence for each node together with --qdevice "
                          "HOST (recommended), one of the two, or --manual")
        if options.watchdog and not spec.qdevice:
            self._missing("--watchdog needs --qdevice")

    def _drbd_numbers(self) -> None:
        minors: List[int] = []
        ports: List[int] = []
        for host in self._pair.hosts:
            configured = host.attempt("drbdadm", "dump-xml").output
            minors += map(int, re.findall(r'minor="(\d+)"', configured))
            minors += map(int, re.findall(r"drbd(\d+)", " ".join(host.entries("/sys/block"))))
            ports += [*map(int, re.findall(r'port="(\d+)"', configured)), *network.listening_ports(host)]
        self._spec.minor = next(minor for minor in itertools.count() if minor not in minors)
        self._spec.port = next(port for port in itertools.count(self._spec.port) if port not in ports)

    def conduct(self) -> None:
        spec, options, here = self._spec, self._options, self._pair.here
        spec.peer, spec.given, spec.began = options.peer, arguments.given_flags(options), time.time()
        spec.service, spec.timing = options.service or spec.service, options.timing or spec.timing
        spec.watchdog, spec.uuid = options.watchdog or "", str(uuid.uuid4())
        spec.handler, spec.slots = here.zcsmgr[0], drbd.peer_slots(here)
        if options.adopt:
            adopt_survey.detect(self._pair, options)
        self._service_address()
        self._dns()
        if spec.network:
            self._link()
        else:
            spec.link, spec.unanswered = options.link or "", ["link"] * (not options.link)
        self._disks()
        self._fencing()
        self._drbd_numbers()
        if spec.qdevice:
            spec.qdevice_address = qdevice_address(here, spec.qdevice)
