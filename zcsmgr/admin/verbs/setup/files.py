# SPDX-License-Identifier: GPL-2.0-or-later
"""The configuration files of the pair. Their settings are those of the examples in conf/, which explain
them; tests/cli/test_setup.py compares the two."""
import os
from typing import Callable, Dict, List, NamedTuple

from base import agent, conf
from node import cluster, corosync, daemon, drbd, fencing, postgresql
from node.timing import TIMINGS
from verbs.setup import dns
from verbs.setup.spec import Node, Pair, Spec

HEAD = "# Written by `zcsmgr setup`. After a change, run `zcsmgr copy-config --apply`.\n"
AUTHKEY_SIZE = 256  # as from corosync-keygen
CONTINUE_ALONE_S = 60


class File(NamedTuple):
    path: str
    text: str
    mode: int
    shown: str  # without secrets


def _section(title: str, *lines: str) -> str:
    body = "\n".join(filter(None, lines)).replace("\n", "\n\t")
    return f"{title} {{\n\t{body}\n}}"


def corosync_conf(spec: Spec) -> str:
    timing = TIMINGS[spec.timing]
    nodes = [_section("node", f"nodeid: {number}", f"name: {node.name}", f"ring0_addr: {node.address}",
                      node.link_address and f"ring1_addr: {node.link_address}")
             for number, node in enumerate(spec.nodes, 1)]
    device = _section("device", "model: net", "votes: 1", f"timeout: {timing.qdevice_ms}",
                      f"sync_timeout: {timing.qdevice_sync_ms}",
                      _section("net", f"host: {spec.qdevice_address}", "algorithm: ffsplit", "tls: off"),
                      _section("heuristics", "mode: sync",
                               f"exec_holder: /bin/mountpoint -q {spec.directory}"))
    token_ms = max(timing.token_ms, spec.wan_times.get("token_ms", 0))
    # A quorum server tells its clusters apart by their names.
    totem = _section("totem", "version: 2", f"cluster_name: {spec.name[:63]}", "transport: knet",
                     "crypto_cipher: aes256", "crypto_hash: sha256", f"token: {token_ms}")
    quorum = _section("quorum", "provider: corosync_votequorum", device if spec.qdevice else "two_node: 1")
    logging = _section("logging", "to_syslog: no", "to_stderr: yes")  # see init/corosync.drop-in
    return HEAD + "\n".join([totem, _section("nodelist", *nodes), quorum, logging, ""])


def _on_section(spec: Spec, number: int, node: Node) -> str:
    address = f"ipv6 [{node.drbd_address}]" if ":" in node.drbd_address else node.drbd_address
    return _section(f"on {node.uname}", f"node-id {number};" * (spec.slots > 1),
                    f"disk {drbd.literal(node.disk)};",
                    node.meta_disk and f"meta-disk {drbd.literal(node.meta_disk)};",
                    f"address {address}:{spec.port};")


def drbd_resource(spec: Spec) -> str:
    is_9 = spec.slots > 1
    is_8 = not is_9
    protocol, policy = "protocol C;", "fencing resource-and-stonith;"
    interval_s, tenths = spec.wan_times.get("drbd_interval_s", 2), spec.wan_times.get("drbd_tenths")
    return HEAD + _section(
        f"resource {spec.resource}", protocol * is_8, f"device {spec.device} minor {spec.minor};",
        "meta-disk internal;",
        _section("net", protocol * is_9, f"ping-int {interval_s};", f"connect-int {interval_s};",
                 f"ping-timeout {tenths or 5};", f"timeout {spec.drbd_timeout};",
                 "verify-alg sha256;", *spec.drbd_tuning["net"],
                 *(f"after-sb-{count}pri disconnect;" for count in range(3)), policy * is_9),
        _section("disk", policy * is_8, *spec.drbd_tuning["disk"]),
        _section("options", "auto-promote no;") * is_9,
        _section("handlers", f'fence-peer "{spec.handler} drbd-fence-peer";'),
        *(_on_section(spec, number, node) for number, node in enumerate(spec.nodes))) + "\n"


def _present(**settings: object) -> conf.Group:
    """Leaves out the settings without a value."""
    return {name: value for name, value in settings.items() if value}


def _by_node(spec: Spec, value: Callable[[Node], str]) -> object:
    """One text if the nodes agree."""
    values = {node.name: value(node) for node in spec.nodes}
    return values if len(set(values.values())) > 1 else value(spec.nodes[0])


def _address(spec: Spec, is_source: bool) -> List[conf.Group]:
    return [_present(type="address", ip=_by_node(spec, lambda node: spec.site(node).vip_with_prefix),
                     interface=_by_node(spec, lambda node: node.interface),
                     source=is_source and ":" not in spec.vip + spec.peer_vip), *dns.resources(spec)]


def _bind(spec: Spec, name: str, directory: str) -> conf.Group:
    return dict(type="filesystem", name=name, device=f"{spec.directory}/{name}", directory=directory,
                fstype="none", options="bind")


