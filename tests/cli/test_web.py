# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr-web, against a fake daemon: its pages, its errors and its connection limits."""
import base64
import concurrent.futures
import contextlib
import http.client
import json
import pathlib
import re
import socket
import ssl
import subprocess
import time
from typing import Optional

import pytest

from support.cli import situations
from support.cli.answers import takeover
from support.cli.command import BUILD, DEADLINE_S, ENVIRONMENT, run
from support.cli.status_page import Daemon, Page, Web, daemon, spoil, web  # noqa: F401
from support.paths import SOURCE

# ---- what it serves ------------------------------------------------------------------------------


@pytest.mark.parametrize("name", situations.ALL)
def test_json_is_what_the_command_prints(daemon, web, name):
    daemon.status = situations.ALL[name]()
    for url, verb in ("/status.json", "status"), ("/history.json", "history"):
        assert web.get(url) == run("--socket", daemon.path, verb, "--json").stdout


@pytest.mark.parametrize("name", situations.ALL)
def test_metrics_are_what_the_command_prints_and_prometheus_reads(daemon, web, name):
    daemon.status = situations.ALL[name]()
    text = web.get("/metrics")
    assert text == run("--socket", daemon.path, "metrics").stdout
    assert {family.name for family in web.families()} >= {
        "zcsmgr_up", "zcsmgr_service_served", "zcsmgr_service_acquisitions"}


def test_each_metric_keeps_its_name_and_has_a_help_line(daemon, web):
    families = web.families()
    assert (SOURCE / "tests/cli/golden/metrics.txt").read_text().split() == [
        family.name + ("_total" if family.type == "counter" else "") for family in families]
    assert [family.name for family in families if not family.documentation] == []


def test_the_page_promises_no_failover_that_the_daemon_denies(daemon, web):
    daemon.status["services"][0]["failover"] = situations.answer("braavos cannot fence astapor")
    page = Page(web.get())
    assert "Failover would not work if astapor failed: braavos cannot fence astapor" in page.text
    assert "Failover is ready" not in page.text
    assert "zimbra: OK on astapor (no automatic failover)" in page.text
    assert 'zcsmgr_service_takeover_ready{service="zimbra"} 0' in web.get("/metrics")


def test_the_page_shows_the_state_of_the_service_first(daemon, web):
    page = Page(web.get())
    assert re.search(r"zimbra: OK on astapor for 2 h 13 min, since [-\d: ]+ VIP 192.0.2.10/24", page.text)
    assert "Active node: astapor; standby: braavos Failover" in page.text
    assert "Failover is ready: a standby takes over if astapor fails." in page.text
    assert "Problems" not in page.text
    assert "3.2 s astapor was fenced and is powered off" in page.text


@pytest.mark.parametrize("name", situations.ALL)
def test_the_title_is_how_the_last_line_of_status_begins(daemon, web, name):
    daemon.status = situations.ALL[name]()
    title = re.search("<title>(.*)</title>", web.get())[1]
    state, caveat = re.fullmatch(r"(zimbra: (?:(?:OK|DEGRADED) on \w+|DOWN|UNKNOWN))(.*)", title).groups()
    last = run("--socket", daemon.path, "status").stdout.splitlines()[-1]
    assert last.startswith(state)
    assert caveat == "".join(re.findall(r" \(no automatic failover\)$", last))


def test_a_warning_degrades_a_service_that_is_available(daemon, web):
    daemon.status["attention"] = [{"level": "warning", "text": "a hook fails"}]
    assert "zimbra: DEGRADED on astapor available for 2 h 13 min" in Page(web.get()).text


def test_a_standby_that_is_not_ready_is_marked(daemon, web):
    daemon.status["services"][0]["nodes"][1]["failover"] = situations.answer("braavos is banned")
    assert "Active node: astapor; standby: braavos (not ready)" in Page(web.get()).text


def test_the_standby_shows_where_the_resources_run(daemon, web):
    daemon.status = situations.on_standby()
    drbd, filesystem = daemon.status["services"][0]["resources"][:2]
    drbd |= {"state": "down", "detail": "Secondary"}
    filesystem |= {"state": "failed", "detail": "busy"}
    assert ("Resources drbd started on astapor filesystem started on astapor; failed on braavos "
            "on braavos: busy address") in Page(web.get()).text


def test_the_page_has_each_problem_with_its_fix(daemon, web):
    daemon.status = situations.holder_lost()
    page = Page(web.get())
    assert "zimbra: UNKNOWN for 12 min 34 s" in page.text
    assert "zcsmgr confirm-down astapor" in page.commands


