/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_parallel.h"

#include <string.h>
#include <sys/param.h>

#include "clocks.h"
#include "program.h"
#include "zimbra_checks.h"
#include "zimbra_generated.h"
#include "zimbra_last_start.h"
#include "zimbra_note.h"
#include "zimbra_pid_files.h"
#include "zimbra_process.h"
#include "zimbra_schedule.h"
#include "zimbra_timing.h"

#define PLAIN_ORDER "using zmcontrol's order: "

/* A *_SHARE of n means 1/n. */
enum {
	ZMCONTROL_SHARE = 3, /* of a start's time is left for zmcontrol */
	PREPARE_SHARE = 8,   /* of an operation's time, for each step that is only a preparation */
	EXIT_MS = 3000,	     /* for the last processes, after the stop scripts have ended */
};

bool zimbra_parallel_is_wanted(const struct driver_context *context)
{
	return strcmp(context->resource->zimbra.start, "parallel") == 0;
}

static uint64_t preparation_end_ms(const struct driver_context *context)
{
	return monotonic_ms() + zimbra_left_ms(context) / PREPARE_SHARE;
}

/* Opens the scripts if this installation allows a parallel start and stop. */
static bool open_scripts(struct zimbra_scripts *scripts, const struct driver_context *context,
			 char why[ZIMBRA_WHY_SIZE])
{
	if (!zimbra_installed_is_known(context, why) ||
	    !zimbra_scripts_open(scripts, context, preparation_end_ms(context), why))
		return false;
	if (zimbra_scripts_allow_parallel(scripts, why))
		return true;
	zimbra_scripts_close(scripts);
	return false;
}

/* ---- start ---------------------------------------------------------------------------------- */

static bool has_clamd_conf(const struct driver_context *context)
{
	struct stat facts;

	return zimbra_installed_stat(context, "conf/clamd.conf", &facts) && facts.st_size > 0;
}

/* Returns whether all servers can start in parallel. */
static bool plan_all(struct zimbra_parallel *parallel)
{
	struct driver_context *context = parallel->progress->context;
	char why[ZIMBRA_WHY_SIZE] = "a part of Zimbra is already running";

	parallel->has_scripts = zimbra_process_find(context)->count == 0 &&
				open_scripts(&parallel->scripts, context, why);
	if (parallel->has_scripts && zimbra_last_start_is_current(context, why))
		return true;
	zimbra_note(context, PLAIN_ORDER "%s", why);
	return false;
}

/* A power failure may have left the list of services empty. clamd's file then shows that it ran. */
static bool plan_clamd(struct zimbra_parallel *parallel)
{
	struct driver_context *context = parallel->progress->context;
	uint32_t enabled = parallel->progress->enabled;
	char why[ZIMBRA_WHY_SIZE];

	if (enabled ? !(enabled & ZIMBRA_BIT(ZIMBRA_CLAMD)) : !has_clamd_conf(context))
		return false;
	if (!parallel->has_scripts)
		parallel->has_scripts = zimbra_scripts_open(&parallel->scripts, context,
							    preparation_end_ms(context), why);
	if (!parallel->has_scripts)
		zimbra_note(context, "clamd cannot start before the MTA: %s", why);
	return parallel->has_scripts;
}

void zimbra_parallel_plan(struct zimbra_parallel *parallel, struct zimbra_progress *progress)
{
	*parallel = (struct zimbra_parallel){.progress = progress};
	if (zimbra_parallel_is_wanted(progress->context) && plan_all(parallel))
		parallel->early = progress->enabled & ZIMBRA_STARTED_DIRECTLY;
	else if (plan_clamd(parallel))
		parallel->early = ZIMBRA_BIT(ZIMBRA_CLAMD);
}

static void stop_again(struct zimbra_parallel *parallel, uint32_t set, uint64_t end_ms)
{
	zimbra_progress_set(parallel->progress, set, SERVER_WAITING);
	zimbra_schedule_stop(&parallel->scripts, set, end_ms);
}

/* After a power failure during zmconfigd's pass, the file is missing or empty. Its values are in
   LDAP. */
static void generate_clamd_conf(struct zimbra_parallel *parallel, uint64_t end_ms)
{
	struct zimbra_progress *progress = parallel->progress;
	char why[ZIMBRA_WHY_SIZE];
	struct zimbra_script script;

	if (!zimbra_schedule_start(&parallel->scripts, progress,
				   progress->enabled & ZIMBRA_BIT(ZIMBRA_LDAP), end_ms, why))
		return;
	zimbra_scripts_begin(&parallel->scripts, &script,
			     (const char *[]){"libexec/configrewrite", "antivirus", NULL}, NULL);
	zimbra_scripts_wait(&script, end_ms);
}

