# SPDX-License-Identifier: GPL-2.0-or-later
"""Plays generated scenarios in zcsim, for pairs, lasting and procedures. A case has a `name`, a `group` in
which operators are counted, and `lines()`, the statements of its scenario."""

import argparse
import collections
import concurrent.futures
import itertools
import os
import random
import re
import subprocess
import sys
import tempfile
import zlib
from typing import Any, List, NamedTuple

from support.paths import TESTS
from support.sim.setups import ZCSIM

BATCH = 250
COUNTS = str(TESTS / "sim" / "operator-counts")
COUNTS_HEAD = """\
# What the simulated cases cost. A rise of any count fails the test. After a fall, or a rise that you accept,
# run the command of the line with --update.
#
# command | group | cases that need an operator | the operator's commands | full resyncs | cases
"""


class Result(NamedTuple):
    case: Any
    failure: str  # empty: none
    unmet: str  # the statement whose expectation failed, if that is the failure
    excuses: List[str]
    downtime_s: float
    needs_operator: bool
    commands: int  # that the operator runs on the advice of `zcsmgr why`
    full_resyncs: int


class Counts(NamedTuple):
    operators: int
    commands: int
    full_resyncs: int
    cases: int

    def __str__(self) -> str:
        return (f"{self.operators} of {self.cases} need an operator, {self.commands} commands, "
                f"{self.full_resyncs} full resyncs")

    def exceeds(self, other: "Counts") -> bool:
        return (self.operators > other.operators or self.commands > other.commands
                or self.full_resyncs > other.full_resyncs)


def draw(text):
    """A number that looks random, and is the same in every run."""
    return zlib.crc32(text.encode())


def text_of(case):
    return "\n".join([f"# {case.name}", *case.lines(), ""])


def _result(case, lines):
    failure, unmet, excuses = "", "", []
    for line in lines[:-1]:
        if line.startswith("excused: "):
            excuses.append(line.removeprefix("excused: "))
        elif number := re.match(r"line (\d+): expectation not met", line):
            unmet = text_of(case).splitlines()[int(number[1]) - 1]
            failure = f"L1 is broken: {unmet}"
        else:
            failure = line
    down_ms, resyncs, commands, operator = re.fullmatch(
        r"costs: (\d+) ms of downtime, (\d+) full resyncs, (\d+) commands(, and an operator)?",
        lines[-1]).groups()
    return Result(case, failure, unmet, excuses, int(down_ms) / 1000, bool(operator), int(commands),
                  int(resyncs))


def _play_batch(batch):
    with tempfile.TemporaryDirectory(prefix="zcsmgr-cases-") as folder:
        for index, case in enumerate(batch):
            with open(os.path.join(folder, str(index)), "w", encoding="utf-8") as file:
                file.write(text_of(case))
        command = [os.path.abspath(ZCSIM), "--excuses", "--costs", "--scenario", *map(str, range(len(batch)))]
        done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=600, check=False)
    if done.returncode not in (0, 1) or f"{len(batch)} scenarios" not in done.stdout:
        sys.exit(f"zcsim ended with {done.returncode} in the batch from {batch[0].name}:\n{done.stderr}")
    lines = collections.defaultdict(list)
    for index, line in re.findall(r"^(\d+): (.*)", done.stdout, re.M):
        lines[int(index)].append(line)
    results = [_result(case, lines[index]) for index, case in enumerate(batch)]
    if done.returncode == 1 and not any(result.failure for result in results):
        sys.exit(f"zcsim failed in the batch from {batch[0].name}:\n{done.stdout}")
    return results


def select(candidates, options, make=lambda case: case):
    """make() turns a candidate into a case, or into None. A sample makes no more cases than it needs."""
    if options.sample:
        order = random.Random(0)  # random() gives the same numbers in every version of Python
        candidates = sorted(candidates, key=lambda _: order.random())
    matching = (case for case in map(make, candidates) if case and options.only.search(case.name))
    chosen = list(itertools.islice(matching, options.sample))
    if not chosen:
        sys.exit("--only matches no case; --help shows a name")
    return chosen


