# SPDX-License-Identifier: GPL-2.0-or-later
"""The playbook of conf/ansible, from machines without zcsmgr to a pair, and once more. In this order."""

import re
import shutil
import subprocess

import pytest

from support.lab import qnetd
from support.lab.stage import audited
from support.manual import manual, transcript
from support.vm.bare import FENCE, SETUP_S, bare_machines
from support.vm.machines import BMC_PASSWORD, IMAGES, SOURCE, read, run, write
from support.vm.traces import traces

SECRET = "[47, 11] $x"  # YAML, Ansible and a shell could each take it for something else
VAULT_PASSWORD = "opens-the-vault"
# The example inventory is edited as an administrator would. The image has fence_ipmilan without a package.
EDITS = {"build-package/.*deb": f"{IMAGES}/zcsmgr.deb", "fence-agents-base, |curl, ": "",
         "--size=500G": "--size=300M\n      - --link=10.77.2.0/24", "172.17.18.9$": qnetd.ADDRESS,
         "astapor=fence.*": f"astapor={FENCE[1]}", "braavos=fence.*": f"braavos={FENCE[2]}"}
CREATE_VAULT, RUN_PLAYBOOK = (command for command, _ in
                              transcript.commands(manual.section("ansible", "setup.md")))


def ansible(lab, command):
    """On the clients' network. Without a terminal, Ansible reads the vault's password from its input."""
    script = f"cd {lab.path('ansible')}; export HOME=$PWD LC_ALL=C.UTF-8 EDITOR='cp clear.yml'; {command}"
    result = subprocess.run(lab.client_command("setsid", "--wait", "sh", "-c", script),
                            input=f"{VAULT_PASSWORD}\n" * 2, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                            text=True, timeout=SETUP_S, check=False)
    print(re.sub(r"(?m)^<.*\n", "", result.stdout))  # without the traces of ssh
    assert SECRET not in result.stdout
    return result


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        lab.make_volume_group(1, 2)
        for node in lab.nodes:
            lab.shell(node, "dpkg --purge zcsmgr")
            lab.exec(1, "ipmitool", "-I", "lanplus", "-C", "3", "-H", f"10.77.3.10{node}", "-U", "zcsmgr",
                     "-P", BMC_PASSWORD, "user", "set", "password", "2", SECRET)
        folder = shutil.copytree(f"{SOURCE}/conf/ansible", lab.path("ansible"))
        inventory = read(f"{folder}/inventory.yml")
        for old, new in EDITS.items():
            inventory, count = re.subn(old, new, inventory, flags=re.M)
            assert count, old
        write(f"{folder}/inventory.yml", inventory)
        for number, name in (1, "astapor"), (2, "braavos"):
            write(f"{folder}/host_vars/{name}", f"ansible_host: 172.17.18.19{number}\n")
        write(f"{folder}/ansible.cfg", f"[defaults]\nprivate_key_file = {lab.path('id_ed25519')}\n"
              "host_key_checking = false\ntimeout = 60\n[ssh_connection]\npipelining = true\n"
              "ssh_args = -F /dev/null -oUserKnownHostsFile=/dev/null -oControlMaster=auto "
              "-oControlPersist=20\n")
        write(f"{folder}/clear.yml", f"vault_bmc_astapor: '{SECRET}'\nvault_bmc_braavos: '{SECRET}'\n")
        assert ansible(lab, CREATE_VAULT).returncode == 0
        run(["rm", f"{folder}/clear.yml"])
        yield lab


def test_the_playbook_stops_for_each_installer_and_then_finishes_the_pair(built):
    with audited(built):
        for node, installer in (1, "./install.sh"), (2, "./install.sh -s"):
            result = ansible(built, f"{RUN_PLAYBOOK} -vvv")
            assert result.returncode == 2
            assert f"un `{installer}` " in result.stdout.partition("TASK [Report the result]")[2]
            built.shell(1, "test ! -e /run/zcsmgr-ansible")
            built.type(f"cd /root/zcs && {installer}", node).finish()
        assert ansible(built, f"{RUN_PLAYBOOK} -vvv").returncode == 0
    assert built.service(1)["failover"]["ready"]
    assert SECRET in built.shell(2, "cat /etc/zcsmgr/zcsmgr.conf")


def test_another_run_changes_nothing(built):
    before = traces(built)
    result = ansible(built, RUN_PLAYBOOK)
    assert result.returncode == 0 and re.findall(r"changed=(\d+)", result.stdout) == ["0", "0"]
    assert traces(built) == before


def test_the_password_is_in_no_log_and_no_leftover(built):
    for node in built.nodes:
        assert SECRET not in built.shell(
            node, "journalctl; find /root/.ansible /tmp /run/zcsmgr-ansible -type f -exec cat {} + || true")
