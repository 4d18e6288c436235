# SPDX-License-Identifier: GPL-2.0-or-later
"""Which of the alerts in monitoring/ a cluster raises: the nodes are asked as Prometheus and Nagios would
ask them, and promtool plays what they said through the rules."""

import json
import os
import re
import subprocess

from support.lab.cluster import BUILD, PACKAGES, SOURCE, require_programs
from support.lab.watched import NAMES
from support.waiting import LabError

PROMTOOL = os.path.join(PACKAGES, "prometheus", "usr", "bin", "promtool")
RULES = os.path.join(SOURCE, "monitoring", "prometheus-rules.yml")
PLUGIN = os.path.join(SOURCE, "monitoring", "check_zcsmgr")
VIEWER = ["setpriv", "--reuid=65534", "--regid=65534", "--groups=6996"]  # of the group zcsview
PUBLIC = "/run/viewer"  # on a node: that user may not be allowed into the folder of the sources
MINUTES = 90  # that each look counts for: more than the patience of any rule
SAMPLE = re.compile(r"^(\w+)(?:\{(.*)\})? (\S+)$", re.M)


def look(lab):
    """What each node says: its metrics, and the exit code of the plugin; None if it has no power."""
    said = {}
    for node in lab.nodes:
        said[NAMES[node - 1]] = None, None
        if lab.is_on(node):
            metrics = lab.exec(node, *VIEWER, "zcsmgr", "metrics", check=False).stdout
            lab.exec(node, "install", "-C", "-D", "-t", PUBLIC, PLUGIN, f"{BUILD}/bin/zcsmgr")
            plugin = lab.exec(node, *VIEWER, "env", f"PATH={PUBLIC}:/usr/bin:/bin", "check_zcsmgr",
                              check=False)
            assert plugin.stdout.count("\n") == 1 and not plugin.stderr
            said[NAMES[node - 1]] = metrics, plugin.returncode
    return said


def codes(said):
    return {name: code for name, (_, code) in said.items()}


def series_of(looks):
    """The looks as promtool reads them, one after the other."""
    series = {}
    for index, said in enumerate(looks):
        for name, (metrics, _) in said.items():
            origin = f'instance="{name}:7632",job="zcsmgr"'
            samples = [(metric, f"{labels},{origin}" if labels else origin, value)
                       for metric, labels, value in SAMPLE.findall(metrics or "")]
            for metric, labels, value in [("up", origin, int(metrics is not None)), *samples]:
                values = series.setdefault(f"{metric}{{{labels}}}", [f"_x{MINUTES}"] * len(looks))
                values[index] = f"{value}x{MINUTES - 1}"
    return [{"series": name, "values": " ".join(values)} for name, values in series.items()]


def differs(folder, looks, expected):
    """Of each look these alerts must follow, by their names without "Zcsmgr", and no others. What is
    different, or nothing."""
    require_programs("prometheus")
    queries = [{"expr": 'max by (alertname) (ALERTS{alertstate="firing"})',
                "eval_time": f"{(index + 1) * MINUTES - 1}m",
                "exp_samples": [{"labels": f'{{alertname="Zcsmgr{name}"}}', "value": 1}
                                for name in sorted(alerts)]}
               for index, alerts in enumerate(expected)]
    test = {"rule_files": [RULES], "evaluation_interval": "1m",
            "tests": [{"interval": "1m", "input_series": series_of(looks),
                       "promql_expr_test": queries}]}
    path = os.path.join(folder, "rules-test.yml")
    with open(path, "w", encoding="utf-8") as file:
        json.dump(test, file)
    result = subprocess.run([PROMTOOL, "test", "rules", path], capture_output=True, text=True,
                            check=False)
    return result.stdout + result.stderr if result.returncode else ""


class Watch:
    """Follows a cluster that is well, is not for a while, and is well again."""

    def __init__(self, lab, folder):
        self.lab, self.folder = lab, folder
        self.looks, self.expected = [], []

    def sees(self, *alerts, **plugin):
        """Waits until the plugin says this on the nodes, and just these alerts are raised."""
        found = {}

        def it_is_so():
            found["said"] = look(self.lab)
            return codes(found["said"]) == plugin and not differs(self.folder, [found["said"]], [alerts])
        try:
            self.lab.until("the alerts", it_is_so, 120, 0.5)
        except LabError:
            assert codes(found["said"]) == plugin
            assert differs(self.folder, [found["said"]], [alerts]) == ""
        self.looks.append(found["said"])
        self.expected.append(alerts)

    def sees_nothing(self):
        self.sees(**{NAMES[node - 1]: 0 for node in self.lab.nodes})

    def judge(self):
        """The alerts came with what was wrong, and ended with it."""
        assert differs(self.folder, self.looks, self.expected) == ""
