/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Self-fences this node when the core requests it, directly or through the watchdog. If the reboot
 * fails, the daemon keeps its services claimed and retries: the other nodes may rely on the
 * self-fence alone.
 */
#ifndef ZCSMGR_SELF_FENCING_H
#define ZCSMGR_SELF_FENCING_H

#include "clock_jump.h"
#include "context.h"

struct self_fencing {
	const struct context *context;
	struct watchdog *watchdog;
	char failure[336]; /* empty: no attempt has failed */
	struct timer again;
};

int self_fencing_open(struct self_fencing *fencing);
/* Arms, feeds or disarms the watchdog as the core requests. */
void self_fencing_watchdog(struct self_fencing *fencing, const struct core_update *update,
			   const struct clock_jump *clocks);
/* Reboots this machine within about 1 s. Returns only on failure, and then retries on a timer. */
void self_fencing_reset(struct self_fencing *fencing);
void self_fencing_close(struct self_fencing *fencing);

#endif
