# SPDX-License-Identifier: GPL-2.0-or-later
"""Three routed sites, for the lab's nodes and for the emulated machines.

    astapor, 172.17.18.0/24 --- router --delay-- braavos, 172.17.19.0/24
                                  +------delay-- quorum device, BIND and the client, 10.77.3.0/24

wirefilter delays and loses the packets, because a kernel may lack netem. The router has each site's
gateway address, so a site that is cut off still reaches its gateway."""

import contextlib
import glob
import os
import socket

from support.lab.cluster import PACKAGES, require_programs, run, write
from support.waiting import until

NAME = "zcs-ha.got.com"
THIRD = 3
NETWORKS = {1: "172.17.18", 2: "172.17.19", THIRD: "10.77.3"}
VIPS = {node: f"{NETWORKS[node]}.190" for node in (1, 2)}
ADDRESSES = {node: f"{NETWORKS[node]}.19{node}" for node in (1, 2)}
DNS = "10.77.3.53"
CLIENT = "10.77.3.10"
JITTER = 0.2  # of the delay
USR = os.path.join(PACKAGES, "wan", "usr")


def tool(*arguments):
    """A command of the unpacked packages."""
    require_programs("wan")
    return ["env", f"PATH={USR}/bin:{USR}/sbin:{os.environ['PATH']}",
            "LD_LIBRARY_PATH=" + ":".join(glob.glob(f"{USR}/lib/*-linux-*")), *arguments]


def bind(directory):
    """The command that runs BIND at DNS. Its key is in DIRECTORY/key. It asks no other server."""
    write(f"{directory}/key", run(tool("tsig-keygen", "zcsmgr")).stdout, 0o600)
    write(f"{directory}/zone", f"$TTL 30\n@ SOA ns hostmaster 1 60 60 600 1\n@ NS ns\nns A {DNS}\n"
          f"{NAME}. A {VIPS[1]}\nwww A 192.0.2.80\ndual AAAA 2001:db8::80\n*.any A 192.0.2.81\n")
    write(f"{directory}/named.conf", f"""include "{directory}/key";
controls {{ }};
options {{
    directory "{directory}"; pid-file none; session-keyfile none;
    listen-on {{ {DNS}; }}; listen-on-v6 {{ none; }};
    recursion no; notify no; dnssec-validation no;
}};
zone "got.com" {{ type primary; file "zone"; update-policy {{ grant zcsmgr name {NAME}. A; }}; }};
""")
    return tool("named", "-g", "-n", "1", "-c", f"{directory}/named.conf")


class Wan:
    """A part of a cluster. Site 1 is the bridge lan, site 2 the bridge far, and the third THIRD_BRIDGE."""

    THIRD_BRIDGE = "vote"
    MAIL_OPTIONS = ("--to", NAME, "--dns", DNS)
    round_trip_ms = 10

    def _on(self, machine, *arguments):
        return ["nsenter", f"--net=/proc/{self.holder(machine)}/ns/net", *arguments]

    def _add_bridge(self, name):
        self._switch("ip", "link", "add", name, "up", "type", "bridge", "forward_delay", "0")

    def _add_wire(self, site, bridge):
        """Returns the bridge at the router's end."""
        near, hub, control = f"wan{site}", self.path(f"hub{site}"), self.path(f"wire{site}")
        self._add_bridge(near)
        for master in near, bridge:
            self._switch("ip", "tuntap", "add", "mode", "tap", "name", f"tap-{master}")
            self._switch("ip", "link", "set", f"tap-{master}", "master", master, "up")
        # Both programs end with their input.
        for ready, command in ((f"{hub}/ctl", f"vde_switch --hub --tap tap-{near} --sock {hub}"),
                               (control, f"wirefilter -v {hub}:tap://tap-{bridge} -M {control}")):
            self._start_outside("wan", self._on("switch", *tool("sh", "-c", f"sleep infinity | {command}")))
            until(f"{ready} exists", lambda: os.path.exists(ready))
        return near

    def _tell_wires(self, command):
        for site in 2, THIRD:
            with socket.socket(socket.AF_UNIX) as control:
                control.settimeout(30)
                control.connect(self.path(f"wire{site}"))
                control.sendall(f"{command}\n".encode())
                assert any("1000 Success" in line for line in control.makefile()), command

    def build_wan(self):
        self._add_bridge("far")
        self._hold_network("router")
        bridges = {1: "lan", 2: self._add_wire(2, "far"), THIRD: self._add_wire(THIRD, self.THIRD_BRIDGE)}
        for site, bridge in bridges.items():
            self._plug_in(bridge, f"router{site}", self.holder("router"), f"site{site}",
                          f"{NETWORKS[site]}.1/24")
        run(self._on("router", "sysctl", "-q", "net.ipv4.ip_forward=1"))
        self._plug_in(self.THIRD_BRIDGE, "lan-client", self.holder("client"), "eth0", f"{CLIENT}/24")
        self.add_machine("dns", self.THIRD_BRIDGE, f"{DNS}/24")
        for machine in "client", "dns", "arbiter":
            self.route_from_third_site(machine)
        self._start_outside("named", self._on("dns", *bind(self.path("dns"))))
        until("BIND answers", lambda: self.record() == VIPS[1])
        self.set_round_trip(self.round_trip_ms)

    def route_from_third_site(self, machine):
        run(self._on(machine, "ip", "route", "add", "172.17.18.0/23", "via", f"{NETWORKS[THIRD]}.1"))

    def record(self):
        return self.client(*tool("dig", "+short", "+time=1", f"@{DNS}", NAME), check=False).stdout.strip()

    def set_round_trip(self, ms):
        self._tell_wires(f"delay {ms / 2}+{JITTER * ms / 2}")

    def set_loss(self, percent):
        """In each direction."""
        self._tell_wires(f"loss {percent}")

    @contextlib.contextmanager
    def dropping(self, *selectors):
        """The router silently drops the packets that these selectors of `ip rule` match."""
        def rules(verb):
            for selector in selectors:
                run(self._on("router", "ip", "rule", verb, *selector.split(), "blackhole"))
        rules("add")
        try:
            yield
        finally:
            rules("del")
