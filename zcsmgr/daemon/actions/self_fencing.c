/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "self_fencing.h"

#include <stdio.h>

#include "clocks.h"
#include "records.h"
#include "self_reset.h"
#include "watchdog.h"

enum {
	FLUSH_TIMEOUT_MS = 1000, /* to flush the event log and all disks */
	AGAIN_MS = 1000,
};

/* ---- the watchdog ---------------------------------------------------------------------------- */

static void on_watchdog(void *data, uint32_t timeout_ms, uint32_t guard, const char *problem)
{
	struct core_event event = {.type = CORE_WATCHDOG};
	struct self_fencing *fencing = data;

	if (problem[0])
		records_note(fencing->context, REASON_ERROR, "WATCHDOG_FAILED", NULL, problem,
			     NULL);
	event.watchdog.timeout_ms = timeout_ms;
	event.watchdog.guard = guard;
	context_step(fencing->context, &event, NULL);
}

int self_fencing_open(struct self_fencing *fencing)
{
	fencing->watchdog = watchdog_open(fencing->context->loop, on_watchdog, fencing);
	return fencing->watchdog ? 0 : -1;
}

void self_fencing_watchdog(struct self_fencing *fencing, const struct core_update *update,
			   const struct clock_jump *clocks)
{
	const struct config *config = fencing->context->config;

	/* A reload may have removed the watchdog from the configuration. */
	if (!config->watchdog_set || update->watchdog.order == CORE_WATCHDOG_DISARM)
		watchdog_disarm(fencing->watchdog);
	else if (update->watchdog.order == CORE_WATCHDOG_FEED)
		watchdog_feed(fencing->watchdog, config->watchdog_device,
			      config->watchdog_timeout_ms, update->watchdog.until_ms, clocks,
			      update->watchdog.guard);
}

/* ---- self-fencing --------------------------------------------------------------------------- */

static void log_failure(struct self_fencing *fencing, const char *why)
{
	bool logged = fencing->failure[0] != '\0';

	snprintf(fencing->failure, sizeof(fencing->failure),
		 "this node must self-fence, but cannot reboot (%s). Power it off by hand", why);
	if (!logged)
		records_note(fencing->context, REASON_ERROR, "RESET_FAILED", NULL, fencing->failure,
			     NULL);
}

static void try_reboot(void *data)
{
	struct self_fencing *fencing = data;
	char why[256];

	self_reset(why, sizeof(why));
	log_failure(fencing, why);
	timer_arm(fencing->context->loop, QB_LOOP_HIGH, &fencing->again, AGAIN_MS, try_reboot,
		  fencing);
}

void self_fencing_reset(struct self_fencing *fencing)
{
	uint64_t until_ms = monotonic_ms() + FLUSH_TIMEOUT_MS, now_ms;

	if (fencing->again.handle)
		return;
	if (!fencing->failure[0]) { /* the first time */
		journal_flush(fencing->context->journal, FLUSH_TIMEOUT_MS);
		now_ms = monotonic_ms();
		self_reset_sync(now_ms < until_ms ? (uint32_t)(until_ms - now_ms) : 0);
	}
	try_reboot(fencing);
}

void self_fencing_close(struct self_fencing *fencing)
{
	watchdog_close(fencing->watchdog);
	fencing->watchdog = NULL;
	timer_disarm(fencing->context->loop, &fencing->again);
}
