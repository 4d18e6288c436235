# SPDX-License-Identifier: GPL-2.0-or-later
"""--adopt of a server among others. They have known it by one address, and will see the nodes' too."""
from base.changes import SLOW_COMMAND_S
from node import ports
from verbs.setup.spec import Pair
from zimbra import roles
from zimbra.zimbra import as_user


def _check_ldap(pair: Pair, server: roles.Ldap) -> None:
    """Otherwise Zimbra would not start at the cutover. An LDAP server that is down anyway is no obstacle."""
    def probe(source: str) -> ports.Port:
        return ports.Port("tcp", server.host, server.port, source)

    if ports.unanswered(pair.here, [probe(pair.spec.vip)]):
        return
    for host, node in pair.members:
        if node.address and ports.unanswered(host, [probe(node.address)]):
            pair.review.obstacle("firewall", host, f"it cannot reach the LDAP server {server.host} at port "
                                 f"{server.port}. Make that name resolve on {host.name}, and allow "
                                 f"{node.address} in the firewall of that server")


def check(pair: Pair) -> bool:
    """Returns whether there are other servers."""
    spec, server = pair.spec, roles.read(pair.here)
    listed = pair.here.attempt(*as_user("zmprov", "-l", "gas"), timeout_s=SLOW_COMMAND_S)
    names = {one.host for one in server.remote_ldap}
    names.update(listed.output.lower().split() if listed.code == 0 else [])
    names.discard(server.name)
    for one in server.remote_ldap:
        _check_ldap(pair, one)
    if names:
        addresses = ", ".join(filter(None, [*(node.address for node in spec.nodes), spec.peer_vip]))
        pair.review.note(f"Allow {addresses} wherever Zimbra's other servers allow {spec.vip}: in firewalls, "
                         "zimbraMtaMyNetworks and zimbraHttpThrottleSafeIPs. A node also connects from its "
                         f"own address. Setup changes nothing on {', '.join(sorted(names))}.")
    return bool(names)
