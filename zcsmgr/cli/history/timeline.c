/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the events of an outage in the event log. */
#include "timeline.h"

#include <string.h>
#include <sys/param.h>

#include "field.h"
#include "timeline_internal.h"

/* DRBD suspends I/O for a moment whenever its peer leaves. That must not hide the last failover. */
static const double shortest_pause_s = 1;

/* The events that take a service down. Fencing only follows from these. */
static const struct cause {
	const char *code;
	enum cause_kind kind;
	bool of_node;	      /* counts only if it concerns the active node */
	const char *ended_by; /* the code of the event that cancels it, if any */
} causes[] = {
	{"NODE_LOST", FAILURE, true, "NODE_JOINED"},
	{"NODE_PROCDOWN", FAILURE, true, "NODE_JOINED"},
	{"NODE_SILENT", FAILURE, true, "NODE_HEARD"},
	{"CARRIER_LOST", FAILURE, true, "CARRIER_OK"},
	{"OPERATOR_FENCE", FAILURE, true, "FENCE_FAILED"},
	{"OPERATOR_CRASH_TEST", FAILURE, true, "FENCE_FAILED"},
	{"POWER_CUT", FAILURE, true, NULL},
	{"RESOURCE_FAILED", FAILURE, false, NULL},
	{"RESOURCE_GONE", FAILURE, false, NULL},
	{"RESOURCE_STOPPED", FAILURE, false, NULL},
	{"START_FAILED", FAILURE, false, NULL},
	{"START_TIMEOUT", FAILURE, false, NULL},
	{"START_FOREIGN", FAILURE, false, NULL},
	{"RESTART", FAILURE, false, NULL},
	{"MOVE_FAILED_HERE", FAILURE, false, NULL},
	{"CARRIER_MOVE", FAILURE, false, NULL},
	{"NEEDS_MOVE", FAILURE, false, NULL},
	{"LDAP_MOVE", FAILURE, false, NULL},
	{"STORE_MOVE", FAILURE, false, NULL},
	{"DISK_FAILED", FAILURE, false, NULL},
	{"SUPERSEDED", FAILURE, false, NULL},
	{"DISK_SUSPENDED", FAILURE, true, "DISK_RESUMED"},
	{"OPERATOR_MOVE", SWITCHOVER, false, NULL},
	{"MOVING", SWITCHOVER, false, NULL},
	{"STANDBY", SWITCHOVER, true, "ONLINE"},
	{"SHUTDOWN", SWITCHOVER, true, NULL},
	{"NODE_LEFT", SWITCHOVER, true, "NODE_JOINED"},
	{"OPERATOR_STOP", STOP, false, NULL},
	{"OUTAGE_STOPPED", STOP, false, NULL},
	{"OPERATOR_RESTART", OTHER, false, NULL},
	{"RELEASED", OTHER, false, NULL},
};

/* ---- single events -------------------------------------------------------------------------- */

const json_t *timeline_record_at(const struct timeline *timeline, size_t at)
{
	return json_array_get(timeline->records, at);
}

static bool is_own(const struct timeline *timeline, const json_t *record, const char *code)
{
	return field_is(record, "code", code) && field_is(record, "service", timeline->service);
}

const char *timeline_subject_of(const json_t *record)
{
	return field_text(record, *field_text(record, "about") ? "about" : "node");
}

bool timeline_opens_outage(const json_t *record)
{
	return field_is(record, "code", "OUTAGE") || field_is(record, "code", "OUTAGE_POSSIBLE") ||
	       field_is(record, "code", "OUTAGE_STOPPED");
}

bool timeline_closes_outage(const json_t *record)
{
	return field_is(record, "code", "OUTAGE_ENDED") ||
	       field_is(record, "code", "OUTAGE_WITHDRAWN");
}

static bool shows_service(const struct timeline *timeline, const json_t *record)
{
	return is_own(timeline, record, "ACTIVE") || is_own(timeline, record, "PROBED_UP") ||
	       (timeline_closes_outage(record) && timeline_has(timeline, record));
}

static const struct cause *cause_of(const struct timeline *timeline, const json_t *record)
{
	static const struct cause none = {.kind = NO_CAUSE};

	for (size_t i = 0; i < sizeof(causes) / sizeof(causes[0]); i++)
		if (field_is(record, "code", causes[i].code) && timeline_has(timeline, record) &&
		    (!causes[i].of_node || !timeline->from ||
		     strcmp(timeline_subject_of(record), timeline->from) == 0))
			return &causes[i];
	return &none;
}

double timeline_seconds_between(const json_t *earlier, const json_t *later)
{
	double from = field_number(earlier, "boot_ms"), to = field_number(later, "boot_ms");
	double wall_s = field_number(later, "time") - field_number(earlier, "time");

	/* The wall clock may have been set meanwhile; boot_ms restarts with each boot. */
	return from > 0 && to >= from && wall_s < to / 1000 ? (to - from) / 1000 : wall_s;
}

