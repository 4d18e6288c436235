# SPDX-License-Identifier: GPL-2.0-or-later
"""A tool that keeps failing is shown with its last message, on both nodes, until it works again."""

from support.lab.cluster import Cluster
from support.waiting import until

LAB = {"mode": "fencing"}
RESOURCE_FILE = "/etc/drbd.d/optzimbra.res"


def printed(lab: Cluster, node: int, verb: str) -> str:
    result = lab.zcsmgr(node, verb, check=False)
    assert verb == "why" or result.returncode != 0, result.stdout
    return " ".join(result.stdout.split())


def wait_shown(lab: Cluster, problem: str, *verbs: str) -> list[str]:
    """Returns what the verbs print on each node."""
    outputs = []
    for node in lab.nodes:
        until(f"node {node} shows the problem", lambda: lab.is_told(node, problem), 30)
        outputs += [printed(lab, node, verb) for verb in verbs]
    assert all(problem in output for output in outputs), outputs
    return outputs


def wait_gone(lab: Cluster) -> None:
    for node in lab.nodes:
        until(f"node {node} shows no failing tool", lambda: not lab.is_told(node, "keeps failing"), 30)


def is_suspended(lab: Cluster) -> bool:
    return " suspended:no" not in lab.exec(1, "drbdsetup", "events2", "--now").stdout


def test_a_disk_that_cannot_be_attached(lab: Cluster) -> None:
    metadata = lab.node_path(2, "disk", "optzimbra.md")
    lab.zcsmgr(1, "stop", "zimbra")
    lab.exec(2, "sh", "-ec", f"drbdadm down optzimbra; mv {metadata} {metadata}.away")
    try:
        lab.kill(2, "zcsmgrd")  # as after a boot, the new daemon brings DRBD up
        lab.wait_back(2)
        problem = "braavos keeps failing to bring up resource drbd: optzimbra: "
        for output in wait_shown(lab, problem, "status", "why", "check"):
            assert "No valid meta-data signature found" in output
            assert "create-md" not in output and "check the replication link" not in output
    finally:
        lab.exec(2, "mv", f"{metadata}.away", metadata)
    wait_gone(lab)
    lab.wait_sync()


def test_suspended_writes_that_cannot_be_resumed(lab: Cluster) -> None:
    """The resource file is broken, so drbdadm can run neither the fence-peer handler nor the resume."""
    lab.exec(1, "sh", "-ec", f"cp {RESOURCE_FILE} /run/good.res; echo 'nonsense {{' >>{RESOURCE_FILE}")
    try:
        lab.exec(1, "touch", "/run/lab/no-restart")
        lab.kill(1, "zcsmgrd")  # the stand-in calls the handler without drbdadm; now it gets no answer
        lab.cut("disk")
        until("the handler has failed", lambda: is_suspended(lab) and not lab.pids(1, "zcsmgr"))
        lab.exec(1, "rm", "/run/lab/no-restart")
        lab.wait_back(1)
        # `check` is left out: it waits for the frozen file system until its time limits.
        wait_shown(lab, "astapor keeps failing to resume the suspended I/O of resource drbd: optzimbra: ",
                   "status", "why")
        for node in lab.nodes:
            assert "action is needed" in printed(lab, node, "why")
    finally:
        lab.exec(1, "cp", "/run/good.res", RESOURCE_FILE)
    wait_gone(lab)
    assert not is_suspended(lab)
