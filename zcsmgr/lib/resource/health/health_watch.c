/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_watch.h"

#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "health_checks.h"

enum {
	RESERVE_MS = 500,     /* reserved before a deadline, to report the result */
	CHECK_TIME_MS = 1000, /* with less time, healthy servers would time out */
	/* Time between checks during a start: a twentieth of the time waited, within these limits.
	 */
	PAUSE_SHARE = 20,
	PAUSE_MIN_MS = 50,
	PAUSE_MAX_MS = 1000,
	PROBE_MS = 2000, /* between probes during a start */
};

/* ---- start ---------------------------------------------------------------------------------- */

static bool has_stopped(const struct resource_driver *driver, const struct driver_context *context,
			uint64_t end_ms)
{
	struct driver_context probe = *context;

	probe.deadline_ms = end_ms;
	return driver->probe(&probe) == OUTCOME_DOWN;
}

static enum outcome wait_for_checks(const struct resource_driver *driver,
				    struct driver_context *context)
{
	uint64_t begin_ms = monotonic_ms(), probe_ms = begin_ms + PROBE_MS;
	uint64_t end_ms = context->deadline_ms - RESERVE_MS;
	struct health_memory memory = {0};
	char text[HEALTH_TEXT_SIZE];

	while (health_checks_run(
		       context, &memory,
		       MIN(monotonic_ms() + context->resource->monitor_timeout_ms, end_ms),
		       text) > HEALTH_BUSY) {
		uint64_t now_ms = monotonic_ms();
		uint64_t pause_ms = (now_ms - begin_ms) / PAUSE_SHARE;

		pause_ms = MIN(MAX(pause_ms, PAUSE_MIN_MS), PAUSE_MAX_MS);
		if (now_ms + pause_ms + CHECK_TIME_MS > end_ms)
			return driver_fail(
				context, "health check failed until the start timed out: %s", text);
		if (now_ms >= probe_ms) {
			if (has_stopped(driver, context, end_ms - CHECK_TIME_MS / 2))
				return driver_fail(context,
						   "stopped before its health checks passed: %s",
						   text);
			probe_ms = monotonic_ms() + PROBE_MS;
		}
		sleep_ms(pause_ms);
	}
	driver_say_more(context, "health checks passed");
	return OUTCOME_OK;
}

enum outcome health_watch_start(const struct resource_driver *driver,
				struct driver_context *context)
{
	enum outcome outcome = driver->start(context);

	if (outcome != OUTCOME_OK || context->resource->checks.count == 0)
		return outcome;
	return wait_for_checks(driver, context);
}

/* ---- monitor -------------------------------------------------------------------------------- */

/* A process runs only one watch. */
static struct {
	struct driver_context *context; /* for reports; the driver has a copy, with its own text */
	struct health_memory memory;
	uint64_t reported_ms;
	uint64_t transition_ms; /* when one was last seen; 0: the checks have passed since */
	uint64_t failing_ms;	/* since when the checks have not passed; 0: they have */
} watching;

/* The driver's monitor and the checks share monitor_timeout: the daemon waits no longer. */
static uint64_t check_deadline_ms(uint64_t now_ms)
{
	const struct resource_config *resource = watching.context->resource;
	uint64_t due_ms = MIN(watching.reported_ms + config_sign_of_life_ms(resource), now_ms);

	return MAX(due_ms + resource->monitor_timeout_ms, now_ms + CHECK_TIME_MS);
}

/*
 * A server that was restarted, or says that it is recovering, gets as long as in a start. On a busy
 * host checks may time out for a while, and a restart would only add load.
 */
static enum verdict judge_failure(enum health_state state)
{
	const struct resource_config *resource = watching.context->resource;
	uint64_t now_ms = monotonic_ms();

	if (watching.transition_ms != 0 &&
	    now_ms < watching.transition_ms + resource->start_timeout_ms) {
		driver_say_more(watching.context, "waiting after a restart");
		return VERDICT_OK;
	}
	if (state == HEALTH_NOT_READY && now_ms < watching.failing_ms + resource->start_timeout_ms)
		return VERDICT_OK;
	if (state != HEALTH_TIMED_OUT)
		return VERDICT_FAILED;
	return now_ms < watching.failing_ms + resource->monitor_timeout_ms ? VERDICT_OK
									   : VERDICT_TIMEOUT;
}

/* A check passes at the loopback address, but clients use the VIP. A restart would not help, so
   this is only a warning. With `ip` or `socket`, the administrator has said where the server is. */
static void warn_of_local_server(struct driver_context *context)
{
	const struct health_config *checks = &context->resource->checks;

	array_each(check, checks->of, checks->count) {
		if (check->port == 0 || check->place[0] ||
		    !health_listeners_miss_vips(context->service, (uint16_t)check->port))
			continue;
		driver_say(
			context,
			"port %u is open on loopback, but not on the VIP, so clients are refused. "
			"Correct the server's listen address, or set ip = \"127.0.0.1\" in the "
			"check if the server is meant to be local",
			check->port);
		return;
	}
}

static enum verdict check(void)
{
	uint64_t begun_ms = monotonic_ms();
	char text[HEALTH_TEXT_SIZE];
	enum health_state state = health_checks_run(watching.context, &watching.memory,
						    check_deadline_ms(begun_ms), text);

	if (state == HEALTH_PASSED)
		warn_of_local_server(watching.context);
	if (state == HEALTH_BUSY)
		driver_say(watching.context, "too many clients for %s", text);
	if (state <= HEALTH_BUSY) {
		watching.transition_ms = watching.failing_ms = 0;
		return VERDICT_OK;
	}
	if (watching.failing_ms == 0)
		watching.failing_ms = begun_ms;
	driver_say(watching.context, "health check failed: %s", text);
	return judge_failure(state);
}

static int check_and_report(struct driver_context *of_driver, enum verdict verdict)
{
	struct driver_context *context = watching.context;

	context->text[0] = '\0';
	if (verdict == VERDICT_OK && of_driver->in_transition) {
		watching.transition_ms = monotonic_ms();
		watching.failing_ms = 0;
	} else if (verdict == VERDICT_OK) {
		verdict = check();
	}
	if (of_driver->text[0])
		driver_say_more(context, "%s", of_driver->text);
	watching.reported_ms = monotonic_ms();
	return context->tell_verdict(context, verdict);
}

void health_watch(const struct resource_driver *driver, struct driver_context *context)
{
	struct driver_context of_driver = *context;

	if (context->resource->checks.count == 0) {
		driver->watch(context);
		return;
	}
	memset(&watching, 0, sizeof(watching));
	watching.context = context;
	watching.reported_ms = monotonic_ms();
	of_driver.tell_verdict = check_and_report;
	driver->watch(&of_driver);
}
