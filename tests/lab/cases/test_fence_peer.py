# SPDX-License-Identifier: GPL-2.0-or-later
"""DRBD freezes a Primary that has lost its peer and asks its handler, which asks the daemon; what
the handler cannot answer in time, the daemon resumes once it knows."""

import json
import os
import signal
import time

from support.lab.cluster import NAMES, read, write
from support.lab.daemons import restart_daemon
from support.lab.reloading import exchange_heartbeats
from support.waiting import until

LAB = {"mode": "fencing"}
ANSWER_S = 20  # after which the handler gives up


def drbd_status(lab, node):
    return lab.exec(node, "drbdadm", "status", "optzimbra").stdout


def is_frozen(lab, node=1):
    return "suspended:fencing" in drbd_status(lab, node)


def answers(lab, node):
    return [record["number"] for record in lab.history(node)
            if record["code"] == "FENCE_PEER_ANSWERED"]


def codes(lab, node):
    return [record["code"] for record in lab.history(node)]


def handler(lab, node, *environment):
    """The handler as a person would call it: its exit code, and how long it took."""
    begin = time.monotonic()
    code = lab.exec(node, "env", *environment, "zcsmgr", "drbd-fence-peer",
                    check=False).returncode
    return code, time.monotonic() - begin


def test_a_daemon_that_hangs_does_not_answer_and_thaws_the_disk_when_it_is_back(lab, mail):
    before = lab.pids(1, "master")
    asked = len(answers(lab, 1))
    lab.kill(1, "zcsmgrd", signal.SIGSTOP)
    lab.crash(2)
    until("it is frozen", lambda: is_frozen(lab))
    until("the handler asks", lambda: lab.pids(1, "zcsmgr"))
    until("it has given up", lambda: not lab.pids(1, "zcsmgr"), ANSWER_S + 5)
    assert is_frozen(lab)
    lab.kill(1, "zcsmgrd", signal.SIGCONT)
    mail.flows(60)
    assert not is_frozen(lab)
    assert 5 not in answers(lab, 1)[asked:]
    assert lab.pids(1, "master") == before


def test_the_history_stays_true_while_the_drbd_monitor_is_restarted(lab, mail):
    """The monitor ends if drbdsetup ends or reports skipped events. DRBD's state is then unknown."""
    lab.bmc_unplug(2)
    lab.crash(2)
    until("I/O is suspended", lambda: lab.storage(1).get("suspended"))
    stream, = lab.drbd_streams(1)
    os.kill(stream, signal.SIGKILL)
    until("the monitor has ended", lambda: "restarting it" in read(lab.node_path(1, "zcsmgrd.log")))
    until("a new monitor reports", lambda: lab.storage(1))
    assert is_frozen(lab)
    assert len(lab.news(1, "DISK_SUSPENDED")) == 1 and not lab.news(1, "DISK_RESUMED")
    lab.bmc_plug(2)
    mail.flows(90)
    until("the end is recorded", lambda: lab.news(1, "DISK_RESUMED"))


def test_without_a_daemon_it_stays_frozen_until_somebody_knows(lab, mail):
    resumed = codes(lab, 1).count("RESUMING")
    write(lab.path("bmc-fail"), "")  # only the operator can prove braavos off
    lab.exec(1, "touch", "/run/lab/no-restart")
    lab.kill(1, "zcsmgrd")
    lab.crash(2)
    until("it is frozen", lambda: is_frozen(lab))
    assert handler(lab, 1, "DRBD_RESOURCE=optzimbra")[0] == 1
    lab.exec(1, "rm", "/run/lab/no-restart")
    lab.wait_why(1, "WHY_SUSPENDED")
    until("the new daemon is settled", lambda: lab.status(1)["settled"])
    until("DRBD calls the handler again after the hold", lambda: lab.pids(1, "zcsmgr"))
    until("the handler has given up", lambda: not lab.pids(1, "zcsmgr"), ANSWER_S + 5)
    assert is_frozen(lab)
    lab.zcsmgr(1, "confirm-down", NAMES[1], "--yes")
    mail.flows()
    assert not is_frozen(lab)
    assert codes(lab, 1).count("RESUMING") == resumed + 1


