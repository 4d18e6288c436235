# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup` for a mailbox server whose LDAP and MTA are on another machine, up to the cutover."""

import re
import sys
import types

import pytest

from support.lab.cluster import VIP, write
from support.setup.setup_hosts import Hosts, Machine
from support.setup.surveys import SERVER, by_check, path, python
from support.waiting import until
from support.zimbra import recovering
from support.zimbra.description import SERVER_NAME

LDAP, LDAP_IP = "ldap.got.com", "172.17.18.20"
LISTEN = """import socket, sys
server = socket.create_server((sys.argv[1], int(sys.argv[2])))
while True:
    with server.accept()[0] as client:
        client.sendall(bytes.fromhex(sys.argv[3]))"""
SMTP_GREETING, LDAP_ANSWER = b"220 localhost\r\n".hex(), "300c02010161070a010004000400"


def localconfig(**keys):
    elements = [f'<key name="{name}">\n<value>{value}</value>\n</key>\n'
                for name, value in {"zimbra_server_hostname": SERVER_NAME, **keys}.items()]
    return f"<localconfig>\n{''.join(elements)}</localconfig>\n"


class Site(Hosts):
    """The LDAP server is also the switch."""

    def __init__(self, folder):
        self.ldap, self.servers = Machine(folder, "ldap"), []
        self.ldap.shell(f"ip link add lan up type bridge; ip address add {LDAP_IP}/24 dev lan")
        super().__init__(folder)
        self.adopt = f"{self.answers} --adopt"

    def _add_link(self, link):
        if link != "eth0":
            super()._add_link(link)
            return
        for machine in self.both:
            self.ldap.shell(f"ip link add to{machine.pid} up master lan type veth peer name eth0 "
                            f"netns {machine.pid}")

    def listen(self, machine, address, port, greeting):
        server = machine.namespace.start(sys.executable, "-c", LISTEN, address, str(port), greeting)
        self.servers.append(server)
        self.await_port(machine, port)

    @staticmethod
    def await_port(machine, port):
        until(f"port {port} is open", lambda: machine.shell(f"ss -Hltn sport = :{port}"), 30)

    def serve(self, *roles):
        here, url = self.here, f"ldap://{LDAP}:389"
        self.listen(self.ldap, LDAP_IP, 389, LDAP_ANSWER)
        here.shell(SERVER)
        host = types.SimpleNamespace(path=lambda name: path(here, name), run=here.namespace.run)
        recovering.install(host, *roles, address=VIP)
        write(path(here, "/opt/zimbra/conf/localconfig.xml"),
              localconfig(ldap_url=url, ldap_master_url=url, ldap_is_master="false"))
        for machine in self.both:
            machine.shell(f"echo {LDAP_IP} {LDAP} >>/etc/hosts")
        here.shell("rm /opt/zimbra/common/sbin/postconf; su - zimbra -c 'zmcontrol startup'")
        for port in (7306, 7073, 25) if "mta" in roles else (7306, 7073):
            self.await_port(here, port)

    def run_system_mail_servers(self):
        for machine in self.both:
            self.listen(machine, "127.0.0.1", 25, SMTP_GREETING)

    def close(self):
        self.here.shell("[ ! -e /opt/zimbra/log/mysql.pid ] || kill $(cat /opt/zimbra/log/*.pid)")
        for server in self.servers:
            server.kill()
        super().close()
        self.ldap.close()


@pytest.fixture
def site(tmp_path):
    made = Site(tmp_path)
    yield made
    made.close()


def test_the_systems_mail_server_is_neither_checked_nor_an_obstacle(site):
    site.serve("mailbox")
    site.run_system_mail_servers()
    site.setup(f"{site.adopt} --dry-run", 0)
    site.setup(f"{site.adopt} --write {site.folder}/written", 0)
    config = next(site.folder.glob("written/**/zcsmgr.conf")).read_text()
    assert re.findall(r'"(\w+)"', re.search(r"checks = \[.*?\]", config, re.S)[0]) == [
        "lmtp", "imap", "mysql", "https"]


def test_with_zimbras_mta_the_peers_mail_server_is_an_obstacle(site):
    site.serve("mailbox", "mta")
    site.listen(site.peer, "127.0.0.1", 25, SMTP_GREETING)
    assert "port 25" in by_check(site.setup(f"{site.adopt} --dry-run", 1))["port", "braavos"]


def test_a_new_installation_beside_a_mail_server_is_refused_with_the_way_by_adoption(site):
    site.run_system_mail_servers()
    obstacles = by_check(site.setup(f"{site.answers} --dry-run", 1))
    for node in "astapor", "braavos":
        assert re.search("without Zimbra's MTA.*--adopt", obstacles["port", node])


def test_the_notes_name_the_addresses_and_ports_that_other_servers_need(site):
    site.serve("mailbox")
    write(path(site.here, "/opt/zimbra/bin/zmprov"),
          f'#!/bin/sh\n[ "$*" = "-l gas" ] && printf "%s\\n" {SERVER_NAME} mta.got.com\n', 0o755)
    site.peer.shell("ip rule add to 172.17.18.191 ipproto tcp sport 7025 blackhole")
    notes = site.setup(f"{site.adopt} --dry-run", 0)["notes"]
    note, = (one for one in notes if "zimbraMtaMyNetworks" in one)
    assert note.startswith(f"Allow 172.17.18.191, 172.17.18.192 wherever Zimbra's other servers allow {VIP}")
    assert note.endswith(f" on {LDAP}, mta.got.com.")
    assert any("need TCP 7025 on braavos" in one for one in notes)


def test_each_node_must_reach_the_ldap_that_the_old_address_reaches(site):
    site.serve("mailbox")
    site.ldap.shell("ip route add blackhole 172.17.18.191")
    site.peer.shell(f"sed -i /{LDAP}/d /etc/hosts")
    obstacles = by_check(site.setup(f"{site.adopt} --dry-run", 1))
    for node, address in ("astapor", "172.17.18.191"), ("braavos", "172.17.18.192"):
        assert LDAP in obstacles["firewall", node] and f"allow {address}" in obstacles["firewall", node]
    site.ldap.shell("ip route del blackhole 172.17.18.191")
    site.peer.shell(f"echo {LDAP_IP} {LDAP} >>/etc/hosts")
    site.setup(f"{site.adopt} --dry-run", 0)


OWN, OTHER = f"ldap://{SERVER_NAME}:389", f"ldap://{LDAP}:389"
TOPOLOGIES = {  # ldap_url, ldap_master_url, ldap_is_master: the remote servers, and whether it has a master
    (OWN, OWN, "true"): ([], True),
    ("ldap://172.17.18.190", "ldap://172.17.18.190", "true"): ([], True),
    (f"{OWN} {OTHER}", f"{OWN} {OTHER}", "true"): ([(LDAP, 389)], True),
    (f"{OWN} {OTHER}", OTHER, "false"): ([(LDAP, 389)], False),
    ("ldaps://Replica.got.com ldap://[fd00::1]:3890", OTHER, "false"):
        ([("replica.got.com", 636), ("fd00::1", 3890), (LDAP, 389)], False)}


def test_where_ldap_is(site):
    for (url, master_url, is_master), expected in TOPOLOGIES.items():
        xml = localconfig(ldap_url=url, ldap_master_url=master_url, ldap_is_master=is_master)
        assert python(site, f"""from zimbra import roles
server = roles.parse({xml!r})
print((list(map(tuple, server.remote_ldap)), server.has_master))""").strip() == str(expected)
