/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Stops Zimbra: with its own scripts, then with signals, until no process is left. */
#include "zimbra_stop.h"

#include "cgroup.h"
#include "clocks.h"
#include "zimbra_client_port.h"
#include "zimbra_control.h"
#include "zimbra_parallel.h"
#include "zimbra_probe.h"
#include "zimbra_process.h"
#include "zimbra_timing.h"

#include <signal.h>
#include <stdio.h>
#include <sys/param.h>

/* A *_SHARE of n means 1/n. */
enum {
	/* Reserved from the stop timeout for signals, in case zmcontrol hangs. A database writes
	   its buffers after TERM. After KILL, processes can only end. */
	TERM_SHARE = 4,
	TERM_MAX_MS = 60 * 1000,
	KILL_SHARE = 5,
	KILL_MAX_MS = 20 * 1000,
	SIGNAL_AGAIN_MS = 1000,
};

/* Whether no process is left, or only the database if it may stay. */
static bool has_ended(const struct driver_context *context, bool database_too)
{
	const struct zimbra_processes *processes = zimbra_process_find(context);

	for (unsigned i = 0; i < processes->count; i++)
		if (database_too || !processes->list[i].database)
			return false;
	return true;
}

/* Repeats the signal, because new processes may appear, until all have ended or the time is up.
   Returns whether they have. */
static bool signal_until(const struct driver_context *context, int number, bool database_too,
			 uint64_t end_ms)
{
	do {
		uint64_t again_ms = monotonic_ms() + SIGNAL_AGAIN_MS;

		if (number == SIGKILL && context->payload_cgroup)
			cgroup_kill_except(context->payload_cgroup, DRIVER_OCF_CGROUP);
		zimbra_process_signal(context, number, database_too);
		while (monotonic_ms() < again_ms && monotonic_ms() < end_ms) {
			if (has_ended(context, database_too))
				return true;
			sleep_ms(ZIMBRA_POLL_MS);
		}
	} while (monotonic_ms() < end_ms);
	return has_ended(context, database_too);
}

/* The database gets the signal after all others have ended, or when half of the time is over. */
static bool terminate(const struct driver_context *context, uint64_t time_ms)
{
	uint64_t begin_ms = monotonic_ms();

	signal_until(context, SIGTERM, false, begin_ms + time_ms / 2);
	return signal_until(context, SIGTERM, true, begin_ms + time_ms);
}

/* Runs Zimbra's stop scripts, and describes the result in text. */
static void run_shutdown(const struct driver_context *context, uint32_t time_ms, char *text,
			 size_t size)
{
	static char output[ZIMBRA_OUTPUT_SIZE];
	uint64_t end_ms = monotonic_ms() + time_ms, now_ms;
	int code;

	if (!zimbra_control_exists(context, text, size))
		return;
	if (zimbra_parallel_is_wanted(context)) {
		zimbra_mark_unfinished(context, true);
		/* zmcontrol would launch ten JVMs to stop nothing. */
		if (zimbra_parallel_stop(context, time_ms) &&
		    zimbra_process_find(context)->count == 0) {
			snprintf(text, size, "parallel stop");
			return;
		}
		now_ms = monotonic_ms();
		time_ms = now_ms < end_ms ? (uint32_t)(end_ms - now_ms) : 0;
	}
	code = zimbra_control_run(context, ZIMBRA_SHUTDOWN, time_ms, NULL, output);
	snprintf(text, size, "zmcontrol shutdown %s: %.*s", zimbra_control_ended(code),
		 ZIMBRA_LAST_LINE_SIZE, zimbra_control_last_line(output));
}

static enum outcome kill_rest(struct driver_context *context, const char *shutdown_text,
			      const char *survivors, uint64_t end_ms)
{
	const struct zimbra_processes *left;
	char names[100];

	if (signal_until(context, SIGKILL, true, end_ms)) {
		driver_say(context, "%.140s; %.80s had to be killed", shutdown_text, survivors);
		return OUTCOME_OK;
	}
	left = zimbra_process_find(context);
	zimbra_process_describe(left, names, sizeof(names));
	return driver_fail(context,
			   "cannot kill %u processes: %s; they are hung in the kernel, probably on "
			   "suspended disk I/O",
			   left->count, names);
}

static enum outcome end_all(struct driver_context *context)
{
	uint32_t time_ms = zimbra_left_ms(context);
	uint32_t term_ms = MIN(time_ms / TERM_SHARE, TERM_MAX_MS);
	uint32_t kill_ms = MIN(time_ms / KILL_SHARE, KILL_MAX_MS);
	char shutdown_text[200], survivors[100];

	if (zimbra_process_find(context)->count == 0) {
		driver_say(context, "no Zimbra process is running");
		return OUTCOME_OK;
	}
	run_shutdown(context, time_ms - term_ms - kill_ms, shutdown_text, sizeof(shutdown_text));
	if (zimbra_process_find(context)->count == 0) {
		driver_say(context, "%s", shutdown_text);
		return OUTCOME_OK;
	}
	if (terminate(context, term_ms)) {
		driver_say(context, "%.200s; the remaining processes exited on SIGTERM",
			   shutdown_text);
		return OUTCOME_OK;
	}
	zimbra_process_describe(zimbra_process_find(context), survivors, sizeof(survivors));
	return kill_rest(context, shutdown_text, survivors,
			 monotonic_ms() + zimbra_left_ms(context));
}

enum outcome zimbra_stop(struct driver_context *context)
{
	enum outcome outcome = end_all(context);

	if (outcome == OUTCOME_OK) {
		zimbra_client_port_forget_all(context);
		zimbra_mark_unfinished(context, false);
	}
	return outcome;
}
