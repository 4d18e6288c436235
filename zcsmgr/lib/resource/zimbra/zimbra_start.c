/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Starts Zimbra, and waits until its servers answer. */
#include "zimbra_start.h"

#include "cleanup.h"
#include "clocks.h"
#include "user_file.h"
#include "zimbra_checks.h"
#include "zimbra_client_port.h"
#include "zimbra_control.h"
#include "zimbra_guard.h"
#include "zimbra_last_start.h"
#include "zimbra_ldap_monitor.h"
#include "zimbra_localconfig.h"
#include "zimbra_operator.h"
#include "zimbra_parallel.h"
#include "zimbra_pid_files.h"
#include "zimbra_probe.h"
#include "zimbra_process.h"
#include "zimbra_timing.h"

#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum {
	/* Time between health checks during a start: a twentieth of the time waited, within these
	   limits. */
	CHECK_MIN_MS = 50,
	CHECK_MAX_MS = 1000,
	CHECK_TIME_MS = 1000, /* with less time, healthy servers would time out */
	/* A *_SHARE of n means 1/n. Reserved from the start timeout, for health checks if zmcontrol
	   hangs. */
	CHECK_SHARE = 10,
	CHECK_TIME_MAX_MS = 5000,
	/* Idle servers still do some housekeeping, and answer our checks. */
	REST_SHARE = 20, /* of one processor's time */
	REST_MS = 200,
	/* How much of a start's time an administrator's own command may take to end. */
	OPERATOR_SHARE = 2,
	LAST_PROBE_MS = 2000, /* for the servers that zmcontrol has started last */
};

/*
 * If root has run Zimbra's tools, redo.log belongs to root, and the mail store cannot start. The
 * directory belongs to the Zimbra user, who must not be given another file through a symbolic or
 * hard link.
 */
static void chown_redo_log(const struct driver_context *context)
{
	char path[CONFIG_PATH_SIZE + 32];
	const struct passwd *user = getpwnam(context->resource->zimbra.user);
	struct stat found;
	auto_close int fd = -1;

	snprintf(path, sizeof(path), "%s/redolog/redo.log", context->resource->zimbra.directory);
	fd = user_file_open(path, O_PATH);
	if (fd < 0 && errno == ENOENT)
		return;
	if (fd < 0 || !user || fstat(fd, &found) != 0 ||
	    (found.st_uid != user->pw_uid && found.st_nlink == 1 &&
	     fchownat(fd, "", user->pw_uid, user->pw_gid, AT_EMPTY_PATH) != 0))
		fprintf(stderr, "%s: %s\n", path, strerror(errno));
}

static enum outcome start_failed(struct driver_context *context, const char *what, int code,
				 char *output)
{
	return driver_fail(context, "%.118s; zmcontrol startup %s: %.160s", what,
			   zimbra_control_ended(code), zimbra_control_first_failure(output));
}

/* State between two calls of rested_ms(); all 0 at first. */
struct rest {
	uint64_t since_ms;
	uint64_t worked_ms; /* processor time used by all processes until since_ms */
	unsigned count;
};

/* Returns how long Zimbra's processes have been almost idle, as far as the calls so far can tell.
   While Zimbra is starting, they are busy. */
static uint64_t rested_ms(struct rest *rest, const struct driver_context *context)
{
	const struct zimbra_processes *processes = zimbra_process_find(context);
	uint64_t now_ms = monotonic_ms(), ticks = 0, worked_ms, rest_ms;
	bool busy = false;

	for (unsigned i = 0; i < processes->count; i++) {
		ticks += processes->list[i].facts.worked;
		/* As a database does while it recovers. */
		busy = busy || processes->list[i].facts.waits_for_disk;
	}
	worked_ms = ticks * 1000 / (uint64_t)sysconf(_SC_CLK_TCK);
	rest_ms = REST_MS + (now_ms - rest->since_ms) / REST_SHARE;
	if (busy || rest->since_ms == 0 || rest->count != processes->count ||
	    worked_ms > rest->worked_ms + rest_ms)
		*rest = (struct rest){now_ms, worked_ms, processes->count};
	return now_ms - rest->since_ms;
}

/* A command that zmcontrol was running at its timeout may be about to exit. */
static bool ends_in_time(const struct driver_context *context)
{
	return zimbra_process_await_end(context, monotonic_ms() + zimbra_left_ms(context));
}

/*
 * Waits until all servers answer. They may do so after zmcontrol has failed, because it gives up on
 * the mail store before the store is up. Waiting ends early if no process is left, or if zmcontrol
 * has failed or LDAP was lost, and the processes that are left do nothing.
 */
static enum outcome wait_for_answers(struct zimbra_progress *progress, int code, char *output)
{
	struct driver_context *context = progress->context;
	char failing[ZIMBRA_CHECKS_TEXT_SIZE], what[ZIMBRA_CHECKS_TEXT_SIZE + 32];
	uint64_t begin_ms = monotonic_ms();
	uint32_t idle_ms = zimbra_grace_ms(context);
	struct rest rest = {0};
	struct zimbra_checks_memory memory = {0};
	bool late;

