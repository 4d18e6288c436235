/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Self-fences this node when the core requests it, directly or through the watchdog. If the reboot
 * fails, the daemon keeps its services claimed and retries: the other nodes may rely on the
 * self-fence alone.
 */
#ifndef ZCSMGR_SELF_FENCING_H
#define ZCSMGR_SELF_FENCING_H

#include <stdbool.h>

#include "timer.h"

struct daemon;

struct self_fencing {
	struct watchdog *watchdog;
	char failure[336]; /* empty: no attempt has failed */
	struct timer again;
};

int self_fencing_open(struct daemon *daemon);
/* Arms, feeds or disarms the watchdog as the core requests. */
void self_fencing_watchdog(struct daemon *daemon);
/* Reboots this machine within about 1 s. Returns only on failure, and then retries on a timer. */
void self_fencing_reset(struct daemon *daemon);
void self_fencing_close(struct daemon *daemon);

#endif
