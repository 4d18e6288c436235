/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Follows the settings of drbd_settings.h for the DRBD monitor. Once a second it looks, without
 * starting a process, whether the kernel's options or the configuration files have changed. Only
 * then does it repeat the check.
 *
 * A check that cannot see all settings can find the disk unsafe, but never safe. A marker file
 * keeps the verdict for the next monitor.
 */
#ifndef ZCSMGR_DRBD_SETTINGS_WATCH_H
#define ZCSMGR_DRBD_SETTINGS_WATCH_H

#include "drbd_netlink.h"
#include "driver.h"

/* What the last check of one DRBD resource has read. */
struct drbd_settings_inputs {
	char file[CONFIG_PATH_SIZE];	/* that defines the resource; "": unknown */
	char handler[CONFIG_PATH_SIZE]; /* the handler's program */
	uint64_t files;			/* a digest of their state, and of /etc/drbd.d */
	uint64_t kernel[DRBD_NETLINK_SECTIONS];
};

struct drbd_settings_watch {
	bool is_unsafe;
	bool is_asynchronous; /* only if is_unsafe */
	uint64_t look_ms;     /* when to look for changes; 0: nothing has been checked yet */
	uint64_t retry_ms;    /* when to check again even without a change; 0: never */
	uint64_t reported;    /* a digest of the problems; 0: none has been reported yet */
	uint16_t family;      /* of DRBD's netlink interface; 0: not found */
	struct drbd_settings_inputs inputs[CONFIG_DISKS];
};

/* Updates is_unsafe if that is due. Reports the problems with tell_line() whenever they change: an
   empty line, and then one line for each. Returns -1 when the daemon is gone. */
int drbd_settings_watch_follow(struct drbd_settings_watch *watch, struct driver_context *context);

#endif
