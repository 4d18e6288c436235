# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds a service's saved trees from its active node, and moves those on a system disk to the replica."""
import os
from typing import List, Tuple

from base.changes import SLOW_COMMAND_S
from base.console import Console
from base.host import Host, quote
from base.outcome import Failure, Interrupted
from base.units import format_size
from node.cluster import Json
from verbs.recovery import places, read_only, tree
from verbs.recovery.nodes import Nodes
from verbs.recovery.tree import Tree


def _complete_trees(host: Host, staging: str) -> List[str]:
    return [os.path.dirname(path) for path in host.matches(f"{staging}/*/{tree.CONTENTS}")]


def _move(here: Host, source: Host, path: str, directory: str) -> None:
    """At every moment one complete tree exists, and its name has no dot."""
    parent, name = os.path.split(path)
    incoming = f"{directory}/.{name}"
    if not os.path.exists(f"{directory}/{name}"):
        tree.delete(here, incoming)
        size = int(source.run("du", "-s", "--block-size=1", path, timeout_s=SLOW_COMMAND_S).split()[0])
        if size > tree.room(directory):
            raise Failure(f"it needs {format_size(size)}, and the replica has room for "
                          f"{format_size(tree.room(directory))}")
        os.mkdir(incoming, 0o700)
        source.run_with_output_to(quote([*tree.PACK, "--directory", path, "."]),
                                  quote([*tree.UNPACK, "--directory", incoming]))
        tree.sync(here, directory)
        os.rename(incoming, f"{directory}/{name}")
    tree.sync(here, directory)
    source.run("mv", "--no-target-directory", path, f"{parent}/.{name}")


def _move_all(console: Console, here: Host, source: Host, staging: str, directory: str) -> None:
    """A tree that --save-to has placed stays where it is."""
    for path in _complete_trees(source, staging):
        if source.succeeds("test", "-L", path):
            continue
        try:
            with console.busy(f"    moving {path} on {source.name} to the replica"):
                _move(here, source, path, directory)
        except Interrupted:
            raise
        except Failure as failure:
            console.paragraph(f"{path} stays on {source.name}, and is not replicated: {failure}.")
    for path in source.matches(f"{staging}/.[0-9]*"):
        tree.delete(source, path)


def _reach_peers(nodes: Nodes, service: Json) -> Tuple[List[Host], List[str]]:
    """Also returns why the others cannot be asked. The service may have started on the discarded node."""
    peers, problems = [], []
    for node in (side["name"] for side in service["nodes"] if side["name"] != nodes.own_name):
        try:
            peers.append(nodes[node])
        except Interrupted:
            raise
        except Failure as failure:
            problems.append(f"cannot look for saved files on the system disk of {node}: {failure}")
    return peers, problems


def gather(console: Console, nodes: Nodes, service: Json, may_move: bool) -> Tuple[List[Tree], List[str]]:
    """Returns the trees that this node can read, and a description of each that only the peer can.
    service: from the status."""
    here, staging = nodes.here, f"{tree.STAGING}/{service['name']}"
    peers, problems = _reach_peers(nodes, service)
    directories = {staging: staging}  # by the path that is shown
    for first in read_only.on_replica(here, nodes.own_name, service["name"])[:1]:
        shown = f"{first.directory}/{places.SAVED}"
        moves = may_move and any(host.matches(f"{staging}/*") for host in (here, *peers))
        if os.path.ismount(first.directory) and (moves or os.path.lexists(shown)):
            directories[shown] = tree.pin_private(f"{tree.pin(first.directory)}/{places.SAVED}", shown)
            for source in [here, *peers] if may_move else []:
                _move_all(console, here, source, staging, directories[shown])
    trees = [Tree(here, f"{directory}/{name}", os.path.realpath(f"{shown}/{name}"))
             for shown, directory in directories.items() for name in tree.names(directory)
             if os.path.isdir(f"{directory}/{name}")]
    if problems and not trees:
        raise Failure(f"{nodes.own_name} has no saved files, and {problems[0]}")
    for problem in problems:
        console.paragraph(f"Note: {nodes.own_name} {problem}.")
    return trees, [f"{path} on {peer.name}" for peer in peers for path in _complete_trees(peer, staging)]
