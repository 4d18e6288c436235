# SPDX-License-Identifier: GPL-2.0-or-later
"""The other servers of a Zimbra whose mailbox server is the pair: Debian's slapd, Postfix and nginx on the
machine "edge", and optionally an LDAP replica on a machine of its own. They fit any Cluster, which must:

- call prepare() before it makes its disks, and run mailbox_only_command() on Zimbra's new disk;
- add HOSTS to /etc/hosts of its nodes;
- call boot() when its network exists. Its down() ends them."""

import contextlib
import os
import re
import signal
from typing import Iterator, Optional

from support.lab.cgroups import pids_in
from support.lab.cluster import FULL_ZIMBRA, PACKAGES, Cluster, read, require_programs, run, write
from support.lab.watched import VIP
from support.zimbra import ldap_config
from support.zimbra.description import POSTDROP_ID, POSTFIX_ID, SERVER_NAME, listener

EDGE, EDGE_IP = "edge.got.com", "172.17.18.20"
REPLICA, REPLICA_IP = "replica.got.com", "172.17.18.21"
HOSTS = f"{EDGE_IP} {EDGE}\n{REPLICA_IP} {REPLICA}\n"
MAILBOX_ROLES = ("mailbox", "service", "zimbra", "zimbraAdmin", "zimlet", "stats")
PORTS = {"slapd": 389, "postfix": 25, "nginx": 143}
LAYERS = ":".join(f"{PACKAGES}/{name}/usr" for name in ("zimbra-servers", "postfix", "postfix-ldap"))

# As Zimbra's MTA, it needs LDAP for each mail, and tries a deferred mail again after 300 s.
MAIN_CF = """compatibility_level = 3.6
queue_directory = {home}/spool
data_directory = {home}/postfix-data
daemon_directory = /usr/lib/postfix/sbin
shlib_directory = /usr/lib/postfix
maillog_file = {home}/mail.log
maillog_file_prefixes = {home}
myhostname = {name}
mydestination =
inet_protocols = ipv4
mynetworks = 127.0.0.0/8 172.17.18.0/24
smtpd_peername_lookup = no
smtpd_relay_restrictions = permit_mynetworks, reject
alias_maps =
in_flow_delay = 0
lmtp_host_lookup = native
virtual_mailbox_domains = proxy:ldap:/etc/postfix/domains.cf
virtual_transport = lmtp:inet:{store}:{lmtp}
minimal_backoff_time = 300s
queue_run_delay = 300s
"""
DOMAINS_CF = """server_host = {urls}
search_base = dc=com
version = 3
query_filter = (o=%s)
result_attribute = o
"""
QUEUES = ("active", "bounce", "corrupt", "defer", "deferred", "flush", "hold", "incoming", "maildrop",
          "private", "public", "saved", "trace")


