# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import`, the examples and `zcsmgr check` all have the times of `zcsmgr setup`."""
import re

import pytest

from support.cli.cibs import NODES, cib, disk, imported, pairs, primitive, tag, text_of
from support.cli.command import run
from support.paths import SOURCE

from node.timing import TIMINGS
from verbs.setup.files import CONTINUE_ALONE_S

SETUP = TIMINGS["patient"]
SBD = primitive("sbd", "stonith:fence_sbd")


def devices(name="bmc", nodes=NODES, **options):
    return "".join(primitive(f"{name}-{node}", "stonith:fence_ipmilan", ip=f"{name}.{node}.example",
                             pcmk_host_list=node, **options) for node in nodes)


def cluster(fencing, more="", **properties):
    named = {name.replace("_", "-"): value for name, value in properties.items()}
    return cib(disk("mail") + fencing, properties=pairs("p", named), more=more)


TWO_IN_A_LEVEL = tag("fencing-topology", "".join(
    tag("fencing-level", id=f"level-{node}", target=node, index=1, devices=f"a-{node},b-{node}")
    for node in NODES))
# A CIB, and how many seconds Pacemaker waited between the loss of the active node and its power-off.
DELAYS = {
    "none": (cluster(devices()), 0),
    "priority": (cluster(devices(), priority_fencing_delay="30s"), 30),
    "random": (cluster(devices(pcmk_delay_base=10, pcmk_delay_max="1min")), 60),
    "by node": (cluster(devices(pcmk_delay_base="lys:50s;myr:0")), 50),
    "sum": (cluster(devices(pcmk_delay_base="20s", delay=25), priority_fencing_delay=75), 120),
    "level": (cluster(devices("a", delay=25) + devices("b", delay=25), TWO_IN_A_LEVEL), 50),
}
# Import leaves corosync.conf alone, so its times must suit each of these.
COROSYNCS = {
    "two_node": "nodes 2\nquorum two_node\ntoken 3s",
    "qdevice": "nodes 2\nquorum qdevice\ntoken 1s\ndevice-timeout 3s\nsync-timeout 6s",
    "stock qdevice": "nodes 2\nquorum qdevice\ntoken 3s\ndevice-timeout 10s\nsync-timeout 30s",
    "witness": "nodes 3\nquorum majority\ntoken 3s",
}


def restarts(folder, conf, corosync, stall_s):
    """Stalls the active node in the simulator. Returns the seeds with which the service is restarted."""
    (folder / "zcsmgr.conf").write_text(text_of(conf))
    seeds = []
    for seed in range(1, 4):
        (folder / "stall.scn").write_text(f"""{corosync}
            seed {seed}
            boot all
            until 120s active mail 1
            run 60s
            freeze 1
            run {round(stall_s * 1000)}ms
            thaw 1
            run 300s
            expect starts mail drbd 2 times 0
            expect starts mail drbd 1 times 1
            expect writable mail""")
        result = run("simulate", folder / "stall.scn", "--config", folder / "zcsmgr.conf")
        if result.returncode != 0:
            assert "(epoch 2)" in result.stdout, result.stdout + result.stderr
            seeds.append(seed)
    return seeds


@pytest.mark.parametrize("corosync", COROSYNCS)
@pytest.mark.parametrize("delay", DELAYS)
def test_an_imported_pair_rides_out_the_stall_that_pacemaker_did(tmp_path, delay, corosync):
    text, delay_s = DELAYS[delay]
    result = imported(tmp_path, text)
    assert not result.todos
    grace_s = max(delay_s, SETUP.stall_grace_s)
    token_s = int(re.search(r"token (\d+)", COROSYNCS[corosync])[1])
    assert not restarts(tmp_path, result.conf, COROSYNCS[corosync], token_s + grace_s)
    assert result.conf["stall_grace"] == grace_s


@pytest.mark.parametrize("corosync", COROSYNCS)
@pytest.mark.parametrize("text, stall_s", [
    (cluster(SBD), 30), (cluster("", stonith_watchdog_timeout=90), 90),
    (cluster(devices(), stonith_watchdog_timeout=10, priority_fencing_delay=120), 120)],
    ids=["disk", "diskless", "with agents"])
def test_the_watchdog_and_the_lease_outlast_that_stall(tmp_path, text, stall_s, corosync):
    conf = imported(tmp_path, text).conf
    assert "watchdog" in conf and not restarts(tmp_path, conf, COROSYNCS[corosync], stall_s)


def test_a_file_without_the_times_keeps_its_meaning(tmp_path):
    conf = imported(tmp_path, cluster(devices())).conf
    del conf["stall_grace"]
    assert restarts(tmp_path, conf, COROSYNCS["qdevice"], 25) == [1, 2, 3]


@pytest.mark.parametrize("text, todo", [
    (cluster(devices(), priority_fencing_delay="10min"), "600 s"),
    (cluster(devices(), stonith_watchdog_timeout="10min"), "600 s"),
    (cluster(devices(), priority_fencing_delay="soon"), "'priority-fencing-delay'"),
    (cluster(devices(pcmk_delay_base="lys:soon")), "'pcmk_delay_base'")],
    ids=["long delay", "long watchdog", "bad property", "bad option"])
def test_a_time_that_cannot_be_kept_is_a_todo(tmp_path, text, todo):
    result = imported(tmp_path, text)
    assert [one for one in result.todos if todo in one]
    assert not restarts(tmp_path, result.conf, COROSYNCS["qdevice"], result.conf["stall_grace"])


def test_stall_grace_is_left_out_where_check_would_warn_that_it_has_no_effect(tmp_path):
    conf = imported(tmp_path, cluster(devices(nodes=NODES[:1]))).conf
    assert "fencing" in conf and "stall_grace" not in conf


def test_every_example_has_the_times_of_setup():
    """test_setup.py compares the files of conf/ in full. This test also covers excerpts and messages."""
    times = {"stall_grace =": SETUP.stall_grace_s, "carrier_grace =": SETUP.carrier_grace_s,
             "continue_alone_after =": CONTINUE_ALONE_S, "token:": SETUP.token_ms,
             "timeout:": SETUP.qdevice_ms, "sync_timeout:": SETUP.qdevice_sync_ms}
    watchdog = f"timeout = {SETUP.watchdog_s}; lease = {SETUP.lease_s};"
    whole = set()
    for pattern in ("README.md", "conf/*.conf", "docs/**/*.md", "docs/man/*", "common/config/config_load.c"):
        for path in SOURCE.glob(pattern):
            text = path.read_text()
            for name, value in times.items():
                assert set(re.findall(rf"\b{name} (\d+)", text)) <= {str(value)}, (path, name)
            for group in re.findall(r'watchdog(?: =|",\s+"a group, such as) \{[^}]*', text):
                assert watchdog in group, path
            for example in text.split("services = (")[1:]:
                whole.add(path.name)
                assert "carrier_grace =" in example, path
                assert "stall_grace =" in example or "fencing = (" not in example, path
    assert whole >= {"README.md", "zcsmgr.conf", "zcsmgr.conf.5"}


def test_check_has_the_times_of_setup():
    """`check` works without Python, so it has a copy."""
    text = (SOURCE / "zcsmgr/helpers/check/check_stalls.c").read_text()
    copy = {name.lower(): int(value) for name, value in re.findall(r"SETUP_(\w+) = (\d+)", text)}
    assert copy == {name: value for name, value in SETUP._asdict().items() if name.endswith("_s")}