bool timeline_has(const struct timeline *timeline, const json_t *record)
{
	const char *name = field_text(record, "service");

	return *name == '\0' || strcmp(name, timeline->service) == 0;
}

double timeline_seconds(const struct timeline *timeline, size_t record)
{
	double seconds = timeline->lead_s +
			 timeline_seconds_between(timeline_record_at(timeline, timeline->first),
						  timeline_record_at(timeline, record));

	return seconds < 0 && seconds > -rounding_s ? 0 : seconds;
}

/* ---- finding -------------------------------------------------------------------------------- */

/* Whether a later event has cancelled this cause, before the timeline's first event. */
static bool has_ended(const struct timeline *timeline, size_t at)
{
	const json_t *record = timeline_record_at(timeline, at);
	const char *ended_by = cause_of(timeline, record)->ended_by;

	for (size_t i = at + 1; ended_by && i < timeline->first; i++) {
		const json_t *later = timeline_record_at(timeline, i);

		if (field_is(later, "code", ended_by) && timeline_has(timeline, later) &&
		    strcmp(timeline_subject_of(record), timeline_subject_of(later)) == 0)
			return true;
	}
	return false;
}

/* Moves the first event back to the first cause since the service was last known to be served. */
static void include_cause(struct timeline *timeline)
{
	size_t at = timeline->first;

	while (at > 0 && !shows_service(timeline, timeline_record_at(timeline, at - 1)))
		at--;
	if (at > 0 && !timeline->from)
		timeline->from = timeline_subject_of(timeline_record_at(timeline, at - 1));
	while (at < timeline->first &&
	       !is_own(timeline, timeline_record_at(timeline, at), "ACQUIRED") &&
	       (cause_of(timeline, timeline_record_at(timeline, at))->kind == NO_CAUSE ||
		has_ended(timeline, at)))
		at++;
	timeline->first = at;
}

/* Moves the first event back to the earliest one at most `seconds` before the event `to`. */
static void include_since(struct timeline *timeline, size_t to, double seconds)
{
	for (size_t i = timeline->first; i-- > 0;) {
		const json_t *record = timeline_record_at(timeline, i);

		if (timeline_seconds_between(record, timeline_record_at(timeline, to)) >
			    seconds + rounding_s ||
		    (timeline_closes_outage(record) && timeline_has(timeline, record)))
			return;
		if (timeline_has(timeline, record))
			timeline->first = i;
	}
}

/* The end of an open timeline is the newest event of its service, or of the cluster. */
static void find_last(struct timeline *timeline, size_t from, const char *end)
{
	for (size_t i = from; i < json_array_size(timeline->records) && !timeline->active; i++) {
		if (!timeline_has(timeline, timeline_record_at(timeline, i)))
			continue;
		timeline->last = i;
		timeline->active = is_own(timeline, timeline_record_at(timeline, i), end);
	}
}

size_t timeline_count_own(const struct timeline *timeline, const char *code)
{
	size_t count = 0;

	for (size_t i = timeline->first; i <= timeline->last; i++)
		count += is_own(timeline, timeline_record_at(timeline, i), code);
	return count;
}

enum cause_kind timeline_find_cause(const struct timeline *timeline)
{
	for (size_t i = timeline->first; i <= timeline->last; i++) {
		enum cause_kind kind = cause_of(timeline, timeline_record_at(timeline, i))->kind;

		if (kind != NO_CAUSE && kind != OTHER)
			return kind;
	}
	return NO_CAUSE;
}

size_t timeline_find_loss(const struct timeline *timeline, const char *node)
{
	for (size_t i = timeline->first; i <= timeline->last && i < timeline->acquired; i++) {
		const json_t *record = timeline_record_at(timeline, i);

		if ((field_is(record, "code", "NODE_LOST") ||
		     field_is(record, "code", "NODE_SILENT")) &&
		    (!node || field_is(record, "about", node)))
			return i;
	}
	return TIMELINE_NONE;
}

/* Counts from `seconds` before that event. */
static void begin_before(struct timeline *timeline, size_t at, double seconds)
{
	timeline->lead_s =
		seconds - timeline_seconds_between(timeline_record_at(timeline, timeline->first),
						   timeline_record_at(timeline, at));
}

void timeline_begin_at_heartbeat(struct timeline *timeline, const char *node)
{
	size_t loss = timeline_find_loss(timeline, node);
	double silence_s = field_number(timeline_record_at(timeline, loss), "number") / 1000;

	timeline->lead_s = 0;
	if (silence_s > 0)
		begin_before(timeline, loss, silence_s);
}