class Machine:
    """A network namespace, with a cgroup for each server. Its files below `home` outlast a power cut."""

    def __init__(self, lab: Cluster, name: str, address: str, servers: tuple[str, ...]) -> None:
        self.lab, self.name, self.address, self.servers = lab, name, address, servers
        self.label = name.split(".")[0]
        self.home, self.url = lab.path(self.label), f"ldap://{name}:389"

    def command(self, *arguments: str) -> list[str]:
        """To run it on this machine."""
        return ["nsenter", f"--net=/proc/{self.lab.holder(self.label)}/ns/net", *self._with_files(*arguments)]

    def _with_files(self, *arguments: str) -> list[str]:
        script = (f"mount -t overlay overlay -o lowerdir={LAYERS}:/usr /usr\n"
                  f"mount -t overlay overlay -o lowerdir={self.home}/etc:/etc /etc\n"
                  'ulimit -n 1024; PATH=/usr/sbin:/usr/bin; exec "$@"')  # slapd allocates for each file
        return ["unshare", "--mount", "sh", "-ec", script, "sh", *arguments]

    # ---- installation ---------------------------------------------------------------------

    def install_system(self, ca: str) -> None:
        write(f"{self.home}/etc/hosts", f"127.0.0.1 localhost\n{VIP} {SERVER_NAME}\n{HOSTS}")
        write(f"{self.home}/etc/passwd", "root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n"
              f"postfix:x:{POSTFIX_ID}:{POSTFIX_ID}::/:/bin/false\n")
        write(f"{self.home}/etc/group",
              f"root:x:0:\nnogroup:x:65534:\npostfix:x:{POSTFIX_ID}:\npostdrop:x:{POSTDROP_ID}:\n")
        write(f"{self.home}/lab/description", f"SERVER_NAME={self.name}\n")
        os.makedirs(f"{self.home}/conf", exist_ok=True)
        if os.path.isdir(ca):
            os.symlink(ca, f"{self.home}/conf/ca")
        run([f"{FULL_ZIMBRA}/certify", "1825", "slapd", "nginx"], cwd=self.home)

    def install_ldap(self, entries: str = "", provider: Optional[str] = None) -> None:
        data = f"{self.home}/data/ldap"
        for folder in "config", "mdb/db", "accesslog/db", "state/run":
            os.makedirs(f"{data}/{folder}")
        write(f"{data}/config.ldif", ldap_config.config(self.home, not provider, provider))
        write(f"{data}/entries.ldif", entries)
        slapadd = self._with_files("slapadd", "-F", f"{data}/config")
        run([*slapadd, "-n", "0", "-l", f"{data}/config.ldif"])
        if entries:
            run([*slapadd, "-w", "-b", "", "-l", f"{data}/entries.ldif"])

    def install_postfix(self, ldap_urls: str) -> None:
        etc = f"{self.home}/etc/postfix"
        write(f"{etc}/main.cf",
              MAIN_CF.format(home=self.home, name=self.name, store=SERVER_NAME, lmtp=listener("LMTP")[1]))
        write(f"{etc}/master.cf", read(f"{FULL_ZIMBRA}/conf/master.cf.in").split("amavis ")[0])
        write(f"{etc}/dynamicmaps.cf", read(f"{FULL_ZIMBRA}/conf/dynamicmaps.cf"))
        write(f"{etc}/domains.cf", DOMAINS_CF.format(urls=ldap_urls))
        run(["sed", "-i", "/pass  -/d; s/1 postscreen/- smtpd/", f"{etc}/master.cf"])
        os.makedirs(f"{self.home}/spool/pid")
        for folder in ("postfix-data", *(f"spool/{queue}" for queue in QUEUES)):
            os.mkdir(f"{self.home}/{folder}", 0o700)
            os.chown(f"{self.home}/{folder}", POSTFIX_ID, POSTDROP_ID)

    def install_nginx(self) -> None:
        main = read(f"{FULL_ZIMBRA}/conf/nginx/templates/nginx.conf.main.template")
        main = re.sub("%%zimbra.*%%", "512", main.replace("%%address%%", VIP))
        os.makedirs(f"{self.home}/data/tmp/nginx")
        write(f"{self.home}/conf/nginx.conf", "load_module /usr/lib/nginx/modules/ngx_mail_module.so;\n"
              f"daemon off;\npid {self.home}/nginx.pid;\n{main.replace('/opt/zimbra', self.home)}")

    # ---- its servers ----------------------------------------------------------------------

    def _cgroup(self, server: str) -> str:
        return f"{self.label}-{server}"

    def _signal(self, server: str, number: int) -> None:
        for pid in pids_in(self.lab.cgroup(self._cgroup(server))):
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    def runs(self, server: str = "slapd") -> bool:
        return bool(pids_in(self.lab.cgroup(self._cgroup(server))))

    def start(self, server: str = "slapd") -> None:
        """Its output is in the lab's directory, as in edge-slapd.log."""
        program = {
            "slapd": ["slapd", "-d", "stats", "-F", f"{self.home}/data/ldap/config", "-h", "ldap:///"],
            "postfix": ["/usr/lib/postfix/sbin/master"],
            "nginx": ["nginx", "-e", "stderr", "-c", f"{self.home}/conf/nginx.conf"]}[server]
        self.lab._start_outside(self._cgroup(server), self.command(*program), self._cgroup(server))
        self.lab.until(f"{server} listens on {self.name}", lambda: f":{PORTS[server]:04X} 00000000:0000 0A" in
                       read(f"/proc/{self.lab.holder(self.label)}/net/tcp"), 60)

    def stop(self, server: str = "slapd") -> None:
        """Connections are then refused."""
        self._signal(server, signal.SIGTERM)
        self.lab.until(f"{server} has ended on {self.name}", lambda: not self.runs(server), 60)

    def hang(self, server: str = "slapd") -> None:
        """Connections are then accepted, but get no answer."""
        self._signal(server, signal.SIGSTOP)

    def resume(self, server: str = "slapd") -> None:
        self._signal(server, signal.SIGCONT)

    def modify(self, ldif: str) -> None:
        write(f"{self.home}/change.ldif", ldif)
        run(self.command("ldapmodify", *ldap_config.ADMIN, "-H", self.url, "-f", f"{self.home}/change.ldif"),
            timeout=60)

    # ---- network and power ----------------------------------------------------------------

    def is_on(self) -> bool:
        return bool(self.lab.holder(self.label))

    def unplug(self) -> None:
        self.lab._switch("ip", "link", "set", f"lan-{self.label}", "down")

    def plug(self) -> None:
        self.lab._switch("ip", "link", "set", f"lan-{self.label}", "up")

    @contextlib.contextmanager
    def ignoring(self, *addresses: str) -> Iterator[None]:
        """As a firewall that drops their packets. A node connects from its own address, not from the VIP."""
        for address in addresses:
            run(self.command("ip", "route", "add", "blackhole", address))
        try:
            yield
        finally:
            run(self.command("ip", "route", "flush", "type", "blackhole"))

    def boot(self) -> None:
        mac = f"02:00:00:00:01:{self.address.rsplit('.', 1)[1]}"  # the same after each boot
        self.lab.add_machine(self.label, "lan", f"{self.address}/24", mac)
        for server in self.servers:
            self.start(server)

    def power_off(self) -> None:
        """No connection is closed. What the servers have written is kept, even if they have not synced it."""
        self.lab._switch("ip", "link", "del", f"lan-{self.label}")
        for server in self.servers:
            self.lab._kill_cgroup(self._cgroup(server))
        os.kill(self.lab.holder(self.label), signal.SIGKILL)
        os.unlink(self.lab.path(f"{self.label}.pid"))

    def restore(self) -> None:
        """Undoes what a test did."""
        if not self.is_on():
            self.boot()
        self.plug()
        for server in self.servers:
            self.resume(server)
            if not self.runs(server):
                self.start(server)

    # ---- observations ---------------------------------------------------------------------

    def entries(self, base: str = "") -> list[str]:
        """Each entry of its LDAP as LDIF, with the stamp of its last change."""
        found = run(self.command("ldapsearch", *ldap_config.ADMIN, "-LLL", "-o", "ldif-wrap=no",
                                 "-H", self.url, "-b", base, "*", "entryCSN"), check=False, timeout=60).stdout
        return sorted("\n".join(sorted(entry.splitlines())) for entry in found.split("\n\n") if entry)

    def postqueue(self, option: str) -> str:
        """-j lists the queue, and -f delivers it now."""
        return run(self.command("postqueue", option), timeout=60).stdout


