# SPDX-License-Identifier: GPL-2.0-or-later
"""Finds the service if each site has a VIP of its own."""
import socket
from contextlib import suppress
from typing import Sequence

CONNECT_S = 1


def serving(vips: Sequence[str], port: int) -> str:
    """The VIP that accepts a connection. Raises OSError if there are several, and none does."""
    if len(vips) == 1:
        return vips[0]
    for vip in vips:
        with suppress(OSError):
            socket.create_connection((vip, port), CONNECT_S).close()
            return vip
    raise OSError(f"port {port} answers at none of {', '.join(vips)}")
