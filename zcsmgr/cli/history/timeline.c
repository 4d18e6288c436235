/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "timeline.h"

#include <string.h>
#include <time.h>

#include "field.h"
#include "output.h"

/* Causes that are closer together than this belong to one timeline. */
static const double same_cause_s = 60;

/* What an event can mean for the beginning of a timeline. */
enum role {
	NONE,
	SYMPTOM, /* may precede a failure, but starts nothing by itself */
	FAILURE,
	PLANNED, /* a switchover */
	ENABLER, /* lets a service start that was not running */
};

/* Fencing is not listed, because it only follows from these. */
static const struct sign {
	const char *code;
	enum role role;
	const char *ended_by; /* the code of the event that reports the recovery, if any */
} signs[] = {
	{"DISK_DISCONNECTED", SYMPTOM, "DISK_CONNECTED"},
	{"DISK_SUSPENDED", SYMPTOM, "DISK_RESUMED"},
	{"CARRIER_LOST", SYMPTOM, "CARRIER_OK"},
	{"GATEWAY_LOST", SYMPTOM, "GATEWAY_OK"},
	{"MENDING", SYMPTOM, "MENDED"},
	{"RESOURCE_NO_ANSWER", SYMPTOM, NULL},
	{"NODE_LOST", FAILURE, "NODE_JOINED"},
	{"NODE_PROCDOWN", FAILURE, "NODE_JOINED"},
	{"NODE_SILENT", FAILURE, "NODE_HEARD"},
	{"RESOURCE_FAILED", FAILURE, NULL},
	{"RESOURCE_GONE", FAILURE, NULL},
	{"RESOURCE_STOPPED", FAILURE, NULL},
	{"START_FAILED", FAILURE, NULL},
	{"START_TIMEOUT", FAILURE, NULL},
	{"START_FOREIGN", FAILURE, NULL},
	{"RESTART", FAILURE, NULL},
	{"MOVE_FAILED_HERE", FAILURE, NULL},
	{"CARRIER_MOVE", FAILURE, NULL},
	{"DISK_FAILED", FAILURE, NULL},
	{"SUPERSEDED", FAILURE, NULL},
	{"OPERATOR_FENCE", FAILURE, NULL},
	{"OPERATOR_CRASH_TEST", FAILURE, NULL},
	{"POWER_CUT", FAILURE, NULL},
	{"OPERATOR_MOVE", PLANNED, NULL},
	{"MOVING", PLANNED, NULL},
	{"STANDBY", PLANNED, NULL},
	{"SHUTDOWN", PLANNED, NULL},
	{"NODE_LEFT", PLANNED, "NODE_JOINED"},
	{"OPERATOR_START", ENABLER, NULL},
	{"ONLINE", ENABLER, NULL},
	{"MAINTENANCE_OFF", ENABLER, NULL},
	{"CLEANED_UP", ENABLER, NULL},
};

static struct sign sign_of(const json_t *record)
{
	for (size_t i = 0; i < sizeof(signs) / sizeof(signs[0]); i++)
		if (field_is(record, "code", signs[i].code))
			return signs[i];
	return (struct sign){.role = NONE};
}

static double seconds_between(const json_t *earlier, const json_t *later)
{
	double from = field_number(earlier, "boot_ms"), to = field_number(later, "boot_ms");

	/* The wall clock may have been set meanwhile; boot_ms restarts with each boot. */
	if (from > 0 && to >= from)
		return (to - from) / 1000;
	return field_number(later, "time") - field_number(earlier, "time");
}

/* ---- finding -------------------------------------------------------------------------------- */

static bool find_acquired(const json_t *records, const char *service, struct timeline *timeline)
{
	for (size_t i = json_array_size(records); i-- > 0;) {
		const json_t *record = json_array_get(records, i);

		if (!field_is(record, "code", "ACQUIRED") ||
		    (service && !field_is(record, "service", service)))
			continue;
		timeline->acquired = i;
		timeline->service = field_text(record, "service");
		timeline->node = *field_text(record, "about") ? field_text(record, "about")
							      : field_text(record, "node");
		return *timeline->service != '\0';
	}
	return false;
}

