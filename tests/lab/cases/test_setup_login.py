# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` logs in to servers that forbid root's login, with real sshd and sudo."""

import json
import os
import sys

import pexpect
import pytest

from support.lab.cluster import SOURCE
from support.manual import advice
from support.setup.setup_hosts import ZCSMGR
from support.setup.stock_server import SUDO_PASSWORD, StockHosts

CLOUD_KEY = ("""no-port-forwarding,command=\\"echo 'Please login as the user admin rather than root.';"""
             """exit 142\\" """)
# What the installation on a standby does, after a login as `grow` and `replace-node` make it.
INSTALLATION = f"""
import sys; sys.dont_write_bytecode = True; sys.path.insert(0, "{SOURCE}/zcsmgr/admin")
from base.console import Console
from base.host import Host
from node import peers
peers._options = lambda here, node: ["HostName=192.168.10.2", "HostKeyAlias=braavos"]
console, here = Console(False), Host("zcsmgr")
for peer in (peers.connect(console, here, "braavos", "admin"),
             peers.connect_to_new(console, here, "admin@braavos", "")[0]):
    print("from", peer.source_address(), "as", peer.run("whoami"))
peer.reconnect_from("172.17.18.191")
peer.run_with_input_from("echo release", "cat >/run/received")
sys.exit(peer.run_attached("printf 'Licence? '; read answer; echo $answer $(whoami) >>/run/received", 1))"""


@pytest.fixture
def hosts(tmp_path):
    made = StockHosts(tmp_path)
    yield made
    made.close()


def converse(terminal, *dialogue):
    """Returns the exit code and all output."""
    seen = ""
    for question, answer in dialogue:
        terminal.expect_exact(question)
        seen += terminal.before
        if "password" in question:
            terminal.waitnoecho()
        terminal.sendline(answer)
    terminal.expect(pexpect.EOF)
    return terminal.wait(), seen + terminal.before


def test_each_refused_login_names_a_fix_that_leads_to_a_setup_through_sudo(hosts):
    def refusal(code):
        answer = hosts.setup(f"{hosts.answers} --dry-run", 2)
        assert answer["code"] == code, answer
        return answer["text"]

    before, hosts.target = hosts.state(), "braavos"
    text = refusal("SSH_LOGIN")
    assert "Permission denied (publickey" in text and "`USER@braavos`" in text
    hosts.peer.shell(f'echo "{CLOUD_KEY}{hosts.key}" >/run/root/.ssh/authorized_keys')
    text = refusal("SSH_LOGIN")
    assert "Please login as the user admin" in text and "`USER@braavos`" in text

    hosts.target = "admin@braavos"
    hosts.peer.shell("mv /run/admin/.ssh/authorized_keys /run/key")
    assert "~admin/.ssh/authorized_keys" in refusal("SSH_LOGIN")
    hosts.peer.shell("mv /run/key /run/admin/.ssh/authorized_keys; mv /usr/bin/sudo /usr/bin/aside")
    assert "sudo is not installed" in refusal("NOT_INSTALLED")
    hosts.peer.shell("mv /usr/bin/aside /usr/bin/sudo; echo 'Defaults requiretty' >/etc/sudoers.d/tty")
    assert "you must have a tty" in refusal("SSH_LOGIN")
    hosts.peer.shell("rm /etc/sudoers.d/tty")
    hosts.require_sudo_password(hosts.peer)
    rule = refusal("SSH_LOGIN").split("`")[1]
    hosts.peer.shell(f"echo '{rule}' >/etc/sudoers.d/zcsmgr")

    assert "no DRBD here" in hosts.setup(f"{hosts.answers} --yes", 2)["text"]
    assert hosts.peer.shell("stat -c '%U %a' /etc/corosync/authkey") == "root 400\n"
    hosts.setup("--undo --yes", 0)
    assert hosts.peer.shell("ls /etc/corosync") == "" and hosts.state()[0] == before[0]


def test_a_changed_host_key_is_removed_as_advised(hosts):
    hosts.here.shell(f"echo 'braavos {hosts.key}' >/run/root/.ssh/known_hosts")
    hosts.here.shell(hosts.setup(f"{hosts.answers} --dry-run", 2)["text"].split("`")[1])
    assert "is unknown" in hosts.setup(f"{hosts.answers} --dry-run", 2)["text"]
    code, seen = converse(hosts.terminal(*hosts.command(f"{hosts.answers} --dry-run")), ("(yes/no", "yes"))
    assert code == 0, seen


def test_an_ssh_agent_is_kept_under_sudo_as_advised(hosts):
    def setup_under(sudo):
        return json.loads(hosts.here.shell(f"""
            runuser -u admin -- ssh-agent sh -c 'ssh-add -q /run/admin/key; {sudo} {ZCSMGR} setup \\
                {hosts.target} {hosts.answers} --dry-run --json' </dev/null 2>/dev/null || true"""))

    hosts.allow_sudo(hosts.here, "NOPASSWD: ALL")
    hosts.here.shell("mv /run/root/.ssh/id_ed25519 /run/admin/key; chown admin /run/admin/key")
    refusal = setup_under("sudo")
    assert refusal["code"] == "SSH_LOGIN"
    assert setup_under(advice.commands(refusal["text"])[-1])["code"] == "DONE"


