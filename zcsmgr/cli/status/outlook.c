/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The outlook is made from the codes of the reasons. "No action is needed" requires that every
 * problem is known to be a normal part of the recovery, so a new code withholds that promise.
 */
#include "outlook.h"

#include <stdbool.h>
#include <stdio.h>

#include "failover_view.h"
#include "field.h"
#include "reasons.h"
#include "resync.h"
#include "text.h"
#include "verdict.h"

#define NO_FAILOVER "no node takes over by itself"

/* States that no timer ends, the most decisive first. WHY_ANSWERED precedes the reasons that advise
   `confirm-down`, because it warns against that command. */
static const struct {
	enum reason_code code;
	enum outlook_need need;
	const char *next;
} obstacles[] = {
	{REASON_WHY_NO_COROSYNC, OUTLOOK_ACTION, "this node starts nothing without Corosync"},
	{REASON_WHY_DEAF, OUTLOOK_ACTION, "this node starts nothing without Corosync"},
	{REASON_WHY_ANSWERED, OUTLOOK_UNCERTAIN, "an unreachable node may still be serving"},
	{REASON_WHY_FOREIGN, OUTLOOK_ACTION, "cannot start while its VIP is in use"},
	{REASON_WHY_SPLIT_BRAIN, OUTLOOK_ACTION, "DRBD waits for you to choose a replica"},
	{REASON_WHY_UNRELATED_DATA, OUTLOOK_ACTION, "DRBD waits for you to choose a replica"},
	{REASON_WHY_REPLICAS_DISAGREE, OUTLOOK_ACTION, "DRBD waits for you to choose a replica"},
	{REASON_WHY_ROLLED_BACK_CHOICE, OUTLOOK_ACTION, "DRBD waits for you to choose a replica"},
	{REASON_WHY_BOTH_OUTDATED, OUTLOOK_ACTION, "stays down"},
	{REASON_WHY_NO_PEER, OUTLOOK_ACTION, "stays down"},
	{REASON_WHY_STUCK, OUTLOOK_ACTION, "waits for a hung operation"},
	{REASON_WHY_STOP_FAILED, OUTLOOK_UNCERTAIN, "waits for a resource that fails to stop"},
	{REASON_WHY_SUSPENDED_JUMP, OUTLOOK_ACTION, "writes stay frozen"},
	{REASON_WHY_SUSPENDED_ABSENT, OUTLOOK_ACTION, "writes stay frozen"},
	{REASON_WHY_MAINTENANCE, OUTLOOK_INTENDED,
	 "is not started or moved until you end maintenance"},
	{REASON_WHY_STOPPED, OUTLOOK_INTENDED, "is not started until you request that"},
	{REASON_WHY_UNTIL, OUTLOOK_INTENDED, "is not started fully until you request that"},
	{REASON_WHY_CLEARANCE_CUT_OFF, OUTLOOK_ACTION, "this node does not take over"},
	{REASON_WHY_CLEARANCE_BLOCKED, OUTLOOK_ACTION, NO_FAILOVER},
	{REASON_WHY_CLEARANCE_MANUAL, OUTLOOK_ACTION, NO_FAILOVER},
	{REASON_WHY_CLEARANCE_QUORUM, OUTLOOK_ACTION, NO_FAILOVER},
	{REASON_WHY_CLEARANCE_UNARMED, OUTLOOK_ACTION, NO_FAILOVER},
	{REASON_WHY_CLEARANCE_BOOT, OUTLOOK_ACTION, "does not start without the peer"},
	{REASON_WHY_KEEPS_FAILING, OUTLOOK_ACTION, "a tool keeps failing"},
};

/* What every failover, loss of a standby or move reports. A lease also covers a dead fence device.
 */
