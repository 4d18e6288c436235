# SPDX-License-Identifier: GPL-2.0-or-later
"""The one-page report of a run, in Markdown."""

from lifecycle.run import Json
from lifecycle.steps import of_run

COLUMNS = {"result": "result", "attempts": "attempts", "seconds": "took, s",
           "smtp_pause_s": "longest SMTP pause, s", "mails": "mails read back", "duplicates": "twice",
           "seen": "seen"}


def _row(*cells: object) -> str:
    return "| " + " | ".join(" ".join(str(cell).replace("|", "\\|").split()) for cell in cells) + " |"


def page(state: Json) -> str:
    facts = state["facts"]
    steps = {name: state["steps"].get(name, {"result": "not run"}) for name in of_run(state)}
    passed = sum(step["result"] == "passed" for step in steps.values())
    remarks: dict[str, list[str]] = {}
    for name, step in steps.items():
        for text in dict.fromkeys(step.get("remarks", [])):
            remarks.setdefault(text, []).append(name)
    return "\n".join([
        f"# Acceptance test: {passed} of {len(steps)} steps passed", "",
        f"{facts['date']}; {facts['zcsmgr']}; {facts['system']}; DRBD {facts['drbd']}; "
        f"zimbra-core {facts['packages']['zimbra-core']}", "",
        _row("step", *COLUMNS.values()), "|" + "---|" * (len(COLUMNS) + 1),
        *(_row(name, *(step.get(key, "") for key in COLUMNS)) for name, step in steps.items()), "",
        *(f"- {', '.join(names)}: {text}" for text, names in remarks.items()), ""])
