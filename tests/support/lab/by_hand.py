# SPDX-License-Identifier: GPL-2.0-or-later
"""`ssh` and `systemctl` for the nodes without systemd, so that a test can type what a message advises."""

import contextlib
import os
import socket
import subprocess
import threading

from support.lab.cluster import write

# Hands the command and its standard streams to the test, which runs it on the peer.
SSH = """#!/usr/bin/python3
import socket, sys
link = socket.socket(socket.AF_UNIX)
link.connect("{socket}")
socket.send_fds(link, [" ".join(sys.argv[sys.argv.index("--") + 2:]).encode()], [0, 1, 2])
sys.exit(link.recv(1)[0])
"""

SYSTEMCTL = """#!/bin/sh -e
eval "[ \\${$#} = corosync-qdevice ]"
masked=/var/lib/zcsmgr/qdevice-is-masked
case $1 in
show) [ -e $masked ] || echo UnitFileState=enabled; exit ;;
unmask) exec rm -f $masked ;;
mask) touch $masked; set -- stop ;;
*start) [ ! -e $masked ] ;;
esac
running() { corosync-qdevice-tool -s >/dev/null 2>&1; }
if [ "$1" != start ] && running; then
    pid=$(cat /run/corosync-qdevice/corosync-qdevice.pid)
    kill "$pid"
    timeout 20 sh -c "while [ -e /proc/$pid/exe ]; do sleep 0.1; done"
fi
[ "$1" = stop ] || running || corosync-qdevice </dev/null >/dev/null 2>&1
"""


def type_on(lab, node, command, check=True, timeout=60):
    write(lab.path("by-hand", "systemctl"), SYSTEMCTL, 0o755)
    return lab.exec(node, "sh", "-ec", f"PATH={lab.path('by-hand')}:$PATH\n{command}", check=check,
                    timeout=timeout)


def ssh_to_braavos(lab):
    return ssh_to(lab, 2)


@contextlib.contextmanager
def ssh_to(lab, node):
    """For the commands of type_on()."""
    def serve():
        with contextlib.suppress(OSError):  # the server is shut down
            while True:
                with server.accept()[0] as client:
                    command, fds, _, _ = socket.recv_fds(client, 1 << 16, 3)
                    script = f"PATH={lab.path('by-hand')}:$PATH\n{command.decode()}"
                    code = subprocess.call(lab.command(node, ["sh", "-c", script]),
                                           stdin=fds[0], stdout=fds[1], stderr=fds[2], timeout=300)
                    for fd in fds:
                        os.close(fd)
                    client.send(bytes([code & 255]))

    path = lab.path("ssh.sock")
    write(lab.path("by-hand", "ssh"), SSH.format(socket=path), 0o755)
    with socket.create_server(path, family=socket.AF_UNIX) as server:
        thread = threading.Thread(target=serve)
        thread.start()
        try:
            yield
        finally:
            server.shutdown(socket.SHUT_RDWR)
            thread.join()
            os.unlink(path)
            os.unlink(lab.path("by-hand", "ssh"))
