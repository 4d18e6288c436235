/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_guard_watch.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { FILES, MOUNTS, CHILD };

/* ASK_MS and DOUBT_MS together keep the status from being OK over a danger for 10 s. */
enum {
	ASK_MS = 2000, /* between two questions to MariaDB */
	DOUBT_MS =
		6000, /* then a change that is not examined yet is a problem, and so is silence */
	ANSWER_MS = 100,	/* a later answer is picked up with the next question */
	REFUSED_MS = 60 * 1000, /* after a rejected login, which MariaDB logs */
	BUSY_TICK_MS = 200,
	SPACING_MS = 1000, /* between two children */
	SCRIPT_MS = 120 * 1000,
	CHILD_MS = SCRIPT_MS + 10 * 1000,
	RETRY_MIN_MS = 2000,
	RETRY_MAX_MS = 5 * 60 * 1000,
};

struct child_data {
	struct zimbra_guard_result result; /* first: only this part comes back */
	struct zimbra_guard_request request;
};

static bool may_repair(const struct zimbra_guard_watch *guard)
{
	return guard->context->may_repair && guard->context->may_repair(guard->context);
}

static void note_change(struct zimbra_guard_watch *guard)
{
	if (guard->changed_ms == 0)
		guard->changed_ms = monotonic_ms();
}

/* ---- the child ------------------------------------------------------------------------------ */

static void examine(void *data)
{
	struct child_data *child = data;

	prctl(PR_SET_PDEATHSIG, SIGKILL); /* only the monitor reads the result */
	zimbra_guard_examine(&child->request, &child->result);
}

static void take_result(struct zimbra_guard_watch *guard, const struct zimbra_guard_result *result)
{
	if (memcmp(&guard->result.login, &result->login, sizeof(result->login)) != 0) {
		zimbra_mariadb_close(&guard->mariadb);
		guard->ask_due_ms = 0;
	}
	guard->result = *result;
	guard->mariadb_digest = result->mariadb_digest;
	guard->examines_ms = 0;
	if (result->has_failed || (result->is_unsynced && !guard->was_paused)) {
		guard->retry_due_ms = monotonic_ms() + guard->retry_pause_ms;
		guard->retry_pause_ms = MIN(2 * guard->retry_pause_ms, RETRY_MAX_MS);
	} else {
		guard->retry_due_ms = 0;
		guard->retry_pause_ms = RETRY_MIN_MS;
	}
}

static void child_failed(struct zimbra_guard_watch *guard)
{
	struct zimbra_guard_result result = guard->result;

	result.has_failed = true;
	snprintf(result.text, sizeof(result.text),
		 "Zimbra's sync settings and volumes could not be checked. Run `zcsmgr check`");
	take_result(guard, &result);
}

static void start_child(struct zimbra_guard_watch *guard, bool is_retry)
{
	struct child_data data = {.request = {.context = guard->context,
					      .may_repair = may_repair(guard),
					      .is_retry = is_retry,
					      .inotify = guard->inotify,
					      .safe_ms = guard->safe_ms,
					      .mariadb_digest = guard->mariadb_digest,
					      .end_ms = monotonic_ms() + SCRIPT_MS}};

	guard->child_began_ms = monotonic_ms();
	guard->was_paused = !data.request.may_repair;
	guard->examines_ms = guard->changed_ms;
	guard->changed_ms = 0;
	guard->child = forked_start(examine, &data, sizeof(data.result));
	if (guard->child.pid == 0)
		child_failed(guard);
}

/* A child that hangs in the kernel is killed, and is not waited for. */
static void end_child(struct zimbra_guard_watch *guard, bool has_ended)
{
	struct zimbra_guard_result result;

	if (has_ended ? forked_finish(&guard->child, &result, sizeof(result))
		      : forked_await(&guard->child, &result, sizeof(result), 0))
		take_result(guard, &result);
	else
		child_failed(guard);
	guard->child = (struct forked){.fd = -1};
}

static void start_if_due(struct zimbra_guard_watch *guard)
{
	uint64_t now_ms = monotonic_ms();
	bool is_retry = (guard->retry_due_ms != 0 && now_ms >= guard->retry_due_ms) ||
			(guard->result.is_unsynced && guard->was_paused && may_repair(guard));

	if (now_ms >= guard->child_began_ms + SPACING_MS && (is_retry || guard->changed_ms != 0))
		start_child(guard, is_retry);
}

/* ---- changes -------------------------------------------------------------------------------- */

