/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors a running unit through systemd's signals. If systemd or the bus does not respond, the
 * unit has not failed: it keeps running without them.
 *
 * Also monitors a unit that should be down, on a standby. That sleeps until systemd sends a signal.
 */
#include <fcntl.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "cleanup.h"
#include "clocks.h"
#include "systemd_order.h"
#include "systemd_unit.h"

enum {
	POLL_MS = 1000, /* while the unit is in transition */
	DEATHS = 11,	/* one more than the most that `restart.limit` allows */
};

struct watch {
	struct driver_context *context;
	struct systemd_bus bus;
	struct systemd_units units;
	uint64_t changing_ms;	  /* since when it is starting or stopping; 0: it is not */
	uint64_t part_job_ms;	  /* since when a part is in transition; 0: none is */
	uint64_t stopped_ms;	  /* when somebody else stopped it; 0: it has been up since */
	uint64_t awaited_ms;	  /* until when that stop is no failure */
	bool was_upgrading;	  /* a package manager has run since that stop */
	bool knows_restarts;	  /* restarts is valid */
	uint32_t restarts;	  /* systemd's NRestarts */
	uint64_t died_ms[DEATHS]; /* times of these restarts, newest first */
};

/* ---- restarts by systemd -------------------------------------------------------------------- */

static void count_deaths(struct watch *watch)
{
	const struct systemd_unit *unit = &watch->units.of[0];
	sd_bus_message *reply = NULL;
	uint32_t restarts;

	if (systemd_unit_is_service(unit))
		reply = systemd_bus_get(&watch->bus, unit->name, SYSTEMD_SERVICE, "NRestarts", "u");
	if (reply && sd_bus_message_read(reply, "u", &restarts) > 0) {
		for (; watch->knows_restarts && watch->restarts < restarts; watch->restarts++) {
			memmove(&watch->died_ms[1], &watch->died_ms[0],
				(DEATHS - 1) * sizeof(watch->died_ms[0]));
			watch->died_ms[0] = monotonic_ms();
		}
		watch->restarts = restarts;
		watch->knows_restarts = true;
	}
	sd_bus_message_unref(reply);
}

/* systemd may restart a unit as often as zcsmgr would on this node. Without this limit, a unit in a
   crash loop would never fail over. */
static bool dies_too_often(const struct watch *watch)
{
	const struct service_config *service = watch->context->service;
	uint64_t oldest_ms = watch->died_ms[MIN(service->restart_limit, DEATHS - 1)];

	return oldest_ms != 0 && monotonic_ms() < oldest_ms + service->restart_window_ms;
}

/* ---- a stop by somebody else ---------------------------------------------------------------- */