static const enum reason_code expected[] = {
	REASON_WHY_MANUAL,
	REASON_WHY_OUT,
	REASON_WHY_OUT_FENCED,
	REASON_WHY_OUT_CONFIRMED,
	REASON_WHY_UNLINKED,
	REASON_WHY_CLEARANCE_DELAY,
	REASON_WHY_CLEARANCE_FENCING,
	REASON_WHY_CLEARANCE_EXPIRES,
	REASON_WHY_CLEARANCE_FENCE_FAILED,
	REASON_FENCING,
	REASON_AGENT_FAILS,
	REASON_WHY_SUSPENDED,
	REASON_WHY_SUSPENDED_DELAY,
	REASON_WHY_SUSPENDED_FENCING,
	REASON_WHY_SUSPENDED_LEASE,
	REASON_WHY_CONTINUE_ALONE,
	REASON_WHY_STARTING,
	REASON_WHY_STOPPING,
};

/* ---- reasons -------------------------------------------------------------------------------- */

static bool is_code(const json_t *reason, enum reason_code code)
{
	return field_is(reason, "code", names_reason_code(code));
}

/* A new array of the service's reasons, followed by the problems of the whole cluster. */
static json_t *collect_reasons(const json_t *status, const json_t *service)
{
	json_t *reasons = json_array();

	json_array_extend(reasons, json_object_get(service, "why"));
	json_each(problem, json_object_get(status, "attention")) {
		if (!*field_text(problem, "service"))
			json_array_append(reasons, problem);
	}
	return reasons;
}

/* The first reason with that code; NULL: none. */
static const json_t *find(const json_t *reasons, enum reason_code code)
{
	json_each(reason, reasons) {
		if (is_code(reason, code))
			return reason;
	}
	return NULL;
}

static const json_t *find_either(const json_t *reasons, enum reason_code first,
				 enum reason_code second)
{
	return find(reasons, first) ? find(reasons, first) : find(reasons, second);
}

static bool is_expected(const json_t *reason)
{
	for (size_t i = 0; i < sizeof(expected) / sizeof(expected[0]); i++)
		if (is_code(reason, expected[i]))
			return true;
	return false;
}

/* Whether a warning or error could keep the recovery from succeeding. `awaited` is the reason that
   has the timer; it says nothing about a second lost node. */
static bool has_doubt(const json_t *reasons, const json_t *awaited)
{
	json_each(reason, reasons) {
		if (verdict_is_serious(reason) && reason != awaited && !is_expected(reason))
			return true;
		if (is_code(reason, REASON_WHY_CLEARANCE) &&
		    !field_is(reason, "about", field_text(awaited, "about")))
			return true;
	}
	return false;
}

/* The first reason of the highest level. DRBD's lost link gives way to its likely cause, such as an
   offline peer. */
static const json_t *find_worst(const json_t *reasons)
{
	const json_t *worst = NULL;
	int highest = -1;

	json_each(reason, reasons) {
		int rank = 2 * names_find_level(field_text(reason, "level")) +
			   !is_code(reason, REASON_WHY_UNLINKED);

		if (rank > highest) {
			highest = rank;
			worst = reason;
		}
	}
	return worst;
}

/* The first reason that is no normal part of a recovery, and has advice; NULL: none. */
static const json_t *find_advice(const json_t *reasons)
{
	json_each(reason, reasons) {
		if (*field_text(reason, "advice") && !is_expected(reason))
			return reason;
	}
	return NULL;
}

static double wait_s(const json_t *reason)
{
	return field_number(reason, "number") / 1000;
}

/* ---- forecasts ------------------------------------------------------------------------------ */

static struct outlook __attribute__((format(printf, 3, 4)))
forecast(enum outlook_need need, const json_t *reason, const char *format, ...)
{
	struct outlook outlook = {.need = need, .reason = reason};

	text_format_arguments(outlook.text, sizeof(outlook.text), format);
	return outlook;
}

/* Without a lease, the recovery depends on a fence device, which may fail. */
static struct outlook after_fencing(const json_t *reason, const char *subject, const char *verb)
{
	bool delayed = is_code(reason, REASON_WHY_CLEARANCE_DELAY) ||
		       is_code(reason, REASON_WHY_SUSPENDED_DELAY);
	char when[32] = "is under way";

	if (delayed)
		snprintf(when, sizeof(when), "begins in %.0f s", wait_s(reason));
	return forecast(OUTLOOK_UNCERTAIN, reason, "%s %s after the fencing of %s, which %s",
			subject, verb, field_text(reason, "about"), when);
}