/* The daemon has logged the outage, and with each of its events the time since it began. */
static void build_from_outage(struct timeline *timeline, size_t at)
{
	const json_t *outage = timeline_record_at(timeline, at);
	double length_s = field_number(outage, "number") / 1000;

	timeline->outage = outage;
	find_last(timeline, at, "OUTAGE_ENDED");
	include_since(timeline, at, length_s);
	for (size_t i = timeline->first; i <= at && !timeline->from; i++)
		if (timeline_opens_outage(timeline_record_at(timeline, i)) &&
		    timeline_has(timeline, timeline_record_at(timeline, i)))
			timeline->from = json_string_value(
				json_object_get(timeline_record_at(timeline, i), "about"));
	if (!field_is(outage, "bound", "at least"))
		include_cause(timeline);
	begin_before(timeline, at, length_s);
}

/* Older daemons logged no outages. It began with its first cause, or with the last heartbeat of the
   lost node: Corosync needs seconds to declare a node lost. */
static void build_from_start(struct timeline *timeline, size_t at)
{
	size_t loss;

	find_last(timeline, at, "ACTIVE");
	include_cause(timeline);
	timeline->acquired = at;
	loss = timeline_find_loss(timeline, timeline->from);
	if (loss == TIMELINE_NONE)
		return;
	include_since(timeline, loss,
		      field_number(timeline_record_at(timeline, loss), "number") / 1000);
	timeline_begin_at_heartbeat(timeline, timeline->from);
	timeline->lead_s = MAX(timeline->lead_s, 0);
}

static void find_nodes(struct timeline *timeline)
{
	for (size_t i = timeline->first; i <= timeline->last; i++)
		if (is_own(timeline, timeline_record_at(timeline, i), "ACQUIRED"))
			timeline->acquired = i;
	if (timeline->active && timeline->outage)
		timeline->node = timeline_subject_of(timeline->outage);
	else if (timeline->acquired != TIMELINE_NONE)
		timeline->node =
			timeline_subject_of(timeline_record_at(timeline, timeline->acquired));
	/* A node that lost its power while active has logged nothing of the failover. */
	for (size_t i = timeline->last + 1; i < json_array_size(timeline->records); i++)
		if (is_own(timeline, timeline_record_at(timeline, i), "ACTIVE"))
			timeline->missed =
				strcmp(timeline_subject_of(timeline_record_at(timeline, i)),
				       timeline->node) != 0
					? timeline_record_at(timeline, i)
					: NULL;
}

/* Whether the event is the last word on an outage that is open. */
static bool is_still_open(const json_t *records, size_t at)
{
	const char *service = field_text(json_array_get(records, at), "service");

	if (!timeline_opens_outage(json_array_get(records, at)))
		return false;
	for (size_t i = at + 1; i < json_array_size(records); i++) {
		const json_t *later = json_array_get(records, i);

		if (field_is(later, "service", service) &&
		    (timeline_opens_outage(later) || timeline_closes_outage(later)))
			return false;
	}
	return true;
}

/* Builds the timeline around that event. False: the event stands for none. */
static bool build(const json_t *records, size_t at, struct timeline *timeline)
{
	const json_t *record = json_array_get(records, at);

	*timeline = (struct timeline){.records = records,
				      .first = at,
				      .acquired = TIMELINE_NONE,
				      .service = field_text(record, "service"),
				      .node = ""};
	if (!*timeline->service)
		return false;
	if (field_is(record, "code", "OUTAGE_ENDED") || is_still_open(records, at))
		build_from_outage(timeline, at);
	else if (field_is(record, "code", "ACQUIRED"))
		build_from_start(timeline, at);
	else
		return false;
	find_nodes(timeline);
	return !timeline->active || timeline_count_own(timeline, "ACTIVE") > 0 ||
	       timeline_seconds(timeline, timeline->last) >= shortest_pause_s;
}

/* The newest open outage; of one service, or of any that the operator has not stopped. */
static size_t find_open(const json_t *records, const char *service)
{
	for (size_t i = json_array_size(records); i-- > 0;) {
		const json_t *record = json_array_get(records, i);

		if ((service ? field_is(record, "service", service)
			     : !field_is(record, "code", "OUTAGE_STOPPED")) &&
		    is_still_open(records, i))
			return i;
	}
	return TIMELINE_NONE;
}

bool timeline_find(const json_t *records, const char *service, struct timeline *timeline)
{
	if (build(records, find_open(records, service), timeline))
		return true;
	for (size_t i = json_array_size(records); i-- > 0;)
		if ((!service || field_is(json_array_get(records, i), "service", service)) &&
		    build(records, i, timeline))
			return true;
	return false;
}

json_t *timeline_records(const json_t *records, const char *service)
{
	json_t *chosen = json_array();
	struct timeline timeline;

	if (!timeline_find(records, service, &timeline))
		return chosen;
	for (size_t i = timeline.first; i <= timeline.last; i++)
		if (timeline_has(&timeline, json_array_get(records, i)))
			json_array_append(chosen, json_array_get(records, i));
	if (timeline.missed)
		json_array_append_new(chosen, json_deep_copy(timeline.missed));
	return chosen;
}