/* Only tests the lock: taking it would make the package manager fail. */
static bool has_writer(const char *path)
{
	struct flock lock = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
	auto_close int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return false;
	return fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

/* Whether apt, dpkg or rpm holds the lock of its database. */
static bool packages_are_changing(void)
{
	static const char *const locks[] = {
		"/var/lib/dpkg/lock-frontend", /* apt holds it between its calls of dpkg */
		"/var/lib/dpkg/lock",
		"/var/lib/rpm/.rpm.lock",
		"/usr/lib/sysimage/rpm/.rpm.lock",
	};

	for (size_t i = 0; i < sizeof(locks) / sizeof(locks[0]); i++)
		if (has_writer(locks[i]))
			return true;
	return false;
}

/* A unit that is down may have exited with success, too. Only a stop has a job, whose end systemd
   signals before it answers a query. */
static bool was_stopped_by_job(struct watch *watch)
{
	systemd_unit_wait(&watch->bus, -1, 0);
	return watch->bus.unit_job_done;
}

/*
 * An administrator gets monitor_timeout to start the unit again. A package manager is awaited until
 * it has finished, because a unit that starts earlier runs the old program. One that takes longer
 * than a stop and a start together may take is considered hung.
 *
 * Packages do not start a disabled unit again, so a stop during an upgrade is no failure. Any other
 * stop is one in the end: systemd also stops a unit whenever one that it is bound to fails.
 */
static enum verdict tolerate_stop(struct watch *watch)
{
	struct driver_context *context = watch->context;
	const struct resource_config *resource = context->resource;
	const char *name = watch->units.of[0].name;
	bool upgrading = packages_are_changing();
	uint64_t now_ms = monotonic_ms(), waited_ms;

	watch->changing_ms = 0;
	if (watch->stopped_ms == 0) {
		watch->stopped_ms = now_ms;
		watch->awaited_ms = now_ms + (upgrading ? 0 : resource->monitor_timeout_ms);
		watch->was_upgrading = false;
	}
	watch->was_upgrading = watch->was_upgrading || upgrading;
	waited_ms = now_ms - watch->stopped_ms;
	if (waited_ms >= (uint64_t)resource->stop_timeout_ms + resource->start_timeout_ms)
		upgrading = false;
	if (!upgrading && now_ms >= watch->awaited_ms) {
		driver_say(context, "%s was stopped %s, and not started again", name,
			   watch->was_upgrading ? "during a package upgrade" : "outside of zcsmgr");
		return watch->was_upgrading ? VERDICT_STOPPED : VERDICT_GONE;
	}
	driver_say(context, "%s was stopped outside of zcsmgr; waiting for %s", name,
		   upgrading ? "the package manager" : "it to be started again");
	context->in_transition = true;
	return VERDICT_OK;
}

/* ---- one check ------------------------------------------------------------------------------ */

/* The unit is starting or stopping: an administrator is restarting it, or systemd is after a
   crash. */
static enum verdict check_transition(struct watch *watch)
{
	const struct systemd_unit *unit = &watch->units.of[0];
	const struct resource_config *resource = watch->context->resource;
	uint64_t now_ms = monotonic_ms();
	uint32_t timeout_ms = unit->state == SYSTEMD_STOPPING ? resource->stop_timeout_ms
							      : resource->start_timeout_ms;

	if (watch->changing_ms == 0)
		watch->changing_ms = now_ms;
	driver_say(watch->context, "%s is %s (%s)", unit->name, unit->active, unit->sub);
	if (now_ms < watch->changing_ms + timeout_ms) {
		watch->context->in_transition = true;
		return VERDICT_OK;
	}
	driver_say_more(watch->context, "timed out after %u s", timeout_ms / 1000);
	return VERDICT_FAILED;
}

/* Whether a part is being stopped or restarted, and not for longer than that may take. A start
   alone does not count: a timer may start a part every minute. */
static bool is_part_in_transition(struct watch *watch)
{
	const struct resource_config *resource = watch->context->resource;
	uint64_t limit_ms = (uint64_t)resource->stop_timeout_ms + resource->start_timeout_ms;
	bool has_job = false;

	for (unsigned i = 1; i < watch->units.count; i++) {
		const struct systemd_unit *part = &watch->units.of[i];

		has_job = has_job || part->has_job;
		if (watch->part_job_ms == 0 && strcmp(part->active, "deactivating") == 0)
			watch->part_job_ms = monotonic_ms();
	}
	if (!has_job)
		watch->part_job_ms = 0;
	return watch->part_job_ms != 0 && monotonic_ms() < watch->part_job_ms + limit_ms;
}

static enum verdict check_unit(struct watch *watch)
{
	struct driver_context *context = watch->context;
	const char *name = context->resource->systemd.unit;
	const struct systemd_unit *unit = &watch->units.of[0], *part;

	context->text[0] = '\0';
	context->in_transition = false;
	watch->bus.unit = unit->name;
	watch->bus.deadline_ms = monotonic_ms() + context->resource->monitor_timeout_ms;
	if (systemd_unit_query(&watch->bus, name, &watch->units) != 0) {
		driver_say(context, "cannot get the state of %s from systemd: %s", name,
			   watch->bus.error);
		return VERDICT_OK;
	}
	part = systemd_unit_failed_part(&watch->units);
	count_deaths(watch);
	if (unit->state == SYSTEMD_DOWN && systemd_bus_is_shutdown(&watch->bus)) {
		driver_say(context, "%s stopped because this node is shutting down", name);
		context->in_transition = true;
		return VERDICT_OK;
	}
	if (unit->state == SYSTEMD_DOWN && !dies_too_often(watch) && was_stopped_by_job(watch))
		return tolerate_stop(watch);
	if (unit->state == SYSTEMD_DOWN || part) {
		systemd_unit_explain(&watch->bus, part ? part : unit, context);
		return part ? VERDICT_FAILED : VERDICT_GONE;
	}
	if (dies_too_often(watch)) {
		driver_say(context,
			   "%s keeps exiting, and systemd keeps restarting it; see `journalctl -u "
			   "'%s'`",
			   name, name);
		return VERDICT_GONE;
	}
	if (unit->state != SYSTEMD_UP)
		return check_transition(watch);
	watch->changing_ms = watch->stopped_ms = 0;
	watch->bus.unit_job_done = false;
	context->in_transition = is_part_in_transition(watch);
	return VERDICT_OK;
}

enum verdict systemd_monitor(struct driver_context *context)
{
	struct watch watch = {.context = context};
	enum verdict verdict = check_unit(&watch);

	systemd_bus_close(&watch.bus);
	return verdict;
}

/* ---- the monitor loop ----------------------------------------------------------------------- */

void systemd_watch(struct driver_context *context)
{
	struct watch watch = {.context = context};
	char last_text[sizeof(context->text)] = "";
	enum verdict last = VERDICT_TIMEOUT; /* none */
	uint64_t report_ms = 0, now_ms;
	bool is_waiting, was_in_transition = false, is_ordered = false;

	do {
		enum verdict verdict = check_unit(&watch);

		/* Here and not in the start: an adopted unit needs it too. */
		if (!is_ordered && !watch.bus.unreachable && watch.units.of[0].state == SYSTEMD_UP)
			is_ordered = systemd_order_add(&watch.bus, &watch.units);
		now_ms = monotonic_ms();
		is_waiting = context->in_transition || watch.changing_ms != 0;
		if (now_ms >= report_ms || verdict != last ||
		    context->in_transition != was_in_transition ||
		    strcmp(context->text, last_text) != 0) {
			if (context->tell_verdict(context, verdict) != 0)
				break;
			report_ms = now_ms + config_sign_of_life_ms(context->resource);
			last = verdict;
			was_in_transition = context->in_transition;
			memcpy(last_text, context->text, sizeof(last_text));
		}
	} while (systemd_unit_wait(&watch.bus, context->fd,
				   is_waiting ? MIN(now_ms + POLL_MS, report_ms) : report_ms));
	systemd_bus_close(&watch.bus);
}

/* ---- leftovers on a standby ----------------------------------------------------------------- */

enum {
	ANSWER_MS = 2000,
	RETRY_MS = 30 * 1000,		/* if systemd does not answer */
	SLEEP_MS = 24 * 60 * 60 * 1000, /* the bus needs some deadline */
};

/* A job that waits for an inactive unit does not make it run. */
static const struct systemd_unit *find_running(const struct systemd_units *units)
{
	array_each(unit, units->of, units->count)
		if (unit->state == SYSTEMD_UP || unit->state == SYSTEMD_STARTING ||
		    strcmp(unit->active, "deactivating") == 0)
			return unit;
	return NULL;
}

static int report_leftover(struct driver_context *context, const struct systemd_units *units)
{
	const struct systemd_unit *unit = find_running(units);
	char line[DRIVER_LINE] = "";

	if (unit)
		snprintf(line, sizeof(line),
			 "%.200s was started outside of zcsmgr: `systemctl stop '%.200s'`",
			 unit->name, unit->name);
	return context->tell_line(context, line);
}

void systemd_watch_leftover(struct driver_context *context)
{
	/* systemd knows a part of the unit only while that part is loaded. So the parts that are
	   followed may not be all, and any job may have started another. */
	struct systemd_bus bus = {.every_job = true};
	struct systemd_units units = {0};
	bool goes_on = true;

	while (goes_on) {
		bus.deadline_ms = monotonic_ms() + ANSWER_MS;
		if (systemd_unit_query_all(&bus, context->resource->systemd.unit, &units) != 0)
			goes_on = poll(&(struct pollfd){.fd = context->fd}, 1, RETRY_MS) <= 0;
		else
			goes_on = report_leftover(context, &units) == 0 &&
				  systemd_unit_wait(&bus, context->fd, monotonic_ms() + SLEEP_MS);
	}
	systemd_bus_close(&bus);
}
