/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is known of a watchdog without opening it, which would arm it. device: its path. */
#ifndef ZCSMGR_WATCHDOG_DEVICE_H
#define ZCSMGR_WATCHDOG_DEVICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Writes the program that has it open, as "systemd (pid 1)"; empty: none was found. Only one can
   have it open. */
void watchdog_device_holder(const char *device, char *text, size_t size);

/* Whether it cannot be stopped once it is armed. */
bool watchdog_device_never_stops(const char *device);

/* Its options, as WDIOC_GETSUPPORT tells them. If the kernel does not tell them of a device that is
   not open, it is taken for a good one. */
uint32_t watchdog_device_options(const char *device);

/* Whether a watchdog with these options resets the machine when the program that feeds it has died.
   If not, problem tells why, and what helps. */
bool watchdog_device_resets(const char *device, uint32_t options, char *problem, size_t size);

#endif
