# SPDX-License-Identifier: GPL-2.0-or-later
"""A quorum device for the nodes: corosync-qnetd, and what corosync.conf says of it.

Of two halves the one with the mounted mail gets the vote."""

import os

from support.lab import shipped

ADDRESS = "10.77.3.9"


def device(algorithm="ffsplit", short=True, heuristics_ms=1000):
    """The part of the section `quorum`. Without TLS, which would need certificates. short: the times
    of conf/, not Corosync's defaults of 10 s and 30 s; heuristics_ms: with those, None is the default."""
    votes = "\t\tvotes: 1\n" if algorithm == "ffsplit" else ""
    times = heuristics = ""
    if short:
        times = f"\t\ttimeout: {shipped.QDEVICE_MS}\n\t\tsync_timeout: {shipped.QDEVICE_SYNC_MS}\n"
    if short and heuristics_ms:
        heuristics = f"\t\t\ttimeout: {heuristics_ms}\n\t\t\tsync_timeout: {heuristics_ms}\n"
    return (f"\tdevice {{\n\t\tmodel: net\n{votes}{times}\t\tnet {{\n\t\t\ttls: off\n"
            f"\t\t\thost: {ADDRESS}\n\t\t\talgorithm: {algorithm}\n\t\t}}\n"
            f"\t\theuristics {{\n\t\t\tmode: sync\n{heuristics}"
            "\t\t\texec_holder: /bin/mountpoint -q /opt/zimbra\n\t\t}\n\t}\n")


def server(packages, directory):
    """The command that runs it, with all its files in the directory. Its unit, too, starts it again
    when it crashes: 3.0.3 does if it drops a silent node while another one is just connecting."""
    return ["sh", "-c", 'until "$@"; do [ $? -ge 128 ] || exit; sleep 0.1; done', "qnetd",
            os.path.join(packages, "corosync-qnetd/usr/bin/corosync-qnetd"), "-f", "-s", "off",
            "-S", f"lock_file={directory}/qnetd.pid,local_socket_file={directory}/qnetd.sock"]