	while (zimbra_checks_failing(context, &memory, failing, &late) != 0) {
		uint32_t spent_ms = (uint32_t)(monotonic_ms() - begin_ms);
		uint32_t pause_ms = MIN(MAX(spent_ms / 20, CHECK_MIN_MS), CHECK_MAX_MS);
		bool is_over = zimbra_left_ms(context) < pause_ms + CHECK_TIME_MS;

		if (zimbra_recovery_is_active(&progress->recovery))
			rest = (struct rest){0}; /* on a slow disk it needs little processor time */
		if (is_over ? ends_in_time(context) : zimbra_process_find(context)->count == 0)
			return start_failed(context, "no Zimbra process is running", code, output);
		if (is_over ||
		    ((code != 0 || progress->lost_ldap) && rested_ms(&rest, context) >= idle_ms)) {
			snprintf(what, sizeof(what), "health check failed: %s", failing);
			return start_failed(context, what, code, output);
		}
		sleep_ms(pause_ms);
		zimbra_progress_probe(progress, ZIMBRA_PROBED);
	}
	return OUTCOME_OK;
}

/* If the proxy did not start, the mail store may answer, but not at the ports that clients use. */
static void expect_proxy(const struct driver_context *context, const char *output)
{
	if (!zimbra_control_has_failed(output, "proxy"))
		return;
	zimbra_client_port_remember(context, ZIMBRA_CHECK_IMAP);
	zimbra_client_port_remember(context, ZIMBRA_CHECK_HTTPS);
}

/* Waits for an administrator's zmcontrol to end, because two of them would disturb each other. */
static void wait_for_operator(const struct driver_context *context, uint32_t time_ms)
{
	uint64_t end_ms = monotonic_ms() + time_ms;
	char command[ZIMBRA_OPERATOR_SIZE];

	while (monotonic_ms() < end_ms && zimbra_operator_at_work(context, command))
		sleep_ms(CHECK_MIN_MS);
}

static bool can_start(struct driver_context *context)
{
	if (getpwnam(context->resource->zimbra.user))
		return zimbra_control_exists(context, context->text, sizeof(context->text));
	driver_say(context, "user %s does not exist: install Zimbra on this node too",
		   context->resource->zimbra.user);
	return false;
}

/* zmcontrol has the last word: it starts whatever is not running yet. */
static enum outcome start_servers(struct driver_context *context, struct zimbra_parallel *parallel)
{
	static char output[ZIMBRA_OUTPUT_SIZE];
	unsigned stale = zimbra_pid_files_remove_stale(context);
	uint32_t time_ms;
	int code;

	chown_redo_log(context);
	zimbra_parallel_start(parallel);
	time_ms = zimbra_left_ms(context);
	code = zimbra_control_run(context, ZIMBRA_STARTUP,
				  time_ms - MIN(time_ms / CHECK_SHARE, CHECK_TIME_MAX_MS),
				  parallel->progress, output);
	zimbra_control_start_license_daemon(context);
	expect_proxy(context, output);
	if (wait_for_answers(parallel->progress, code, output) != OUTCOME_OK ||
	    !zimbra_parallel_finish(parallel))
		return OUTCOME_FAILED;
	driver_say(context,
		   "%shealth checks passed; zmcontrol startup %s; stale pid files removed: %u",
		   parallel->succeeded ? "parallel start; " : "", zimbra_control_ended(code),
		   stale);
	return OUTCOME_OK;
}

/* Also after a start by zmcontrol alone, so that the next start can be a parallel one. */
static void record_start(struct zimbra_progress *progress, time_t begin)
{
	struct driver_context *context = progress->context;

	zimbra_progress_catch_up(progress);
	zimbra_progress_await(progress, progress->enabled,
			      monotonic_ms() + MIN(zimbra_left_ms(context), LAST_PROBE_MS));
	if (progress->in_state[SERVER_UP] & ZIMBRA_BIT(ZIMBRA_ZMCONFIGD))
		zimbra_last_start_write(context, begin);
	zimbra_mark_unfinished(context, false);
}

/* Zimbra was installed, patched or upgraded while the service was started with --until. */
static void prepare_next_start(struct driver_context *context)
{
	struct zimbra_progress progress = {.context = context};
	time_t begin = time(NULL);

	zimbra_progress_catch_up(&progress);
	if (zimbra_parallel_regenerate(&progress))
		zimbra_last_start_write(context, begin);
	zimbra_progress_end(&progress);
}

enum outcome zimbra_start(struct driver_context *context)
{
	struct zimbra_progress progress;
	struct zimbra_parallel parallel;
	time_t begin = time(NULL);
	enum outcome outcome;

	if (!can_start(context))
		return OUTCOME_FAILED;
	if (zimbra_ldap_has_delayed(context))
		return OUTCOME_POSTPONED;
	wait_for_operator(context, zimbra_left_ms(context) / OPERATOR_SHARE);
	if (zimbra_probe(context) == OUTCOME_UP) {
		zimbra_guard_repair(context);
		prepare_next_start(context);
		return OUTCOME_OK;
	}
	zimbra_guard_before_start(context);
	zimbra_progress_begin(&progress, context);
	zimbra_parallel_plan(&parallel, &progress);
	zimbra_last_start_remove(context);
	if (parallel.early)
		zimbra_mark_unfinished(context, true);
	outcome = start_servers(context, &parallel);
	if (outcome == OUTCOME_OK)
		record_start(&progress, begin);
	else
		zimbra_localconfig_explain_damage(context);
	zimbra_parallel_close(&parallel);
	zimbra_progress_end(&progress);
	if (outcome == OUTCOME_OK)
		zimbra_guard_repair(context);
	/* mailboxd exits if LDAP goes during its start, even if LDAP is back by now. */
	if (outcome != OUTCOME_OK && (zimbra_ldap_has_delayed(context) || progress.lost_ldap))
		return OUTCOME_POSTPONED;
	return outcome;
}