def test_the_page_shows_the_time_left_of_a_resync(daemon, web):
    daemon.status = situations.split()
    daemon.status["services"][0]["nodes"][1]["storage"]["left_s"] = 7980
    assert "resync 37 %, 2 h 13 min left" in Page(web.get()).text


# ---- text stays text -----------------------------------------------------------------------------


def test_what_others_write_stays_text(daemon, web):
    usual = Page(web.get()).tags
    daemon.status, daemon.records = spoil(situations.split()), spoil(takeover())
    time.sleep(1)  # until it asks again
    page = Page(web.get())
    assert page.tags - usual <= {"progress", "code"}
    assert "<script>alert('1')</script> \"&amp;\\" in page.text
    assert not re.search("[\u202e\x07]", page.text)
    served, = (family for family in web.families()
               if family.name == "zcsmgr_service_served")
    assert served.samples[0].labels["service"].startswith("zimbra<script>alert('1')</script> \"&amp;\\ ")


# ---- without the daemon --------------------------------------------------------------------------

def test_without_a_daemon_the_page_says_since_when_and_what_was_known(daemon, web):
    web.get()
    daemon.close()
    time.sleep(1)
    page = Page(web.get())
    assert re.search(r"UNKNOWN: no status from zcsmgrd on \S+ since \d\d:\d\d:\d\d zcsmgrd is not running",
                     page.text)
    assert "systemctl start zcsmgr" in page.commands
    assert page.text.index("Last known status, at") < page.text.index("zimbra: OK on astapor")
    answer, body = web.ask("/status.json")
    assert answer.status == 503 and json.loads(body)["code"] == "NO_DAEMON"
    assert "zcsmgr_up 0\n" in web.get("/metrics")


def test_a_daemon_that_hangs_does_not_hang_the_page(daemon, web):
    daemon.silent = True
    begin = time.monotonic()
    assert "The request to zcsmgrd timed out" in web.get()
    assert time.monotonic() - begin < 10


def test_a_refusal_is_reported(daemon, web):
    daemon.refusal = "too many clients are connected"
    assert "zcsmgrd refused the request: too many clients are connected" in web.get()


def test_the_daemon_is_queried_at_most_once_a_second(daemon, web):
    begin = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(20) as visitors:
        assert all(visitors.map(web.get, ["/", "/metrics", "/status.json"] * 100))
    assert daemon.asked.count("status") <= time.monotonic() - begin + 1
    assert daemon.asked.count("history") <= time.monotonic() - begin + 1


# ---- visitors ------------------------------------------------------------------------------------

@pytest.mark.parametrize("url, method, code", [
    ("/", "HEAD", 200), ("/?refresh", "GET", 200), ("/", "POST", 405), ("/", "DELETE", 405),
    ("/etc/passwd", "GET", 404), ("/../../etc/passwd", "GET", 404), ("//", "GET", 404),
    ("/" + "x" * 60000, "GET", 414),
], ids=range(8))
def test_other_questions_are_refused(web, url, method, code):
    assert web.ask(url, method)[0].status == code


@pytest.mark.parametrize("question", [
    b"\0\xff\r\n\r\n", b"GET\r\n\r\n", b"GET / HTTP/1.1\r\n\r\n", b"GET / HTTP/9.9\r\nHost: x\r\n\r\n",
    b"GET / HTTP/1.1\r\nHost: x\r\n" + b"X: " + b"x" * 60000 + b"\r\n\r\n",
    b"GET / HTTP/1.1\r\nHost: x\r\nAuthorization: Basic \xff\r\nContent-Length: -1\r\n\r\n",
    b"GET /" + bytes(range(128, 256)) + b" HTTP/1.1\r\nHost: <script>\r\n\r\n", b"GET / HT",
], ids=range(8))
def test_odd_questions_do_no_harm(web, question):
    with socket.create_connection(("127.0.0.1", web.port), DEADLINE_S) as visitor:
        with contextlib.suppress(OSError):
            visitor.sendall(question)
            visitor.shutdown(socket.SHUT_WR)
            while visitor.recv(65536):
                pass
    assert "zimbra: OK on astapor" in web.get()


@pytest.mark.parametrize("addresses", [1, 20])
def test_visitors_who_never_finish_keep_nobody_out(web, addresses):
    web.get()
    before = web.memory_kib()
    with contextlib.ExitStack() as visitors:
        for i in range(800):
            visitor = visitors.enter_context(socket.create_connection(
                ("127.0.0.1", web.port), DEADLINE_S, source_address=(f"127.0.0.{1 + i % addresses}", 0)))
            with contextlib.suppress(ConnectionError):
                visitor.sendall(b"GET /status.json HTTP/1.1\r\nX: ")
        assert "zimbra: OK on astapor" in web.get()
        assert web.memory_kib() - before < 4096


