/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_watch.h"

#include "clocks.h"
#include "forked.h"
#include "program.h"
#include "zimbra_checks.h"
#include "zimbra_control.h"
#include "zimbra_file_sync.h"
#include "zimbra_guard_watch.h"
#include "zimbra_ldap_monitor.h"
#include "zimbra_operator.h"
#include "zimbra_process.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Since Linux 5.3, with this number on all architectures. Without it, the checks notice a dead
   server later. */
#ifndef SYS_pidfd_open
#define SYS_pidfd_open 434
#endif

enum {
	SERVERS = 64, /* Zimbra has about twenty */
	/* When a server has died, its helper processes may still answer for a while. So the checks
	   are repeated after this time, twice this time, and so on, up to the normal interval. */
	RECHECK_MS = 500,
	FIND_SERVERS_MS = 60 * 1000, /* to find and gather servers that were restarted manually */
	STATUS_TEXT_SIZE = 240,
};

/* The result of `zmcontrol status`. It is written to a pipe in one piece. */
struct status_result {
	const struct driver_context *context;
	int code;
	bool cannot_start;
	char text[STATUS_TEXT_SIZE];
};

struct watching {
	struct driver_context *context;
	enum verdict last; /* of the last check */
	bool was_failing;  /* even if that was tolerated */

	unsigned server_count;
	int servers[SERVERS]; /* pidfds of the processes whose parent is process 1 */
	uint64_t find_due_ms;

	struct forked status; /* runs `zmcontrol status` */
	uint64_t status_due_ms;
	char status_text[STATUS_TEXT_SIZE]; /* empty: nothing is stopped, or not known yet */
	bool cannot_start;		    /* according to that text */

	struct zimbra_file_sync file_sync;
	struct zimbra_guard_watch guard;

	uint64_t check_due_ms;
	struct zimbra_checks_memory memory;
	uint32_t recheck_ms;	  /* 0: no server has died since all was well */
	uint64_t silent_since_ms; /* when a server began to time out; 0: none does */
	uint64_t no_ldap_ms;  /* when a check last failed while no LDAP server answered; 0: never */
	uint64_t operator_ms; /* when an administrator's command was seen; 0: not lately */
};

static int report_verdict(struct watching *watching, enum verdict verdict)
{
	return watching->context->tell_verdict(watching->context, verdict);
}

/* ---- an administrator's commands ------------------------------------------------------------ */

/*
 * Servers that an administrator has stopped or is restarting do not count as failed. That lasts for
 * some time after the command: another command may follow, and the mail store may still be
 * starting.
 */
static enum verdict tolerate_operator(struct watching *watching, enum verdict verdict)
{
	struct driver_context *context = watching->context;
	char command[ZIMBRA_OPERATOR_SIZE];

	if (verdict == VERDICT_OK) {
		if (watching->recheck_ms == 0) /* until then, more servers may stop */
			watching->operator_ms = 0;
		return verdict;
	}
	if (zimbra_operator_at_work(context, command)) {
		watching->operator_ms = monotonic_ms();
		driver_say_more(context, "waiting for an administrator's %s", command);
		return VERDICT_OK;
	}
	if (watching->operator_ms == 0 ||
	    monotonic_ms() >= watching->operator_ms + context->resource->monitor_timeout_ms)
		return verdict;
	driver_say_more(context, "an administrator has just stopped or restarted Zimbra services");
	return VERDICT_OK;
}

/* ---- Zimbra's servers ----------------------------------------------------------------------- */

static void forget_servers(struct watching *watching)
{
	while (watching->server_count > 0)
		close(watching->servers[--watching->server_count]);
}

static void find_servers(struct watching *watching)
{
	const struct zimbra_processes *processes;

	zimbra_process_gather(watching->context);
	processes = zimbra_process_find(watching->context);
	watching->find_due_ms = monotonic_ms() + FIND_SERVERS_MS;
	forget_servers(watching);
	for (unsigned i = 0; i < processes->count && watching->server_count < SERVERS; i++) {
		int fd;

		if (processes->list[i].facts.parent != 1)
			continue;
		fd = (int)syscall(SYS_pidfd_open, processes->list[i].facts.pid, 0);
		if (fd >= 0)
			watching->servers[watching->server_count++] = fd;
	}
}

