# SPDX-License-Identifier: GPL-2.0-or-later
"""Zimbra's service in the cluster, and who controls it during an update."""
import signal

from base.console import Console
from base.host import Host
from base.outcome import Refusal
from node import cluster
from node.cluster import Json
from zimbra.zimbra import HOME, helper_program


class Service:
    """state and present are those at the beginning of the command."""

    def __init__(self, console: Console, host: Host) -> None:
        self._console, self._host = console, host
        status = cluster.status(host)
        self.node, self._config = status["node"], status["config"]["path"]
        self.all_layouts = cluster.layout(host, self._config, self.node)["services"]
        self.layout = cluster.choose(self.all_layouts, None, "zimbra", self.node)
        self.name = self.layout["name"]
        self.peers = [node for node in self.layout["nodes"] if node != self.node]
        self.state = cluster.named(status["services"], self.name)
        self.is_out_of_control = bool(self.state["until"])
        self.present = [node["name"] for node in status["nodes"] if node["present"]]
        if cluster.resources([self.layout], "zimbra")[0]["directory"] != HOME:
            raise Refusal(f"Zimbra's packages install into {HOME}, but {self.name} uses another directory")

    def require_ldap(self) -> None:
        """A Zimbra that a package's script or an undo has stopped would not start again. This asks
        for the current state, because a question or a download can take minutes."""
        for reason in cluster.service(self._host, self.name)["why"]:
            if reason["code"] == "WHY_LDAP" and reason["about"] == self.node:
                raise Refusal(reason["text"], reason["code"])

    def abort_start(self) -> None:
        """take_out_of_control() waits for a start on this node, and a start that fails takes minutes."""
        state = cluster.service(self._host, self.name)
        if (state["phase"], state["holder"]) == ("starting", self.node):
            signal.signal(signal.SIGHUP, signal.SIG_IGN)  # The unmount may end our shell.
            with self._console.busy("Aborting the start of Zimbra"):
                cluster.command(self._host, "stop", self.name)

    def take_out_of_control(self) -> None:
        """Zimbra keeps running, but no node will start it half-changed."""
        stack = self.layout["stack"]
        below: Json = stack[[one["type"] for one in stack].index("zimbra") - 1]
        with self._console.busy("Taking Zimbra out of zcsmgr's control"):
            cluster.command(self._host, "start", self.name, "--until", below["name"], "--on", self.node)
        self.is_out_of_control = True

    def stop(self) -> None:
        """Needs take_out_of_control(). `zcsmgr stop` would also unmount the replica and demote DRBD."""
        resource = cluster.resources([self.layout], "zimbra")[0]["name"]
        with self._console.busy("Stopping Zimbra"):
            self._host.run(helper_program("zcsmgr-resource"), "stop", self.name, resource, "--unmanaged",
                           "--config", self._config, "--node", self.node, timeout_s=cluster.COMMAND_S)

    def hand_back(self) -> None:
        with self._console.busy("zcsmgr is taking control of Zimbra again"):
            cluster.command(self._host, "start", self.name)
        self.is_out_of_control = False

    def restore_intent(self) -> None:
        """Started or stopped, as at the beginning of the command. Does not wait: the start may fail again."""
        if not self.state["until"]:
            cluster.ask(self._host, "--timeout", "1", "stop" if self.state["stopped"] else "start", self.name)
