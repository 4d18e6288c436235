# SPDX-License-Identifier: GPL-2.0-or-later
"""The examples of conf/, as they are shipped: their clients write on while a service moves, and while its
node loses its power, and find all that was acknowledged to them."""

import os
import subprocess

import pytest

from support.lab.stage import reset
from support.vm import examples
from support.vm.examples import EXAMPLES, PATIENCE_S
from support.vm.machines import IMAGES

SEND = """import smtplib, sys
with smtplib.SMTP(sys.argv[1], timeout=10) as server:
    server.sendmail("client@example.org", "anna@localhost", f"Subject: {sys.argv[2]}\\n\\n")
"""
FETCH = """import imaplib, sys
with imaplib.IMAP4(sys.argv[1], timeout=60) as server:
    server.starttls()
    server.login("anna", "secret")
    server.select(readonly=True)
    for answer in server.fetch("1:*", "(BODY.PEEK[HEADER.FIELDS (SUBJECT)])")[1]:
        if isinstance(answer, tuple):
            print(answer[1].decode().split()[1])
"""
# One file, open all the time. A number is acknowledged when it is on the server's disk.
APPEND = """import itertools, os, time
file = os.open("/mnt/numbers", os.O_WRONLY | os.O_CREAT | os.O_APPEND)
for number in itertools.count(1):
    os.write(file, b"%d\\n" % number)
    os.fsync(file)
    print(number, flush=True)
    time.sleep(0.5)
"""


class Client:
    """Writes numbers from the clients' network, one after another."""

    def __init__(self, lab, address):
        self.lab, self.address = lab, address
        self.log = lab.path(type(self).__name__)
        self.prepare()
        with open(self.log, "w", encoding="ascii") as log:
            self.process = subprocess.Popen(
                lab.client_command("bash", "-c", 'for ((n = 1; ; n++)); do "$@" $n && echo $n; '
                                   "sleep 0.5; done", "client", *self.write()),
                stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.DEVNULL,
                preexec_fn=lab.enter_cgroup("outside"))

    def stop(self):
        self.process.kill()
        self.process.wait()

    def acknowledged(self):
        with open(self.log, encoding="ascii") as log:
            return log.read().split()

    def goes_on(self):
        seen = len(self.acknowledged())
        self.lab.until(f"{type(self).__name__} is served",
                       lambda: len(self.acknowledged()) > seen + 1, 60)

    def lost(self):
        """What was acknowledged until now and is not there."""
        return set(self.acknowledged()) - set(self.read())


class Mail(Client):
    def prepare(self):
        for node in self.lab.nodes:
            self.lab.exec(node, "sh", "-ec", "echo anna:secret | chpasswd")

    def write(self):
        return "/usr/bin/python3", "-c", SEND, self.address

    def read(self):
        return self.lab.client("/usr/bin/python3", "-c", FETCH, self.address).stdout.split()


class Database(Client):
    def prepare(self):
        self.lab.exec(1, "runuser", "-u", "postgres", "--", "psql", "-c",
                      "CREATE TABLE numbers (number int); ALTER ROLE postgres PASSWORD 'secret'")

    def psql(self, command):
        """The machines' own program, without a machine."""
        return ("chroot", os.path.join(IMAGES, "tree"), "/usr/bin/env", "PGPASSWORD=secret",
                "PGCONNECT_TIMEOUT=5", "timeout", "20", "bash", "-c",
                f"/usr/lib/postgresql/15/bin/psql -XqAt -h {self.address} -U postgres -c \"{command}\"",
                "psql")

    def write(self):
        return self.psql("INSERT INTO numbers VALUES ($1)")

    def read(self):
        return self.lab.client(*self.psql("SELECT number FROM numbers")).stdout.split()


class Files(Client):
    """A kernel that knows NFS is in the machines alone. So this client is in the first one, which is its
    router, with a network of its own."""

    def __init__(self, lab, address):
        self.lab = lab
        lab.put(1, "/run/append", APPEND)
        lab.exec(2, "ip", "route", "replace", "172.17.18.11", "via", "172.17.18.191")
        lab.exec(1, "bash", "-ec", f"""
            chown anna /srv/nfs/data
            modprobe -a veth nfsv4
            sysctl -q net.ipv4.ip_forward=1
            ip netns add client
            ip link add to-client type veth peer name eth0 netns client
            ip link set to-client up
            ip -n client link set eth0 up
            ip -n client address add 172.17.18.11/32 dev eth0
            ip -n client route add 172.17.18.191 dev eth0
            ip -n client route add default via 172.17.18.191
            ip route add 172.17.18.11 dev to-client
            nsenter --net=/run/netns/client mount -t nfs {address}:/srv/nfs/data /mnt
            setsid setpriv --reuid anna --clear-groups python3 /run/append >/run/appended 2>&1 </dev/null &
            echo $! >/run/append.pid""", timeout=120)

    def stop(self):
        self.lab.exec(1, "sh", "-c", "kill $(cat /run/append.pid); umount -f -l /mnt; ip netns del client")

    def acknowledged(self):
        return self.lab.exec(1, "cat", "/run/appended").stdout.split()

    def read(self):
        return self.lab.exec(1, "cat", "/mnt/numbers").stdout.split()


@pytest.fixture(scope="module")
def built(built):
    reset(built, home=False)
    built.zcsmgr(1, "stop", "zimbra")
    examples.prepare(built)
    examples.configure(built, examples.configuration(built, EXAMPLES))
    for one in EXAMPLES:
        built.wait_active(1, one.name, 200)
    yield built
    if built.is_kept():
        built.restore()
        built.wait_settled()
        examples.clean_up(built)


@pytest.fixture(name="clients", scope="module")
def _clients(built):
    clients = {one.name: client(built, one.address)
               for one, client in zip(EXAMPLES, (Mail, Database, Files))}
    yield clients
    for client in clients.values():
        client.stop()


def test_check_finds_nothing_wrong_on_either_node(built):
    def check():
        """None if systemd did not answer in the time that it has, as happens in emulation."""
        result = built.zcsmgr(1, "check", "--all", check=False, timeout=PATIENCE_S)
        return None if "systemd does not respond" in result.stdout else result
    result = built.until("systemd answers on both nodes", check, 100)
    assert "braavos: nfs/address: " in result.stdout
    assert result.returncode == 0, result.stdout


@pytest.mark.parametrize("name", [one.name for one in EXAMPLES])
def test_it_moves_and_its_client_goes_on(built, clients, name):
    clients[name].goes_on()
    built.zcsmgr(1, "move", name, "braavos", timeout=PATIENCE_S)
    clients[name].goes_on()
    assert not clients[name].lost()


def test_its_node_loses_its_power_and_nothing_acknowledged_is_lost(built, clients):
    for name in clients:
        built.zcsmgr(1, "move", name, "braavos", timeout=PATIENCE_S)  # nothing to do after the tests above
    built.crash(2)
    for name, client in clients.items():
        built.wait_active(1, name, 200)
        client.goes_on()
        built.until(f"all of {name} is there", lambda client=client: not client.lost(), 30)
