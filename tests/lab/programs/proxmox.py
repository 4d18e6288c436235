# SPDX-License-Identifier: GPL-2.0-or-later
"""A mock of the API of one Proxmox VE host, as far as fence_pve uses it: proxmox.py DIRECTORY HOST.
Node N of the lab is the VM 10N. Its faults (faults.py) hold what the hosts share: "moved" to the other
host, "locked" by a backup, "suspended" to disk, and "ha" for a resource of the HA manager.

These facts are from the source of qemu-server (API2/Qemu.pm, QemuServer.pm) and pve-ha-manager:
- A request for another host is passed on to it. Only the host that has the VM's configuration knows it.
- The status needs VM.Audit. It is "running" while a QEMU exists, so a hibernated VM is "stopped".
- Stop and start need VM.PowerMgmt. They return a task id before the task has done anything.
- The stop task fails on a locked VM. The start task resumes a hibernated one.
- For an HA resource both only queue a request, which passes the manager's loop and then the host's."""

import http.server
import json
import re
import ssl
import sys
import threading
import time
import urllib.parse
from typing import Any, Dict, Optional

from support.hypervisors.guests import HOSTS, Guests, host_address
from support.hypervisors.proxmox_hosts import PASSWORD, PORT
from support.lab.watched import NAMES

PRIVILEGES = {"zcsmgr@pve": {"VM.Audit", "VM.PowerMgmt"}, "auditor@pve": {"VM.Audit"}, "nobody@pve": set()}
TOKEN = "lab-csrf-token"
NO_ROUTE_S = 3  # until ARP gives up on a dead host
HA_S = 12  # two loops of 10 s, each entered at a random moment
REQUEST = re.compile(r"nodes/pve([12])/qemu(?:/10([12])/status/(current|stop|start))?")


class Refusal(Exception):
    """With the HTTP status."""


class Api(http.server.BaseHTTPRequestHandler):
    lab: Guests

    def do_GET(self) -> None:
        self.serve(None)

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"] or 0)).decode()
        self.serve(dict(urllib.parse.parse_qsl(body)))

    def serve(self, form: Optional[Dict[str, str]]) -> None:
        try:
            status, data = 200, self.answer(self.path.replace("/api2/json/", "", 1), form)
        except Refusal as refusal:
            status, data = refusal.args[0], None
        body = json.dumps({"data": data}).encode()
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def answer(self, resource: str, form: Optional[Dict[str, str]]) -> Any:
        if resource == "access/ticket" and form is not None:
            if form.get("username") not in PRIVILEGES or form.get("password") != PASSWORD:
                raise Refusal(401)
            return {"ticket": f"PVE:{form['username']}:lab", "CSRFPreventionToken": TOKEN}
        ticket = re.search("PVEAuthCookie=PVE:([^:]+):lab", self.headers["Cookie"] or "")
        if not ticket or (form is not None and self.headers["CSRFPreventionToken"] != TOKEN):
            raise Refusal(401)
        if resource == "nodes":
            return [{"node": f"pve{host}", "status": "offline" if self.is_dead(host) else "online"}
                    for host in HOSTS]
        request = REQUEST.fullmatch(resource)
        if not request or (form is not None) != (request[3] in ("stop", "start")):
            raise Refusal(501)
        if request[3] and ("VM.Audit" if form is None else "VM.PowerMgmt") not in PRIVILEGES[ticket[1]]:
            raise Refusal(403)
        host = int(request[1])
        if self.is_dead(host):
            time.sleep(NO_ROUTE_S)
            raise Refusal(595)
        if request[3]:
            return self.act(host, int(request[2]), request[3])
        return [self.describe(node) for node in self.lab.nodes
                if self.host_of(node) == host and "VM.Audit" in PRIVILEGES[ticket[1]]]

    def act(self, host: int, node: int, verb: str) -> Any:
        if self.host_of(node) != host:
            raise Refusal(500)
        if verb == "current":
            return self.describe(node)
        delay_s = HA_S if self.lab.has_fault(node, "ha") else 0
        threading.Timer(delay_s, self.stop if verb == "stop" else self.lab.start_guest, (node,)).start()
        return f"UPID:pve{host}:"

    def stop(self, node: int) -> None:
        if self.is_running(node) and not self.lab.has_fault(node, "locked"):
            self.lab.crash(node)

    def describe(self, node: int) -> Dict[str, Any]:
        return {"vmid": 100 + node, "name": NAMES[node - 1],
                "status": "running" if self.is_running(node) else "stopped"}

    def is_running(self, node: int) -> bool:
        return bool(self.lab.has_power(node)) and not self.lab.is_suspended(node)

    def host_of(self, node: int) -> int:
        return 3 - node if self.lab.has_fault(node, "moved") else node

    def is_dead(self, host: int) -> bool:
        return self.lab.has_fault(host, "host-dead")


def main() -> None:
    Api.lab = Guests(sys.argv[1])
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(Api.lab.path("pve.crt"), Api.lab.path("pve.key"))
    server = http.server.ThreadingHTTPServer((host_address(int(sys.argv[2])), PORT), Api)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


if __name__ == "__main__":
    main()
