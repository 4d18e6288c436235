/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "timeline.h"

#include <string.h>
#include <time.h>

#include "field.h"
#include "output.h"

/* Causes that are closer together than this belong to one timeline. */
static const double same_cause_s = 60;

/* Records that can cause a service to start or move. Fencing only follows from them. */
static bool is_cause(const json_t *record)
{
	static const char *const codes[] = {
		"NODE_LEFT",	    "NODE_PROCDOWN",
		"NODE_LOST",	    "NODE_SILENT",
		"RESOURCE_FAILED",  "RESOURCE_GONE",
		"START_FAILED",	    "START_TIMEOUT",
		"START_FOREIGN",    "RESTART",
		"MOVE_FAILED_HERE", "MOVING",
		"OPERATOR_MOVE",    "OPERATOR_START",
		"STANDBY",	    "ONLINE",
		"SHUTDOWN",	    "MAINTENANCE_OFF",
		"CLEANED_UP",	    "SUPERSEDED",
		"OPERATOR_FENCE",   "OPERATOR_CRASH_TEST",
		"POWER_CUT",
	};

	for (size_t i = 0; i < sizeof(codes) / sizeof(codes[0]); i++)
		if (field_is(record, "code", codes[i]))
			return true;
	return false;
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

/* The timeline ends when the service is active, or with the journal. */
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

/* Goes back from ACQUIRED to the nearest cause, and on while another one is close before it. */
static void find_first(struct timeline *timeline)
{
	timeline->first = timeline->acquired;
	for (size_t i = timeline->acquired; i-- > 0;) {
		const json_t *record = json_array_get(timeline->records, i);

		if (!timeline_has(timeline, record))
			continue;
		/* What came before that belongs to an earlier takeover. */
		if (field_is(record, "code", "ACTIVE") || field_is(record, "code", "ACQUIRED"))
			return;
		if (!is_cause(record))
			continue;
		if (timeline->first != timeline->acquired &&
		    seconds_between(record, json_array_get(timeline->records, timeline->first)) >
			    same_cause_s)
			return;
		timeline->first = i;
	}
}

/* Corosync needs seconds to give a node up. Users have been waiting since it fell silent. */
static double silence_before(const json_t *record)
{
	return field_is(record, "code", "NODE_LOST") || field_is(record, "code", "NODE_SILENT")
		       ? field_number(record, "number") / 1000
		       : 0;
}

bool timeline_find(const json_t *records, const char *service, struct timeline *timeline)
{
	*timeline = (struct timeline){.records = records};
	if (!find_acquired(records, service, timeline))
		return false;
	find_last(timeline);
	find_first(timeline);
	timeline->silence_s = silence_before(json_array_get(records, timeline->first));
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

/* ---- telling -------------------------------------------------------------------------------- */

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

/* A step's beginning is left out if its end is there, which also says how long it took. */
static bool is_told_by_its_end(const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	const char *resource = field_text(record, "resource");

	if (!field_is(record, "code", "STARTING") && !field_is(record, "code", "STOPPING"))
		return false;
	for (size_t i = at + 1; i <= timeline->last; i++) {
		const json_t *later = json_array_get(timeline->records, i);

		if (strcmp(field_text(later, "resource"), resource) == 0 &&
		    timeline_has(timeline, later))
			return true;
	}
	return false;
}

bool timeline_tells(const struct timeline *timeline, size_t at)
{
	return timeline_has(timeline, json_array_get(timeline->records, at)) &&
	       !is_told_by_its_end(timeline, at);
}

static void print_record(FILE *out, const struct timeline *timeline, size_t at)
{
	const json_t *record = json_array_get(timeline->records, at);
	char text[2048];

	fprintf(out, "%9.1f s  ", timeline_seconds(timeline, at));
	output_wrap(out, output_level(field_text(record, "level")),
		    field_sentence(record, text, sizeof(text)), 13, 15);
}

const char *timeline_heading(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	const json_t *first = json_array_get(timeline->records, timeline->first);
	time_t when = (time_t)(field_number(first, "time") - timeline->silence_s);
	char date[64] = "";
	struct tm local;

	if (localtime_r(&when, &local))
		strftime(date, sizeof(date), "%Y-%m-%d %H:%M:%S", &local);
	snprintf(text, TIMELINE_SIZE, "%s goes to %s, %s (journal of %s)", timeline->service,
		 timeline->node, date,
		 *field_text(first, "node") ? field_text(first, "node") : "this node");
	return text;
}

const char *timeline_opening(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	snprintf(text, TIMELINE_SIZE, "last heartbeat from %s",
		 field_known(json_array_get(timeline->records, timeline->first), "about"));
	return timeline->silence_s > 0 ? text : NULL;
}

enum output_style timeline_sum(const struct timeline *timeline, char text[TIMELINE_SIZE])
{
	double cleared = timeline_seconds(timeline, timeline->acquired);
	double total = timeline_seconds(timeline, timeline->last);
	char a[OUTPUT_DURATION_SIZE], b[OUTPUT_DURATION_SIZE], c[OUTPUT_DURATION_SIZE];

	if (timeline->active)
		snprintf(text, TIMELINE_SIZE,
			 "%s from the first sign until active: %s to acquire the service, %s to "
			 "start it",
			 output_duration(a, total), output_duration(b, cleared),
			 output_duration(c, total - cleared));
	else
		snprintf(text, TIMELINE_SIZE,
			 "not active yet, according to the journal of this node; `zcsmgr history` "
			 "on %s may show more",
			 timeline->node);
	return timeline->active ? OUTPUT_GOOD : OUTPUT_WARNING;
}

void timeline_print(FILE *out, const struct timeline *timeline)
{
	char text[TIMELINE_SIZE];
	enum output_style style;

	output_text(out, OUTPUT_BOLD, timeline_heading(timeline, text));
	fputs("\n\n", out);
	if (timeline_opening(timeline, text)) {
		fprintf(out, "%9.1f s  ", 0.0);
		output_wrap(out, OUTPUT_PLAIN, text, 13, 15);
	}
	for (size_t i = timeline->first; i <= timeline->last; i++)
		if (timeline_tells(timeline, i))
			print_record(out, timeline, i);
	fputc('\n', out);
	style = timeline_sum(timeline, text);
	output_wrap(out, style, text, 0, 0);
}
