/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The driver for OCF resource agents, the scripts that Pacemaker runs. The agent's exit codes are
 * trusted, except after `stop`: the resource counts as stopped only when `monitor` confirms it, and
 * no process from its start is left. An empty cgroup alone proves nothing: a resource may be a
 * mount, an address, or a container that another daemon runs.
 *
 * A marker file exists from the first `start` until the resource has stopped. Without the marker,
 * the resource has not run since boot or its last stop, and there is nothing to stop. So an agent
 * that is missing on this node, or refuses to run here, does not make the node self-fence. The
 * marker's size is an enum history.
 *
 * "Failed" from `monitor` is not "stopped", since a hung server gives the same answer. After a
 * successful `stop` it is accepted only if the resource has not been up since boot or its last
 * stop, or if its start left processes and all of them are gone.
 *
 *   exit code    monitor                                   start, stop
 *   0, 190       running                                   done
 *   8, 191       running                                   failed
 *   2 to 6       failed; stopped in a new daemon's probe   refused: what never ran needs no stop
 *   7            failed; stopped in a new daemon's probe   failed; stop: done if `monitor` agrees
 *   other        failed                                    failed
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cgroup.h"
#include "clocks.h"
#include "ocf_agent.h"
#include "program.h"

enum {
	RESERVE_SHARE = 10,    /* 1/10 of the time is reserved to kill a hung agent and report, */
	RESERVE_MS = 2000,     /* but no more than this */
	CONFIRM_STOP_MS = 500, /* between monitor calls after a stop */
	KILL_MS = 2000,
	POLL_MS = 20,
};

/* ---- marker file and cgroup ----------------------------------------------------------------- */

/* The most that is known of the resource since its last stop. */
enum history {
	HISTORY_NEVER_UP,
	HISTORY_UP,
	HISTORY_UP_IN_CGROUP, /* it was up, with processes in its cgroup */
};

struct place {
	char started[CONFIG_PATH_SIZE]; /* the marker file */
	char cgroup[CGROUP_PATH_SIZE];	/* of its processes; "": there are no cgroups */
};

/* A stack may have several such resources, so each has a cgroup of its own below the payload's. */
static struct place place_of(const struct driver_context *context)
{
	const char *name = context->resource->name;
	struct place place = {"", ""};

	snprintf(place.started, sizeof(place.started), "%s/ocf-%s-%s", driver_run_directory,
		 context->service->name, name);
	if (context->payload_cgroup)
		snprintf(place.cgroup, sizeof(place.cgroup), "%s/" DRIVER_OCF_CGROUP "%s",
			 context->payload_cgroup, name);
	return place;
}

static enum history history_of(const struct place *place)
{
	struct stat marker;

	if (stat(place->started, &marker) != 0)
		return HISTORY_NEVER_UP;
	return (enum history)MIN(marker.st_size, HISTORY_UP_IN_CGROUP);
}

static void remember_up(const struct place *place)
{
	bool has_processes = place->cgroup[0] && cgroup_first(place->cgroup) > 0;
	enum history history = has_processes ? HISTORY_UP_IN_CGROUP : HISTORY_UP;

	driver_mark(place->started);
	if (history > history_of(place) && truncate(place->started, history) != 0)
		fprintf(stderr, "%s: %s\n", place->started, strerror(errno));
}

/* Call it only at the beginning of an operation: a later result would be too small. */
static uint64_t reserve_ms(const struct driver_context *context)
{
	return MIN(monotonic_left_ms(context->deadline_ms) / RESERVE_SHARE, RESERVE_MS);
}

/* The timeout of an operation's first call of the agent. */
static uint32_t first_timeout_ms(const struct driver_context *context)
{
	return (uint32_t)monotonic_left_ms(context->deadline_ms - reserve_ms(context));
}

/* ---- monitor -------------------------------------------------------------------------------- */

/* interval_ms is 0 for a probe: agents then do not treat a stopped resource as an error. */
static int run_monitor(struct driver_context *context, uint32_t timeout_ms, uint32_t interval_ms)
{
	const struct ocf_call call = {
		.action = "monitor", .timeout_ms = timeout_ms, .interval_ms = interval_ms};
	char message[OCF_MESSAGE_SIZE];
	int code = ocf_agent_run(context, &call, message);

	context->text[0] = '\0';
	if (code != OCF_SUCCESS)
		driver_say(context, "%s", message);
	return code;
}

/* A resource that cannot run on this node is stopped, too. */
static bool is_down(int code)
{
	return code == PROGRAM_NOT_FOUND || (code > OCF_FAILED && code <= OCF_NOT_RUNNING);
}