/* The timeline ends when the service is active, or with the event log. */
static void find_last(struct timeline *timeline)
{
	size_t count = json_array_size(timeline->records);

	timeline->last = timeline->acquired;
	for (size_t i = timeline->acquired + 1; i < count; i++) {
		const json_t *record = json_array_get(timeline->records, i);

		if (strcmp(field_text(record, "service"), timeline->service) != 0)
			continue;
		timeline->last = i;
		timeline->active = field_is(record, "code", "ACTIVE");
		if (timeline->active)
			return;
	}
}

static bool is_about_same_node(const json_t *a, const json_t *b)
{
	return strcmp(field_text(a, "about"), field_text(b, "about")) == 0;
}

/* Whether the trouble that an event reports had ended before the timeline's first event. */
static bool has_ended(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	const char *ended_by = sign_of(record).ended_by;

	for (size_t i = at + 1; ended_by && i < timeline->first; i++) {
		const json_t *later = json_array_get(timeline->records, i);

		if (field_is(later, "code", ended_by) && timeline_has(timeline, later) &&
		    is_about_same_node(record, later))
			return true;
	}
	return false;
}

/* Whether an event before the timeline's first one belongs to the same outage. */
static bool is_earlier_sign(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	const json_t *first = json_array_get(timeline->records, timeline->first);
	enum role role = sign_of(record).role, next = sign_of(first).role;

	if (timeline->first == timeline->acquired)
		return role != NONE && role != SYMPTOM;
	if (role == NONE || role == ENABLER || has_ended(timeline, at))
		return false;
	if (role == SYMPTOM && next != FAILURE && next != SYMPTOM)
		return false;
	/* A lost node that has not come back stays the cause: the operator may take any time to
	   fence it, and a fence agent to return. */
	if ((field_is(record, "code", "NODE_LOST") || field_is(record, "code", "NODE_SILENT")) &&
	    next == FAILURE && is_about_same_node(record, first))
		return true;
	return seconds_between(record, first) <= same_cause_s;
}

/* Goes back from ACQUIRED to the nearest cause, and from there to the first sign of the outage. */
static void find_first(struct timeline *timeline)
{
	timeline->first = timeline->acquired;
	for (size_t i = timeline->acquired; i-- > 0;) {
		const json_t *record = json_array_get(timeline->records, i);

		if (!timeline_has(timeline, record))
			continue;
		/* Earlier events belong to the previous start of the service. */
		if (field_is(record, "code", "ACTIVE") || field_is(record, "code", "ACQUIRED"))
			return;
		if (is_earlier_sign(timeline, i))
			timeline->first = i;
	}
}

void timeline_begin_at_heartbeat(struct timeline *timeline, const char *node)
{
	timeline->silence_s = 0;
	for (size_t i = timeline->first; i < timeline->acquired; i++) {
		const json_t *record = json_array_get(timeline->records, i);

		if ((!field_is(record, "code", "NODE_LOST") &&
		     !field_is(record, "code", "NODE_SILENT")) ||
		    (node && !field_is(record, "about", node)))
			continue;
		if (field_number(record, "number") > 0)
			timeline->silence_s = field_number(record, "number") / 1000 -
					      timeline_seconds(timeline, i);
		timeline->silent_node = field_known(record, "about");
		return;
	}
}

/* Corosync needs seconds to declare a node lost, and DRBD may notice first. The outage began with
   the node's last heartbeat, unless there was an earlier sign. */
static void find_silence(struct timeline *timeline)
{
	timeline_begin_at_heartbeat(timeline, NULL);
	if (timeline->silence_s < 0)
		timeline->silence_s = 0;
}

