# SPDX-License-Identifier: GPL-2.0-or-later
"""A hardware watchdog for a machine: the one in QEMU's chipset (ICH9's TCO timer), described by an
ACPI table (WDAT), since the machines' kernel has no other driver for it.

The chipset resets a machine when the timer has run out twice."""

import struct

TICK_MS = 600
IO, MEMORY = 1, 0
READ, READ_COUNT, WRITE, WRITE_COUNT, KEEP_REST = 0, 1, 2, 3, 0x80
RELOAD, CONTROL, TIMER = 0x660, 0x668, 0x672  # ports of 16 bits
HALT_BIT = 11
REBOOT = 0xFED1F410  # 32 bits in memory
NO_REBOOT_BIT = 5

# What the kernel wants to do, how that is done, where, from which bit on, the value and its mask.
ENTRIES = (
    (1, WRITE, IO, RELOAD, 0, 1, 0x3FF),                                # feed it
    (4, READ_COUNT, IO, RELOAD, 0, 0, 0x3FF),                           # what is left
    (5, READ_COUNT, IO, TIMER, 0, 0, 0x3FF),
    (6, WRITE_COUNT, IO, TIMER, 0, 0, 0x3FF),                           # its timeout
    (8, READ, IO, CONTROL, HALT_BIT, 0, 1),                             # whether it runs
    (9, WRITE | KEEP_REST, IO, CONTROL, HALT_BIT, 0, 1),                # start
    (10, READ, IO, CONTROL, HALT_BIT, 1, 1),
    (11, WRITE | KEEP_REST, IO, CONTROL, HALT_BIT, 1, 1),               # stop
    (17, WRITE | KEEP_REST, MEMORY, REBOOT, NO_REBOOT_BIT, 0, 1),       # it shall reset the machine
)


def table():
    """All of it that follows the header that tables have in common."""
    text = struct.pack("<IHBBB3xIIIB3xI", 32, 0xFF, 0xFF, 0xFF, 0xFF, 2 * TICK_MS, 0x3FF, 2, 1,
                       len(ENTRIES))
    for action, how, space, address, bit, value, mask in ENTRIES:
        bits, access = (16, 2) if space == IO else (32, 3)
        text += struct.pack("<BBxxBBBBQII", action, how, space, bits, bit, access, address, value,
                            mask)
    return text


def arguments(path):
    """QEMU's, for a machine that has it; the table is written to that file."""
    with open(path, "wb") as file:
        file.write(table())
    return ["-acpitable", f"sig=WDAT,rev=1,data={path}", "-global", "ICH9-LPC.noreboot=off"]
