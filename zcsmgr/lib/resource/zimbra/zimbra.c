/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The driver for Zimbra. zmcontrol starts and stops Zimbra, but its exit codes and Zimbra's pid
 * files are not reliable. The driver goes by which processes run, and which servers respond on
 * their ports.
 */
#include "zimbra.h"

#include "clocks.h"
#include "zimbra_checks.h"
#include "zimbra_operator.h"
#include "zimbra_process.h"
#include "zimbra_watch.h"

#include <stdio.h>
#include <sys/param.h>
#include <unistd.h>

enum {
	RESERVE_MS = 1000, /* reserved before a deadline, to report the result */
	GRACE_SHARE = 12,  /* 1/12 of the start timeout */
	GRACE_MAX_MS = 30 * 1000,
};

uint32_t zimbra_left_ms(const struct driver_context *context)
{
	uint64_t now_ms = monotonic_ms() + RESERVE_MS;

	return now_ms < context->deadline_ms ? (uint32_t)(context->deadline_ms - now_ms) : 0;
}

uint32_t zimbra_grace_ms(const struct driver_context *context)
{
	return MIN(context->resource->start_timeout_ms / GRACE_SHARE, GRACE_MAX_MS);
}

/* Valid until the next call. */
static const char *unfinished_mark(const struct driver_context *context)
{
	static char path[CONFIG_PATH_SIZE + CONFIG_NAME_SIZE + 32];

	snprintf(path, sizeof(path), "%s/%s.unfinished", driver_run_directory,
		 context->service->name);
	return path;
}

void zimbra_mark_unfinished(const struct driver_context *context, bool unfinished)
{
	if (unfinished)
		driver_mark(unfinished_mark(context));
	else
		unlink(unfinished_mark(context));
}

enum outcome zimbra_probe(struct driver_context *context)
{
	char failing[ZIMBRA_CHECKS_TEXT_SIZE];
	unsigned count = zimbra_process_find(context)->count;
	char command[ZIMBRA_OPERATOR_SIZE];
	bool late;

	if (count == 0) {
		driver_say(context, "no Zimbra process is running");
		zimbra_mark_unfinished(context, false);
		return OUTCOME_DOWN;
	}
	if (access(unfinished_mark(context), F_OK) == 0) {
		driver_say(context, "%u processes, left by an interrupted start or stop", count);
		return OUTCOME_PARTIAL;
	}
	if (zimbra_checks_failing(context, NULL, failing, &late) == 0) {
		driver_say(context, "%u processes, health checks passed", count);
		return OUTCOME_UP;
	}
	driver_say(context, "%u processes, health check failed: %s", count, failing);
	/* A server that only times out is running, and one that an administrator is restarting will
	   come back. The monitor checks both, with a longer timeout. */
	if (late || !zimbra_operator_at_work(context, command))
		return late ? OUTCOME_UP : OUTCOME_PARTIAL;
	driver_say_more(context, "an administrator is running %s", command);
	return OUTCOME_UP;
}

/* The daemon adopts Zimbra if it is up, and stops it otherwise. Zimbra may be starting right now,
   so it gets as many attempts as the monitor allows (`fall`). */
static enum outcome probe_with_retries(struct driver_context *context)
{
	const struct resource_config *resource = context->resource;
	enum outcome outcome = zimbra_probe(context);

	for (unsigned attempt = 1;
	     attempt < resource->fall && outcome == OUTCOME_PARTIAL &&
	     zimbra_left_ms(context) > resource->zimbra.check_interval_ms + HEALTH_TIMEOUT_MS;
	     attempt++) {
		sleep_ms(resource->zimbra.check_interval_ms);
		outcome = zimbra_probe(context);
	}
	return outcome;
}

/* Not by the cgroup, which also has the processes of OCF resources that were just started. */
static enum outcome find_leftover(struct driver_context *context)
{
	struct driver_context anywhere = *context;

	anywhere.payload_cgroup = NULL;
	return zimbra_process_find(&anywhere)->count > 0 ? OUTCOME_UP : OUTCOME_DOWN;
}

static enum verdict monitor(struct driver_context *context)
{
	return zimbra_watch_check(context, NULL);
}

const struct resource_driver zimbra_driver = {
	.probe = probe_with_retries,
	.start = zimbra_start,
	.stop = zimbra_stop,
	.monitor = monitor,
	.watch = zimbra_watch,
	.find_leftover = find_leftover,
};
