/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The driver for systemd units: probe, start and stop. systemd_watch.c monitors a running unit.
 *
 * A unit counts as stopped when it, its parts and their triggers are down, and no process is left
 * in their cgroups.
 */
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "systemd_order.h"
#include "systemd_unit.h"

enum {
	RESERVE_MS = 500,   /* reserved before a deadline, to report the result */
	ANSWER_MS = 500,    /* reserved before that, for a last state query */
	POLL_MS = 1000,	    /* polling interval, in case a D-Bus signal is lost */
	STALL_MS = 1500,    /* more than POLL_MS, which may lie between two stop jobs */
	EXIT_POLL_MS = 100, /* no signal reports the exit of a stopped unit's processes */
};

struct work {
	struct driver_context *context;
	struct systemd_bus bus;
	struct systemd_units units;
	uint64_t progress_ms; /* stop: when a unit was last seen stopping */
};

static enum outcome run_with_bus(struct driver_context *context,
				 enum outcome (*act)(struct work *work))
{
	struct work work = {
		.context = context,
		.bus.deadline_ms = context->deadline_ms - RESERVE_MS,
	};
	enum outcome outcome;

	context->text[0] = '\0';
	outcome = act(&work);
	systemd_bus_close(&work.bus);
	return outcome;
}

static int explain_query(struct work *work, int result)
{
	if (result != 0)
		driver_say(work->context, "cannot get the state of %s from systemd: %s",
			   work->context->resource->systemd.unit, work->bus.error);
	return result;
}

static int query_units(struct work *work)
{
	const char *name = work->context->resource->systemd.unit;

	return explain_query(work, systemd_unit_query(&work->bus, name, &work->units));
}

static int query_with_triggers(struct work *work)
{
	const char *name = work->context->resource->systemd.unit;

	return explain_query(work, systemd_unit_query_all(&work->bus, name, &work->units));
}

static int refresh_units(struct work *work)
{
	return explain_query(work, systemd_unit_refresh(&work->bus, &work->units));
}

/* Ignores state changes while the job runs: they do not need a query. */
static void wait_for_job(struct work *work, uint64_t until_ms)
{
	bool changed;

	do
		systemd_bus_wait(&work->bus, -1, until_ms, &changed);
	while (changed && monotonic_ms() < until_ms);
}

/* Returns false at the deadline. */
static bool wait_for_change(struct work *work, uint32_t poll_ms)
{
	uint64_t now_ms = monotonic_ms(), end_ms = work->bus.deadline_ms - ANSWER_MS;
	uint64_t until_ms = MIN(now_ms + poll_ms, end_ms);

	if (now_ms >= end_ms)
		return false;
	if (work->bus.job[0] && !work->bus.result[0])
		wait_for_job(work, until_ms);
	else
		systemd_unit_wait(&work->bus, -1, until_ms);
	return true;
}

static int queue_job(struct work *work, const char *method, const char *unit, const char *mode)
{
	sd_bus_message *reply = systemd_bus_call(&work->bus, method, "ss", unit, mode);
	const char *job = "";

	work->bus.result[0] = '\0';
	if (!reply)
		return -1;
	sd_bus_message_read(reply, "o", &job);
	snprintf(work->bus.job, sizeof(work->bus.job), "%s", job);
	sd_bus_message_unref(reply);
	return 0;
}

/* ---- probe ---------------------------------------------------------------------------------- */

static const struct systemd_unit *find_up(const struct systemd_units *units)
{
	for (unsigned i = 0; i < units->count; i++)
		if (units->of[i].state != SYSTEMD_DOWN)
			return &units->of[i];
	return NULL;
}

static const struct systemd_unit *find_with_processes(struct work *work)
{
	for (unsigned i = 0; i < work->units.count; i++)
		if (systemd_unit_has_processes(&work->bus, &work->units.of[i]))
			return &work->units.of[i];
	return NULL;
}

/* A unit that is starting counts as up: the monitor applies the start timeout. */
static enum outcome probe(struct work *work)
{
	const struct systemd_unit *unit = &work->units.of[0], *rest;