/* Without a list of services, only clamd is probed, and only meanwhile. */
static bool start_early(struct zimbra_parallel *parallel, uint64_t end_ms,
			char why[ZIMBRA_WHY_SIZE])
{
	struct zimbra_progress *progress = parallel->progress;
	uint32_t enabled = progress->enabled;
	bool are_up;

	if (enabled == 0) {
		progress->enabled = parallel->early;
		zimbra_progress_set(progress, parallel->early, SERVER_WAITING);
	}
	are_up = zimbra_schedule_start(&parallel->scripts, progress, parallel->early, end_ms, why);
	progress->enabled = enabled;
	return are_up;
}

void zimbra_parallel_start(struct zimbra_parallel *parallel)
{
	struct zimbra_progress *progress = parallel->progress;
	uint32_t time_ms = zimbra_left_ms(progress->context);
	uint64_t end_ms = monotonic_ms() + time_ms - time_ms / ZMCONTROL_SHARE;
	char why[ZIMBRA_WHY_SIZE];

	if (!parallel->early)
		return;
	if (parallel->early == ZIMBRA_BIT(ZIMBRA_CLAMD) && !has_clamd_conf(progress->context))
		generate_clamd_conf(parallel, end_ms);
	zimbra_generated_digests(progress->context, parallel->digests);
	if (start_early(parallel, end_ms, why)) {
		parallel->succeeded =
			parallel->early == (progress->enabled & ZIMBRA_STARTED_DIRECTLY);
		return;
	}
	zimbra_note(progress->context, PLAIN_ORDER "%s", why);
	/* zmcontrol starts amavis before clamd, and counts on Postfix to be down meanwhile. */
	if (progress->in_state[SERVER_FAILED] & ZIMBRA_BIT(ZIMBRA_CLAMD))
		stop_again(parallel, progress->in_state[SERVER_UP] & ZIMBRA_BIT(ZIMBRA_POSTFIX),
			   preparation_end_ms(progress->context));
	parallel->early &= ~progress->in_state[SERVER_WAITING];
}

/* zmconfigd's first pass restarts nothing. */
static bool restart_changed(struct zimbra_parallel *parallel, uint64_t end_ms)
{
	struct zimbra_progress *progress = parallel->progress;
	uint32_t up = progress->in_state[SERVER_UP] & ZIMBRA_STARTED_DIRECTLY;
	uint32_t changed = zimbra_generated_changed(progress->context, parallel->digests) &
			   parallel->early & up;
	uint32_t set = changed | (zimbra_servers_dependents(changed) & up);
	char names[128], all[128], why[ZIMBRA_WHY_SIZE];

	if (!changed)
		return true;
	zimbra_servers_name(changed, names, sizeof(names));
	zimbra_servers_name(set, all, sizeof(all));
	zimbra_note(progress->context, "zmconfigd changed the configuration of %s; restarting %s",
		    names, all);
	stop_again(parallel, set, end_ms);
	if (zimbra_schedule_start(&parallel->scripts, progress, set, end_ms, why))
		return true;
	driver_say(progress->context, "restart with the new configuration failed: %s", why);
	return false;
}

bool zimbra_parallel_finish(struct zimbra_parallel *parallel)
{
	struct zimbra_progress *progress = parallel->progress;
	uint64_t end_ms = monotonic_ms() + zimbra_left_ms(progress->context);
	bool is_wanted = zimbra_parallel_is_wanted(progress->context);
	/* A restart of clamd must know whether amavis is up. */
	uint32_t awaited = is_wanted ? ZIMBRA_PROBED
				     : ZIMBRA_BIT(ZIMBRA_ZMCONFIGD) | ZIMBRA_BIT(ZIMBRA_AMAVIS);

	if (!parallel->has_scripts)
		return true;
	zimbra_progress_catch_up(progress);
	/* On a slow host, zmcontrol gives up on zmconfigd before the first pass is over. */
	zimbra_progress_await(progress, awaited & ~progress->in_state[SERVER_FAILED],
			      MIN(end_ms, monotonic_ms() + zimbra_grace_ms(progress->context)));
	if (!(progress->in_state[SERVER_UP] & ZIMBRA_BIT(ZIMBRA_ZMCONFIGD)))
		zimbra_note(progress->context, "zmconfigd does not answer; the servers keep the "
					       "configuration that they started with");
	else if (!restart_changed(parallel, end_ms))
		return false;
	if (is_wanted)
		zimbra_schedule_flush(&parallel->scripts, progress, end_ms);
	return true;
}