static void server_ended(struct watching *watching, unsigned index)
{
	char command[ZIMBRA_OPERATOR_SIZE];

	/* A quick command may be over by the time the checks have failed. */
	if (zimbra_operator_at_work(watching->context, command))
		watching->operator_ms = monotonic_ms();
	close(watching->servers[index]);
	watching->servers[index] = watching->servers[--watching->server_count];
	watching->check_due_ms = monotonic_ms();
	watching->recheck_ms = RECHECK_MS;
	watching->find_due_ms = watching->check_due_ms + RECHECK_MS;
}

/* ---- checks --------------------------------------------------------------------------------- */

enum verdict zimbra_watch_check(struct driver_context *context, struct zimbra_checks_memory *memory)
{
	char text[ZIMBRA_CHECKS_TEXT_SIZE];
	bool late;

	context->text[0] = '\0';
	if (zimbra_checks_failing(context, memory, text, &late) == 0) {
		uint16_t port = memory ? zimbra_checks_local_port(context, memory) : 0;

		if (port != 0)
			driver_say(
				context,
				"port %u is not open on the VIP, so clients are refused. Correct "
				"the server's listen address, or leave the server out of 'checks' "
				"if it is meant to be local",
				port);
		else if (text[0] != '\0')
			driver_say(context, "too many clients for %s", text);
		return VERDICT_OK;
	}
	if (zimbra_process_find(context)->count == 0) {
		driver_say(context, "no Zimbra process is running");
		return VERDICT_GONE;
	}
	driver_say(context, "health check failed: %s", text);
	return late ? VERDICT_TIMEOUT : VERDICT_FAILED;
}

static void append_status(struct watching *watching)
{
	struct driver_context *context = watching->context;

	context->cannot_start = watching->cannot_start || watching->guard.result.has_local_data;
	if (watching->guard.problem[0] != '\0')
		driver_say_more(context, "%s", watching->guard.problem);
	if (watching->status_text[0] != '\0')
		driver_say_more(context, "%s", watching->status_text);
}

/*
 * On a busy host, checks may time out for a while, and a restart would only add load. So timeouts
 * are a failure only when they have lasted for monitor_timeout. After a server has died, the first
 * timeout is a failure, because helper processes may keep the port open without responding.
 */
static enum verdict tolerate_timeout(struct watching *watching, enum verdict verdict,
				     uint64_t begun_ms)
{
	if (verdict != VERDICT_TIMEOUT) {
		watching->silent_since_ms = 0;
		return verdict;
	}
	if (watching->recheck_ms != 0)
		return VERDICT_FAILED;
	if (watching->silent_since_ms == 0)
		watching->silent_since_ms = begun_ms;
	return monotonic_ms() < watching->silent_since_ms +
					watching->context->resource->monitor_timeout_ms
		       ? VERDICT_OK
		       : VERDICT_TIMEOUT;
}

/* Without LDAP, mailboxd's greetings hang or fail, and it could not start again. So only a dead
   server counts, until mailboxd has had monitor_timeout to reconnect. */
static enum verdict tolerate_lost_ldap(struct watching *watching, enum verdict verdict)
{
	struct driver_context *context = watching->context;

	if (verdict != VERDICT_FAILED && verdict != VERDICT_TIMEOUT)
		return verdict;
	if (zimbra_ldap_is_lost(context))
		watching->no_ldap_ms = monotonic_ms();
	if (watching->no_ldap_ms == 0 ||
	    monotonic_ms() >= watching->no_ldap_ms + context->resource->monitor_timeout_ms ||
	    !zimbra_checks_all_listen(context, &watching->memory))
		return verdict;
	driver_say_more(context, "Zimbra waits for LDAP, so a restart would not help");
	return VERDICT_OK;
}

