/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "timeline.h"

#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "clocks.h"
#include "field.h"
#include "output.h"

/* DRBD suspends I/O for a moment whenever its peer leaves. That must not hide the last failover. */
static const double shortest_pause_s = 1;
static const double rounding_s = 0.05; /* what is printed as 0.0 s */

enum { LENGTH_SIZE = OUTPUT_DURATION_SIZE + 16 };

enum cause_kind {
	NO_CAUSE,
	FAILURE,
	SWITCHOVER,
	STOP,
	OTHER, /* does not decide whether it is a failover or a switchover */
};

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

static const json_t *record_at(const struct timeline *timeline, size_t at)
{
	return json_array_get(timeline->records, at);
}

static bool is_own(const struct timeline *timeline, const json_t *record, const char *code)
{
	return field_is(record, "code", code) && field_is(record, "service", timeline->service);
}

static const char *subject_of(const json_t *record)
{
	return field_text(record, *field_text(record, "about") ? "about" : "node");
}

static bool opens_outage(const json_t *record)
{
	return field_is(record, "code", "OUTAGE") || field_is(record, "code", "OUTAGE_POSSIBLE") ||
	       field_is(record, "code", "OUTAGE_STOPPED");
}

static bool closes_outage(const json_t *record)
{
	return field_is(record, "code", "OUTAGE_ENDED") ||
	       field_is(record, "code", "OUTAGE_WITHDRAWN");
}

static bool shows_service(const struct timeline *timeline, const json_t *record)
{
	return is_own(timeline, record, "ACTIVE") || is_own(timeline, record, "PROBED_UP") ||
	       (closes_outage(record) && timeline_has(timeline, record));
}

static const struct cause *cause_of(const struct timeline *timeline, const json_t *record)
{
	static const struct cause none = {.kind = NO_CAUSE};

	for (size_t i = 0; i < sizeof(causes) / sizeof(causes[0]); i++)
		if (field_is(record, "code", causes[i].code) && timeline_has(timeline, record) &&
		    (!causes[i].of_node || !timeline->from ||
		     strcmp(subject_of(record), timeline->from) == 0))
			return &causes[i];
	return &none;
}

static double seconds_between(const json_t *earlier, const json_t *later)
{
	double from = field_number(earlier, "boot_ms"), to = field_number(later, "boot_ms");
	double wall_s = field_number(later, "time") - field_number(earlier, "time");

	/* The wall clock may have been set meanwhile; boot_ms restarts with each boot. */
	return from > 0 && to >= from && wall_s < to / 1000 ? (to - from) / 1000 : wall_s;
}

/* ---- finding -------------------------------------------------------------------------------- */

/* Whether a later event has cancelled this cause, before the timeline's first event. */
static bool has_ended(const struct timeline *timeline, size_t at)
{
	const json_t *record = record_at(timeline, at);
	const char *ended_by = cause_of(timeline, record)->ended_by;

	for (size_t i = at + 1; ended_by && i < timeline->first; i++) {
		const json_t *later = record_at(timeline, i);

		if (field_is(later, "code", ended_by) && timeline_has(timeline, later) &&
		    strcmp(subject_of(record), subject_of(later)) == 0)
			return true;
	}
	return false;
}

/* Moves the first event back to the first cause since the service was last known to be served. */
static void include_cause(struct timeline *timeline)
{
	size_t at = timeline->first;

	while (at > 0 && !shows_service(timeline, record_at(timeline, at - 1)))
		at--;
	if (at > 0 && !timeline->from)
		timeline->from = subject_of(record_at(timeline, at - 1));
	while (at < timeline->first && !is_own(timeline, record_at(timeline, at), "ACQUIRED") &&
	       (cause_of(timeline, record_at(timeline, at))->kind == NO_CAUSE ||
		has_ended(timeline, at)))
		at++;
	timeline->first = at;
}