void zimbra_parallel_close(struct zimbra_parallel *parallel)
{
	zimbra_scripts_close(&parallel->scripts);
}

/* Zimbra's log rotation does the same each night. No other server is restarted. */
bool zimbra_parallel_regenerate(struct zimbra_progress *progress)
{
	const struct driver_context *context = progress->context;
	const uint32_t zmconfigd = progress->enabled & ZIMBRA_BIT(ZIMBRA_ZMCONFIGD);
	uint32_t time_ms = zimbra_left_ms(context);
	uint64_t end_ms = monotonic_ms() + time_ms - time_ms / ZMCONTROL_SHARE;
	struct zimbra_scripts scripts;
	char why[ZIMBRA_WHY_SIZE];
	bool answers;

	if (!zmconfigd || !zimbra_parallel_is_wanted(context) ||
	    zimbra_last_start_is_current(context, why) || !open_scripts(&scripts, context, why))
		return false;
	zimbra_note(progress->context, "restarting zmconfigd, to allow a parallel start: %s", why);
	zimbra_last_start_remove(context);
	zimbra_schedule_stop(&scripts, zmconfigd, preparation_end_ms(context));
	/* The database is not probed here, so its I/O would be taken for a crash recovery. */
	progress->enabled = zmconfigd;
	zimbra_progress_set(progress, zmconfigd, SERVER_WAITING);
	/* On a slow host, the script gives up before the first pass is over. */
	answers = zimbra_schedule_start(&scripts, progress, zmconfigd, end_ms, why) ||
		  zimbra_progress_await(progress, zmconfigd,
					MIN(end_ms, monotonic_ms() + zimbra_grace_ms(context)));
	if (!answers)
		zimbra_note(progress->context, "the next start will use zmcontrol's order: %s",
			    why);
	zimbra_scripts_close(&scripts);
	return answers;
}

/* ---- stop ----------------------------------------------------------------------------------- */

/* Does what clients do not notice, while they are still served. Returns what it has stopped. */
static uint32_t prepare_stop(const struct zimbra_scripts *scripts, uint32_t set)
{
	static const char *const flush_pages[] = {"bin/mysql", "-e",
						  "set global innodb_max_dirty_pages_pct=0"};
	char failing[ZIMBRA_CHECKS_TEXT_SIZE];
	uint32_t unnoticed = 0;
	bool late;

	if (zimbra_checks_failing(scripts->context, NULL, failing, &late) != 0)
		return 0; /* clients are already waiting */
	if (set & ZIMBRA_BIT(ZIMBRA_MYSQL))
		zimbra_scripts_run(scripts, flush_pages, preparation_end_ms(scripts->context));
	zimbra_servers_each(server, set)
		if (zimbra_servers[server].unnoticed)
			unnoticed |= ZIMBRA_BIT(server);
	zimbra_schedule_stop(scripts, unnoticed, preparation_end_ms(scripts->context));
	return unnoticed;
}

/* Runs in a child, because it may hang on suspended disk I/O. */
static int stop_servers(void *data)
{
	const struct driver_context *context = data;
	uint64_t end_ms = monotonic_ms() + zimbra_left_ms(context);
	uint32_t set = zimbra_installed_servers(context) & ~ZIMBRA_BIT(ZIMBRA_ZMCONFIGD);
	struct zimbra_scripts scripts;
	char why[ZIMBRA_WHY_SIZE];

	if (!open_scripts(&scripts, context, why))
		return -1;
	zimbra_pid_files_remove_stale(context);
	/* zmconfigd restarts servers that it finds stopped. */
	zimbra_schedule_stop(&scripts, ZIMBRA_BIT(ZIMBRA_ZMCONFIGD), preparation_end_ms(context));
	set &= ~prepare_stop(&scripts, set);
	zimbra_schedule_stop(&scripts, set, end_ms);
	zimbra_scripts_close(&scripts);
	zimbra_process_await_end(context, MIN(end_ms, monotonic_ms() + EXIT_MS));
	zimbra_last_start_touch(context);
	return 0;
}

bool zimbra_parallel_stop(const struct driver_context *context, uint32_t time_ms)
{
	struct driver_context limited = *context;

	limited.deadline_ms = monotonic_ms() + time_ms;
	return program_run(&(struct program){
		       .timeout_ms = time_ms, .prepare = stop_servers, .data = &limited}) == 0;
}