/* When the checks pass again, the list of stopped parts is probably out of date, and so is a
   failure of the guard. */
static void renew_status(struct watching *watching)
{
	if (watching->last == VERDICT_OK && watching->was_failing) {
		if (watching->status_text[0] != '\0')
			watching->status_due_ms = monotonic_ms();
		zimbra_guard_watch_recovered(&watching->guard);
	}
	watching->was_failing = watching->last != VERDICT_OK;
}

static int check(struct watching *watching)
{
	const struct resource_config *resource = watching->context->resource;
	/* Not longer than the daemon waits for a sign of life. */
	uint32_t interval_ms =
		MIN(resource->zimbra.check_interval_ms, config_sign_of_life_ms(resource));
	uint64_t begun_ms = monotonic_ms();

	/* Helper processes may have kept a dead server's sockets. */
	if (watching->recheck_ms != 0)
		watching->memory =
			(struct zimbra_checks_memory){.servers = watching->memory.servers};
	watching->last = zimbra_watch_check(watching->context, &watching->memory);
	if (watching->last == VERDICT_FAILED) /* an administrator may have removed a role */
		zimbra_checks_read_roles(watching->context, &watching->memory);
	renew_status(watching);
	watching->last = tolerate_operator(watching, watching->last);
	watching->last = tolerate_lost_ldap(watching, watching->last);
	watching->last = tolerate_timeout(watching, watching->last, begun_ms);
	append_status(watching);
	if (watching->recheck_ms != 0 && watching->recheck_ms < interval_ms) {
		interval_ms = watching->recheck_ms;
		watching->recheck_ms *= 2;
	} else if (watching->last == VERDICT_OK) {
		watching->recheck_ms = 0;
	}
	watching->check_due_ms = monotonic_ms() + interval_ms;
	return report_verdict(watching, watching->last);
}

/* ---- zmcontrol status ----------------------------------------------------------------------- */

static void describe_status(int code, char *output, struct status_result *result)
{
	const char *why = code == 0 || code == PROGRAM_TIMEOUT
				  ? NULL
				  : zimbra_control_why_no_services(output);
	char names[96];

	result->code = code;
	result->cannot_start = why != NULL;
	if (code == 0)
		return;
	if (code == PROGRAM_TIMEOUT)
		snprintf(result->text, sizeof(result->text), "zmcontrol status timed out");
	else if (why)
		snprintf(result->text, sizeof(result->text),
			 "the next start would fail: zmcontrol status: \"%.160s\"; "
			 "check LDAP's certificate",
			 why);
	else if (zimbra_control_stopped(output, names, sizeof(names)) > 0)
		snprintf(result->text, sizeof(result->text), "zmcontrol status: stopped: %s",
			 names);
	else
		snprintf(result->text, sizeof(result->text), "zmcontrol status failed: %.100s",
			 zimbra_control_last_line(output));
}

/* Runs in a child of its own, because it may take minutes. */
static void run_status(void *data)
{
	static char output[ZIMBRA_OUTPUT_SIZE];
	struct status_result *result = data;
	const struct driver_context *context = result->context;
	int code;

	prctl(PR_SET_PDEATHSIG, SIGKILL); /* only the monitor reads the result */
	code = zimbra_control_run(context, ZIMBRA_STATUS, context->resource->monitor_timeout_ms,
				  NULL, output);
	describe_status(code, output, result);
}

static void start_status(struct watching *watching)
{
	struct status_result result = {.context = watching->context};

	watching->status_due_ms = monotonic_ms() + watching->context->resource->monitor_interval_ms;
	watching->status = forked_start(run_status, &result, sizeof(result));
}

