# SPDX-License-Identifier: GPL-2.0-or-later
"""What monitoring/ has for Prometheus, Grafana, Zabbix and Nagios. In tests/lab/cases/test_monitoring.py the
alerts are raised by a cluster, and tests/zabbix/run asks Zabbix itself."""
import json
import os
import re
import subprocess

import pytest

from support.cli import situations
from support.cli.command import BUILD, DEADLINE_S, ENVIRONMENT, ZCSMGR, run
from support.cli.machine import require
from support.cli.status_page import daemon, spoil  # noqa: F401
from support.paths import SOURCE

MONITORING = SOURCE / "monitoring"
PROMTOOL = SOURCE / "build-packages" / "prometheus" / "usr" / "bin" / "promtool"  # by tests/install
DASHBOARD = json.loads((MONITORING / "grafana-dashboard.json").read_text())


@pytest.mark.parametrize("file", [
    MONITORING / "prometheus-rules.yml", MONITORING / "grafana-dashboard.json",
    MONITORING / "check_zcsmgr", BUILD / "monitoring" / "zabbix-http.yaml",
    BUILD / "monitoring" / "zabbix-agent.yaml", SOURCE / "docs" / "monitoring.md",
], ids=lambda file: file.name)
def test_only_metrics_that_exist_are_named(daemon, file):  # noqa: F811
    daemon.status = situations.split()  # which has all
    metrics = re.findall(r"^(?:# TYPE )?(zcsmgr_\w+)", run("--socket", daemon.path, "metrics").stdout, re.M)
    named = re.findall(r"\bzcsmgr_[a-z_]+", file.read_text())
    assert named and set(named) <= set(metrics)


def test_prometheus_reads_the_rules_and_what_the_dashboard_asks(tmp_path):
    require("unpacked:prometheus")
    expressions = [target["expr"] for panel in DASHBOARD["panels"] for target in panel["targets"]]
    asked = tmp_path / "asked.yml"
    asked.write_text(json.dumps({"groups": [{"name": "dashboard", "rules": [
        {"record": f"asked:{index}", "expr": text} for index, text in enumerate(expressions)]}]}))
    for file in asked, MONITORING / "prometheus-rules.yml":
        result = subprocess.run([PROMTOOL, "check", "rules", file], capture_output=True, text=True,
                                timeout=DEADLINE_S, check=False)
        assert result.returncode == 0, result.stdout + result.stderr


def test_the_dashboard_combines_readiness_as_the_alert_does():
    rules = (MONITORING / "prometheus-rules.yml").read_text()
    pattern = r"(\w+ by \([^)]*\)) \(zcsmgr_service_takeover_ready"
    assert set(re.findall(pattern, json.dumps(DASHBOARD))) == set(re.findall(pattern, rules)) != set()


def test_promtool_finds_no_fault_in_the_metrics(daemon):  # noqa: F811
    require("unpacked:prometheus")
    metrics = run("--socket", daemon.path, "metrics").stdout
    result = subprocess.run([PROMTOOL, "check", "metrics"], input=metrics,
                            capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    assert result.returncode == 0, result.stdout + result.stderr


# ---- the plugin for Nagios -----------------------------------------------------------------------

@pytest.fixture
def plugin(daemon, tmp_path):  # noqa: F811
    """Runs the plugin with a `zcsmgr` that queries the fake daemon."""
    command = tmp_path / "bin" / "zcsmgr"
    command.parent.mkdir()
    command.write_text(f'#!/bin/sh\nexec {ZCSMGR} --socket {daemon.path} "$@"\n')
    command.chmod(0o755)

    def call(*arguments):
        result = subprocess.run(
            [MONITORING / "check_zcsmgr", *arguments], capture_output=True, text=True, check=False,
            timeout=DEADLINE_S, env=ENVIRONMENT | {"PATH": f"{command.parent}:{os.environ['PATH']}"})
        assert not result.stderr
        return result.returncode, result.stdout
    return call


@pytest.mark.parametrize("name, code, text", [
    ("healthy", 0, "OK: zimbra is running | 'zimbra'=1;;;0;1"),
    ("many_nodes", 1, "WARNING: zimbra cannot fail over (see zcsmgr status) | 'zimbra'=1;;;0;1"),
    ("holder_lost", 2, "CRITICAL: zimbra is DOWN or UNKNOWN, as seen from this node; astapor is "
     "unreachable; zimbra replica on astapor is not up to date (see zcsmgr status) | 'zimbra'=0;;;0;1"),
])
def test_the_plugin_says_it_in_one_line(daemon, plugin, name, code, text):  # noqa: F811
    daemon.status = situations.ALL[name]()
    assert plugin() == (code, f"ZCSMGR {text}\n")


def test_any_warning_of_the_status_is_a_warning(daemon, plugin):  # noqa: F811
    daemon.status = situations.healthy() | {"attention": [{"level": "warning", "text": "a hook fails"}]}
    assert plugin()[0] == 1


def test_names_do_not_break_the_line(daemon, plugin):  # noqa: F811
    daemon.status = spoil(situations.split())
    daemon.status["services"][0]["name"] += "|x'=9"
    code, line = plugin()
    assert code == 2 and line.count("\n") == 1
    assert line.count("|") == 1 and line.count("'") == 2 and line.count("=") == 1


def test_no_answer_is_critical_and_says_why(daemon, plugin):  # noqa: F811
    daemon.silent = True
    code, line = plugin("--timeout", "0.2")
    assert code == 2 and line.startswith("ZCSMGR CRITICAL: no answer from zcsmgrd within 0.2 s")
    daemon.close()
    code, line = plugin()
    assert code == 2 and "run `systemctl start zcsmgr`" in line


def test_what_the_plugin_cannot_know_is_unknown(daemon, plugin):  # noqa: F811
    daemon.refusal = "only root and members of the groups zcsadm and zcsview may talk to zcsmgr"
    for arguments in [], ["--timeout"], ["--timeout", "soon"], ["--socket"]:
        code, line = plugin(*arguments)
        assert code == 3 and line.startswith("ZCSMGR UNKNOWN: ")
    assert plugin("--help")[0] == 0
