# SPDX-License-Identifier: GPL-2.0-or-later
"""Creates differences between two nodes, and reads those that `zcsmgr check` finds."""

import json

import pytest


def check(lab, node):
    return json.loads(lab.zcsmgr(node, "--json", "check", check=False).stdout)


def differences(lab, node):
    return {one["object"]: one for one in check(lab, node)
            if "node" not in one and one["finding"] != "ok"}


@pytest.fixture
def put(lab):
    """Writes a file on a node, and afterwards what was there before."""
    before = []

    def write(node, path, text):
        old = lab.exec(node, "cat", path, check=False)
        before.append((node, path, old.stdout if old.returncode == 0 else None))
        lab.exec(node, "sh", "-c", f"mkdir -p $(dirname {path})")
        lab.put(node, path, text)
    yield write
    for node, path, text in reversed(before):
        if text is None:
            lab.exec(node, "rm", "-f", path)
        else:
            lab.put(node, path, text)
