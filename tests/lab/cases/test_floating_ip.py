# SPDX-License-Identifier: GPL-2.0-or-later
"""The manual's recipe for a provider's floating IP, as printed but for the API's address. The API is the
lab's mock, on the clients' host, which is also the router."""

import os
import re
import signal
import textwrap

import pytest

from support.lab import shipped
from support.lab.cluster import PROGRAMS, Cluster, read, write
from support.manual import manual
from support.waiting import until

LAB = {**shipped.RECOMMENDED, "board_s": 0.2}
RECIPE = manual.section("networks", "requirements.md").partition("### A provider's floating IP")[2]
STACK, AGENT = map(textwrap.dedent, re.findall(r"(?:^ {4}.*\n)+", RECIPE, re.M))
IP = re.findall(r'ip = "(.*)/32"', STACK)[0]
API, PORT, HEADER = "172.17.18.10", 8080, "Authorization: Bearer lab"


class Hosted(Cluster):
    def zimbra_resource(self) -> str:
        return STACK.replace("...", super().zimbra_resource() + ",")

    def _write_node(self, node: int) -> None:
        super()._write_node(node)
        agent, count = re.subn(r"https://[\w.]+", f"http://{API}:{PORT}", AGENT)
        assert count == 1
        self.add_agent(node, "local:floating", agent)
        write(self.node_path(node, "etc", "upper", "zcsmgr", "api-header"), HEADER + "\n", 0o600)

    def _build_network(self) -> None:
        super()._build_network()
        self.api = self._start_outside("api", self.client_command(
            os.path.join(PROGRAMS, "provider_api"), API, str(PORT), HEADER))
        until("the API listens", lambda: f":{PORT:04X} " in read(f"/proc/{self.holder('client')}/net/tcp"))

    def greets(self) -> bool:
        return self.client("timeout", "3", "bash", "-c", f"head -c 3 </dev/tcp/{IP}/25",
                           check=False).stdout == "220"

    def shown(self, node: int) -> str:
        return self.zcsmgr(node, "status", check=False).stdout

    def boots(self) -> list[int]:
        return [self.init_pid(node) for node in self.nodes]


@pytest.fixture(scope="module")
def kind() -> type[Hosted]:
    return Hosted


def test_check_has_nothing_against_it(lab: Hosted) -> None:
    output = lab.zcsmgr(1, "check", "--all", check=False).stdout
    assert "zimbra/floating: no problems found" in output
    assert not re.findall(rf"^(?:WARNING|ERROR) .*(?:floating|public|{IP}).*", output, re.M)


def test_it_follows_a_move_and_a_failover(lab: Hosted, active: int, passive: int) -> None:
    boots = lab.boots()
    assert lab.greets()
    lab.zcsmgr(active, "move", "zimbra", timeout=15)
    assert lab.greets() and lab.wait_holder() == passive
    assert lab.boots() == boots

    lab.wait_sync()
    lab.crash(passive)
    lab.wait_active(active)
    until("the floating IP greets", lab.greets)


def test_mail_goes_on_while_the_api_hangs(lab: Hosted, active: int) -> None:
    before = lab.boots(), lab.suite(active)
    lab.api.send_signal(signal.SIGSTOP)
    try:
        def has_retried() -> bool:
            assert lab.greets()
            return "start: failed" in lab.shown(active)
        until("a restart of the agent has failed", has_retried, 90, 0.5)
        assert "zimbra: DEGRADED" in lab.shown(active) and "timed out" in lab.shown(active)
    finally:
        lab.api.send_signal(signal.SIGCONT)
    lab.zcsmgr(active, "restart", "zimbra", "floating")
    until("the service is OK", lambda: "zimbra: OK" in lab.shown(active))
    assert lab.greets()
    assert (lab.boots(), lab.suite(active)) == before


def test_a_move_without_the_api_resets_no_node(lab: Hosted, active: int) -> None:
    boots = lab.boots()
    lab.api.send_signal(signal.SIGSTOP)
    try:
        moved = lab.zcsmgr(active, "move", "zimbra", check=False)
        assert moved.returncode == 2 and "resource floating has failed" in " ".join(moved.stderr.split())
        holder = lab.wait_holder()
        until("the status shows it", lambda: "zimbra: DEGRADED" in lab.shown(holder))
    finally:
        lab.api.send_signal(signal.SIGCONT)
    lab.zcsmgr(holder, "restart", "zimbra", "floating")
    assert lab.greets()
    assert lab.boots() == boots