/* Moves the first event back to the earliest one at most `seconds` before the event `to`. */
static void include_since(struct timeline *timeline, size_t to, double seconds)
{
	for (size_t i = timeline->first; i-- > 0;) {
		const json_t *record = record_at(timeline, i);

		if (seconds_between(record, record_at(timeline, to)) > seconds + rounding_s ||
		    (closes_outage(record) && timeline_has(timeline, record)))
			return;
		if (timeline_has(timeline, record))
			timeline->first = i;
	}
}

/* The end of an open timeline is the newest event of its service, or of the cluster. */
static void find_last(struct timeline *timeline, size_t from, const char *end)
{
	for (size_t i = from; i < json_array_size(timeline->records) && !timeline->active; i++) {
		if (!timeline_has(timeline, record_at(timeline, i)))
			continue;
		timeline->last = i;
		timeline->active = is_own(timeline, record_at(timeline, i), end);
	}
}

static size_t count_own(const struct timeline *timeline, const char *code)
{
	size_t count = 0;

	for (size_t i = timeline->first; i <= timeline->last; i++)
		count += is_own(timeline, record_at(timeline, i), code);
	return count;
}

/* The loss of that node (NULL: of any) before the service was acquired; TIMELINE_NONE: none. */
static size_t find_loss(const struct timeline *timeline, const char *node)
{
	for (size_t i = timeline->first; i <= timeline->last && i < timeline->acquired; i++) {
		const json_t *record = record_at(timeline, i);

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
	timeline->lead_s = seconds - seconds_between(record_at(timeline, timeline->first),
						     record_at(timeline, at));
}

void timeline_begin_at_heartbeat(struct timeline *timeline, const char *node)
{
	size_t loss = find_loss(timeline, node);
	double silence_s = field_number(record_at(timeline, loss), "number") / 1000;

	timeline->lead_s = 0;
	if (silence_s > 0)
		begin_before(timeline, loss, silence_s);
}

/* The daemon has logged the outage, and with each of its events the time since it began. */
static void build_from_outage(struct timeline *timeline, size_t at)
{
	const json_t *outage = record_at(timeline, at);
	double length_s = field_number(outage, "number") / 1000;

	timeline->outage = outage;
	find_last(timeline, at, "OUTAGE_ENDED");
	include_since(timeline, at, length_s);
	for (size_t i = timeline->first; i <= at && !timeline->from; i++)
		if (opens_outage(record_at(timeline, i)) &&
		    timeline_has(timeline, record_at(timeline, i)))
			timeline->from =
				json_string_value(json_object_get(record_at(timeline, i), "about"));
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
	loss = find_loss(timeline, timeline->from);
	if (loss == TIMELINE_NONE)
		return;
	include_since(timeline, loss, field_number(record_at(timeline, loss), "number") / 1000);
	timeline_begin_at_heartbeat(timeline, timeline->from);
	timeline->lead_s = MAX(timeline->lead_s, 0);
}

static void find_nodes(struct timeline *timeline)
{
	for (size_t i = timeline->first; i <= timeline->last; i++)
		if (is_own(timeline, record_at(timeline, i), "ACQUIRED"))
			timeline->acquired = i;
	if (timeline->active && timeline->outage)
		timeline->node = subject_of(timeline->outage);
	else if (timeline->acquired != TIMELINE_NONE)
		timeline->node = subject_of(record_at(timeline, timeline->acquired));
	/* A node that lost its power while active has logged nothing of the failover. */
	for (size_t i = timeline->last + 1; i < json_array_size(timeline->records); i++)
		if (is_own(timeline, record_at(timeline, i), "ACTIVE"))
			timeline->missed =
				strcmp(subject_of(record_at(timeline, i)), timeline->node) != 0
					? record_at(timeline, i)
					: NULL;
}

/* Whether the event is the last word on an outage that is open. */
static bool is_still_open(const json_t *records, size_t at)
{
	const char *service = field_text(json_array_get(records, at), "service");

	if (!opens_outage(json_array_get(records, at)))
		return false;
	for (size_t i = at + 1; i < json_array_size(records); i++) {
		const json_t *later = json_array_get(records, i);

		if (field_is(later, "service", service) &&
		    (opens_outage(later) || closes_outage(later)))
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
	return !timeline->active || count_own(timeline, "ACTIVE") > 0 ||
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

/* ---- showing -------------------------------------------------------------------------------- */

bool timeline_has(const struct timeline *timeline, const json_t *record)
{
	const char *name = field_text(record, "service");

	return *name == '\0' || strcmp(name, timeline->service) == 0;
}

double timeline_seconds(const struct timeline *timeline, size_t record)
{
	double seconds = timeline->lead_s + seconds_between(record_at(timeline, timeline->first),
							    record_at(timeline, record));

	return seconds < 0 && seconds > -rounding_s ? 0 : seconds;
}

bool timeline_is_within_step(const json_t *record)
{
	return *field_text(record, "server") || field_is(record, "code", "START_NOTE");
}

/* A step's beginning is left out if its end comes next, which also says how long it took. */
static bool has_end_event(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	const char *resource = field_text(record, "resource");

	if (!field_is(record, "code", "STARTING") && !field_is(record, "code", "STOPPING"))
		return false;
	for (size_t i = at + 1; i <= timeline->last; i++) {
		const json_t *later = json_array_get(timeline->records, i);

		if (strcmp(field_text(later, "resource"), resource) == 0 &&
		    timeline_has(timeline, later))
			return !timeline_is_within_step(later);
	}
	return false;
}

bool timeline_is_bookkeeping(const json_t *record)
{
	static const char *const codes[] = {
		"ANSWERED",
		"CLEARED_RELEASED",
		"COMMAND",
		"CONFIG_STAGED",
		"CONNECTED",
		"ELECTED",
		"FENCE_PEER_ANSWERED",
		"FENCE_PEER_ASKED",
		"PROBED_DOWN",
		"PROBLEM_ENDED",
		"VIEW",
		"WATCHDOG_ARMED",
		"WATCHDOG_DISARMED",
	};

	for (size_t i = 0; i < sizeof(codes) / sizeof(codes[0]); i++)
		if (field_is(record, "code", codes[i]))
			return true;
	if (opens_outage(record) || closes_outage(record))
		return true;
	/* Such warnings repeat the status; an error may say why the failover had to wait. */
	return field_is(record, "code", "PROBLEM") && !field_is(record, "level", "error");
}

/* MOVING adds nothing to the operator's request for that move. */
static bool repeats_request(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);

	for (size_t i = timeline->first; field_is(record, "code", "MOVING") && i < at; i++) {
		const json_t *earlier = json_array_get(timeline->records, i);

		if (field_is(earlier, "code", "OPERATOR_MOVE") && timeline_has(timeline, earlier))
			return true;
	}
	return false;
}

/* Retries can go on for hours. Of equal events, only the first is shown, and the last attempt. */
static bool is_repetition(const struct timeline *timeline, size_t at)
{
	static const char *const keys[] = {"code",  "level",  "problem", "resource",
					   "about", "server", "detail"};
	const json_t *record = record_at(timeline, at);

	for (size_t i = timeline->first; i < at && at < timeline->acquired; i++) {
		bool same = timeline_has(timeline, record_at(timeline, i));

		for (size_t k = 0; same && k < sizeof(keys) / sizeof(keys[0]); k++)
			same = strcmp(field_text(record, keys[k]),
				      field_text(record_at(timeline, i), keys[k])) == 0;
		if (same)
			return true;
	}
	return false;
}

bool timeline_tells(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);

	return timeline_has(timeline, record) && !timeline_is_bookkeeping(record) &&
	       !repeats_request(timeline, at) && !has_end_event(timeline, at) &&
	       !is_repetition(timeline, at);
}

enum output_style timeline_style(const json_t *record)
{
	return field_is(record, "code", "PROBLEM_ENDED")
		       ? OUTPUT_GOOD
		       : output_level(field_text(record, "level"));
}

static void print_record(FILE *out, const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	char text[2048];

	fprintf(out, "%9.1f s  ", timeline_seconds(timeline, at));
	output_wrap(out, timeline_style(record), field_sentence(record, text, sizeof(text)), 13,
		    15);
}

/* The first cause that this node knows. */
static enum cause_kind find_cause(const struct timeline *timeline)
{
	for (size_t i = timeline->first; i <= timeline->last; i++) {
		enum cause_kind kind = cause_of(timeline, record_at(timeline, i))->kind;

		if (kind != NO_CAUSE && kind != OTHER)
			return kind;
	}
	return NO_CAUSE;
}

/* A service that fails and starts again on its node has not failed over. */
static const char *kind_of(const struct timeline *timeline)
{
	enum cause_kind cause = find_cause(timeline);
	bool started = timeline->acquired != TIMELINE_NONE || count_own(timeline, "ACTIVE") > 0;
	bool stayed = timeline->from ? strcmp(timeline->from, timeline->node) == 0
				     : field_is(record_at(timeline, timeline->first), "about",
						timeline->node);

	if (timeline->outage && !timeline->active)
		return field_is(timeline->outage, "code", "OUTAGE_STOPPED") ? "stop" : "outage";
	if (!started)
		return "outage on";
	if (cause == FAILURE)
		return stayed ? "recovery on" : "failover to";
	if (cause == SWITCHOVER)
		return stayed && timeline->from ? "restart on" : "switchover to";
	if (cause == STOP || !timeline->from)
		return "start on";
	return stayed ? "restart on" : "move to";
}

const char *timeline_heading(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	const json_t *first = record_at(timeline, timeline->first);
	time_t when = (time_t)(field_number(first, "time") - timeline->lead_s);
	const char *node = timeline->outage && !timeline->active ? "" : timeline->node;
	char date[64] = "";
	struct tm local;

	if (localtime_r(&when, &local))
		strftime(date, sizeof(date), "%Y-%m-%d %H:%M:%S", &local);
	snprintf(text, TIMELINE_SIZE, "%s: %s%s%s, %s (event log of %s)", timeline->service,
		 kind_of(timeline), *node ? " " : "", node, date,
		 *field_text(first, "node") ? field_text(first, "node") : "this node");
	return text;
}

const char *timeline_opening(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	const json_t *first = record_at(timeline, timeline->first);
	size_t at = find_loss(timeline, NULL);
	const json_t *loss = record_at(timeline, at);
	double silence_s = field_number(loss, "number") / 1000;

	if (timeline->lead_s < -rounding_s)
		return NULL;
	if (silence_s > 0 && timeline_seconds(timeline, at) - silence_s < rounding_s)
		snprintf(text, TIMELINE_SIZE, "last heartbeat from %s", field_text(loss, "about"));
	else if (!timeline->outage || !timeline->from)
		return NULL;
	else if (field_is(first, "node", timeline->from))
		snprintf(text, TIMELINE_SIZE, "last served by %s", timeline->from);
	else
		snprintf(text, TIMELINE_SIZE,
			 "last served by %s; `zcsmgr history` there shows its events",
			 timeline->from);
	return text;
}

/* "80 s", or "at most 80 s" if this node has not seen all of the outage. */
static const char *length_text(const struct timeline *timeline, double seconds,
			       char text[LENGTH_SIZE])
{
	const char *bound = field_text(timeline->outage, "bound");
	char duration[OUTPUT_DURATION_SIZE];

	snprintf(text, LENGTH_SIZE, "%.10s%s%s", bound, *bound ? " " : "",
		 output_duration(duration, MAX(seconds, 0)));
	return text;
}

static enum output_style sum_open(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	json_auto_t *now =
		json_pack("{s:f, s:f}", "time", wall_time(), "boot_ms", (double)monotonic_ms());
	const char *service = timeline->service;
	char length[LENGTH_SIZE];

	length_text(timeline,
		    field_number(timeline->outage, "number") / 1000 +
			    seconds_between(timeline->outage, now),
		    length);
	if (field_is(timeline->outage, "code", "OUTAGE_STOPPED")) {
		snprintf(text, TIMELINE_SIZE, "%s: stopped by the operator; not served for %s",
			 service, length);
		return OUTPUT_WARNING;
	}
	snprintf(text, TIMELINE_SIZE,
		 "%s: the outage is still open: %s for %s. For the reason, run `zcsmgr why %s`",
		 service,
		 field_is(timeline->outage, "code", "OUTAGE") ? "not served"
							      : "not known to be served",
		 length, service);
	return OUTPUT_ERROR;
}

static void sum_ended(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	double total = timeline_seconds(timeline, timeline->last);
	char length[LENGTH_SIZE], a[OUTPUT_DURATION_SIZE], b[OUTPUT_DURATION_SIZE];
	char parts[2 * OUTPUT_DURATION_SIZE + 32] = "";

	/* After several attempts, the time until the last one was not spent on acquiring. */
	if (count_own(timeline, "ACQUIRED") == 1 && find_cause(timeline) != STOP) {
		double cleared = MAX(timeline_seconds(timeline, timeline->acquired), 0);

		snprintf(parts, sizeof(parts), " (%s to acquire, %s to start)",
			 output_duration(a, cleared), output_duration(b, total - cleared));
	}
	snprintf(text, TIMELINE_SIZE, "%s: %s %s after %s%s", timeline->service,
		 count_own(timeline, "ACTIVE") > 0 ? "active on" : "served again by",
		 timeline->node, length_text(timeline, total, length), parts);
}

enum output_style timeline_sum(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	if (!timeline->active && timeline->outage)
		return sum_open(timeline, text);
	if (!timeline->active) {
		snprintf(text, TIMELINE_SIZE,
			 "%s: not active yet, according to this node's event log; `zcsmgr history` "
			 "on %s may show more",
			 timeline->service, timeline->node);
		return OUTPUT_WARNING;
	}
	sum_ended(timeline, text);
	if (!timeline->missed)
		return OUTPUT_GOOD;
	snprintf(text + strlen(text), TIMELINE_SIZE - strlen(text),
		 ". It moved to %s later, while this node was away; see `zcsmgr history` there",
		 subject_of(timeline->missed));
	return OUTPUT_PLAIN;
}

void timeline_print(FILE *out, const struct timeline *timeline)
{
	char text[TIMELINE_SIZE];
	enum output_style style;
	unsigned hidden = 0;

	output_text(out, OUTPUT_BOLD, timeline_heading(timeline, text));
	fputs("\n\n", out);
	if (timeline_opening(timeline, text)) {
		fprintf(out, "%9.1f s  ", 0.0);
		output_wrap(out, OUTPUT_PLAIN, text, 13, 15);
	}
	for (size_t i = timeline->first; i <= timeline->last; i++) {
		const json_t *record = json_array_get(timeline->records, i);

		if (timeline_tells(timeline, i))
			print_record(out, timeline, i);
		hidden += timeline_has(timeline, record) &&
			  (timeline_is_bookkeeping(record) || is_repetition(timeline, i));
	}
	fputc('\n', out);
	if (hidden > 0)
		fprintf(out,
			"%u internal or repeated event%s hidden; `zcsmgr history --all` shows "
			"every event\n",
			hidden, hidden == 1 ? "" : "s");
	style = timeline_sum(timeline, text);
	output_wrap(out, style, text, 0, 0);
}
