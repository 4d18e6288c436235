# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr alert-test, and the examples for alert commands against receivers of their kinds."""
import email
import email.policy
import http.server
import json
import os
import socketserver
import struct
import threading

import pytest

from support.cli.command import run
from support.cli.machine import require
from support.paths import SOURCE

ZABBIX = SOURCE / "build-packages" / "zabbix-agent" / "usr" / "bin"  # unpacked by tests/install
CONFIG = """services = ( { name = "wiki"; nodes = [ "lys" ];
  stack = ( { type = "filesystem"; device = "/dev/sdz1"; directory = "/srv"; fstype = "ext4"; } ); } );
"""
TEXT = "test alert from `zcsmgr alert-test`; no action is needed"


@pytest.fixture
def alert_test(tmp_path):
    """Tries the commands of these paths."""
    def try_them(*commands, options=(), **more):
        file = tmp_path / "zcsmgr.conf"
        alerts = ", ".join(f'{{ command = "{command}"; }}' for command in commands)
        file.write_text(CONFIG + (f"alerts = ( {alerts} );\n" if commands else ""))
        file.chmod(0o600)
        return run("alert-test", "--config", file, *options, **more)
    return try_them


@pytest.fixture
def example(tmp_path):
    """An example, with lines of its settings replaced as its user would."""
    def write(name, **settings):
        text = (SOURCE / "conf" / "alerts" / name).read_text()
        for key, value in settings.items():
            lines = [line for line in text.splitlines() if line.startswith((f"{key} = ", f"{key}="))]
            assert len(lines) == 1
            text = text.replace(lines[0], lines[0][:len(key)] + lines[0][len(key):].partition("=")[0]
                                + "=" + value)
        path = tmp_path / name
        path.write_text(text)
        path.chmod(0o700)
        return path
    return write


@pytest.fixture
def listen():
    """Serves one kind of client on a free port of loopback."""
    servers = []

    def start(handler):
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), handler)
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        servers.append(server)
        return server.server_address[1]
    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


def test_what_the_commands_say_is_shown(alert_test, tmp_path):
    good, bad = tmp_path / "good", tmp_path / "bad"
    good.write_text("#!/bin/sh\necho $ZCSMGR_CODE $ZCSMGR_LEVEL\n")
    bad.write_text("#!/bin/sh\necho no relay >&2\nexit 7\n")
    good.chmod(0o755)
    bad.chmod(0o755)
    result = alert_test(good, bad)
    assert result.returncode == 2
    assert f"{good} succeeded: ALERT_TEST warning" in result.stdout
    assert f"{bad} failed: exit code 7: no relay" in result.stdout
    told = json.loads(alert_test(good, options=["--json"]).stdout)
    assert told == [{"command": str(good), "ok": True, "text": "ALERT_TEST warning"}]


def test_without_alerts_it_says_so(alert_test):
    result = alert_test()
    assert result.returncode == 2
    assert "has no 'alerts'" in result.stderr


@pytest.mark.parametrize("mode, told", [
    (None, "ERROR    {}: alert command not found"),
    (0o644, "ERROR    {}: alert command is not an executable file"),
    (0o777, "ERROR    {}: {} is writable by non-root users"),
    (0o755, "OK       {}: receives events of level warning and above")])
def test_check_looks_at_the_commands(server, alert_test, tmp_path, mode, told):
    command = tmp_path / "alert"
    if mode:
        command.write_text("#!/bin/sh\n")
        command.chmod(mode)
    alert_test(command)  # which writes the configuration
    server.answers({"result": "refused", "code": "NOT_READY", "text": "corosync is not there"})
    result = run("--socket", server.path, "check", "--all", "--config", tmp_path / "zcsmgr.conf")
    assert told.format(command, command) in result.stdout


def test_the_mail_arrives(alert_test, example, listen):
    mails = []

    class Relay(socketserver.StreamRequestHandler):
        def say(self, line):
            self.wfile.write(line + b"\r\n")

        def handle(self):
            self.say(b"220 relay")
            recipients = []
            for line in self.rfile:
                verb = line[:4].upper()
                if verb == b"RCPT":
                    recipients.append(line[8:].strip())
                if verb == b"DATA":
                    self.say(b"354 go on")
                    mails.append((recipients, b"".join(iter(self.rfile.readline, b".\r\n"))))
                self.say(b"221 bye" if verb == b"QUIT" else b"250 ok")
                if verb == b"QUIT":
                    return

    mail = example("alert-mail", RELAY=' "127.0.0.1"', PORT=f" {listen(Relay)}", START_TLS=" False",
                   TO=' ["me@example.org", "you@example.org"]')
    result = alert_test(mail)
    assert result.returncode == 0, result.stdout
    (recipients, data), = mails
    assert recipients == [b"<me@example.org>", b"<you@example.org>"]
    message = email.message_from_bytes(data, policy=email.policy.default)
    assert message["Subject"].endswith(TEXT)
    assert f"warning: {TEXT}" in message.get_content()


def test_a_relay_that_is_down_is_told(alert_test, example):
    result = alert_test(example("alert-mail", RELAY=' "127.0.0.1"', PORT=" 1"))
    assert result.returncode == 2
    assert "Connection refused" in result.stdout


@pytest.mark.parametrize("status, code", [(200, 0), (404, 2)])
def test_the_webhook_is_called(alert_test, example, listen, status, code):
    posted = []

    class Hook(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            assert self.headers["Content-Type"] == "application/json"
            posted.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(status)
            self.end_headers()

        def log_message(self, *_):
            pass

    hook = example("alert-webhook", URL=f' "http://127.0.0.1:{listen(Hook)}/hooks/xxx"')
    assert alert_test(hook).returncode == code
    (message,) = posted
    assert message["text"].endswith(f"warning: {TEXT}")


def test_zabbix_gets_the_value(alert_test, example, listen, tmp_path):
    require("unpacked:zabbix-agent")
    requests = []

    class Trapper(socketserver.StreamRequestHandler):
        """Zabbix's own protocol: "ZBXD", 1, the length, 0, and JSON."""
        def handle(self):
            magic, flags, length, _ = struct.unpack("<4sBII", self.rfile.read(13))
            assert (magic, flags) == (b"ZBXD", 1)
            requests.append(json.loads(self.rfile.read(length)))
            answer = json.dumps({"response": "success",
                                 "info": "processed: 1; failed: 0; total: 1; seconds spent: 0.0"})
            self.wfile.write(struct.pack("<4sBII", b"ZBXD", 1, len(answer), 0) + answer.encode())

    agent = tmp_path / "zabbix_agentd.conf"
    agent.write_text(f"ServerActive=127.0.0.1:{listen(Trapper)}\nHostname=lys\n")
    path = f"{ZABBIX}:{os.environ['PATH']}"
    result = alert_test(example("alert-zabbix", AGENT=str(agent)), environment={"PATH": path})
    assert result.returncode == 0, result.stdout
    (request,) = requests
    assert request["request"] == "sender data"
    (value,) = request["data"]
    assert (value["host"], value["key"]) == ("lys", "zcsmgr.alert")
    assert value["value"] == f"warning: {TEXT}"