def test_a_monitor_that_hangs_on_the_frozen_disk_does_not_block_the_next_daemon(lab, mail):
    def hung_monitors():
        return lab.exec(1, "pgrep", "--runstates", "D", "-x", "zcsmgr-watch", check=False).stdout

    write(lab.path("bmc-fail"), "")
    lab.crash(2)
    until("it is frozen", lambda: is_frozen(lab))
    until("a monitor waits for the disk", hung_monitors, 60)
    restart_daemon(lab, 1)
    lab.wait_why(1, "WHY_SUSPENDED_ABSENT")
    lab.wait_active(1)
    assert hung_monitors()
    lab.zcsmgr(1, "confirm-down", NAMES[1], "--yes")
    mail.flows()


def test_failover_works_while_a_call_from_before_a_reconnection_is_open(lab, mail):
    write(lab.path("bmc-fail"), "")  # nobody is fenced during the partition
    lab.cut("ring", "disk")
    until("DRBD calls the handler", lambda: lab.news(1, "FENCE_PEER_ASKED"))
    until("both nodes hold DRBD", lambda: all("StandAlone" in drbd_status(lab, node) for node in (1, 2)))
    # DRBD is connected by hand before the daemons have heard each other.
    for node in (1, 2):
        lab.kill(node, "zcsmgrd", signal.SIGSTOP)
    lab.heal()
    for node in (1, 2):
        lab.exec(node, "drbdadm", "connect", "optzimbra")
    until("DRBD resumes", lambda: not is_frozen(lab))
    for node in (1, 2):
        lab.kill(node, "zcsmgrd", signal.SIGCONT)
    until("both daemons see DRBD connected", lambda: all(lab.news(node, "DISK_CONNECTED") for node in (1, 2)))
    lab.wait_back(2)
    exchange_heartbeats(lab)
    lab.wait_sync()
    os.unlink(lab.path("bmc-fail"))
    lab.crash(1)
    until("braavos has lost astapor", lambda: lab.news(2, "FENCED"), 60)
    assert not lab.news(2, "OUTDATING")
    lab.wait_active(2)
    mail.flows()
    lab.wait_back(1, 90)


# What DRBD 9 shows once the tie-breaker, node 2, is lost.
TIE_BREAKER_LOST = """#!/bin/sh
cat <<END
exists resource name:optzimbra role:Primary suspended:fencing
exists connection name:optzimbra peer-node-id:1 conn-name:braavos connection:Connected role:Secondary
exists connection name:optzimbra peer-node-id:2 conn-name:volantis connection:Connecting role:Unknown
exists device name:optzimbra volume:0 minor:0 disk:UpToDate client:no
exists peer-device name:optzimbra peer-node-id:1 conn-name:braavos volume:0 \
replication:Established peer-disk:UpToDate peer-client:no
exists peer-device name:optzimbra peer-node-id:2 conn-name:volantis volume:0 \
replication:Off peer-disk:DUnknown peer-client:yes
exists -
END
"""


def test_without_a_daemon_it_knows_that_a_tie_breaker_has_no_copy(lab):
    lab.exec(1, "mkdir", "-p", "/run/lab/tools")
    lab.put(1, "/run/lab/tools/drbdsetup", TIE_BREAKER_LOST)
    lab.exec(1, "chmod", "+x", "/run/lab/tools/drbdsetup")
    tools = f"PATH=/run/lab/tools:{lab.search_path()}", "DRBD_RESOURCE=optzimbra"
    lab.zcsmgr(1, "move", "zimbra", NAMES[1])
    lab.exec(1, "touch", "/run/lab/no-restart")
    lab.kill(1, "zcsmgrd")
    assert handler(lab, 1, *tools, "DRBD_PEER_NODE_ID=2")[0] == 4
    for other in ("1", "3", "40", "-1", "x"):
        assert handler(lab, 1, *tools, f"DRBD_PEER_NODE_ID={other}")[0] == 1, other
    lab.put(1, "/run/lab/tools/drbdsetup", "#!/bin/sh\nsleep 60\n")
    code, duration = handler(lab, 1, *tools, "DRBD_PEER_NODE_ID=2")
    assert (code, duration < ANSWER_S) == (1, True)


