# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr-web in front of a mock daemon, and a parser of its page."""

import contextlib
import html.parser
import http.client
import json
import pathlib
import re
import subprocess

import pytest
from prometheus_client.openmetrics.parser import text_string_to_metric_families

from support.cli import situations
from support.cli.answers import takeover
from support.cli.command import BUILD, DEADLINE_S, ENVIRONMENT, FakeServer

HOSTILE = "<script>alert('1')</script> \"&amp;\\ \n\u202e\x07"


class Daemon(FakeServer):
    """Answers status and history, as often as it is asked."""

    def __init__(self, path):
        self.status, self.records = situations.healthy(), takeover()
        self.asked = []
        self.silent, self.refusal = False, None
        super().__init__(path)

    def converse(self, connection, lines):
        for line in lines:
            self.answer(connection, json.loads(line)["verb"])

    def answer(self, connection, verb):
        self.asked.append(verb)
        if self.silent:
            return
        answer = {"result": "done", "code": "DONE"}
        answer |= {"status": self.status} if verb == "status" else {"records": self.records}
        if self.refusal:
            answer = {"result": "refused", "code": "TOO_MANY_CLIENTS", "text": self.refusal}
        connection.sendall(json.dumps(answer).encode() + b"\n")

    def close(self):
        super().close()
        pathlib.Path(self.path).unlink()


class Web:
    """The real program, at a port that is free."""

    def __init__(self, path, *options, environment=None):
        self.process = subprocess.Popen(
            [BUILD / "bin" / "zcsmgr-web", "--socket", path, "--port", "0", *options],
            stderr=subprocess.PIPE, text=True, env=ENVIRONMENT | (environment or {}))
        self.port = int(re.fullmatch(r"zcsmgr-web: listening on .*, port (\d+)\n",
                                     self.process.stderr.readline())[1])

    def ask(self, url="/", method="GET", headers=()):
        """The answer, and its body."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE_S)
        with contextlib.closing(connection):
            connection.request(method, url, headers=dict(headers))
            answer = connection.getresponse()
            return answer, answer.read().decode()

    def get(self, url="/"):
        answer, body = self.ask(url)
        assert answer.status == 200, body
        return body

    def families(self) -> list:
        """The metrics as Prometheus asks for them."""
        answer, body = self.ask("/metrics", headers={"Accept": "application/openmetrics-text;version=1.0.0"})
        assert answer.getheader("Content-Type").startswith("application/openmetrics-text")
        return list(text_string_to_metric_families(body))

    def memory_kib(self):
        """Its own, without what it shares with others."""
        rollup = pathlib.Path(f"/proc/{self.process.pid}/smaps_rollup").read_text()
        return sum(int(size) for size in re.findall(r"^Private_\w+: +(\d+) kB", rollup, re.M))

    def close(self):
        self.process.terminate()
        assert self.process.wait(DEADLINE_S) == 0
        self.process.stderr.close()


@pytest.fixture
def daemon(tmp_path):
    made = Daemon(tmp_path / "socket")
    yield made
    if made.thread.is_alive():
        made.close()


@pytest.fixture
def web(daemon):
    made = Web(daemon.path)
    yield made
    made.close()


class Page(html.parser.HTMLParser):
    """Its text, the commands in it, and whether each tag is closed in order."""

    def __init__(self, source):
        super().__init__()
        self.open, self.tags, self.words, self.commands = [], set(), [], []
        self.feed(source)
        self.close()
        assert not self.open
        self.text = " ".join(" ".join(self.words).split())

    def handle_starttag(self, tag, attrs):
        self.tags.add(tag)
        if tag not in ("meta", "link", "br", "rect"):
            self.open.append(tag)

    def handle_endtag(self, tag):
        if tag != "rect":
            assert self.open.pop() == tag

    def handle_data(self, data):
        self.words.append(data)
        if self.open and self.open[-1] == "code":
            self.commands.append(data)


def spoil(value, key=""):
    """Appends HOSTILE to every string, except the values of enums."""
    if isinstance(value, dict):
        return {k: spoil(v, k) for k, v in value.items()}
    if isinstance(value, list):
        return [spoil(v, key) for v in value]
    known = ("phase", "state", "level", "mode", "code", "role", "disk", "link")
    return value + HOSTILE if isinstance(value, str) and key not in known else value


def section(source: str, name: str) -> str:
    return re.search(f'<section id="{name}".*?</section>', source, re.S)[0]