	work->bus.is_impatient = true;
	do
		if (query_with_triggers(work) != 0)
			return OUTCOME_FAILED;
	while (unit->state == SYSTEMD_STOPPING && wait_for_change(work, POLL_MS));
	if (unit->state == SYSTEMD_UP || unit->state == SYSTEMD_STARTING)
		return OUTCOME_UP;
	rest = find_up(&work->units);
	if (!rest)
		rest = find_with_processes(work);
	if (!rest)
		return OUTCOME_DOWN;
	if (work->bus.unreachable) {
		explain_query(work, -1);
		return OUTCOME_FAILED;
	}
	driver_say(work->context, "%s is %s (%s), but has not stopped completely", unit->name,
		   unit->active, unit->sub);
	if (rest->state == SYSTEMD_DOWN)
		driver_say_more(work->context, "%s has left processes running", rest->name);
	else if (rest != unit)
		driver_say_more(work->context, "%s is %s", rest->name, rest->active);
	return OUTCOME_PARTIAL;
}

static enum outcome systemd_probe(struct driver_context *context)
{
	return run_with_bus(context, probe);
}

static enum outcome find_leftover(struct work *work)
{
	if (query_with_triggers(work) != 0)
		return OUTCOME_FAILED;
	return find_up(&work->units) || find_with_processes(work) ? OUTCOME_UP : OUTCOME_DOWN;
}

static enum outcome systemd_find_leftover(struct driver_context *context)
{
	return run_with_bus(context, find_leftover);
}

/* ---- stop ----------------------------------------------------------------------------------- */

static void signal_all(struct work *work, int number)
{
	for (unsigned i = 0; i < work->units.count; i++)
		sd_bus_message_unref(systemd_bus_call(&work->bus, "KillUnit", "ssi",
						      work->units.of[i].name, "all", number));
}

/* Triggers first, or they could start the unit again. */
static void stop_all(struct work *work, const char *mode)
{
	const struct systemd_units *units = &work->units;

	for (unsigned i = 0; i < units->count; i++) {
		const struct systemd_unit *unit =
			&units->of[(units->count - units->triggers + i) % units->count];

		if (unit->state != SYSTEMD_DOWN)
			queue_job(work, "StopUnit", unit->name, mode);
	}
}

/* Whether a unit is not down and no job will stop it: it is new, or somebody's start has replaced
   the stop job. */
static bool needs_stop_job(const struct systemd_units *units)
{
	for (unsigned i = 0; i < units->count; i++)
		if (!units->of[i].has_job &&
		    (units->of[i].state == SYSTEMD_UP || units->of[i].state == SYSTEMD_STARTING))
			return true;
	return false;
}

/* Whether the stop jobs have been waiting for a while, and none of them runs. */
static bool is_stalled(struct work *work)
{
	for (unsigned i = 0; i < work->units.count; i++)
		if (strcmp(work->units.of[i].active, "deactivating") == 0)
			work->progress_ms = monotonic_ms();
	return monotonic_ms() >= work->progress_ms + STALL_MS && find_up(&work->units);
}

/* When all known units are down, looks for parts and triggers that were started since. */
static int follow_stop(struct work *work)
{
	if (refresh_units(work) != 0)
		return -1;
	if (!find_up(&work->units) && query_with_triggers(work) != 0)
		return -1;
	if (needs_stop_job(&work->units))
		stop_all(work, "replace");
	/* The jobs may be ordered after the stop of zcsmgr, which waits for them. */
	if (is_stalled(work) && systemd_order_is_daemon_stopping(&work->bus))
		stop_all(work, "ignore-dependencies");
	return 0;
}

/* A wait must not pass kill_ms: a later kill might leave no time to see its effect. */
static uint32_t stop_poll_ms(uint64_t kill_ms)
{
	uint64_t left_ms = monotonic_left_ms(kill_ms);

	return left_ms > 0 ? (uint32_t)MIN(left_ms, POLL_MS) : EXIT_POLL_MS;
}

/* A failed stop makes the node self-fence. So the unit is killed before the deadline, even if
   systemd would wait longer. */
static enum outcome stop(struct work *work)
{
	uint64_t now_ms = monotonic_ms();
	uint64_t end_ms = MAX(work->bus.deadline_ms - ANSWER_MS, now_ms);
	uint64_t kill_ms = now_ms + (end_ms - now_ms) / 10 * 9;
	const struct systemd_unit *up, *rest;
	bool terminated = false;