static struct outlook while_frozen(const json_t *reasons)
{
	const json_t *timer =
		find_either(reasons, REASON_WHY_SUSPENDED_LEASE, REASON_WHY_CONTINUE_ALONE);
	const json_t *fencing =
		find_either(reasons, REASON_WHY_SUSPENDED_DELAY, REASON_WHY_SUSPENDED_FENCING);
	const json_t *peer =
		find_either(reasons, REASON_WHY_SUSPENDED_HUNG, REASON_WHY_SUSPENDED_OUTDATE);

	if (wait_s(timer) > 0)
		return forecast(OUTLOOK_AUTOMATIC, timer, "writes resume within %.0f s",
				wait_s(timer));
	if (fencing)
		return after_fencing(fencing, "writes", "resume");
	return forecast(OUTLOOK_UNCERTAIN, peer ? peer : find_advice(reasons),
			"writes resume when the peer's state is known");
}

/* No node in contact is starting or stopping the service. */
static struct outlook while_waiting(const json_t *status, const json_t *service,
				    const json_t *reasons)
{
	const char *next = field_text(find(reasons, REASON_WHY_ELECTED), "about");
	const json_t *lease = find(reasons, REASON_WHY_CLEARANCE_EXPIRES);
	const json_t *fencing =
		find_either(reasons, REASON_WHY_CLEARANCE_DELAY, REASON_WHY_CLEARANCE_FENCING);
	const json_t *advice = find_advice(json_object_get(service, "why"));
	const json_t *quiet = find_either(reasons, REASON_WHY_QUIET, REASON_WHY_SILENT);

	if (find(reasons, REASON_WHY_NO_QUORUM))
		return forecast(OUTLOOK_ACTION, find(reasons, REASON_WHY_NO_QUORUM),
				"this node starts nothing without quorum");
	if (field_true(status, "settled") && find(reasons, REASON_WHY_NOT_ELIGIBLE))
		return forecast(advice ? OUTLOOK_ACTION : OUTLOOK_UNCERTAIN, advice,
				"no online node can start it now");
	if (*next && wait_s(lease) > 0)
		return forecast(OUTLOOK_AUTOMATIC, lease, "%s takes over within %.0f s", next,
				wait_s(lease));
	if (*next && fencing)
		return after_fencing(fencing, next, "takes over");
	if (*next)
		return forecast(OUTLOOK_UNCERTAIN, NULL, "%s is waiting to start it", next);
	return forecast(OUTLOOK_UNCERTAIN, quiet,
			"zcsmgr decides when the state of each node is known");
}

/* The reason that the starting node reaches no LDAP server; NULL: it does, or needs none. */
static const json_t *find_lost_ldap(const json_t *reasons, const json_t *starting)
{
	json_each(reason, reasons) {
		if (is_code(reason, REASON_WHY_LDAP) &&
		    field_is(reason, "about", field_text(starting, "about")))
			return reason;
	}
	return NULL;
}

static struct outlook while_down(const json_t *status, const json_t *service, const json_t *reasons)
{
	const json_t *retry = find(reasons, REASON_WHY_RETRY),
		     *moving = find(reasons, REASON_MOVING);
	const json_t *starting = find(reasons, REASON_WHY_STARTING),
		     *stopping = find(reasons, REASON_WHY_STOPPING);
	const json_t *cause =
		json_array_get(reasons, 0); /* of failed starts: the daemon lists it first */
	const json_t *no_ldap = find_lost_ldap(reasons, starting);
	bool frozen = find(reasons, REASON_WHY_SUSPENDED) != NULL;

