/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_schedule.h"

#include <sys/param.h>

#include "clocks.h"
#include "zimbra_control.h"
#include "zimbra_process.h"
#include "zimbra_timing.h"

enum { FAILURE_CHECK_MS = 1000 }; /* each check reads the table of processes */

/* ---- start ---------------------------------------------------------------------------------- */

struct start {
	const struct zimbra_scripts *scripts;
	struct zimbra_progress *progress;
	uint32_t set;
	uint64_t end_ms;
	char *why;
	struct zimbra_script running[ZIMBRA_SERVERS];
};

static uint32_t in_state(const struct start *start, enum server_state state)
{
	return start->set & start->progress->in_state[state];
}

/* Without "norewrite" a script would launch a zmconfigd of its own. */
static void begin_ready(struct start *start)
{
	uint32_t missing = start->set & ~in_state(start, SERVER_UP);
	uint32_t failed = in_state(start, SERVER_FAILED);
	uint32_t coming = missing & ~failed & ~zimbra_servers_dependents(failed);

	zimbra_servers_each(server, in_state(start, SERVER_WAITING)) {
		const struct zimbra_server_facts *facts = &zimbra_servers[server];

		if ((facts->needs & missing) || (facts->after & coming))
			continue;
		zimbra_scripts_begin(start->scripts, &start->running[server],
				     (const char *[]){facts->script, "start", "norewrite"},
				     start->scripts->context->payload_cgroup);
		zimbra_progress_set(start->progress, ZIMBRA_BIT(server), SERVER_STARTING);
	}
}

static bool is_loading(const struct driver_context *context, enum zimbra_server server)
{
	const struct zimbra_processes *processes = zimbra_process_find(context);

	for (unsigned i = 0; i < processes->count; i++)
		if (zimbra_servers_lists(zimbra_servers[server].processes,
					 processes->list[i].facts.name))
			return true;
	return false;
}

/* The exit code alone proves nothing: zmclamdctl succeeds before clamd has loaded its signatures,
   and zmmailboxdctl fails after 60 s while mailboxd is still starting. */
static bool has_failed(struct start *start, enum zimbra_server server)
{
	const struct driver_context *context = start->scripts->context;
	struct zimbra_script *script = &start->running[server];

	if (!zimbra_scripts_has_ended(script, start->end_ms))
		return false;
	if (monotonic_ms() >= start->end_ms)
		return true;
	if (script->code == 0 && monotonic_ms() < script->ended_ms + zimbra_grace_ms(context))
		return false;
	return !is_loading(context, server);
}

static void find_failures(struct start *start)
{
	zimbra_servers_each(server, in_state(start, SERVER_STARTING)) {
		const struct zimbra_script *script = &start->running[server];

		if (!has_failed(start, server))
			continue;
		if (!in_state(start, SERVER_FAILED))
			zimbra_installed_refuse(
				start->why, "%s does not answer; %s %s: %s",
				zimbra_servers[server].name, zimbra_servers[server].script,
				zimbra_control_ended(script->code), script->last_line);
		zimbra_progress_set(start->progress, ZIMBRA_BIT(server), SERVER_FAILED);
	}
}

void zimbra_schedule_flush(const struct zimbra_scripts *scripts,
			   const struct zimbra_progress *progress, uint64_t end_ms)
{
	const uint32_t route =
		ZIMBRA_BIT(ZIMBRA_CLAMD) | ZIMBRA_BIT(ZIMBRA_AMAVIS) | ZIMBRA_BIT(ZIMBRA_MAILBOXD);
	uint32_t up = progress->in_state[SERVER_UP];

	if ((up & ZIMBRA_BIT(ZIMBRA_POSTFIX)) && !(route & progress->enabled & ~up))
		zimbra_scripts_run(scripts, (const char *[]){"common/sbin/postqueue", "-f", NULL},
				   end_ms);
}

/* The time of a crash recovery does not count here either. */
static void probe(struct start *start)
{
	uint32_t before_ms = start->progress->recovery.extended_ms;

	zimbra_progress_probe(start->progress, in_state(start, SERVER_STARTING));
	start->end_ms += start->progress->recovery.extended_ms - before_ms;
}

bool zimbra_schedule_start(const struct zimbra_scripts *scripts, struct zimbra_progress *progress,
			   uint32_t set, uint64_t end_ms, char why[ZIMBRA_WHY_SIZE])
{
	struct start start = {
		.scripts = scripts, .progress = progress, .set = set, .end_ms = end_ms, .why = why};
	uint64_t check_ms = 0;

	begin_ready(&start);
	while (in_state(&start, SERVER_STARTING)) {
		sleep_ms(ZIMBRA_POLL_MS);
		probe(&start);
		if (monotonic_ms() >= MIN(check_ms, start.end_ms)) {
			find_failures(&start);
			check_ms = monotonic_ms() + FAILURE_CHECK_MS;
		}
		begin_ready(&start);
	}
	zimbra_schedule_flush(scripts, progress, start.end_ms);
	/* zmcontrol calls the scripts again, and mysql.server fails beside another one. */
	end_ms = MIN(start.end_ms, monotonic_ms() + zimbra_grace_ms(scripts->context));
	zimbra_servers_each(server, set)
		zimbra_scripts_wait(&start.running[server], end_ms);
	return in_state(&start, SERVER_UP) == set;
}

/* ---- stop ----------------------------------------------------------------------------------- */

void zimbra_schedule_stop(const struct zimbra_scripts *scripts, uint32_t set, uint64_t end_ms)
{
	struct zimbra_script running[ZIMBRA_SERVERS];
	uint32_t begun = 0;

	while (set && monotonic_ms() < end_ms) {
		zimbra_servers_each(server, set & ~begun) {
			if (zimbra_servers_dependents(ZIMBRA_BIT(server)) & set)
				continue;
			zimbra_scripts_begin(
				scripts, &running[server],
				(const char *[]){zimbra_servers[server].script, "stop", NULL},
				NULL);
			begun |= ZIMBRA_BIT(server);
		}
		sleep_ms(ZIMBRA_POLL_MS);
		zimbra_servers_each(server, set & begun)
			if (zimbra_scripts_has_ended(&running[server], end_ms))
				set &= ~ZIMBRA_BIT(server);
	}
	zimbra_servers_each(server, set & begun)
		zimbra_scripts_wait(&running[server], end_ms);
}