static void ask_mariadb(struct zimbra_guard_watch *guard)
{
	uint64_t now_ms = monotonic_ms();
	enum zimbra_answer answer = ZIMBRA_ANSWERED;

	if (guard->result.login.socket[0])
		answer = zimbra_mariadb_ask(&guard->mariadb, &guard->result.login, ANSWER_MS,
					    &guard->mariadb_digest);
	guard->ask_due_ms = now_ms + (answer == ZIMBRA_REFUSED ? REFUSED_MS : ASK_MS);
	if (answer == ZIMBRA_ANSWERED)
		guard->silent_ms = 0;
	else if (guard->silent_ms == 0)
		guard->silent_ms = now_ms;
	if (guard->mariadb_digest != guard->result.mariadb_digest || guard->result.lacks_watches)
		note_change(guard);
}

/* Which file has changed does not matter: the child compares them all. */
static void read_events(struct zimbra_guard_watch *guard)
{
	char events[4096];

	while (read(guard->inotify, events, sizeof(events)) > 0)
		note_change(guard);
}

/* ---- the loop ------------------------------------------------------------------------------- */

static bool is_in_doubt(uint64_t since_ms)
{
	return since_ms != 0 && monotonic_ms() >= since_ms + DOUBT_MS;
}

static const char *find_problem(const struct zimbra_guard_watch *guard)
{
	if (guard->result.text[0])
		return guard->result.text;
	if (is_in_doubt(guard->examines_ms) || is_in_doubt(guard->changed_ms))
		return "still checking whether Zimbra syncs, and whether its data is replicated";
	if (is_in_doubt(guard->silent_ms))
		return "MariaDB does not tell whether it syncs each commit";
	return "";
}

void zimbra_guard_watch_open(struct zimbra_guard_watch *guard, struct driver_context *context)
{
	*guard = (struct zimbra_guard_watch){.inotify = -1,
					     .mounts = -1,
					     .due_ms = UINT64_MAX,
					     .problem = "",
					     .child.fd = -1,
					     .retry_pause_ms = RETRY_MIN_MS,
					     .mariadb.fd = -1};
	if (!zimbra_guard_applies(context))
		return;
	guard->context = context;
	guard->inotify = inotify_init1(IN_CLOEXEC | IN_NONBLOCK);
	guard->mounts = open("/proc/self/mountinfo", O_RDONLY | O_CLOEXEC);
	guard->due_ms = monotonic_ms();
	note_change(guard);
	start_child(guard, false);
}

void zimbra_guard_watch_fds(const struct zimbra_guard_watch *guard,
			    struct pollfd fds[ZIMBRA_GUARD_FDS])
{
	fds[FILES] = (struct pollfd){.fd = guard->inotify, .events = POLLIN};
	fds[MOUNTS] = (struct pollfd){.fd = guard->mounts, .events = POLLPRI};
	fds[CHILD] = (struct pollfd){.fd = guard->child.fd, .events = POLLIN};
}

bool zimbra_guard_watch_advance(struct zimbra_guard_watch *guard,
				const struct pollfd fds[ZIMBRA_GUARD_FDS])
{
	bool has_ended = fds[CHILD].revents != 0, is_busy;
	const char *before = guard->problem;
	uint64_t wall_ms = (uint64_t)(wall_time() * 1000);

	if (!guard->context)
		return false;
	read_events(guard);
	if (fds[MOUNTS].revents)
		note_change(guard);
	if (has_ended ||
	    (guard->child.pid != 0 && monotonic_ms() >= guard->child_began_ms + CHILD_MS))
		end_child(guard, has_ended);
	if (monotonic_ms() >= guard->ask_due_ms)
		ask_mariadb(guard);
	if (guard->child.pid == 0)
		start_if_due(guard);
	is_busy = guard->child.pid != 0 || guard->changed_ms != 0;
	if (!is_busy && !guard->result.has_failed)
		guard->safe_ms = wall_ms;
	guard->due_ms = MIN(guard->ask_due_ms, monotonic_ms() + (is_busy ? BUSY_TICK_MS : ASK_MS));
	guard->problem = find_problem(guard);
	return guard->problem != before || (has_ended && *guard->problem);
}

void zimbra_guard_watch_recovered(struct zimbra_guard_watch *guard)
{
	if (!guard->context)
		return;
	if (guard->retry_due_ms != 0)
		guard->retry_due_ms = monotonic_ms();
	guard->ask_due_ms = 0;
	guard->due_ms = monotonic_ms();
}