	if (query_with_triggers(work) != 0)
		return OUTCOME_FAILED;
	systemd_order_remove(&work->bus, &work->units.of[0]);
	stop_all(work, "replace");
	work->progress_ms = monotonic_ms();
	do {
		if (follow_stop(work) != 0)
			return OUTCOME_FAILED;
		up = find_up(&work->units);
		rest = up ? up : find_with_processes(work);
		if (!rest)
			return OUTCOME_OK;
		if (monotonic_ms() >= kill_ms) {
			signal_all(work, SIGKILL);
			driver_say(work->context, "the unit did not stop in time and was killed");
		} else if (!up && !terminated) {
			signal_all(work, SIGTERM);
			signal_all(work, SIGCONT);
			driver_say(work->context, "ended the processes that %s left running",
				   rest->name);
			terminated = true;
		}
	} while (wait_for_change(work, up ? stop_poll_ms(kill_ms) : EXIT_POLL_MS));
	return driver_fail(work->context, "%s did not stop; see `systemctl status '%s'`",
			   rest->name, rest->name);
}

static enum outcome systemd_stop(struct driver_context *context)
{
	return run_with_bus(context, stop);
}

/* ---- start ---------------------------------------------------------------------------------- */

/* Otherwise systemd may refuse to start a unit that has failed often. The restart limit is set in
   zcsmgr.conf. */
static void reset_failed(struct work *work)
{
	for (unsigned i = 0; i < work->units.count; i++)
		if (strcmp(work->units.of[i].active, "failed") == 0)
			sd_bus_message_unref(systemd_bus_call(&work->bus, "ResetFailedUnit", "s",
							      work->units.of[i].name));
}

static enum outcome start_outcome(struct work *work)
{
	const struct systemd_unit *unit = &work->units.of[0];
	const struct systemd_unit *part = systemd_unit_failed_part(&work->units);

	/* The job's result may have arrived during the state query. */
	systemd_unit_wait(&work->bus, -1, 0);
	if (unit->state == SYSTEMD_UP && !part)
		return OUTCOME_OK;
	systemd_unit_explain(&work->bus, part ? part : unit, work->context);
	return OUTCOME_FAILED;
}

static enum outcome start(struct work *work)
{
	struct driver_context *context = work->context;
	const struct systemd_unit *unit = &work->units.of[0];

	if (query_units(work) != 0 ||
	    systemd_unit_is_unusable(unit, context->text, sizeof(context->text)))
		return OUTCOME_FAILED;
	if (unit->state == SYSTEMD_UP && !systemd_unit_failed_part(&work->units))
		return OUTCOME_OK;
	/* systemd would start nothing, as the unit is active. */
	if (unit->state == SYSTEMD_UP && stop(work) != OUTCOME_OK)
		return OUTCOME_FAILED;
	reset_failed(work);
	if (queue_job(work, "StartUnit", unit->name, "replace") != 0)
		return driver_fail(context, "the request to start %s failed: %s", unit->name,
				   work->bus.error);
	do
		if (!wait_for_change(work, POLL_MS)) {
			return driver_fail(context,
					   "%s is still %s (%s); see `systemctl status '%s'`",
					   unit->name, unit->active, unit->sub, unit->name);
		} else if (query_units(work) != 0) {
			return OUTCOME_FAILED;
		}
	while (!work->bus.result[0] &&
	       (unit->state == SYSTEMD_STARTING || unit->state == SYSTEMD_STOPPING));
	return start_outcome(work);
}

static enum outcome systemd_start(struct driver_context *context)
{
	return run_with_bus(context, start);
}

static enum outcome preflight(struct work *work)
{
	struct driver_context *context = work->context;

	work->bus.is_impatient = true;
	if (!context->resource->optional && query_units(work) == 0 &&
	    systemd_unit_is_unusable(&work->units.of[0], context->text, sizeof(context->text)))
		return OUTCOME_BUSY;
	return OUTCOME_OK;
}

static enum outcome systemd_preflight(struct driver_context *context)
{
	return run_with_bus(context, preflight);
}

const struct resource_driver systemd_driver = {
	.probe = systemd_probe,
	.start = systemd_start,
	.stop = systemd_stop,
	.preflight = systemd_preflight,
	.monitor = systemd_monitor,
	.watch = systemd_watch,
	.find_leftover = systemd_find_leftover,
	.watch_leftover = systemd_watch_leftover,
};
