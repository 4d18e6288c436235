# SPDX-License-Identifier: GPL-2.0-or-later
"""The options of `zcsmgr verify`, and its work for each service."""
import argparse
import time
from typing import List, Optional

from base import ssh
from base.console import Console
from base.host import LONG_S, Host
from base.outcome import Failure, Interrupted, Refusal, Timeout, UsageError
from base.units import format_size
from node import cluster
from node.cluster import Json
from verbs.verify import record, saving, volumes
from verbs.verify.compare import Comparison, compare
from verbs.verify.publish import publish
from verbs.verify.repair import repair
from verbs.verify.volumes import BLOCK_BYTES

SHOWN_RANGES = 20


class Different(Failure):
    code, exit_code = "REPLICAS_DIFFER", 1


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("service", nargs="?")
    parser.add_argument("--from", dest="source")
    parser.add_argument("--yes", action="store_true")
    parser.add_argument("--login", type=ssh.parse_user)
    parser.add_argument("--without-saving", action="store_true")
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--repair", action="store_true")
    mode.add_argument("--if-active", action="store_true")


def choose_services(options: argparse.Namespace, host: Host, status: Json) -> List[Json]:
    services = cluster.layout(host, status["config"]["path"])["services"]
    if options.service is not None:
        services = [cluster.named(services, options.service)]
    services = [one for one in services if status["node"] in one["nodes"] and cluster.drbd_resources([one])]
    if options.if_active:
        active = [one["name"] for one in status["services"] if one["holder"] == status["node"]]
        return [one for one in services if one["name"] in active]
    if not services:
        raise Refusal(f"{status['node']} has no DRBD replica of {options.service or 'any service'}. Run the "
                      "command on a node that has one")
    if options.repair and len(services) > 1:
        raise UsageError(f"name the service to repair: {', '.join(one['name'] for one in services)}")
    return list(services)


def report(console: Console, service: str, found: Comparison) -> None:
    shown = [{"offset": blocks.start * BLOCK_BYTES, "bytes": len(blocks) * BLOCK_BYTES}
             for blocks in found.different[:SHOWN_RANGES]]
    console.details.setdefault("volumes", []).append({
        "service": service, "resource": found.volume.resource, "volume": found.volume.number,
        "differing_bytes": found.differing_bytes, "unconfirmed_bytes": found.unconfirmed_bytes,
        "skipped_bytes": found.skipped_bytes, "ranges": shown})
    verdict = f"{format_size(found.differing_bytes)} differ" if shown else "no differences"
    console.line(f"{found.volume.name}: {verdict}")
    for one in shown:
        console.line(f"  {format_size(one['bytes'])} at byte {one['offset']}")
    if len(found.different) > len(shown):
        console.line(f"  and {len(found.different) - len(shown)} more; see `dmesg`")
    if found.unconfirmed_bytes:
        console.line(f"  another {format_size(found.unconfirmed_bytes)} differed, but was not compared again")
    if found.skipped_bytes:
        console.line(f"  DRBD skipped {format_size(found.skipped_bytes)} because of concurrent writes")


def verify(host: Host, console: Console, service: Json, status: Json, deadline: float,
           login: Optional[str]) -> str:
    name = service["name"]
    differing = skipped = 0
    comparisons = []
    record.update(host, name, unfinished=int(time.time()))
    for volume in volumes.find_idle(host, service, status["node"], status["config"]["path"]):
        found = compare(host, console, volume, deadline)
        comparisons.append(found)
        report(console, name, found)
        differing += found.differing_bytes
        skipped += found.skipped_bytes
        if differing:  # at once, since the next volume may be aborted
            record.set_result(host, name, differing, skipped)
    record.set_result(host, name, differing, skipped)
    saving.write_list(host, name, comparisons)
    record.update(host, name, unfinished=None)
    if differing:
        saved = saving.save_each_replica(host, console, service, comparisons, login)
        raise Different(f"{name}: the replicas differ.\n{saved}\nDecide which node has the good data, and "
                        f"run `zcsmgr verify {name} --repair --from NODE` there")
    remark = f", apart from {format_size(skipped)} that could not be compared" if skipped else ""
    return f"{name}: the replicas are equal{remark}."


def verify_all(host: Host, console: Console, services: List[Json], status: Json, deadline: float,
               login: Optional[str]) -> str:
    """A service that fails does not keep the others from being verified."""
    here = status["node"]
    texts: List[str] = []
    failures: List[Failure] = []
    for service in services:
        try:
            with record.locked():
                texts.append(verify(host, console, service, status, deadline, login))
        except Interrupted:
            failures.append(Interrupted("the verification was interrupted. Repeat the command to start over"))
        except Failure as failure:
            failures.append(failure)
        publish(host, console, service["name"], status)
        if failures and isinstance(failures[-1], (Interrupted, Timeout)):
            break
    if failures:
        worst = next((failure for failure in failures if isinstance(failure, Different)), failures[0])
        raise type(worst)("\n".join(map(str, failures)), worst.code)
    return " ".join(texts) or f"Nothing to verify: no service with DRBD is active on {here}."


def run(options: argparse.Namespace, console: Console, host: Host) -> str:
    if options.repair != (options.source is not None):
        raise UsageError("a repair needs both --repair and --from NODE, the node with the good data")
    if options.without_saving and not options.repair:
        raise UsageError("--without-saving is for --repair")
    deadline = time.monotonic() + (options.timeout or LONG_S)
    status = cluster.status(host)
    services = choose_services(options, host, status)
    if not options.repair:
        return verify_all(host, console, services, status, deadline, options.login)
    with record.locked():
        text = repair(host, console, services[0], options, status["config"]["path"], deadline)
    publish(host, console, services[0]["name"], status)
    return text