# ---- password and certificate --------------------------------------------------------------------

def test_a_password_is_asked_for(daemon, tmp_path):
    (tmp_path / "password").write_text("night:w\u00e4tch:3\n")
    web = Web(daemon.path, "--password", tmp_path / "password")
    assert web.ask()[0].status == 401
    for login, code in ("night:", 401), ("night:w\u00e4tch:33", 401), ("night:w\u00e4tch:3", 200):
        headers = {"Authorization": f"Basic {base64.b64encode(login.encode()).decode()}"}
        assert web.ask(headers=headers)[0].status == code, login
    web.close()


@pytest.mark.parametrize("content", [":", ":\n", "night:", "night:\r\nwatch\n", "\nnight:watch\n"])
def test_an_empty_password_is_refused(tmp_path: pathlib.Path, content: str) -> None:
    (tmp_path / "password").write_text(content)
    result = subprocess.run(
        [BUILD / "bin" / "zcsmgr-web", "--socket", tmp_path / "socket", "--port", "0", "--password",
         tmp_path / "password"], capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    assert result.returncode == 78 and "a password that is not empty" in result.stderr


def get_by_tls(web: Web, certificate: pathlib.Path, version: str) -> Optional[str]:
    """The page, or None if the handshake fails."""
    trusted = ssl.create_default_context(cafile=certificate)
    trusted.set_ciphers("DEFAULT:@SECLEVEL=0")  # or OpenSSL itself refuses the old versions
    trusted.minimum_version = trusted.maximum_version = ssl.TLSVersion[version]
    connection = http.client.HTTPSConnection("localhost", web.port, timeout=DEADLINE_S, context=trusted)
    with contextlib.closing(connection):
        try:
            connection.connect()
        except (ssl.SSLError, ConnectionResetError):
            return None
        connection.request("GET", "/")
        return connection.getresponse().read().decode()


@pytest.mark.filterwarnings("ignore:ssl.TLSVersion")
@pytest.mark.parametrize("policy, versions", [
    ("", ["TLSv1_2", "TLSv1_3"]),
    ("[priorities]\nSYSTEM=NORMAL\n", ["TLSv1_2", "TLSv1_3"]),
    ("[priorities]\nSYSTEM=NORMAL:-VERS-TLS1.2\n", ["TLSv1_3"]),
], ids=["no policy", "lax policy", "strict policy"])
def test_https_needs_tls_1_2_and_follows_the_system_policy(
        daemon: Daemon, tmp_path: pathlib.Path, policy: str, versions: list[str]) -> None:
    subprocess.run(["openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:prime256v1", "-subj", "/CN=localhost", "-addext",
                    "subjectAltName=DNS:localhost", "-keyout", tmp_path / "key",
                    "-out", tmp_path / "certificate"],
                   check=True, capture_output=True)
    (tmp_path / "policy").write_text(policy)
    web = Web(daemon.path, "--certificate", tmp_path / "certificate", "--key", tmp_path / "key",
              environment={"GNUTLS_SYSTEM_PRIORITY_FILE": str(tmp_path / "policy")})
    with contextlib.closing(web):
        pages = {version: get_by_tls(web, tmp_path / "certificate", version)
                 for version in ("TLSv1", "TLSv1_1", "TLSv1_2", "TLSv1_3")}
    assert [version for version, page in pages.items() if page is not None] == versions
    assert all("zimbra: OK on astapor" in pages[version] for version in versions)


@pytest.mark.parametrize("options, cause", [
    (["--address", "nowhere"], "invalid address nowhere or port 7632: "),
    (["--port", "99999"], "port 99999: "),
    (["--address", "192.0.2.1", "--port", "0"], "Cannot assign requested address"),
    (["--certificate", "/dev/null"], "HTTPS needs both"),
    (["--certificate", "/dev/null", "--key", "/dev/null", "--port", "0"], "certificate"),
    (["--password", "/dev/null"], "NAME:PASSWORD"),
    (["--password", "/none"], "/none: No such file"),
    (["on"], "unexpected argument"),
])
def test_what_it_cannot_do_is_reported(options, cause):
    result = subprocess.run([BUILD / "bin" / "zcsmgr-web", *options], capture_output=True, text=True,
                            timeout=DEADLINE_S, env=ENVIRONMENT, check=False)
    assert result.returncode != 0 and cause in result.stderr
