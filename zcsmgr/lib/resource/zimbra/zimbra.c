/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The driver for Zimbra. zmcontrol starts and stops Zimbra, but its exit codes and Zimbra's pid
 * files are not reliable. The driver goes by which processes run, and which servers respond on
 * their ports.
 */
#include "clocks.h"
#include "common_preflight.h"
#include "driver.h"
#include "zimbra_guard.h"
#include "zimbra_probe.h"
#include "zimbra_process.h"
#include "zimbra_start.h"
#include "zimbra_stop.h"
#include "zimbra_timing.h"
#include "zimbra_validate.h"
#include "zimbra_watch.h"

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

/* An adoption is done only when Zimbra syncs. */
static enum outcome probe(struct driver_context *context)
{
	enum outcome outcome = probe_with_retries(context);

	if (outcome == OUTCOME_UP && context->is_adoption)
		zimbra_guard_repair(context);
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

static enum outcome preflight(struct driver_context *context)
{
	return preflight_validate(context, zimbra_validate_preflight);
}

const struct resource_driver zimbra_driver = {
	.probe = probe,
	.start = zimbra_start,
	.stop = zimbra_stop,
	.preflight = preflight,
	.monitor = monitor,
	.watch = zimbra_watch,
	.find_leftover = find_leftover,
};
