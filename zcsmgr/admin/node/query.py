# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks zcsmgr for the daemon's rules, so that they are written only once. No daemon needs to run.

zcsmgr/helpers/check/query.h describes the queries."""
import re
from typing import Any, Dict, Iterable, List, NamedTuple, Optional

from base import agent, conf
from base.host import COMMAND_S, Host
from base.outcome import Failure, Refusal
from base.review import Review

UNKNOWN_VERB, UNKNOWN_QUERY = 3, 64  # exit codes
AGENTS_S = 1800.0  # Each call of a fence agent has its own, shorter deadline.


class Option(NamedTuple):
    withheld: Optional[str]  # why the daemon does not pass it to the agent; empty if that needs no remark
    secret: bool


class FenceAgent(NamedTuple):
    flaw: Optional[str]  # what it does instead of a power-off; the daemon never calls such an agent
    options: Dict[str, Option]


class Guest(NamedTuple):
    """A node that a hypervisor fences."""
    risks: List[str]  # what `zcsmgr check` objects to in its fence devices
    needs_host: bool  # it cannot be fenced if its host fails


class Config(NamedTuple):
    errors: List[str]
    has_secrets: bool
    guests: Dict[str, Guest]


class OtherVersion(Refusal):
    code = "NOT_INSTALLED"


def ask(host: Host, *arguments: str, stdin: str = "", timeout_s: float = COMMAND_S) -> Dict[str, Any]:
    result = host.attempt(host.zcsmgr[0], "internal-query", *arguments, stdin=stdin, timeout_s=timeout_s)
    if result.code in (UNKNOWN_VERB, UNKNOWN_QUERY, agent.NOT_FOUND):
        found = "no" if result.code == agent.NOT_FOUND else "another version of"
        raise OtherVersion(f"{host.name} has {found} zcsmgr. Install the same version on both nodes, and "
                           "repeat the command")
    return dict(result.parsed(Failure(f"{host.name}: {result.message}")))


def fence_agent(host: Host, name: str, options: Iterable[str] = ()) -> FenceAgent:
    """Judges by the names alone. The agent need not be installed."""
    answer = ask(host, "fence-agent", name, *options)
    return FenceAgent(answer["flaw"], {option: Option(found["withheld"], found["secret"])
                                       for option, found in answer["options"].items()})


def config(host: Host, text: str, *node: str) -> Config:
    """Checks a zcsmgr.conf. With a node, which must be running, also tests its fence devices from host."""
    answer = ask(host, "config", *node, stdin=text, timeout_s=AGENTS_S)
    # Nobody has seen this text, so its line numbers would mislead.
    errors = [re.sub(r"zcsmgr\.conf:\d+: ", "", error) for error in answer["errors"]]
    guests = {name: Guest(one["risks"], one["needs_host"]) for name, one in answer.get("guests", {}).items()}
    return Config(errors, answer["has_secrets"], guests)


def fencing_config(host: Host, entries: List[conf.Group], *node: str) -> Config:
    """As config(), for entries of `fencing` alone."""
    # A valid file has a service that lists their nodes.
    service = {"name": "test", "nodes": sorted({entry["node"] for entry in entries}),
               "stack": [{"type": "drbd", "resource": "test"}]}
    return config(host, conf.document({"services": [service], "fencing": entries}), *node)


def check_fence_entries(review: Review, caller: Host, entries: List[conf.Group], advice: str = "") -> None:
    """Tests one node's entries of `fencing` as `zcsmgr check` on caller would. The agents are only asked for
    their metadata and the power status."""
    node = entries[0]["node"]
    try:
        errors = fencing_config(caller, entries, node).errors
    except OtherVersion as refusal:
        if not any(one["check"] == "version" or not caller.which("zcsmgr") for one in review.obstacles):
            review.obstacle("version", caller, str(refusal))
        return
    for text in errors:
        review.obstacle("fencing", caller, f"the fence device of {node}: {text}{advice}")
