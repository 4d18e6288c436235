# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` after a power cut in Zimbra's installer, with real dpkg and update-rc.d.

The cut empties the files that nothing has synced. tests/vm/test_setup_power_cuts.py has real cuts."""

import subprocess
import sys

import pytest

from support.manual import advice
from support.setup.setup_hosts import Hosts
from support.setup.surveys import OPEN_PAIR, PRELUDE, path, prepare_for_installer, python
from support.waiting import until
from support.zimbra.release import Publisher

HISTORY = "/opt/zimbra/.install_history"
SYSTEMCTL = """case $1 in
    show) echo UnitFileState=generated ;;
    is-enabled) ls /etc/rc3.d/S??zimbra ;;
    disable) update-rc.d zimbra disable ;;
    esac"""
ON_STANDBY = 'zimbra.Standby(review, changes, here, peer, "{}").step().actions[0].apply()'
ON_FIRST_NODE = 'new_zimbra._run_installer(mock.Mock(here=here, changes=changes), "{}")'
INSTALL = """
from unittest import mock
from verbs.setup import new_zimbra
new_zimbra.disks = mock.Mock(mount_at=lambda *_: mock.Mock(block="drbd"), number=lambda *_: "drbd")
"""


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    made.release = tmp_path / "release"
    Publisher(tmp_path / "repository", "#!/bin/sh\n", roles=["zimbra-core"]).release(made.release)
    for machine in made.both:
        prepare_for_installer(machine)
    yield made
    made.close()


def cut_after_the_packages(hosts, machine):
    machine.shell(f"cd {hosts.release}; yes | ./install.sh -s; truncate -s 0 {HISTORY} /etc/init.d/zimbra")


def cut_while_unpacking(hosts, machine):
    machine.shell("mkdir /run/lab; touch /run/lab/unpack-hang")
    installer = subprocess.Popen(machine.namespace.words(
        "unshare", "--pid", "--kill-child", "sh", "-c", f"cd {hosts.release}; yes | ./install.sh -s"),
        stdout=subprocess.PIPE)
    try:
        until("dpkg unpacks zimbra-core", path(machine, "/run/lab/unpack-hangs").exists, 120)
    finally:
        installer.kill()
        installer.communicate(timeout=60)
    machine.shell("rm -r /run/lab")


def install(hosts, machine, release):
    """Runs the action of setup that installs Zimbra on the machine, and agrees to every question."""
    action = (ON_FIRST_NODE if machine is hosts.here else ON_STANDBY).format(release)
    command = hosts.here.namespace.words(sys.executable, "-Bc", PRELUDE + OPEN_PAIR + INSTALL + action)
    return subprocess.run(command, env=hosts.environment, input="y\n" * 9, capture_output=True, text=True,
                          timeout=300)


@pytest.mark.parametrize("cut", [cut_while_unpacking, cut_after_the_packages])
@pytest.mark.parametrize("node", ["here", "peer"])
def test_the_installation_starts_again(hosts, node, cut):
    machine = getattr(hosts, node)
    cut(hosts, machine)
    result = install(hosts, machine, hosts.release)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "INSTALLED zimbra-core" in machine.shell(f"cat {HISTORY}")
    assert path(machine, "/etc/init.d/zimbra").read_text()
    assert set(machine.shell("dpkg-query -Wf '${db:Status-Status} ' zimbra-*").split()) == {"installed"}


def test_the_advice_for_an_installer_that_was_run_by_hand(hosts):
    cut_while_unpacking(hosts, hosts.here)
    hosts.here.shell(advice.script(install(hosts, hosts.here, "").stderr.splitlines()[-1]))
    assert "is ready for Zimbra's installer" in install(hosts, hosts.here, "").stderr
    hosts.here.shell(f"cd {hosts.release}; yes | ./install.sh")
    assert install(hosts, hosts.here, "").returncode == 0


@pytest.mark.parametrize("data", ["store/0", "db/data/zimbra"])
def test_a_server_with_data_and_an_empty_history_keeps_its_packages(hosts, data):
    for machine in hosts.both:
        cut_after_the_packages(hosts, machine)
        machine.shell(f"mkdir -p /opt/zimbra/{data}")
        before = machine.shell("dpkg -l")
        assert install(hosts, machine, hosts.release).returncode != 0
        assert machine.shell("dpkg -l") == before


def test_an_empty_init_script_is_disabled(hosts):
    cut_after_the_packages(hosts, hosts.peer)
    hosts.tool("systemctl", SYSTEMCTL)
    links = "find /etc/rc?.d -name S??zimbra"
    assert hosts.peer.shell(links)
    python(hosts, OPEN_PAIR + 'zimbra.Standby(review, changes, here, peer, "").step().actions[1].apply()')
    assert not hosts.peer.shell(links)
