# SPDX-License-Identifier: GPL-2.0-or-later
"""setup_steps.py DISK STEP: applies one step of an adoption by copy to this machine, as a run of
`zcsmgr setup` would, with the record of earlier calls. See setup_server.py."""

import argparse
import os
import sys
import time
from functools import partial

sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../zcsmgr/admin"))
from base.changes import Changes  # noqa: E402
from base.console import Console  # noqa: E402
from base.host import Host  # noqa: E402
from base.outcome import Failure  # noqa: E402
from base.plan import Plan, Step, never  # noqa: E402
from base.record import Record  # noqa: E402
from base.review import Review  # noqa: E402
from verbs.setup import undo  # noqa: E402
from verbs.setup.adopt import adopt, copy_pass, cutover, mail_copy  # noqa: E402
from verbs.setup.spec import BY_COPY, Node, Pair, Spec  # noqa: E402
from zimbra import holds  # noqa: E402


def open_pair(disk):
    here, console = Host("zcsmgr"), Console(False)
    record = Record(here, "setup")
    if not record.resumed:
        spec = Spec([Node(here.name, here.uname)])
        vars(spec.nodes[0]).update(disk=disk, interface="lo")
        vars(spec).update(adoption=BY_COPY, uuid="0a0b0c0d-0000-4000-8000-000000000001", began=time.time(),
                          vip="172.17.18.190", network="172.17.18.0/24")
        record.answers = spec.to_json()
        record.save()
    changes = Changes(console, record, None)
    return Pair(Spec.from_json(record.answers), here, here, Review(console), changes, {})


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
