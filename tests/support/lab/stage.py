# SPDX-License-Identifier: GPL-2.0-or-later
"""What every test in a cluster begins and ends with, in the lab and on real kernels: good nodes and
a service that runs; then the audit from outside, and the count of mails.

A conftest.py names the kind of cluster and imports the fixtures. A test that asks for `active`
takes the service where it is; for others it is brought home first."""

import contextlib
import os
import subprocess

import pytest

from support.lab.cgroups import read
from support.lab.watched import NAMES, Auditor
from support.lab.witness import Witness
from support.waiting import LabError

HOMES = {"zimbra": 1, "files": 2}
COUNTED = {"sent": 0, "acknowledged": 0, "lost": 0, "outages": {}}


@pytest.fixture(scope="module")
def built(request, kind):
    """A cluster for the tests of a file, as its LAB says; or one that somebody keeps for tests, unless
    the file has a kind of its own."""
    lab = kind()
    if lab.is_kept() and not hasattr(request.module, "kind"):
        yield lab
        return
    lab = kind(f"{lab.base}-{os.getpid()}")  # others may run beside it
    lab.down()
    lab.up(**getattr(request.module, "LAB", {}))
    yield lab
    lab.down()


def own_cluster(name):
    """Marks a test that leaves its cluster unfit for other tests. pytest builds a new one for each name."""
    return pytest.mark.parametrize("built", [name], indirect=True)


def reset(lab, home):
    lab.restore()
    lab.wait_settled()
    lab.until("no Corosync link is reported down",
              lambda: not any(lab.is_told(node, "Corosync link") for node in lab.nodes), pause=0.2)
    commands = [f"zcsmgr {verb} {service}" for service in lab.services
                for verb in ("maintenance off", "cleanup")]
    commands += [f"zcsmgr online {NAMES[node - 1]}" for node in lab.nodes]
    lab.exec(1, "sh", "-ec", "\n".join(commands))
    for service in lab.services:
        lab.wait_sync(service)
        lab.zcsmgr(1, "start", service)
        if home:
            lab.zcsmgr(1, "move", service, NAMES[HOMES[service] - 1])
            lab.wait_active(HOMES[service], service)
        else:
            lab.wait_holder(service)


@contextlib.contextmanager
def audited(lab):
    """Nothing may be on two nodes at any moment of it, as seen from outside."""
    auditor = Auditor(lab)
    auditor.start()
    try:
        yield
        lab.heal()
    finally:
        found = auditor.stop()
    assert auditor.looks > 0
    assert found == [], "seen from outside at some moment"
    assert lab.violations() == []


@pytest.fixture
def lab(built, request):
    reset(built, "active" not in request.fixturenames)
    built.mark()
    with audited(built):
        yield built


@pytest.fixture
def active(lab):
    """The node that holds the service."""
    return lab.wait_holder()


@pytest.fixture
def passive(active):
    """The other one."""
    return 3 - active


@contextlib.contextmanager
def counted(lab, name, rate):
    """Mail that flows during it; at its end nothing acknowledged may be missing."""
    mails = Witness(lab, rate)
    mails.flows()
    yield mails
    mails.flows(60)
    mails.stop()
    found = lab.count_mails(mails)
    COUNTED["sent"] += found["sent"]
    COUNTED["acknowledged"] += found["acknowledged"]
    COUNTED["lost"] += len(found["lost"])
    COUNTED["outages"][name] = (found["outages"] or [0.0])[0]
    assert found["acknowledged"] > 0
    assert not found["unreadable"], "the mailbox cannot be read, so no mail was counted"
    assert found["lost"] == [], "acknowledged, and lost"


@pytest.fixture
def mail(lab, request):
    with counted(lab, request.node.name, lab.MAILS_A_SECOND) as mails:
        yield mails


@pytest.fixture
def burst(lab, request):
    """As many as the service takes."""
    with counted(lab, request.node.name, 100) as mails:
        yield mails


def told_by(lab, node):
    """What an administrator would look at first."""
    if not lab.is_on(node):
        return "it has no power\n" + read(lab.node_path(node, "console.log"), "")[-2000:]
    try:
        said = [lab.zcsmgr(node, *command, check=False, timeout=20)
                for command in (("status",), ("history", "--last", "60"))]
    except (LabError, subprocess.TimeoutExpired) as error:
        return str(error)
    return "\n".join(one.stdout + one.stderr for one in said)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item, call):
    """The cluster is gone once the failure is read, so what its nodes say goes with it."""
    report = (yield).get_result()
    lab = item.funcargs.get("built") if hasattr(item, "funcargs") else None
    if report.failed and lab and os.path.isdir(lab.base):  # the last teardown has removed it
        report.sections.append(("what the BMCs did", read(lab.path("bmc.log"), "")[-2000:]))
        for node in lab.nodes:
            report.sections.append((f"what {NAMES[node - 1]} says", told_by(lab, node)))


def pytest_terminal_summary(terminalreporter):
    if COUNTED["sent"] == 0:
        return
    terminalreporter.write_line(f"mails sent {COUNTED['sent']}, acknowledged "
                                f"{COUNTED['acknowledged']}, lost {COUNTED['lost']}")
    for name, length in COUNTED["outages"].items():
        terminalreporter.write_line(f"{length:8.2f} s without mail: {name}")