	for (size_t i = 0; i < sizeof(obstacles) / sizeof(obstacles[0]); i++)
		if (find(reasons, obstacles[i].code) &&
		    !(frozen && obstacles[i].need == OUTLOOK_INTENDED))
			return forecast(obstacles[i].need, find(reasons, obstacles[i].code), "%s",
					obstacles[i].next);
	if (frozen)
		return while_frozen(reasons);
	if (no_ldap)
		return forecast(OUTLOOK_ACTION, no_ldap, "starts when an LDAP server answers");
	if (retry)
		return forecast(OUTLOOK_ACTION, cause,
				"keeps failing, and is tried again in %.0f s", wait_s(retry));
	if (field_is(starting, "level", "error"))
		return forecast(OUTLOOK_ACTION, cause, "keeps failing, and is being tried again");
	if (starting)
		return forecast(OUTLOOK_AUTOMATIC, starting, "is up when %s has finished the start",
				field_text(starting, "about"));
	if (stopping && moving)
		return forecast(OUTLOOK_AUTOMATIC, stopping, "%s starts it when %s has stopped it",
				field_text(moving, "about"), field_text(stopping, "about"));
	if (stopping)
		return forecast(OUTLOOK_UNCERTAIN, NULL, "%s is stopping it",
				field_text(stopping, "about"));
	return while_waiting(status, service, reasons);
}

static struct outlook while_degraded(const json_t *status, const json_t *service,
				     const json_t *reasons)
{
	const char *active = field_text(service, "holder");
	const json_t *worst = find_worst(reasons), *no_quorum = find(reasons, REASON_WHY_NO_QUORUM);
	double lease_s = field_number(status, "lease_left_s");
	char end[RESYNC_SIZE];
	bool has_end = resync_describe_end(status, service, end);

	if (no_quorum && lease_s > 0 && field_is(status, "node", active))
		return forecast(OUTLOOK_ACTION, no_quorum, "%s may self-fence in %.0f s", active,
				lease_s);
	if (resync_is_only_obstacle(service) && is_code(worst, REASON_WHY_DISK))
		return forecast(OUTLOOK_AUTOMATIC, worst,
				"runs on %s, and can fail over after the resync%s%s", active,
				has_end ? ", at about " : "", end);
	return forecast(field_is(worst, "level", "error") ? OUTLOOK_ACTION : OUTLOOK_UNCERTAIN,
			worst, "runs on %s, but %s", active,
			failover_view_obstacle(service) ? "is not ready for failover"
							: "has a problem");
}

struct outlook outlook_of_service(const json_t *status, const json_t *service)
{
	static const char *const endings[] = {
		[OUTLOOK_INTENDED] = "",
		[OUTLOOK_AUTOMATIC] = "; no action is needed",
		[OUTLOOK_UNCERTAIN] = "; act if this state lasts",
		[OUTLOOK_ACTION] = "; action is needed",
	};
	const json_t *problem = json_array_get(json_object_get(status, "attention"), 0);
	const char *name = field_text(service, "name");
	enum verdict verdict = verdict_find(status, service);
	json_auto_t *reasons = collect_reasons(status, service);
	const json_t *reset = find(reasons, REASON_WHY_RESET);
	struct outlook next;

	/* An older daemon gives no codes for its problems. */
	if (verdict == VERDICT_OK || !*field_text(problem, "code"))
		return (struct outlook){.need = OUTLOOK_NONE};
	if (reset)
		return forecast(OUTLOOK_UNCERTAIN, reset,
				"%s: this node reboots; run `zcsmgr why` on another node", name);
	next = verdict == VERDICT_DEGRADED ? while_degraded(status, service, reasons)
					   : while_down(status, service, reasons);
	if (next.need == OUTLOOK_AUTOMATIC && has_doubt(reasons, next.reason))
		return forecast(OUTLOOK_UNCERTAIN, next.reason,
				"%s: %s if nothing else fails; check the other problems below",
				name, next.text);
	return forecast(next.need, next.reason ? next.reason : find_worst(reasons), "%s: %s%s",
			name, next.text, endings[next.need]);
}

struct outlook outlook_of_cluster(const json_t *status)
{
	struct outlook worst = {.need = OUTLOOK_NONE};
	unsigned worst_rank = 0;

	json_each(service, json_object_get(status, "services")) {
		struct outlook outlook = outlook_of_service(status, service);
		bool outage = outlook.need > OUTLOOK_INTENDED &&
			      verdict_find(status, service) > VERDICT_DEGRADED;
		unsigned rank = outlook.need + (outage ? OUTLOOK_ACTION : 0U);

		if (rank > worst_rank) {
			worst = outlook;
			worst_rank = rank;
		}
	}
	return worst;
}
