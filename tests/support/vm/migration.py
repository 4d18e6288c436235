# SPDX-License-Identifier: GPL-2.0-or-later
"""Runs the commands of docs/from-pacemaker.md, as they stand there."""

import re

from support.lab.watched import NAMES, VIP
from support.manual import transcript
from support.paths import SOURCE

PAGE = SOURCE / "docs" / "from-pacemaker.md"
BLOCK = re.compile(r"\bOn (both nodes|one node|the active node):\n\n((?: {4}.*\n)+)", re.M)


def blocks(begin, end):
    """Where, and the commands with what they should say, from one heading of the page to another."""
    text = PAGE.read_text(encoding="utf-8").partition(f"\n## {begin}")[2].partition(f"\n## {end}")[0]
    for where, block in BLOCK.findall(text):
        yield where, [(command, [line.strip() for line in output.splitlines()])
                      for command, output in transcript.commands(block)]


def give(lab, node, command, expected):
    """Until it says what the page shows below it, as a reader would."""
    def answer():
        result = lab.exec(node, "bash", "-c", command, check=False, timeout=600)
        print(f"{NAMES[node - 1]}# {command}\n{result.stdout}{result.stderr}")
        return all(line in result.stdout for line in expected) and result
    return lab.until(f"`{command}` says: {expected}", answer, 60, 1)


def follow(lab, active, begin, end):
    """Does what the page says, first where the service is. Returns the answers by command and node."""
    answers = {}
    for where, commands in blocks(begin, end):
        for node in (active, 3 - active) if where == "both nodes" else (active,):
            for command, expected in commands:
                if f"del {VIP}/32" in command and f"{VIP}/32" not in lab.exec(node, "ip", "address").stdout:
                    continue  # The page has this step only for a VIP that zcsmgr has added.
                # In the page, the first node has it.
                lines = [line.replace(f"on {NAMES[0]}", f"on {NAMES[active - 1]}") for line in expected]
                answers[command, node] = give(lab, node, command, lines)
    return answers
