# SPDX-License-Identifier: GPL-2.0-or-later
"""What the benchmarks on emulated machines have in common: their options, their machines, and how a
manager is weighed that has nothing to do."""

import argparse
import json
import os
import signal
import sys
import tempfile
import time

from support.waiting import LabError, until

import table
from managers import Stage

IDLE = 120  # seconds; one `zmcontrol status` comes in them
SETTLE = 5
WEIGH = "/usr/local/sbin/weigh"


def say(text):
    print(f"{time.strftime('%H:%M:%S')} {text}", file=sys.stderr, flush=True)


def keep(results, manager, found):
    """One more figure of each name: a number, table.OPERATOR or table.FAILED."""
    load = os.getloadavg()[0]
    for name, value in {**found, table.LOAD: load}.items():
        results.setdefault(name, {}).setdefault(manager.name, []).append(value)
    figures = ", ".join(f"{name} {table.cell(value)}" for name, value in found.items())
    say(f"  {manager.name}: {figures} (load average {load:.1f})")


def weigh(lab, manager, seconds):
    """What it takes while nothing happens, on the active and the passive node."""
    lab.install("weigh", WEIGH)
    time.sleep(SETTLE)
    for node in lab.nodes:
        lab.start(node, "sh", "-c", f"{WEIGH} {seconds} '{manager.processes}' >/run/weigh 2>&1")
    time.sleep(seconds)  # no questions meanwhile
    found = {}
    for node, side in zip(lab.nodes, ("active", "passive")):
        said = until("it is weighed", lambda node=node: lab.exec(node, "cat", "/run/weigh").stdout,
                     60, 1)
        if not said.startswith("{"):
            raise LabError(f"weigh failed on the {side} node: {said}")
        found.update({f"{name} {side}": value for name, value in json.loads(said).items()})
    return found


def arguments(description, rounds):
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--rounds", type=int, default=rounds, help="of each case; the median counts")
    parser.add_argument("--idle", type=int, default=IDLE, help="seconds to look at idle managers")
    parser.add_argument("--json", action="store_true", help="all figures, not only medians")
    parser.add_argument("--keep", action="store_true",
                        help="leave the saved machines, and go on with those that were left; "
                        "with ZCSMGR_LAB, which says where; tests/vm/vm down removes them")
    return parser


def _end(number, _):
    sys.exit(128 + number)


def _play(options, prepare, run, results, stage):
    lab = stage() if "ZCSMGR_LAB" in os.environ else stage(tempfile.mktemp(prefix="zcsmgr-bench-"))
    try:
        if not (options.keep and lab.is_kept()):
            lab.down()
            prepare(lab)
        if options.keep:
            lab.keep()
        run(lab, options, results)
    finally:
        if lab.is_kept():
            lab.switch_off()
        else:
            lab.down()


def main(options, prepare, run, rows, notes, stage=Stage):
    """prepare() boots the machines once and saves them with a manager at work; run() adds its figures to
    the results, by what is measured and by manager. These are shown also if it is interrupted."""
    program = os.path.basename(sys.argv[0])
    if os.geteuid() != 0:
        sys.exit(f"{program}: run it as root")
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, _end)
    results = {}
    try:
        _play(options, prepare, run, results, stage)
    except LabError as error:
        sys.exit(f"{program}: {error}")
    finally:
        if options.json:
            print(json.dumps(results, indent=1))
        elif results:
            table.show(results, rows, notes)
    if table.has_failures(results):
        sys.exit(f"{program}: some cases could not be measured, see above")