static enum outcome probe(struct driver_context *context)
{
	const struct place place = place_of(context);
	/* dnsupdate answers every probe with "not running", because its record outlives a stop. A
	   new daemon would take that for a failure. */
	bool is_ours =
		config_updates_dns(context->resource) && history_of(&place) != HISTORY_NEVER_UP;
	int code = run_monitor(context, first_timeout_ms(context), is_ours ? 1 : 0);

	if (ocf_agent_is_up(code)) {
		remember_up(&place);
		return OUTCOME_UP;
	}
	if (code == PROGRAM_TIMEOUT)
		return OUTCOME_TIMEOUT;
	if (place.cgroup[0] && cgroup_first(place.cgroup) > 0) {
		driver_say_more(context, "but processes from its start are still running");
		return OUTCOME_PARTIAL;
	}
	return is_down(code) ? OUTCOME_DOWN : OUTCOME_PARTIAL;
}

/* Many agents fail or hang in `monitor` while their files are not mounted. */
static enum outcome find_leftover(struct driver_context *context)
{
	enum outcome found = probe(context);

	return found == OUTCOME_TIMEOUT ? OUTCOME_PARTIAL : found;
}

static enum verdict monitor(struct driver_context *context)
{
	const struct resource_config *resource = context->resource;
	uint32_t interval_ms = resource->monitor_interval_ms ? resource->monitor_interval_ms : 1;
	int code = run_monitor(context, resource->monitor_timeout_ms, interval_ms);

	if (ocf_agent_is_up(code))
		return VERDICT_OK;
	/* OCF_NOT_RUNNING is not VERDICT_GONE: some agents return it as soon as one component does
	   not respond. */
	return code == PROGRAM_TIMEOUT ? VERDICT_TIMEOUT : VERDICT_FAILED;
}

static void watch(struct driver_context *context)
{
	uint32_t interval_ms = context->resource->monitor_interval_ms;
	enum verdict verdict = VERDICT_OK;

	do {
		if (interval_ms)
			verdict = monitor(context);
		if (context->tell_verdict(context, verdict) != 0)
			return;
		sleep_ms(interval_ms ? interval_ms : config_sign_of_life_ms(context->resource));
	} while (true);
}

/* ---- start ---------------------------------------------------------------------------------- */

/* Whether the exit code means that the agent did not attempt the action. */
static bool has_refused(int code)
{
	return code == PROGRAM_NOT_FOUND ||
	       (code >= OCF_WRONG_OPTIONS && code <= OCF_NOT_CONFIGURED);
}

/* Pacemaker also accepts "degraded" as the result of a start or stop. */
static bool has_succeeded(int code)
{
	return code == OCF_SUCCESS || code == OCF_DEGRADED;
}

static enum outcome start(struct driver_context *context)
{
	const struct place place = place_of(context);
	bool known = access(place.started, F_OK) == 0;
	struct ocf_call call = {.action = "start", .lasting = true};
	char message[OCF_MESSAGE_SIZE];
	int code;

	if (place.cgroup[0] && (mkdir(place.cgroup, 0755) == 0 || errno == EEXIST))
		call.cgroup = place.cgroup;
	driver_mark(place.started);
	call.timeout_ms = first_timeout_ms(context);
	code = ocf_agent_run(context, &call, message);
	if (has_succeeded(code)) {
		remember_up(&place);
		driver_say(context, "started");
		return OUTCOME_OK;
	}
	driver_say(context, "%s", message);
	if (!known && has_refused(code))
		unlink(place.started);
	return code == PROGRAM_TIMEOUT ? OUTCOME_TIMEOUT : OUTCOME_FAILED;
}

/* ---- stop ----------------------------------------------------------------------------------- */

/*
 * After a successful `stop`, `monitor` says "failed", as it would of a hung server. But many agents
 * also say that of a resource whose files are not mounted, or that has left a stale pid file.
 */
static bool is_gone_though_failed(const struct place *place)
{
	enum history history = history_of(place);

	return history == HISTORY_NEVER_UP ||
	       (history == HISTORY_UP_IN_CGROUP && place->cgroup[0] &&
		cgroup_first(place->cgroup) == 0);
}

/* `stop` may return too early, so `monitor` is repeated until it confirms the stop, or until
   end_ms. Processes of a failed resource get half of that time to exit. */