def test_what_it_does_not_know_it_answers_with_one(lab):
    assert handler(lab, 1, "DRBD_RESOURCE=")[0] == 1
    assert handler(lab, 1)[0] == 1
    assert handler(lab, 1, "DRBD_RESOURCE=other")[0] == 1
    assert handler(lab, 1, "DRBD_RESOURCE=" + 5000 * "x")[0] == 1
    # Connected, nobody has lost anybody: there is nothing to say until the deadline.
    code, duration = handler(lab, 1, "DRBD_RESOURCE=optzimbra")
    assert code == 1
    assert duration < ANSWER_S + 2
    unfence = lab.exec(1, "zcsmgr", "drbd-unfence-peer", check=False)
    assert unfence.returncode == 0


FALSE_DAEMON = """
import os, socket, sys
path = "/run/zcsmgr/zcsmgr.sock"
if os.path.exists(path):
    os.unlink(path)
server = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
server.bind(path)
server.listen()
open("/run/lab/false-daemon", "w").close()
for answer in sys.argv[1:]:
    client, _ = server.accept()
    request = client.makefile("rb").readline().decode()
    with open("/run/lab/asked", "a") as asked:
        asked.write(request)
    client.sendall(answer.encode())
    client.close()
"""


def told(lab, node, *lines, environment=()):
    """What the handler makes of these answers, one a connection."""
    lab.exec(node, "rm", "-f", "/run/lab/false-daemon", "/run/lab/asked")
    lab.exec(node, "sh", "-c", 'setsid python3 -c "$@" >/dev/null 2>&1 </dev/null &', "sh",
             FALSE_DAEMON, *lines)
    until("the false daemon listens",
          lambda: lab.exec(node, "test", "-e", "/run/lab/false-daemon", check=False).returncode == 0)
    return handler(lab, node, "DRBD_RESOURCE=optzimbra", *environment)[0]


def asked(lab, node):
    text = lab.exec(node, "cat", "/run/lab/asked").stdout
    return [json.loads(line).get("peer") for line in text.splitlines()]


def test_it_passes_on_what_is_an_answer_and_nothing_else(lab):
    lab.zcsmgr(1, "move", "zimbra", NAMES[1])
    lab.exec(1, "touch", "/run/lab/no-restart")
    lab.kill(1, "zcsmgrd")
    for code in (3, 4, 5, 6, 7):
        assert told(lab, 1, f'{{"result": "done", "answer": {code}}}\n') == code
    for line in ('{"result": "done", "answer": 0}\n', '{"result": "done", "answer": 8}\n',
                 '{"result": "done", "answer": 2}\n', '{"result": "done", "answer": "7"}\n',
                 '{"result": "done", "answer": 4294967303}\n', '{"result": "done"}\n',
                 '{"result": "refused", "answer": 7}\n', "[]\n", "7\n", "nonsense\n", "",
                 '{"result": "done", "answer": 7'):
        assert told(lab, 1, line) == 1, line
    # Which peer DRBD 9 has lost is told, but to a daemon that does not know of several.
    good, refusal = '{"result": "done", "answer": 4}\n', '{"result": "refused", "code": "%s"}\n'
    second = ["DRBD_PEER_NODE_ID=2"]
    assert told(lab, 1, good, environment=second) == 4
    assert asked(lab, 1) == [2]
    assert told(lab, 1, refusal % "BAD_REQUEST", good, environment=second) == 4
    assert asked(lab, 1) == [2, None]
    assert told(lab, 1, refusal % "NOT_READY", environment=second) == 1
    # A daemon that is just being restarted is waited for: the kernel asks once.
    late = 'zcsmgr drbd-fence-peer & asks=$!; sleep 1; python3 -c "$@" >/dev/null 2>&1 & wait $asks'
    lab.exec(1, "rm", "/run/zcsmgr/zcsmgr.sock")
    assert lab.exec(1, "env", "DRBD_RESOURCE=optzimbra", "sh", "-c", late, "sh", FALSE_DAEMON, good,
                    check=False).returncode == 4
    lab.exec(1, "sh", "-c", "rm -f /run/zcsmgr/zcsmgr.sock /run/lab/no-restart")
