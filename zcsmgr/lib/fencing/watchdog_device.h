/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Inspects a watchdog without opening it, which would arm it. device: its path. */
#ifndef ZCSMGR_WATCHDOG_DEVICE_H
#define ZCSMGR_WATCHDOG_DEVICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Writes the process that has the device open, as "systemd (pid 1)", or "" if none is found. Only
   one process can have it open. */
void watchdog_device_holder(const char *device, char *text, size_t size);

/* Whether the watchdog cannot be disarmed (nowayout). */
bool watchdog_device_never_stops(const char *device);

/* Whether the watchdog is softdog, the kernel's own timer. False if sysfs does not show it. */
bool watchdog_device_is_softdog(const char *device);

/* Returns the option flags, as WDIOC_GETSUPPORT would. If sysfs does not show them, the watchdog is
   assumed to be suitable. */
uint32_t watchdog_device_options(const char *device);

/* Whether a watchdog with these options resets the machine after the process that feeds it dies. If
   not, problem gets the cause and the fix. */
bool watchdog_device_resets(const char *device, uint32_t options, char *problem, size_t size);

#endif