static int status_ended(struct watching *watching)
{
	struct driver_context *context = watching->context;
	struct status_result result;

	if (!forked_finish(&watching->status, &result, sizeof(result)))
		return 0; /* it was killed, and will run again later */
	if (result.code != 0 && zimbra_ldap_is_lost(context))
		return 0; /* zmcontrol needs LDAP, too */
	if (result.code != PROGRAM_TIMEOUT)
		zimbra_checks_read_roles(context, &watching->memory);
	result.text[sizeof(result.text) - 1] = '\0';
	/* A timeout does not show that Zimbra could start again. */
	if (result.code != PROGRAM_TIMEOUT || !watching->cannot_start) {
		memcpy(watching->status_text, result.text, sizeof(watching->status_text));
		watching->cannot_start = result.cannot_start;
	}
	if (watching->last != VERDICT_OK && result.code != PROGRAM_TIMEOUT)
		return 0; /* the checks have reported the failure, and will add this text */
	context->text[0] = '\0';
	append_status(watching);
	return report_verdict(watching,
			      watching->last == VERDICT_OK ? VERDICT_OK : VERDICT_TIMEOUT);
}

/* ---- the loop ------------------------------------------------------------------------------- */

static bool status_is_scheduled(const struct watching *watching)
{
	return watching->context->resource->monitor_interval_ms != 0 && watching->status.pid == 0;
}

static int next_wait_ms(const struct watching *watching)
{
	uint64_t due_ms =
		MIN(MIN(watching->check_due_ms, watching->find_due_ms), watching->guard.due_ms);

	if (status_is_scheduled(watching))
		due_ms = MIN(due_ms, watching->status_due_ms);
	return (int)monotonic_left_ms(due_ms);
}

/* Waits until something happens or the next task is due. Returns -1 if the daemon is gone. */
static int wait_for_events(struct watching *watching)
{
	enum { STATUS, FILES, GUARD, FIRST_SERVER = GUARD + ZIMBRA_GUARD_FDS };
	struct pollfd fds[FIRST_SERVER + SERVERS] = {
		[STATUS] = {.fd = watching->status.fd, .events = POLLIN},
		[FILES] = {.fd = watching->file_sync.fd, .events = POLLIN},
	};
	unsigned count = watching->server_count;

	zimbra_guard_watch_fds(&watching->guard, &fds[GUARD]);
	for (unsigned i = 0; i < count; i++)
		fds[FIRST_SERVER + i] =
			(struct pollfd){.fd = watching->servers[i], .events = POLLIN};
	if (poll(fds, FIRST_SERVER + count, next_wait_ms(watching)) < 0)
		return errno == EINTR ? 0 : -1;
	if (fds[STATUS].revents && status_ended(watching) != 0)
		return -1;
	if (fds[FILES].revents)
		zimbra_file_sync_changed(&watching->file_sync);
	/* A check reports the guard's problem. More failing checks would hasten a restart. */
	if (zimbra_guard_watch_advance(&watching->guard, &fds[GUARD]) &&
	    watching->last == VERDICT_OK)
		watching->check_due_ms = monotonic_ms();
	/* Backwards, because the last one moves to the place of one that has ended. */
	for (unsigned i = count; i-- > 0;)
		if (fds[FIRST_SERVER + i].revents)
			server_ended(watching, i);
	return 0;
}

static int do_what_is_due(struct watching *watching)
{
	uint64_t now_ms = monotonic_ms();

	if (now_ms >= watching->find_due_ms)
		find_servers(watching);
	if (status_is_scheduled(watching) && now_ms >= watching->status_due_ms)
		start_status(watching);
	return now_ms >= watching->check_due_ms ? check(watching) : 0;
}

void zimbra_watch(struct driver_context *context)
{
	struct watching watching = {.context = context, .last = VERDICT_OK, .status.fd = -1};

	context->deadline_ms = UINT64_MAX; /* a watch has none */
	watching.status_due_ms = monotonic_ms() + context->resource->monitor_interval_ms;
	zimbra_file_sync_open(&watching.file_sync, &context->resource->zimbra);
	zimbra_guard_watch_open(&watching.guard, context);
	while (do_what_is_due(&watching) == 0 && wait_for_events(&watching) == 0)
		;
}
