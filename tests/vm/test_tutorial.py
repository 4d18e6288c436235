# SPDX-License-Identifier: GPL-2.0-or-later
"""Types the tutorial's commands on a terminal, on blank machines, and compares the output that it shows."""

import re

import pytest

from support.lab.stage import audited
from support.manual import manual, transcript
from support.vm.bare import FENCE, Session, bare_machines
from support.vm.machines import BMC_PASSWORD, NAMES, VIP, read
from support.vm.repositories import SERVER, Restic

PAGE = (manual.DOCS / "tutorial.md").read_text(encoding="utf-8")
WHERE = re.compile(r"[Oo]n (`\w+`|both nodes)[^`\n]*:\n\n((?: {4}.*\n|\n)+)")
ANSWERS = {
    "as clients know it:": "zcs-ha.got.com",
    "virtual IP (VIP):": VIP,
    ", none):": "10.77.2.0/24",
    "volume group on astapor:": "vg0",
    "such as 500G:": "300M",
    "powers off astapor (Enter for none):": FENCE[1],
    "powers off braavos (Enter for none):": FENCE[2],
    "host (Enter for none):": "volantis",
    "Apply this plan? [y/N]": "y",
    "twice. [y/N]": "y",
}
EDITOR = f"""#!/bin/sh
for file; do
    case $file in
    */alert-mail) sed -i 's/smtp.example.org/{SERVER}/; s/= True/= False/' "$file" ;;
    */restic-repository) echo {Restic.URL} >"$file" ;;
    */restic-password) echo secret >"$file" ;;
    *) exit 1 ;;
    esac
done
"""


class Terminal(Session):
    SSH_OPTIONS = ("-tt",)

    def reply(self, output):
        last = output.rpartition("\n")[2]
        if last.startswith("Password of") and last.endswith(": "):
            return BMC_PASSWORD
        known = [answer for question, answer in ANSWERS.items() if question in last and last.endswith(" ")]
        return known[0] if known else super().reply(output)


@pytest.fixture(scope="module")
def built():
    """With zcsmgr installed; tests/portability/platforms runs the commands for that."""
    with bare_machines() as lab:
        lab.boot_third_machine()
        for node in lab.nodes:
            lab.put(node, "/usr/local/bin/editor", EDITOR)
            lab.shell(node, "chmod +x /usr/local/bin/editor")
        yield lab


def follow(lab, step):
    """Runs a step's commands. Returns how their output differs from what the page shows."""
    text = PAGE.partition(f"\n## {step}. ")[2].partition("\n## ")[0]
    blocks, found = WHERE.findall(text), []
    assert sum(len(transcript.commands(block)) for _, block in blocks) == len(transcript.commands(text)) > 0
    for where, block in blocks:
        for node in lab.nodes if where == "both nodes" else [NAMES.index(where.strip("`")) + 1]:
            for command, shown in transcript.commands(block):
                print(f"{NAMES[node - 1]}# {command}", flush=True)
                printed = Terminal(lab, f"172.17.18.19{node}", command).finish()
                found += transcript.differences(shown, printed) if shown else []
    return found


def test_blank_servers_become_a_tested_pair(built):
    assert not follow(built, 3)
    boot = built.boot_id(2)
    with audited(built):
        differences = follow(built, 4)
    assert built.boot_id(2) != boot
    assert not differences + follow(built, 5)


def test_alerts_arrive_from_both_nodes(built):
    built._start_outside("relay", built.client_command(
        "/usr/bin/python3", "-uWignore", "-m", "smtpd", "-n", "-c", "DebuggingServer", f"{SERVER}:587"))
    built.until("the relay listens", lambda: built.client("ss", "-Hltn", "sport 587").stdout)
    differences = follow(built, 6)
    assert all(f"Subject: {name}: " in read(built.path("relay.log")) for name in NAMES[:2])
    assert "alert-mail" in built.shell(2, "cat /run/zcsmgr/in-force.conf")
    assert not differences


def test_the_first_backup_can_be_restored(built):
    with Restic(built) as repository:
        differences = follow(built, 7)
        assert "zcs-ha.got.com" in repository.restored("cat /opt/zimbra/conf/localconfig.xml")
    assert not differences