def play(cases, options):
    """Returns a Result for each case, in the same order."""
    if not os.access(ZCSIM, os.X_OK):
        sys.exit(f"{ZCSIM} is missing; run tests/build release")
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        batches = pool.map(_play_batch, (cases[at:at + BATCH] for at in range(0, len(cases), BATCH)))
        return [result for batch in batches for result in batch]


def _list(result, text, options):
    print(f"{result.case.name}: {text}")
    if options.save:
        os.makedirs(options.save, exist_ok=True)
        path = os.path.join(options.save, result.case.name.replace("/", "_") + ".scn")
        with open(path, "w", encoding="utf-8") as file:
            file.write(text_of(result.case))


def list_cases(results, options):
    for result in results:
        if result.failure:
            _list(result, result.failure, options)
        elif options.excused and (result.excuses or result.needs_operator or result.full_resyncs):
            notes = [f"excused: {name}" for name in result.excuses]
            if result.needs_operator:
                notes.append(f"needs an operator, {result.commands} commands")
            if result.full_resyncs:
                notes.append(f"{result.full_resyncs} full resyncs")
            _list(result, "; ".join(notes), options)


def _read_counts():
    with open(COUNTS, encoding="utf-8") as file:
        rows = [line.rstrip().split(" | ") for line in file if not line.startswith("#")]
    return {(command, group): Counts(*map(int, counts)) for command, group, *counts in rows}


def _write_counts(counts):
    with open(COUNTS, "w", encoding="utf-8") as file:
        file.write(COUNTS_HEAD)
        file.writelines(" | ".join(map(str, (*key, *counts[key]))) + "\n" for key in sorted(counts))


def _is_recorded(options):
    """Other selections of cases have no recorded counts."""
    return not (options.only.pattern or options.seed or getattr(options, "all_offsets", False))


def _count(results):
    """A failed case counts as one that needs an operator."""
    return Counts(operators=sum(result.needs_operator or bool(result.failure) for result in results),
                  commands=sum(result.commands for result in results),
                  full_resyncs=sum(result.full_resyncs for result in results), cases=len(results))


def _check_counts(results, options):
    """Prints what the cases of each group cost. Returns whether no count rose."""
    command = os.path.basename(sys.argv[0]) + (f" --sample {options.sample}" if options.sample else "")
    counts = {(command, group): _count([result for result in results if result.case.group == group])
              for group in sorted({result.case.group for result in results})}
    recorded, is_good = _read_counts(), True
    if options.update:
        recorded = {key: value for key, value in recorded.items() if key[0] != command} | counts
        _write_counts(recorded)
    is_compared = _is_recorded(options) and (not options.sample or any(key[0] == command for key in recorded))
    for key, now in counts.items():
        before, note = recorded.get(key, Counts(0, 0, 0, 0)), ""
        if is_compared and now != before:
            is_good = is_good and not now.exceeds(before)
            note = (f"; {'ROSE' if now.exceeds(before) else 'changed'} from {before}. "
                    f"If that is right: tests/sim/{command} --update")
        print(f"{key[1]}: {now}{note}")
    return is_good


def conclude(results, options):
    """Prints the totals, and returns the exit code."""
    is_good = _check_counts(results, options)
    failed = sum(bool(result.failure) for result in results)
    print(f"{len(results)} cases, {failed} failed")
    return 0 if is_good and not failed else 1


def parser(description, example):
    made = argparse.ArgumentParser(description=description)
    made.add_argument("--only", type=re.compile, default="", metavar="REGEX",
                      help=f"only the cases whose name matches, such as {example}")
    made.add_argument("--sample", type=_positive, metavar="N", help="only N cases, always the same ones")
    made.add_argument("--seed", type=int, default=0, help="draws other delays and variants (default 0)")
    made.add_argument("--excused", action="store_true",
                      help="also list the cases that needed an excuse, an operator or a full resync")
    made.add_argument("--save", metavar="FOLDER", help="write each listed case as a scenario file")
    made.add_argument("--update", action="store_true",
                      help="record the costs in tests/sim/operator-counts")
    made.add_argument("--jobs", type=_positive, default=os.cpu_count() or 1,
                      help="default: one for each core")
    return made


def _positive(text):
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError("must be 1 or more")
    return int(text)


def parse(made):
    options = made.parse_args()
    if options.update and not _is_recorded(options):
        made.error("--update records only the default cases, or a --sample of them")
    return options
