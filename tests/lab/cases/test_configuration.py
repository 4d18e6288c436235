# SPDX-License-Identifier: GPL-2.0-or-later
"""Configuration files that differ, are bad, or are replaced."""

import pytest

from support.lab.cluster import NAMES, Cluster, write
from support.lab.daemons import FILE, file, restart  # noqa: F401
from support.lab.reloading import distribute
from support.waiting import until

TAKEN = "172.17.18.10"  # by the client


def test_a_node_with_another_file_takes_no_service(lab, file):
    lab.put(2, "/etc/zcsmgr/zcsmgr.conf", file.replace("window = 600", "window = 601"))
    restart(lab, 2)
    lab.wait_why(1, "WHY_CONFIG")
    refused = lab.zcsmgr(1, "move", "zimbra", "braavos", check=False)
    assert refused.returncode == 1
    text = lab.zcsmgr(2, "status", check=False).stdout
    assert "zcsmgr.conf" in text and "copy-config --apply" in text


def test_reload_brings_a_new_file_into_force_everywhere(lab, mail, file):
    before = lab.pids(1, "master")
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", file.replace("window = 600", "window = 601"))
    digests = {lab.status(node)["config"]["digest"] for node in lab.nodes}
    lab.zcsmgr(2, "reload")
    now = {lab.status(node)["config"]["digest"] for node in lab.nodes}
    assert len(now) == 1 and now != digests
    mail.flows()
    assert lab.pids(1, "master") == before
    lab.zcsmgr(1, "move", "zimbra", "braavos")


def test_reload_of_different_files_changes_nothing(lab, file):
    lab.put(2, "/etc/zcsmgr/zcsmgr.conf", file.replace("window = 600", "window = 602"))
    digest = lab.status(1)["config"]["digest"]
    refused = lab.zcsmgr(1, "reload", check=False)
    assert refused.returncode == 1
    assert lab.status(1)["config"]["digest"] == digest


def test_a_refused_change_does_not_come_into_force_with_a_restart(lab: Cluster, file: str) -> None:
    lab.zcsmgr(1, "move", "zimbra", "astapor")
    before, addresses = lab.pids(1, "master"), lab.facts(1)["addresses"]
    assert addresses
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", file.replace("172.17.18.190", "172.17.18.189"))
    assert "Stop the service first" in " ".join(lab.zcsmgr(1, "reload", check=False).stderr.split())
    for node in lab.nodes:
        restart(lab, node)
        assert "differs from the configuration in force" in \
            " ".join(lab.zcsmgr(node, "status", check=False).stdout.split())
    lab.wait_active(1)
    assert lab.pids(1, "master") == before
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    assert (lab.facts(1)["addresses"], lab.facts(2)["addresses"]) == ([], addresses)


def with_second_vip(file: str, settings: str) -> str:
    end = " );\n  restart ="
    assert file.count(end) == 1
    return file.replace(end, f',\n    {{ type = "address"; name = "second"; {settings} }}{end}')


def test_a_resource_that_a_reload_cannot_add_leaves_the_service_alone(lab: Cluster, file: str) -> None:
    lab.zcsmgr(1, "move", "zimbra", "astapor")
    before, addresses = lab.pids(1, "master"), lab.facts(1)["addresses"]
    for settings, cause in (('ip = "172.17.18.197/24"; interface = "eth9";', "eth9"),
                            (f'ip = "{TAKEN}/24"; interface = "eth0";', TAKEN)):
        distribute(lab, with_second_vip(file, settings))
        failed = lab.zcsmgr(2, "reload", check=False)
        assert failed.returncode == 2
        assert "resource second failed to start on astapor" in " ".join(failed.stderr.split())
        until("`why` names the cause", lambda cause=cause: cause in lab.zcsmgr(1, "why", check=False).stdout)
        assert "resource address" not in lab.zcsmgr(1, "why", check=False).stdout
        assert "WHY_CARRIER" not in lab.why(1)
        distribute(lab, file)
        lab.zcsmgr(2, "reload")
    assert lab.facts(1)["addresses"] == addresses

    distribute(lab, with_second_vip(file, 'ip = "172.17.18.197/24"; interface = "eth0";'))
    lab.zcsmgr(2, "reload")
    assert "inet 172.17.18.197/" in lab.exec(1, "ip", "address").stdout
    assert lab.pids(1, "master") == before


