/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "self_fencing.h"

#include <stdio.h>

#include "clocks.h"
#include "daemon.h"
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
	struct daemon *daemon = data;

	if (problem[0])
		records_note(daemon, REASON_ERROR, "WATCHDOG_FAILED", NULL, problem, NULL);
	event.watchdog.timeout_ms = timeout_ms;
	event.watchdog.guard = guard;
	daemon_step(daemon, &event, NULL);
}

int self_fencing_open(struct daemon *daemon)
{
	daemon->self_fencing.watchdog = watchdog_open(daemon->loop, on_watchdog, daemon);
	return daemon->self_fencing.watchdog ? 0 : -1;
}

void self_fencing_watchdog(struct daemon *daemon)
{
	const struct core_update *update = &daemon->update;
	const struct config *config = daemon->config;

	/* A reload may have removed the watchdog from the configuration. */
	if (!config->watchdog_set || update->watchdog.order == CORE_WATCHDOG_DISARM)
		watchdog_disarm(daemon->self_fencing.watchdog);
	else if (update->watchdog.order == CORE_WATCHDOG_FEED)
		watchdog_feed(daemon->self_fencing.watchdog, config->watchdog_device,
			      config->watchdog_timeout_ms, update->watchdog.until_ms,
			      &daemon->clock_jump, update->watchdog.guard);
}

/* ---- self-fencing --------------------------------------------------------------------------- */

static void log_failure(struct daemon *daemon, const char *why)
{
	bool logged = daemon->self_fencing.failure[0] != '\0';

	snprintf(daemon->self_fencing.failure, sizeof(daemon->self_fencing.failure),
		 "this node must self-fence, but cannot reboot (%s). Power it off by hand", why);
	if (!logged)
		records_note(daemon, REASON_ERROR, "RESET_FAILED", NULL,
			     daemon->self_fencing.failure, NULL);
}

static void try_reboot(void *data)
{
	struct daemon *daemon = data;
	char why[256];

	self_reset(why, sizeof(why));
	log_failure(daemon, why);
	timer_arm(daemon->loop, QB_LOOP_HIGH, &daemon->self_fencing.again, AGAIN_MS, try_reboot,
		  daemon);
}

void self_fencing_reset(struct daemon *daemon)
{
	uint64_t until_ms = monotonic_ms() + FLUSH_TIMEOUT_MS, now_ms;

	if (daemon->self_fencing.again.handle)
		return;
	if (!daemon->self_fencing.failure[0]) { /* the first time */
		journal_flush(daemon->journal, FLUSH_TIMEOUT_MS);
		now_ms = monotonic_ms();
		self_reset_sync(now_ms < until_ms ? (uint32_t)(until_ms - now_ms) : 0);
	}
	try_reboot(daemon);
}

void self_fencing_close(struct daemon *daemon)
{
	watchdog_close(daemon->self_fencing.watchdog);
	daemon->self_fencing.watchdog = NULL;
	timer_disarm(daemon->loop, &daemon->self_fencing.again);
}
