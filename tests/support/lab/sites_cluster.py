# SPDX-License-Identifier: GPL-2.0-or-later
"""The lab's nodes at two sites, with conf/zcsmgr-two-sites.conf and the times that `setup` would choose."""

import contextlib
import json
import re

from support.lab import shipped, wan
from support.lab.cluster import BUILD, Cluster, read, run, write
from support.lab.wan import ADDRESSES, NETWORKS, VIPS
from support.lab.watched import NAMES

EXAMPLE = "zcsmgr-two-sites.conf"
TTL_S = shipped.setting(EXAMPLE, "ttl")
KEY = "/etc/zcsmgr/dns.key"


def hosts(vip):
    return f"127.0.0.1 localhost\n{vip} {wan.NAME}\n" + "".join(
        f"{address} {NAMES[node - 1]}\n" for node, address in ADDRESSES.items())


class SitesCluster(wan.Wan, Cluster):
    BRIDGES = {"lan": "eth0"}
    MAILS_A_SECOND = 3
    MAIL_TIMEOUT = 4

    def up(self, round_trip_ms=10):
        self.round_trip_ms = round_trip_ms
        answer = run([f"{BUILD}/bin/zcsmgr", "internal-query", "round-trip", str(round_trip_ms)]).stdout
        times = json.loads(answer)["times"]
        drbd_times = {**dict.fromkeys(("ping-int", "connect-int"), times["drbd_interval_s"]),
                      **dict.fromkeys(("ping-timeout", "timeout"), times["drbd_tenths"])}
        super().up(**{**shipped.RECOMMENDED, "token": max(shipped.TOKEN_MS, times["token_ms"]),
                      "drbd_times": drbd_times})

    def corosync_conf(self):
        return re.sub(r"10\.77\.1\.(\d)\n.*ring1_addr.*", lambda found: ADDRESSES[int(found[1])],
                      super().corosync_conf())

    def drbd_res(self, resource):
        return re.sub(r"10\.77\.2\.(\d)", lambda found: ADDRESSES[int(found[1])], super().drbd_res(resource))

    def zcsmgr_conf(self):
        """With the lab's BMCs, and the checks of a Zimbra that is only Postfix."""
        devices = ",\n".join(entry for node in self.nodes for entry in self.fence_devices(node))
        text = read(shipped.CONF / EXAMPLE).replace('user = "zimbra"; start = "parallel";',
                                                    'checks = [ "smtp" ];')
        return re.sub(r"^fencing = \(.*?^\);", f"fencing = (\n{devices} );", text, flags=re.M | re.S)

    def _write_node(self, node):
        super()._write_node(node)
        etc = self.node_path(node, "etc", "upper")
        write(f"{etc}/hosts", hosts(VIPS[node]))
        write(f"{etc}/resolv.conf", f"nameserver {wan.DNS}\n")
        write(f"{etc}/zcsmgr/zcsmgr.conf", self.zcsmgr_conf(), 0o600)
        write(f"{etc}/zcsmgr/dns.key", read(self.path("dns", "key")), 0o600)
        write(self.node_path(node, "usr-layers"), wan.USR)

    def _build_network(self):
        super()._build_network()
        self.build_wan()

    def add_machine(self, name, bridge, address):
        if name == "arbiter":
            self._add_bridge(bridge)
        super().add_machine(name, bridge, address)

    def _plug_node_in(self, node, pid):
        self._plug_in("lan" if node == 1 else "far", f"lan{node}", pid, "eth0", f"{ADDRESSES[node]}/24")
        run(["nsenter", f"--net=/proc/{pid}/ns/net", "ip", "route", "add", "default", "via",
             f"{NETWORKS[node]}.1"])

    @contextlib.contextmanager
    def separated(self, *pairs):
        """These pairs of sites lose each other. The nodes always do, and so each other's BMC too."""
        selectors = [f"iif site{source} to {NETWORKS[target]}.0/24"
                     for pair in ((1, 2), *pairs) for source, target in (pair, pair[::-1])]
        with self.dropping(*selectors):
            for node in self.nodes:
                self.bmc_silence(node)
            yield
        for node in self.nodes:
            self.bmc_plug(node)

    def findings(self, node):
        return json.loads(self.zcsmgr(node, "--json", "check", check=False, timeout=300).stdout)

    def wait_ready(self, node):
        self.until("a failover is possible", lambda: self.service(node)["failover"]["ready"], 120, 0.5)
