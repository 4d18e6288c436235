# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr crash-test reports when SMTP, IMAP and web were back. Zimbra is a mock, in a network
namespace of its own."""
import collections
import contextlib
import json
import re
import socket
import subprocess
import threading
import time

import pytest

from support.cli.answers import DONE, FAILED, OK, REFUSED, record
from support.cli.command import DEADLINE_S
from support.cli.crash_tests import (CHECKS, back, begin, configure, looks, network, order,  # noqa: F401
                                     taken_over, tls, verbs, with_checks)

UP = {25: b"220-mail\r\n220 mail\r\n", 143: b"* OK\r\n", 7143: b"* OK\r\n",
      443: b"HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n"}
NO_SMTP = {25: b"421 later\r\n"}
NO_MAILBOXD = {7143: b"", 443: b"HTTP/1.0 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n"}


class Zimbra:
    def __init__(self, tls):
        self.tls, self.replies = tls, UP
        self.asked, self.received, self.events = collections.Counter(), [], []
        self.listeners = {port: socket.create_server(("127.0.0.1", port)) for port in UP}
        for port in UP:
            threading.Thread(target=self.serve, args=(port, self.listeners[port]), daemon=True).start()

    def serve(self, port, listener):
        with contextlib.suppress(OSError):
            while True:
                connection, _ = listener.accept()
                self.asked[port] += 1
                with connection, contextlib.suppress(OSError):
                    self.converse(connection, port)

    def converse(self, connection, port):
        if port == 443:
            with self.tls.wrap_socket(connection, server_side=True) as secure:
                self.received.append(secure.recv(4096))
                secure.sendall(self.replies[port])
            return
        connection.sendall(self.replies[port])
        connection.shutdown(socket.SHUT_WR)
        self.received.append(connection.recv(4096))

    def close(self, port):
        listener = self.listeners.pop(port)
        listener.shutdown(socket.SHUT_RDWR)
        listener.close()

    def become(self, changes):
        """Returns when every probe has seen it. That of IMAP may ask the web server too."""
        self.replies = UP | changes
        start, deadline = self.asked.copy(), time.monotonic() + DEADLINE_S
        while time.monotonic() < deadline:
            asked = self.asked - start
            by_imap = asked[143] + 1 if 7143 in changes else 0
            if min(asked[25], asked[143], asked[443] - by_imap) >= 2:
                return
            time.sleep(0.02)

    def log(self, code, text="", about="braavos"):
        self.events.append(record(code, text, 0, service="zimbra", about=about,
                                  boot_ms=int(time.monotonic() * 1000)))

    def outage(self, cause, *stages):
        self.log(cause, about="astapor")
        self.log("ACQUIRED")
        self.log("START_NOTE", "using zmcontrol's order")
        for changes in stages:
            self.become(changes)
        self.log("ACTIVE")
        return OK

    def history(self):
        return OK | {"records": self.events}


@pytest.fixture
def zimbra(network, tls):
    mock = Zimbra(tls)
    yield mock
    for port in list(mock.listeners):
        mock.close(port)


def crash(server, zimbra, *stages, config=None):
    begin(server, config)
    server.answers(lambda: zimbra.outage("OPERATOR_CRASH_TEST", *stages))
    looks(server, taken_over())
    server.answers(zimbra.history)
    looks(server, back())


def test_the_proxy_alone_does_not_count_and_a_stall_is_shown(server, zimbra, tmp_path):
    (tmp_path / ".curlrc").write_text("user = admin:secret\n")
    crash(server, zimbra, NO_SMTP | NO_MAILBOXD, NO_MAILBOXD, NO_SMTP, {})
    shown = order(server, environment={"HOME": str(tmp_path)}).stdout
    times = {name: float(value) for name, value in re.findall(r"(\w+) +back after ([\d.]+) s", shown)}
    assert times["SMTP"] <= min(times["IMAP"], times["web"]), shown
    assert re.search(r"SMTP .*stalled again from", shown)
    assert 'start = "parallel"' in shown and "using zmcontrol's order" in shown
    assert {sent.split(b"\r")[0] for sent in zimbra.received} <= {
        b"", b"QUIT", b"a LOGOUT", b"GET / HTTP/1.1"}
    assert b"Authorization" not in b"".join(zimbra.received)


def test_each_move_has_its_own_times(server, zimbra):
    begin(server)
    for _ in range(2):
        server.answers(lambda: zimbra.outage("OPERATOR_MOVE", NO_SMTP, {}))
        server.answers(zimbra.history)
    there, home = json.loads(order(server, "--move", "--json").stdout)["outages"]
    for outage in (there, home):
        smtp = outage["clients"]["smtp"]
        assert (outage["start"], smtp["state"]) == ("parallel", "back")
        assert 0 < smtp["back_s"] == smtp["gaps"][0]["to_s"] <= outage["seconds"]
        assert outage["clients"]["imap"]["state"] == "no outage seen"


def test_what_does_not_come_back_fails_the_test(server, zimbra):
    crash(server, zimbra, NO_SMTP)
    result = order(server, "--json", "--timeout", "8")
    answer = json.loads(result.stdout)
    assert answer["outages"][0]["clients"]["smtp"]["state"] == "not back"
    assert result.returncode == FAILED and "did not come back" in answer["text"]


def test_what_cannot_be_measured_is_named(server, zimbra, tmp_path):
    zimbra.replies = UP | NO_SMTP | NO_MAILBOXD
    crash(server, zimbra, config=with_checks(tmp_path, "imap"))
    shown = order(server, environment={"PATH": str(tmp_path)}).stdout
    for text in ("not measured (port 25 did not greet", "logins may work only later", "install curl"):
        assert text in shown


# ---- the ports of the checks ---------------------------------------------------------------------

def block(network, port, action="add"):
    """As a firewall that drops the server's packets. The mock daemon's thread is outside the namespace."""
    rule = ["nsenter", f"--net={network}", "ip", "rule"]
    if action == "add":
        subprocess.run([*rule, "add", "pref", "20", "lookup", "local"], check=True)
        subprocess.run([*rule, "del", "pref", "0"], check=True)
    subprocess.run([*rule, action, "pref", "10", "ipproto", "tcp", "sport", str(port), "blackhole"],
                   check=True)


def refusal(server, *options):
    result = order(server, "--json", *options)
    answer = json.loads(result.stdout)
    assert (result.returncode, answer["code"], verbs(server)) == (REFUSED, "PORT_UNREACHABLE", CHECKS)
    return answer["text"]


def test_a_port_behind_a_firewall_refuses_the_test_even_with_force(server, zimbra, network):
    block(network, 143)
    begin(server)
    assert "at port 143 (Connection timed out). Check the firewall of astapor" in refusal(server, "--force")


def test_a_checked_port_must_be_open_and_greet(server, zimbra, tmp_path):
    zimbra.replies = UP | NO_SMTP
    zimbra.close(443)
    begin(server, with_checks(tmp_path, "smtp", "imap", "https"))
    assert "at port 25 (no greeting), port 443 (Connection refused)." in refusal(server, "--move")


def test_a_service_without_any_open_port_is_refused(server, network):
    begin(server)
    assert "port 25 (Connection refused)" in refusal(server)


def test_internal_ports_and_the_proxy_may_be_absent(server, zimbra, tmp_path):
    zimbra.close(143)
    crash(server, zimbra, config=with_checks(tmp_path, "smtp", "lmtp", "imap", "ldap", "mysql"))
    result = order(server)
    assert result.returncode == DONE, result.stderr
    assert "not tested: port 7025" in result.stderr


def test_without_checks_the_server_may_lack_an_mta(server, zimbra, tmp_path):
    zimbra.close(25)
    crash(server, zimbra, config=configure(tmp_path, f'{{ type = "zimbra"; directory = "{tmp_path}"; }}'))
    result = order(server)
    assert result.returncode == DONE, result.stderr
    assert "not tested: port 25" in result.stderr


def test_a_port_that_only_one_node_refuses_fails_the_test(server, zimbra):
    with socket.socket() as ldap:
        ldap.bind(("127.0.0.1", 389))
        begin(server)
        server.answers(lambda: ldap.listen() or zimbra.outage("OPERATOR_CRASH_TEST"))
        looks(server, taken_over())
        server.answers(zimbra.history)
        looks(server, back())
        result = order(server, "--json")
    assert result.returncode == FAILED
    assert "port 389 on braavos, but was not before" in json.loads(result.stdout)["text"]


def test_a_move_to_a_node_that_hides_a_port_fails_and_moves_back(server, zimbra, network, tmp_path):
    begin(server, configure(tmp_path, """{ type = "ocf"; agent = "heartbeat:Dummy"; checks = (
        { type = "tcp"; port = 7143; }, { type = "tcp"; port = 9; ip = "::1"; }); }"""))
    for action in ("add", "del"):
        server.answers(lambda action=action: block(network, 7143, action) or zimbra.outage("OPERATOR_MOVE"))
        server.answers(zimbra.history)
    result = order(server, "--move", "--json", "--timeout", "2")
    assert result.returncode == FAILED and verbs(server).count("move") == 2
    assert "on braavos cannot be reached through its VIP at port 7143" in json.loads(result.stdout)["text"]