def zimbra_resources(spec: Spec) -> List[conf.Group]:
    """Those above the file system."""
    return [*_address(spec, True), _present(type="zimbra", directory=spec.directory, user="zimbra",
                                            start=spec.start, checks=spec.checks)]


def _stack(spec: Spec) -> List[conf.Group]:
    above_storage: Dict[str, List[conf.Group]] = {
        "zimbra": zimbra_resources(spec),
        "mail": [_bind(spec, "queue", "/var/spool/postfix"), *_address(spec, True),
                 dict(type="systemd", name="dovecot", unit="dovecot.service", checks=["imap"]),
                 dict(type="systemd", name="postfix", unit="postfix@-.service", checks=["smtp"])],
        "postgresql": [*_address(spec, False),
                       dict(type="systemd", unit=f"{postgresql.unit(spec.postgresql_version)}.service",
                            checks=["postgresql"], start_timeout=600)],
        "nfs": [_bind(spec, "clients", "/var/lib/nfs/nfsdcld"),
                dict(type="systemd", name="server", unit="nfs-server.service"),
                dict(type="systemd", name="nfsdcld", unit="nfsdcld.service"), *_address(spec, False)]}
    return [dict(type="drbd", resource=spec.resource),
            _present(type="filesystem", device=spec.device, directory=spec.directory, fstype=spec.fstype,
                     options=spec.mount_options), *above_storage[spec.service]]


def _same_files(spec: Spec) -> List[str]:
    patterns = {
        "mail": ["/etc/postfix/*.cf", "/etc/dovecot/*.conf", "/etc/dovecot/conf.d/*.conf",
                 "/etc/dovecot/private/*"],
        "postgresql": [f"{postgresql.settings_directory(spec.postgresql_version)}/{pattern}"
                       for pattern in ("*.conf", "conf.d/*.conf")],
        "nfs": ["/etc/exports", "/etc/exports.d/*.exports", "/etc/nfs.conf", "/etc/nfs.conf.d/*.conf"]}
    return patterns.get(spec.service, []) + [dns.KEY] * bool(spec.dns_server)


def zcsmgr_conf(spec: Spec, passwords: Dict[str, str]) -> str:
    timing = TIMINGS[spec.timing]
    settings: conf.Group = {"services": [_present(
        name=spec.service, nodes=[node.name for node in spec.nodes], same_files=_same_files(spec),
        stack=_stack(spec), carrier_grace=timing.carrier_grace_s)]}
    entries = [node.fence_device.with_password(passwords.get(node.name, fencing.HIDDEN)).entry(node.name)
               for node in spec.nodes if node.fence_device]
    if entries:
        settings.update(_present(fencing=entries, stall_grace=timing.stall_grace_s))
    if spec.qdevice:
        # With two sites, no switch carries everything, and the loss of a site waits for the lease.
        lease_s = timing.lease_for(bool(spec.link or spec.peer_vip), spec.has_agents)
        settings["watchdog"] = _present(device=daemon.WATCHDOG, timeout=timing.watchdog_s, lease=lease_s)
    elif entries:
        # With one link, two nodes that lose each other and reach the gateway would power each other off.
        settings.update(_present(gateway=spec.link and not spec.peer_vip and spec.gateway,
                                 continue_alone_after=CONTINUE_ALONE_S))
    if spec.gateway and spec.peer_gateway not in ("", spec.gateway):
        settings["gateway"] = _by_node(spec, lambda node: spec.site(node).gateway)
    return HEAD + conf.document(settings)


def resource_path(spec: Spec) -> str:
    return f"/etc/drbd.d/{spec.resource}.res"


def written_mark(path: str) -> str:
    """From then on the file is the administrator's, and a repeated run keeps any change."""
    return f"{path} is written"


def generate(spec: Spec, passwords: Dict[str, str]) -> List[File]:
    return [File(corosync.AUTHKEY, agent.decode(os.urandom(AUTHKEY_SIZE)), 0o400, "(a random key)"),
            File(corosync.CONFIG, corosync_conf(spec), 0o644, corosync_conf(spec)),
            File(resource_path(spec), drbd_resource(spec), 0o644, drbd_resource(spec)),
            File(cluster.CONFIG, zcsmgr_conf(spec, passwords), 0o600, zcsmgr_conf(spec, {}))]


def of_pair(pair: Pair) -> List[File]:
    key = [File(dns.KEY, dns.key(pair), 0o600, f"(from {pair.spec.dns_key})")] if pair.spec.dns_server else []
    return key + generate(pair.spec, pair.passwords)


def host_names(spec: Spec, reader: Node) -> Dict[str, List[str]]:
    """The names for /etc/hosts of reader, by address. A node without a domain gets that of the service."""
    short, dot, domain = spec.name.partition(".")
    rows = {spec.site(reader).vip: [spec.name, short]}
    for node in spec.nodes:
        rows[node.address] = [node.uname if "." in node.uname else node.name + dot + domain, node.name]
    return {ip: list(dict.fromkeys(names)) for ip, names in rows.items()}
