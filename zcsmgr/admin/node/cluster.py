# SPDX-License-Identifier: GPL-2.0-or-later
"""The running cluster and its configuration, through the zcsmgr command."""
import json
from typing import Any, Dict, List, Optional

from base.host import Host, wait_until
from base.outcome import Failure, NoDaemon, Refusal, UsageError

Json = Dict[str, Any]
CONFIG = "/etc/zcsmgr/zcsmgr.conf"
STATE = "/var/lib/zcsmgr/state"
COMMAND_S = 3 * 3600.0  # The daemon has its own, shorter deadlines.
SETTLE_S = 90.0
NOT_YET = ("NOT_READY", "REFUSED_UNSETTLED", "REFUSED_PROBING", "REFUSED_IN_TRANSITION",
           "REFUSED_DISCONNECTED", "REFUSED_BUSY", "FAILED_DELIVERY")


def ask(host: Host, *arguments: str) -> Any:
    """The JSON output of a verb, whatever its exit code."""
    result = host.attempt(*host.zcsmgr, "--json", *arguments, timeout_s=COMMAND_S)
    return result.parsed(Failure(f"{host.name}: `zcsmgr {arguments[0]}` failed: {result.message}"))


def ask_settled(host: Host, *arguments: str, wait_s: float = SETTLE_S) -> Json:
    """As ask(), but waits for a daemon that has only just started."""
    answer: Json = {}

    def is_answered() -> bool:
        answer.update(ask(host, *arguments))
        return answer.get("code") not in NOT_YET

    wait_until(is_answered, wait_s)
    return answer


def command(host: Host, *arguments: str) -> None:
    """Runs a verb that must succeed."""
    answer = ask_settled(host, *arguments)
    if answer["result"] != "done":
        raise Failure(f"`zcsmgr {' '.join(arguments)}` failed: {answer['text']}")


def find_status(host: Host) -> Optional[Json]:
    """None if no daemon answers."""
    answer: Json = ask(host, "status")
    return answer if "services" in answer else None


def status(host: Host) -> Json:
    found = find_status(host)
    if found is None:
        raise NoDaemon(f"zcsmgrd does not answer on {host.name}. See `systemctl status zcsmgr`")
    return found


def named(items: List[Json], name: str, kind: str = "service") -> Json:
    """Finds a service or a node in a list of the status or of the layout."""
    for item in items:
        if item["name"] == name:
            return item
    names = ", ".join(item["name"] for item in items)
    raise Refusal(f"there is no {kind} {name}; choose from: {names}", f"UNKNOWN_{kind.upper()}")


def find_service(host: Host, name: str) -> Json:
    """Empty if no daemon answers."""
    found = find_status(host)
    return named(found["services"], name) if found else {}


def service(host: Host, name: str) -> Json:
    return named(status(host)["services"], name)


def layout(host: Host, path: str = CONFIG, *node: str) -> Json:
    """What zcsmgr.conf says, with passwords. zcsmgr/cli/copy_config/config_layout.h has the keys."""
    result = host.attempt(host.zcsmgr[0], "config-layout", path, *node)
    if result.code != 0:
        raise Refusal(f"{host.name}: {result.message}", "BAD_CONFIG")
    return dict(json.loads(result.output))


def resources(services: List[Json], kind: str) -> List[Json]:
    """The resources of one type, in these services of the layout."""
    return [resource for one in services for resource in one["stack"] if resource["type"] == kind]


def having(services: List[Json], kind: str, node: str) -> List[Json]:
    """The services of the layout that have a resource of that type on the node."""
    return [one for one in services if node in one["nodes"] and resources([one], kind)]


def choose(services: List[Json], name: Optional[str], kind: str, node: str) -> Json:
    """The named service of the layout, or the only one that has a resource of that type on the node."""
    fitting = having([named(services, name)] if name else services, kind, node)
    if not fitting:
        raise Refusal(f"{node} has no {f'service {name}' if name else 'service'} with a {kind} resource")
    if len(fitting) > 1:
        raise UsageError(f"name the service: {', '.join(one['name'] for one in fitting)}")
    return fitting[0]


def drbd_resources(services: List[Json]) -> List[str]:
    return [name for resource in resources(services, "drbd") for name in resource["resources"]]
