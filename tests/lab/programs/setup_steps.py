# SPDX-License-Identifier: GPL-2.0-or-later
"""setup_steps.py DISK STEP: applies one step of an adoption by copy to this machine, as a run of
`zcsmgr setup` would, with the record of earlier calls. See setup_server.py."""

import argparse
import sys
from functools import partial

from support.setup.adoption import open_pair

from base.outcome import Failure
from base.plan import Plan, Step, never
from verbs.setup import undo
from verbs.setup.adopt import adopt, copy_pass, cutover, mail_copy
from zimbra import holds


def main(disk, step):
    pair = open_pair(disk)
    if step == "undo":
        undo.run(pair, argparse.Namespace(dry_run=False, yes=True))
        return
    copier = copy_pass.Copier(pair)
    copy, stop = partial(mail_copy.actions, pair, copier), partial(cutover.action, pair, copier)
    meanwhile = pair.changes.command(pair.here, ["sh", "-e", "/run/meanwhile"], never)
    adopt.FRESH_S = adopt.TOLERATED_S = 3
    check = pair.changes.command(pair.here, ["touch", "/run/checked-again"], never)
    ask = partial(adopt.confirm_downtime, pair, copier, [check], is_serving=True)
    actions = {"copy": copy, "cutover": lambda: [stop()], "both": lambda: [*copy(), meanwhile, stop()],
               "ask": lambda: [*copy(), ask(yes=False), stop()],
               "yes": lambda: [*copy(), ask(yes=True), stop()],
               "hold": lambda: holds.step(pair.changes, [pair.here]).actions}[step]()
    Plan(pair.changes.console, [Step(step, actions)]).apply()


if __name__ == "__main__":
    try:
        main(*sys.argv[1:])
    except Failure as failure:
        print(f"{failure.code}: {failure}")
        sys.exit(failure.exit_code)
    finally:
        with open("/proc/self/io") as counters:  # They include the children, and a hole counts as read.
            print(counters.readline(), end="")