bool timeline_find(const json_t *records, const char *service, struct timeline *timeline)
{
	*timeline = (struct timeline){.records = records};
	if (!find_acquired(records, service, timeline))
		return false;
	find_last(timeline);
	find_first(timeline);
	find_silence(timeline);
	return true;
}

json_t *timeline_records(const json_t *records, const char *service)
{
	json_t *chosen = json_array();
	struct timeline timeline;
	bool found = timeline_find(records, service, &timeline);

	for (size_t i = timeline.first; found && i <= timeline.last; i++)
		if (timeline_has(&timeline, json_array_get(records, i)))
			json_array_append(chosen, json_array_get(records, i));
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
	return timeline->silence_s +
	       seconds_between(json_array_get(timeline->records, timeline->first),
			       json_array_get(timeline->records, record));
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

bool timeline_tells(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);

	return timeline_has(timeline, record) && !timeline_is_bookkeeping(record) &&
	       !repeats_request(timeline, at) && !has_end_event(timeline, at);
}

static void print_record(FILE *out, const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	char text[2048];

	fprintf(out, "%9.1f s  ", timeline_seconds(timeline, at));
	output_wrap(out, output_level(field_text(record, "level")),
		    field_sentence(record, text, sizeof(text)), 13, 15);
}

/* Goes by the first cause. A service that fails and starts again on its node has not failed over.
 */
static const char *kind_of(const struct timeline *timeline)
{
	for (size_t i = timeline->first; i < timeline->acquired; i++) {
		const json_t *record = json_array_get(timeline->records, i);
		enum role role = timeline_has(timeline, record) ? sign_of(record).role : NONE;

		if (role == FAILURE)
			return field_is(record, "about", timeline->node) ? "recovery on"
									 : "failover to";
		if (role == PLANNED)
			return "switchover to";
		if (role == ENABLER)
			break;
	}
	return "start on";
}

const char *timeline_heading(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	const json_t *first = json_array_get(timeline->records, timeline->first);
	time_t when = (time_t)(field_number(first, "time") - timeline->silence_s);
	char date[64] = "";
	struct tm local;

	if (localtime_r(&when, &local))
		strftime(date, sizeof(date), "%Y-%m-%d %H:%M:%S", &local);
	snprintf(text, TIMELINE_SIZE, "%s: %s %s, %s (event log of %s)", timeline->service,
		 kind_of(timeline), timeline->node, date,
		 *field_text(first, "node") ? field_text(first, "node") : "this node");
	return text;
}

const char *timeline_opening(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	if (timeline->silence_s <= 0)
		return NULL;
	snprintf(text, TIMELINE_SIZE, "last heartbeat from %s", timeline->silent_node);
	return text;
}

enum output_style timeline_sum(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	double cleared = timeline_seconds(timeline, timeline->acquired);
	double total = timeline_seconds(timeline, timeline->last);
	char a[OUTPUT_DURATION_SIZE], b[OUTPUT_DURATION_SIZE], c[OUTPUT_DURATION_SIZE];

	if (timeline->active)
		snprintf(text, TIMELINE_SIZE,
			 "%s: active on %s after %s (%s to acquire, %s to start)",
			 timeline->service, timeline->node, output_duration(a, total),
			 output_duration(b, cleared), output_duration(c, total - cleared));
	else
		snprintf(text, TIMELINE_SIZE,
			 "%s: not active yet, according to this node's event log; `zcsmgr history` "
			 "on %s may show more",
			 timeline->service, timeline->node);
	return timeline->active ? OUTPUT_GOOD : OUTPUT_WARNING;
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
		hidden += timeline_has(timeline, record) && timeline_is_bookkeeping(record);
	}
	fputc('\n', out);
	if (hidden > 0)
		fprintf(out,
			"%u internal event%s hidden; `zcsmgr history --all` shows every event\n",
			hidden, hidden == 1 ? "" : "s");
	style = timeline_sum(timeline, text);
	output_wrap(out, style, text, 0, 0);
}
