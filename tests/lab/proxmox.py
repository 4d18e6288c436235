# SPDX-License-Identifier: GPL-2.0-or-later
"""A mock of the API of one Proxmox VE host, as far as fence_pve uses it: proxmox.py DIRECTORY NODE.
Host pveN runs node N of the lab as the VM 10N."""

import http.server
import json
import ssl
import sys
import threading
import urllib.parse
from typing import Any

import cluster
from watched import NAMES

PORT = 8006
PASSWORD = "valar-dohaeris"
TICKET = "PVE:root@pam:lab"
TOKEN = "lab-csrf-token"


def address(node: int) -> str:
    return f"172.17.18.2{node}"


class Api(http.server.BaseHTTPRequestHandler):
    lab: Any
    node: int

    def do_GET(self) -> None:
        state = "running" if self.lab.has_power(self.node) else "stopped"
        guest = {"vmid": 100 + self.node, "name": NAMES[self.node - 1], "status": state}
        self.reply({"nodes": [{"node": f"pve{self.node}"}], f"nodes/pve{self.node}/qemu": [guest],
                    self.guest_path("current"): guest}.get(self.resource()) if self.has_ticket() else None)

    def do_POST(self) -> None:
        form = urllib.parse.parse_qs(self.rfile.read(int(self.headers["Content-Length"] or 0)).decode())
        task = {self.guest_path("stop"): self.lab.crash,
                self.guest_path("start"): self.lab.switch_on}.get(self.resource())
        if self.resource() == "access/ticket" and form.get("password") == [PASSWORD]:
            self.reply({"ticket": TICKET, "CSRFPreventionToken": TOKEN})
        elif task and self.has_ticket() and self.headers["CSRFPreventionToken"] == TOKEN:
            threading.Thread(target=task, args=(self.node,)).start()
            self.reply(f"UPID:pve{self.node}:")
        else:
            self.reply(None)

    def resource(self) -> str:
        return self.path.replace("/api2/json/", "", 1)

    def guest_path(self, verb: str) -> str:
        return f"nodes/pve{self.node}/qemu/{100 + self.node}/status/{verb}"

    def has_ticket(self) -> bool:
        return f"PVEAuthCookie={TICKET}" in (self.headers["Cookie"] or "")

    def reply(self, data: object) -> None:
        body = json.dumps({"data": data}).encode()
        self.send_response(500 if data is None else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


def main() -> None:
    Api.lab, Api.node = cluster.Cluster(sys.argv[1]), int(sys.argv[2])
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(Api.lab.path("pve.crt"), Api.lab.path("pve.key"))
    server = http.server.ThreadingHTTPServer((address(Api.node), PORT), Api)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.serve_forever()


if __name__ == "__main__":
    main()
