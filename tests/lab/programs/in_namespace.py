# SPDX-License-Identifier: GPL-2.0-or-later
"""in_namespace.py FUNCTION ARGUMENT...: what the tests of the address and filesystem drivers run on their
hosts."""

import mmap
import os
import signal
import socket
import struct
import sys
import time


def knock(address):
    """Ends well if somebody refuses the connection: there is somebody."""
    try:
        socket.create_connection((address, 9), 1)
    except ConnectionRefusedError:
        return
    except OSError:
        sys.exit(1)


def seek(network):
    """Speaks to forty addresses of a network that nobody has."""
    sender = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    for number in range(20, 60):
        sender.sendto(b"?", (f"{network}.{number}", 9))


def sniff(interface):
    """Prints "TIME OPERATION SENDER-MAC SENDER-IP" for every ARP packet until killed."""
    packets = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x0806))
    packets.bind((interface, 0))
    print("ready", flush=True)
    while True:
        frame = packets.recv(2048)
        print(time.monotonic(), int.from_bytes(frame[20:22], "big"), frame[22:28].hex(":"),
              socket.inet_ntoa(frame[28:32]), flush=True)


def defend_late(interface, address, mac, always=""):
    """Claims an IPv6 address, but only against the kernel's duplicate detection (asked from ::).
    With `always`, it answers every solicitation."""
    ours = bytes.fromhex(mac.replace(":", ""))
    target = socket.inet_pton(socket.AF_INET6, address)
    packets = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(0x86dd))
    packets.bind((interface, 0))
    packets.setsockopt(263, 1, struct.pack(
        "iHH8s", socket.if_nametoindex(interface), 1, 6, bytes(8)))  # PACKET_ADD_MEMBERSHIP, promisc
    print("ready", flush=True)
    all_nodes = socket.inet_pton(socket.AF_INET6, "ff02::1")
    while True:
        frame = packets.recv(2048)
        if frame[54] != 135 or frame[62:78] != target or (frame[22:38] != bytes(16) and not always):
            continue
        body = bytes([136, 0, 0, 0, 0x20, 0, 0, 0]) + target + bytes([2, 1]) + ours
        pseudo = target + all_nodes + len(body).to_bytes(4, "big") + bytes([0, 0, 0, 58])
        total = sum(int.from_bytes((pseudo + body)[i:i + 2], "big")
                    for i in range(0, len(pseudo + body), 2))
        while total >> 16:
            total = (total & 0xffff) + (total >> 16)
        body = body[:2] + (~total & 0xffff).to_bytes(2, "big") + body[4:]
        header = bytes([0x60, 0, 0, 0]) + len(body).to_bytes(2, "big") + bytes([58, 255])
        packets.send(bytes.fromhex("333300000001") + ours + bytes.fromhex("86dd") + header +
                     target + all_nodes + body)


def snatch(times):
    """Removes the next IPv4 addresses as they are added, like `ip addr flush`. On one processor it
    does so before whoever has added them goes on."""
    events = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
    events.bind((0, 0x10))  # RTMGRP_IPV4_IFADDR
    os.sched_setscheduler(0, os.SCHED_FIFO, os.sched_param(1))
    print("ready", flush=True)
    for _ in range(int(times)):
        message = events.recv(4096)
        while struct.unpack_from("H", message, 4) != (20,):  # RTM_NEWADDR
            message = events.recv(4096)
        events.send(message[:4] + struct.pack("HH", 21, 1) + message[8:])  # RTM_DELADDR, a request


def hold(way, path):
    """Keeps a filesystem busy in one way, and says so."""
    keep = None
    if way == "directory":
        os.chdir(path)
    elif way == "file":
        keep = open(os.path.join(path, "held"), "w", encoding="ascii")
    elif way == "memory":
        with open(os.path.join(path, "held"), "w+b") as file:
            file.truncate(4096)
            keep = mmap.mmap(file.fileno(), 4096)
    elif way == "socket":
        keep = socket.socket(socket.AF_UNIX)
        keep.bind(os.path.join(path, "socket"))
    elif way == "stubborn":
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        os.chdir(path)
    print("ready", flush=True)
    signal.pause()
    del keep


if __name__ == "__main__":
    {"knock": knock, "seek": seek, "sniff": sniff, "defend_late": defend_late,
     "snatch": snatch, "hold": hold}[sys.argv[1]](*sys.argv[2:])
