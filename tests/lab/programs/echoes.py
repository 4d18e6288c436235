#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks an IPv4 address by ICMP echo, 200 times a second, until its standard input ends and one more
answer has come. Then tells the longest time without an answer, in milliseconds."""

import select
import socket
import struct
import sys
import time

PAUSE = 0.005


def echo(number: int) -> bytes:
    words = struct.unpack("!4H", struct.pack("!BBHHH", 8, 0, 0, 1, number))
    total = sum(words)
    total = (total & 0xffff) + (total >> 16)
    return struct.pack("!BBHHH", 8, 0, ~total & 0xffff, 1, number)


def answers(asker: socket.socket, target: str, seconds: float) -> list[float]:
    """When they came."""
    end = time.monotonic() + seconds
    times = []
    while (left := end - time.monotonic()) > 0:
        if select.select([asker], [], [], left)[0]:
            packet, (source, _) = asker.recvfrom(2048)
            if source == target and packet[20] == 0:
                times.append(time.monotonic())
    return times


def main() -> None:
    target = sys.argv[1]
    asker = socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_ICMP)
    answered: list[float] = []
    number = 0
    told_to_end = 0.0
    while not told_to_end or answered[-1] < told_to_end:
        number = number + 1 & 0xffff
        try:
            asker.sendto(echo(number), (target, 0))
        except OSError:
            pass  # not reachable now
        first = not answered
        answered += answers(asker, target, PAUSE)
        if first and answered:
            print("reached", flush=True)
        if not told_to_end and select.select([sys.stdin], [], [], 0)[0]:
            told_to_end = time.monotonic()
    print(f"{max(after - before for before, after in zip(answered, answered[1:])) * 1000:.0f}")


main()
