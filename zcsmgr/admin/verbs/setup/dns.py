# SPDX-License-Identifier: GPL-2.0-or-later
"""The DNS update that makes the service's name follow it from site to site."""
import re
from typing import Dict, List

from base import conf
from base.host import Host, quote
from base.outcome import Refusal
from verbs.setup.spec import Pair, Spec

AGENT = "heartbeat:dnsupdate"
AGENT_PATH = "/usr/lib/ocf/resource.d/heartbeat/dnsupdate"
KEY = "/etc/zcsmgr/dns.key"
TTL_S = 30
# nsupdate reads its key only from a file. The commands are $1.
UPDATE = """umask 077; key=$(mktemp -p /run) || exit; trap 'rm -f "$key"' EXIT; cat >"$key"
printf '%s' "$1" | nsupdate -t 20 -k "$key\""""


def resources(spec: Spec) -> List[conf.Group]:
    if not spec.dns_server:
        return []
    options = dict(hostname=spec.name, ip={node.name: spec.site(node).vip for node in spec.nodes}, ttl=TTL_S,
                   server=spec.dns_server, keyfile=KEY)
    return [dict(type="ocf", name="dns", agent=AGENT, optional=True, options=options)]


def key(pair: Pair) -> str:
    """nsupdate cannot read a byte order mark."""
    return pair.here.text(pair.spec.dns_key).lstrip("\ufeff")


def _records(spec: Spec, host: Host, name: str, kind: str) -> Dict[str, int]:
    """The TTL of each value."""
    answer = host.attempt("dig", "+noall", "+answer", f"@{spec.dns_server}", f"{name}.", kind)
    if answer.code != 0:
        raise Refusal(f"the DNS server {spec.dns_server} does not answer. Check --dns-server, and the "
                      "firewall for port 53")
    return {value: int(ttl) for ttl, value in re.findall(r"\s(\d+)\s+IN\s+\w+\s+(\S+)", answer.output)}


def _own_records(spec: Spec, host: Host, kind: str) -> Dict[str, int]:
    """Without the answer of a wildcard, which the first update hides."""
    records = _records(spec, host, spec.name, kind)
    is_wildcard = records and records == _records(spec, host, f"no-such-{spec.name}", kind)
    return {} if is_wildcard else records


def _require_own_record(pair: Pair, host: Host) -> None:
    """The agent sets the TTL only when it changes the address, which is too late for the first failover."""
    spec = pair.spec
    ttls = _own_records(spec, host, "A")
    foreign = sorted(set(ttls) - {spec.vip, spec.peer_vip})
    if foreign:
        raise Refusal(f"{spec.name} leads to {', '.join(foreign)}, which the update would replace with a "
                      "VIP. Delete that record. If a router translates the VIPs, leave --dns-server and "
                      "--dns-key out, and follow setup.md in the manual")
    if _own_records(spec, host, "AAAA"):
        raise Refusal(f"{spec.name} also has an AAAA record, which the update would leave at the old site. "
                      "Delete that record")
    if host is pair.here and any(ttl > TTL_S for ttl in ttls.values()):
        vip = max(ttls, key=lambda value: ttls[value])
        update = f"server {spec.dns_server}\\nupdate add {spec.name} {TTL_S} A {vip}\\nsend\\n"
        raise Refusal(f"{spec.name} has a TTL of {ttls[vip]} s, so clients would need that long to follow "
                      f"the first failover. Lower it to {TTL_S} s in the zone, or run "
                      f"`printf '{update}' | {quote(['nsupdate', '-k', spec.dns_key])}`")


def _require_update(pair: Pair, host: Host) -> None:
    """Deletes a record that cannot exist. That tests the key and the zone's policy, and changes nothing."""
    spec = pair.spec
    commands = f"server {spec.dns_server}\nupdate delete {spec.name} A 0.0.0.0\nsend\n"
    result = host.attempt("sh", "-c", UPDATE, "sh", commands, stdin=key(pair))
    # Without a usable key, nsupdate sends the update unsigned, and its error may quote the key.
    if "could not read key" in result.errors:
        raise Refusal(f"{spec.dns_key} is not a key as `tsig-keygen` prints it")
    if result.code != 0:
        raise Refusal(f"{spec.dns_server} does not let it update {spec.name} ({result.message}). Add the key "
                      "to the server, and grant it that name in the zone's update-policy")


def check(pair: Pair) -> None:
    """Before the key is installed."""
    spec, review = pair.spec, pair.review
    if not spec.dns_server:
        if spec.peer_vip:
            review.note(f"Nothing will lead clients to {spec.peer_vip} after a failover. Give --dns-server "
                        "and --dns-key, or add your provider's agent, as setup.md in the manual shows.")
    elif not spec.peer_vip or ":" in spec.vip + spec.peer_vip:
        review.obstacle("dns", None, "--dns-server needs --peer-address, and both VIPs must be IPv4")
    elif not key(pair):
        review.obstacle("dns", pair.here, f"{spec.dns_key} is missing or empty. Save the output of "
                        "`tsig-keygen` there")
    else:
        for host in pair.hosts:
            with review.collecting("dns", host):
                if not (host.exists(AGENT_PATH) and host.which("nsupdate") and host.which("dig")):
                    raise Refusal("install resource-agents and bind9-dnsutils (on Enterprise Linux: "
                                  f"bind-utils), for {AGENT_PATH}, dig and nsupdate")
                _require_own_record(pair, host)
                _require_update(pair, host)