def test_why_names_the_vip_that_is_in_use(lab: Cluster, file: str) -> None:
    lab.zcsmgr(1, "stop", "zimbra")
    distribute(lab, with_second_vip(file, f'ip = "{TAKEN}/24"; interface = "eth0";'))
    lab.zcsmgr(1, "reload")
    try:
        lab.zcsmgr(1, "start", "zimbra", "--timeout", "1", check=False)
        lab.wait_why(1, "WHY_FOREIGN")
        assert "answers for the VIP (resource second)" in lab.zcsmgr(1, "why", check=False).stdout
    finally:
        lab.zcsmgr(1, "stop", "zimbra")


def test_reload_of_a_bad_file_names_line_and_cure(lab, file):
    lab.put(2, "/etc/zcsmgr/zcsmgr.conf", file.replace("nodes =", "nods ="))
    refused = lab.zcsmgr(1, "reload", check=False)
    assert refused.returncode == 1
    assert "braavos" in refused.stdout + refused.stderr
    checked = lab.zcsmgr(2, "check", check=False)
    assert checked.returncode == 2
    assert "did you mean 'nodes'" in checked.stdout + checked.stderr


def test_a_daemon_with_a_bad_file_does_not_start_and_says_why(lab, file):
    lab.put(2, "/etc/zcsmgr/zcsmgr.conf", "services = (\n")
    lab.kill(2, "zcsmgrd")
    lab.wait_unsupervised(2)
    result = lab.exec(2, "zcsmgrd", check=False)
    assert result.returncode == 78
    assert "zcsmgr.conf:" in result.stderr
    assert lab.service(1)["phase"] == "active"
    write(lab.node_path(2, *FILE), file)
    lab.put(2, "/etc/zcsmgr/zcsmgr.conf", file)
    lab.start_daemon(2)
    lab.wait_back(2)


@pytest.fixture
def names(lab):
    """Corosync gets names in place of addresses, and each host's own leads to itself, as Debian's
    installer writes it."""
    files = {"/etc/hosts": {}, "/etc/corosync/corosync.conf": {}}
    for path, texts in files.items():
        for node in lab.nodes:
            texts[node] = lab.exec(node, "cat", path).stdout
    for node in lab.nodes:
        lab.put(node, "/etc/hosts", f"127.0.1.1 {NAMES[node - 1]}\n" + files["/etc/hosts"][node])
        lab.put(node, "/etc/corosync/corosync.conf", "".join(
            line.replace("10.77.1.1", NAMES[0]).replace("10.77.1.2", NAMES[1])
            for line in files["/etc/corosync/corosync.conf"][node].splitlines(True)
            if "ring1_addr" not in line))
        lab.kill(node, "corosync")
        lab.exec(node, "corosync")
    yield
    for path, texts in files.items():
        for node, text in texts.items():
            lab.put(node, path, text)
    for node in lab.nodes:
        lab.kill(node, "corosync")
        lab.exec(node, "corosync")
    lab.wait_settled()


def test_a_name_that_leads_to_the_host_itself_is_told(lab, names):
    told = "corosync's address 127.0.1.1 on astapor: Corosync uses a loopback address"

    def is_told():
        checked = lab.zcsmgr(1, "check", check=False)
        assert "ERROR    corosync's address 127.0.1.1: Corosync uses a loopback address" in checked.stdout
        return told in " ".join(lab.zcsmgr(1, "status", check=False).stdout.split())
    until("the status names the cause", is_told)
    lab.kill(1, "corosync")
    assert "ERROR    corosync's address 127.0.1.1" in lab.zcsmgr(1, "check", check=False).stdout
    lab.exec(1, "corosync")
