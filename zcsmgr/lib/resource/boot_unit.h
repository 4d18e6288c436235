/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds units that are enabled at boot. Reads the links of the init system, because systemctl is
   not available everywhere. */
#ifndef ZCSMGR_BOOT_UNIT_H
#define ZCSMGR_BOOT_UNIT_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Whether systemd or SysV init starts a unit at boot. unit is a pattern for glob(), such as
 * "drbd.service", whose SysV init script is "drbd". Writes the command that disables it: "systemctl
 * disable 'drbd.service'"; "" if it is not enabled.
 */
bool boot_unit_find(const char *unit, char *command, size_t size);

/* Escapes a name as systemd does in the names of units, and the backslash once more for glob():
   "r-0" becomes "r\\x2d0", and the directory /opt/zimbra "opt-zimbra". */
void boot_unit_escape(const char *name, char *text, size_t size);

#endif
