# SPDX-License-Identifier: GPL-2.0-or-later
"""Waits for the advice of `why` or `check`, and runs it."""

import json

from support.manual import advice


def lines(lab, node):
    status = lab.status(node)
    return [line["text"] for line in status["attention"] + status["services"][0]["why"]]


def await_advice(lab, node, problem, seconds=30):
    """The commands of the line that names the problem."""
    text = lab.until(f"the status says: {problem}", lambda: next(
        (text for text in lines(lab, node) if problem in text), None), seconds, 0.3)
    return advice.commands(text)


def follow(lab, node, commands):
    lab.exec(node, "bash", "-ec", "\n".join(commands))


def follow_finding(lab, node, problem, config="/etc/zcsmgr/zcsmgr.conf"):
    def findings():
        found = json.loads(lab.zcsmgr(node, "--json", "check", "--config", config, check=False).stdout)
        return [one["text"] for one in found if problem in one["text"]]

    follow(lab, node, advice.commands(findings()[0]))
    assert findings() == []