def test_the_login_that_setup_has_recorded_serves_the_other_verbs(hosts):
    def copy_config(*options):
        return hosts.terminal(*hosts.here.namespace.words(ZCSMGR, "copy-config", "--yes", *options))

    assert "no DRBD here" in hosts.setup(f"{hosts.answers} --yes", 2)["text"]
    hosts.target = "braavos"
    assert "no DRBD here" in hosts.setup("--yes", 2)["text"]
    hosts.target = "root@braavos"
    assert hosts.setup("--yes", 2)["code"] == "SSH_LOGIN"

    hosts.here.shell("sed -i 's/^braavos /braavos,192.168.10.2,172.17.18.192 /' /run/root/.ssh/known_hosts\n"
                     "echo '# edited' >>/etc/zcsmgr/zcsmgr.conf")
    refused = hosts.here.shell(f"{ZCSMGR} copy-config --login root </dev/null 2>&1 || true")
    assert "as root" in refused and "--login" in refused
    hosts.require_sudo_password(hosts.peer)
    code, seen = converse(copy_config("--json"))
    assert code == 2 and "asks for the password of admin" in seen, seen
    code, seen = converse(copy_config(), ("password for admin on braavos: ", "mistyped"),
                          ("try again. [sudo] password for admin on braavos: ", SUDO_PASSWORD))
    assert code == 0 and "# edited" in hosts.peer.shell("cat /etc/zcsmgr/zcsmgr.conf"), seen


def test_copy_config_finds_a_host_key_by_the_name_of_the_node(hosts):
    def copy_config():
        return hosts.here.shell(f"{ZCSMGR} copy-config --yes </dev/null 2>&1 || true")

    assert "no DRBD here" in hosts.setup(f"{hosts.answers} --yes", 2)["text"]
    hosts.here.shell("echo '# edited' >>/etc/zcsmgr/zcsmgr.conf")
    seen = copy_config()
    assert "# edited" in hosts.peer.shell("cat /etc/zcsmgr/zcsmgr.conf"), seen

    hosts.here.shell(f"echo 'braavos {hosts.key}' >/run/root/.ssh/known_hosts")
    hosts.here.shell(advice.script(copy_config()))
    assert "is unknown" in copy_config()


def test_a_key_is_installed_as_copy_config_advises(hosts):
    def copy_config():
        return hosts.here.shell(f"{ZCSMGR} copy-config --yes </dev/null 2>&1 || true")

    assert "no DRBD here" in hosts.setup(f"{hosts.answers} --yes", 2)["text"]
    hosts.here.shell("sed -i 's/^braavos /braavos,192.168.10.2,172.17.18.192 /' /run/root/.ssh/known_hosts\n"
                     "echo '# edited' >>/etc/zcsmgr/zcsmgr.conf")
    hosts.require_sudo_password(hosts.peer)  # It is the password of the login too.
    hosts.allow_sudo(hosts.peer, "NOPASSWD: ALL")
    hosts.peer.shell("rm /run/admin/.ssh/authorized_keys; chown -R admin /run/admin")
    command = advice.script(copy_config()).split()
    code, seen = converse(hosts.terminal(*hosts.here.namespace.words("env", "HOME=/run/root", *command)),
                          ("'s password: ", SUDO_PASSWORD))
    assert code == 0, seen
    seen = copy_config()
    assert "# edited" in hosts.peer.shell("cat /etc/zcsmgr/zcsmgr.conf"), seen


def test_sudo_passwords_are_typed_for_the_peer_and_the_quorum_host(hosts):
    for machine in (hosts.peer, hosts.third):
        hosts.require_sudo_password(machine)
        machine.shell("echo 'Defaults logfile=/run/sudo.log' >/etc/sudoers.d/log")
    code, seen = converse(
        hosts.terminal(*hosts.command(f"{hosts.answers} --qdevice admin@volantis --dry-run")),
        ("password for admin on braavos: ", "mistyped"),
        ("try again. [sudo] password for admin on braavos: ", SUDO_PASSWORD),
        ("password for admin on volantis: ", SUDO_PASSWORD))
    assert code == 0, seen
    assert "volantis: systemctl enable --now corosync-qnetd" in seen and "host: 172.17.18.9" in seen
    assert "zcsmgr setup admin@braavos" in seen and "--qdevice admin@volantis" in seen
    commands = hosts.peer.shell("cat /run/sudo.log")
    assert "python3" in commands and "s3 " not in seen + commands + hosts.calls


@pytest.mark.parametrize("encoding, reply", [("utf-8", "Sorry, try again"), ("latin-1", "not UTF-8")])
def test_a_password_with_an_umlaut_is_typed_without_a_utf8_locale(hosts, encoding, reply):
    hosts.require_sudo_password(hosts.peer)
    terminal = hosts.terminal("env", "LC_ALL=C", *hosts.command(f"{hosts.answers} --dry-run"))
    terminal.expect_exact("password for admin on braavos: ")
    terminal.waitnoecho()
    os.write(terminal.fileno(), "pässword\n".encode(encoding))
    assert terminal.expect_exact([reply, "Traceback"]) == 0
    terminal.close(force=True)


def test_the_installer_is_copied_and_run_as_root_with_a_sudo_password(hosts):
    hosts.require_sudo_password(hosts.peer)
    password = ("password for admin on braavos: ", SUDO_PASSWORD)
    code, seen = converse(hosts.terminal(*hosts.here.namespace.words(sys.executable, "-c", INSTALLATION)),
                          password, password, password, ("Licence? ", "yes"))
    assert code == 0 and seen.count("from 192.168.10.1 as root") == 2, seen
    assert hosts.peer.shell("cat /run/received") == "release\nyes root\n"