static bool has_stopped(struct driver_context *context, const struct place *place, uint64_t end_ms)
{
	uint64_t kill_ms = end_ms - monotonic_left_ms(end_ms) / 2;
	const char *answer = "did not confirm it in time";
	uint32_t timeout_ms;

	while ((timeout_ms = (uint32_t)monotonic_left_ms(end_ms)) > 0) {
		int code = run_monitor(context, timeout_ms, 0);

		if (is_down(code))
			return true;
		if (ocf_agent_is_up(code)) {
			answer = "reports that the resource is still running";
		} else if (code != PROGRAM_TIMEOUT) {
			if (is_gone_though_failed(place))
				return true;
			answer = "reports the resource as failed, not as stopped (7)";
			if (place->cgroup[0] && monotonic_ms() >= kill_ms)
				cgroup_kill(place->cgroup);
		}
		sleep_ms(MIN(monotonic_left_ms(end_ms), CONFIRM_STOP_MS));
	}
	driver_say(context, "stop succeeded, but the agent's monitor %s", answer);
	return false;
}

/* Whether the agent's resource is never a server, mount, device or address. What is left of it
   cannot harm the service on another node. Of other agents, only the administrator knows. */
static bool holds_nothing(const struct ocf_config *ocf)
{
	static const char *const agents[] = {
		"heartbeat:AudibleAlarm", "heartbeat:Delay",	"heartbeat:Dummy",
		"heartbeat:dummypy",	  "heartbeat:MailTo",	"heartbeat:SendArp",
		"heartbeat:symlink",	  "heartbeat:WinPopup", "pacemaker:Dummy",
		CONFIG_DNS_AGENT,
	};

	for (size_t i = 0; i < sizeof(agents) / sizeof(agents[0]); i++)
		if (strcmp(ocf->agent, agents[i]) == 0)
			return true;
	return ocf->ignore_failed_stop;
}

/* code is the result of `stop`. Some agents return "not running" there, against the standard. */
static bool confirm_stop(struct driver_context *context, const struct place *place, int code,
			 uint64_t end_ms)
{
	struct driver_context scratch = *context;

	if (code == OCF_NOT_RUNNING)
		return run_monitor(&scratch, (uint32_t)monotonic_left_ms(end_ms), 0) ==
		       OCF_NOT_RUNNING;
	return has_succeeded(code) && has_stopped(context, place, end_ms);
}

/* No process of the resource may survive a stop. */
static bool kill_rest(struct driver_context *context, const char *cgroup)
{
	uint64_t end_ms = monotonic_ms() + KILL_MS;

	if (!cgroup[0] || cgroup_first(cgroup) == 0)
		return true;
	do {
		cgroup_kill(cgroup);
		sleep_ms(POLL_MS);
	} while (cgroup_first(cgroup) != 0 && monotonic_ms() < end_ms);
	if (cgroup_first(cgroup) != 0) {
		driver_say(context, "cannot kill the processes that the agent left running");
		return false;
	}
	driver_say(context, "killed the processes that the agent left running");
	return true;
}

static enum outcome stop(struct driver_context *context)
{
	const struct place place = place_of(context);
	const struct ocf_call call = {.action = "stop", .timeout_ms = first_timeout_ms(context)};
	bool may_fail = holds_nothing(&context->resource->ocf);
	/* `stop` may use up its timeout. A confirmation that is needed gets half the reserve. */
	uint64_t end_ms = context->deadline_ms - reserve_ms(context) / (may_fail ? 1 : 2);
	char message[OCF_MESSAGE_SIZE];
	int code = ocf_agent_run(context, &call, message);

	driver_say(context, "%s", message);
	if (has_refused(code) && access(place.started, F_OK) != 0) {
		driver_say_more(context, "ignored, because the resource is not started here");
		return OUTCOME_OK;
	}
	if (confirm_stop(context, &place, code, end_ms))
		driver_say(context, "stopped");
	else if (may_fail)
		driver_say_more(context, "ignored, because this agent holds no data or address");
	else
		return code == PROGRAM_TIMEOUT ? OUTCOME_TIMEOUT : OUTCOME_FAILED;
	if (!kill_rest(context, place.cgroup))
		return OUTCOME_FAILED;
	if (place.cgroup[0])
		rmdir(place.cgroup);
	unlink(place.started);
	return OUTCOME_OK;
}

/* On the active node the stop needs the agent too. */
static enum outcome preflight(struct driver_context *context)
{
	char path[OCF_PATH_SIZE];

	if ((context->resource->optional && !context->is_active) ||
	    ocf_agent_find(&context->resource->ocf, path, context->text, sizeof(context->text)))
		return OUTCOME_OK;
	return OUTCOME_BUSY;
}

const struct resource_driver ocf_driver = {
	.probe = probe,
	.start = start,
	.stop = stop,
	.preflight = preflight,
	.monitor = monitor,
	.watch = watch,
	.find_leftover = find_leftover,
};