def _server_entry(name: str, *roles: str) -> str:
    return (f"\ndn: cn={name},cn=servers,cn=zimbra\nobjectClass: device\nobjectClass: extensibleObject\n"
            f"cn: {name}\n" + "".join(f"zimbraServiceEnabled: {role}\n" for role in roles))


class OtherServers:
    def __init__(self, lab: Cluster, has_replica: bool = False) -> None:
        self.edge = Machine(lab, EDGE, EDGE_IP, tuple(PORTS))
        self.replica = Machine(lab, REPLICA, REPLICA_IP, ("slapd",)) if has_replica else None
        self.machines = [self.edge, *([self.replica] if self.replica else [])]
        self.ca = f"{self.edge.home}/conf/ca"
        # Zimbra's manual puts the replicas first, and the master last.
        self.ldap_url = " ".join(machine.url for machine in reversed(self.machines))

    def _entries(self) -> str:
        entries = read(f"{FULL_ZIMBRA}/conf/server.ldif").replace("{SERVER_NAME}", SERVER_NAME)
        entries = re.sub(rf"zimbraServiceEnabled: (?!({'|'.join(MAILBOX_ROLES)})\n).*\n", "", entries)
        return (entries + _server_entry(EDGE, "ldap", "mta", "proxy") +
                (_server_entry(REPLICA, "ldap") if self.replica else ""))

    def prepare(self) -> None:
        require_programs("zimbra-servers", "postfix", "postfix-ldap")
        for machine in self.machines:
            machine.install_system(self.ca)
        self.edge.install_ldap(self._entries())
        self.edge.install_postfix(self.ldap_url)
        self.edge.install_nginx()
        if self.replica:
            self.replica.install_ldap(provider=self.edge.url)

    def mailbox_only_command(self, directory: str) -> list[str]:
        return [f"{FULL_ZIMBRA}/make_mailbox_only", directory, self.ca, self.ldap_url, self.edge.url]

    def boot(self) -> None:
        self.edge.boot()
        # slapd 2.5.13 refuses a replica while its access log is empty, and may crash on it.
        self.edge.modify("dn: cn=zimbra\nchangetype: modify\nreplace: description\ndescription: installed\n")
        if self.replica:
            self.replica.boot()
        self.edge.lab.until("the LDAP servers agree", self.agree, 60, 0.3)

    def agree(self) -> bool:
        first, *others = [machine.entries() for machine in self.machines]
        return bool(first) and all(entries == first for entries in others)

    def restore(self) -> None:
        for machine in self.machines:
            machine.restore()
