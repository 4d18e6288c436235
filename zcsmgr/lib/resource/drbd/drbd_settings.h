/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rules for the DRBD settings that can lose acknowledged writes, for `check`, the monitor and
   the driver's connects. */
#ifndef ZCSMGR_DRBD_SETTINGS_H
#define ZCSMGR_DRBD_SETTINGS_H

#include "drbd_check.h"

enum { DRBD_POLICIES = 4 }; /* options that can make a handshake discard writes */

struct drbd_settings_verdict {
	bool is_unsafe;	      /* a setting that voids the core's proofs is in force */
	bool is_asynchronous; /* protocol A or B; by the file, if the kernel shows no protocol */
	/* The other settings are known to be safe: the file and the kernel have shown them all. */
	bool is_complete;
	bool has_failed; /* a program that the check needs gave no result */
};

/*
 * Checks the options in the resource file and in the kernel, and the fence-peer handler. If the
 * resource is not up, the file's options count as in force. Every problem has the cause
 * CHECK_CAUSE_DRBD_SETTING. Without a dump of the file, only the kernel is checked.
 */
struct drbd_settings_verdict drbd_settings_check(struct drbd_check *check);

/* For each policy in a dump that would discard writes, lists the option of drbdsetup that replaces
   it. Returns their number. */
unsigned drbd_settings_safe_policies(const char *dump, const char *options[DRBD_POLICIES]);

/* Whether the resource file has such a policy. */
bool drbd_settings_may_discard(const struct driver_context *context);

#endif
