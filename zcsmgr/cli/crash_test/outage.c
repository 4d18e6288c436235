/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "outage.h"

#include <stdio.h>
#include <string.h>

#include "field.h"
#include "output.h"
#include "timeline.h"

static const double shortest_s = 0.05; /* what is printed as 0.1 s */

/* Each part ends with an event. After a node is lost, these come in this order. */
static const struct mark {
	const char *code, *part, *text;
} marks[] = {
	{"NODE_LOST", "notice", "Corosync detects the loss of the node"},
	{"DISK_DISCONNECTED", "disk", "DRBD detects the loss of its peer"},
	{"FENCING", "delay", "fencing delay"},
	{"FENCED", "fence", "the fence agent confirms the power-off"},
	{"CLEARED_EXPIRED", "lease", "the lease and watchdog of the lost node expire"},
	{"ACQUIRED", "acquire", "the standby acquires the service"},
};

enum { MARKS = sizeof(marks) / sizeof(marks[0]), NOTICE = 0, ACQUIRE = MARKS - 1 };

struct parts {
	const struct outage_cause *cause;
	const struct tuning *tuning;
	json_t *list;
	double end_s; /* end of the last part */
	int reached;  /* of marks; -1: none yet */
};

/* A part that is too short to matter is added to the next one. */
static void add(struct parts *parts, const char *part, const char *resource, const char *text,
		double until_s)
{
	double seconds = until_s - parts->end_s;
	char advice[TUNING_SIZE];

	if (seconds < shortest_s)
		return;
	parts->end_s = until_s;
	tuning_advice(parts->tuning, part, parts->cause->from, seconds, advice);
	json_array_append_new(parts->list,
			      json_pack("{s:s, s:s*, s:f, s:s, s:s*}", "part", part, "resource",
					resource, "seconds", seconds, "text", text, "advice",
					*advice ? advice : NULL));
}

static void add_step(struct parts *parts, const json_t *record, const char *part, double until_s)
{
	const char *resource = field_text(record, "resource");
	char text[256];

	snprintf(text, sizeof(text), "resource %s %ss", resource, part);
	add(parts, part, resource, text, until_s);
}

/* Events before the loss is detected are not part of the failover: the crash test itself runs the
 * fence agent, too. */
static bool counts(const struct parts *parts, const json_t *record, int mark)
{
	const char *about = field_text(record, "about");

	if (mark == ACQUIRE)
		return true;
	return (mark == NOTICE || parts->reached >= NOTICE) &&
	       (!*about || strcmp(about, parts->cause->from) == 0);
}

static void add_mark(struct parts *parts, const json_t *record, double until_s)
{
	for (int i = parts->reached + 1; i < MARKS; i++) {
		if (!field_is(record, "code", marks[i].code) || !counts(parts, record, i))
			continue;
		add(parts, marks[i].part, NULL, marks[i].text, until_s);
		parts->reached = i;
		return;
	}
}

/* A node logs single steps only for the resources that it starts or stops itself. */
static void add_record(struct parts *parts, const json_t *record, double until_s)
{
	if (field_is(record, "code", "STARTED"))
		add_step(parts, record, "start", until_s);
	else if (field_is(record, "code", "STOPPED_STEP"))
		add_step(parts, record, "stop", until_s);
	else if (field_is(record, "code", "RELEASED"))
		add(parts, "stop", NULL, "the service stops", until_s);
	else if (field_is(record, "code", "ACTIVE"))
		add(parts, "start", NULL, "the service starts", until_s);
	else if (field_is(record, "code", "POWER_CUT") && parts->reached >= NOTICE)
		add(parts, "fence", NULL, "the fence agent finishes the test's power-off", until_s);
	else
		add_mark(parts, record, until_s);
}

json_t *outage_build(const struct timeline *timeline, const struct outage_cause *cause,
		     const struct tuning *tuning)
{
	const json_t *first = json_array_get(timeline->records, timeline->first);
	struct parts parts = {
		.cause = cause, .tuning = tuning, .list = json_array(), .reached = -1};

	for (size_t i = timeline->first + 1; i <= timeline->last; i++) {
		const json_t *record = json_array_get(timeline->records, i);

		if (timeline_has(timeline, record))
			add_record(&parts, record, timeline_seconds(timeline, i));
	}
	return json_pack("{s:s, s:s, s:s, s:s, s:f, s:o}", "service", timeline->service, "from",
			 cause->from, "to", timeline->node, "journal", field_text(first, "node"),
			 "seconds", timeline_seconds(timeline, timeline->last), "parts",
			 parts.list);
}

bool outage_find(const json_t *records, const char *service, const struct outage_cause *cause,
		 struct timeline *timeline)
{
	if (!timeline_find(records, service, timeline) || !timeline->active ||
	    timeline->acquired == TIMELINE_NONE)
		return false;
	for (size_t i = timeline->acquired; i-- > 0;)
		if (field_is(json_array_get(records, i), "code", cause->code)) {
			timeline->first = i;
			timeline_begin_at_heartbeat(timeline, cause->from);
			return true;
		}
	return false;
}

void outage_print(const json_t *outage)
{
	const char *service = field_text(outage, "service"), *to = field_text(outage, "to");
	char seconds[OUTPUT_DURATION_SIZE];

	output_say(stdout, OUTPUT_GOOD, 0, "%s: downtime of at most %s; now active on %s", service,
		   output_duration(seconds, field_number(outage, "seconds")), to);
	fputc('\n', stdout);
	json_each(part, json_object_get(outage, "parts")) {
		printf("%9.1f s  ", field_number(part, "seconds"));
		output_wrap(stdout, OUTPUT_PLAIN, field_text(part, "text"), 13, 13);
		if (!*field_text(part, "advice"))
			continue;
		printf("%13s", "");
		output_wrap(stdout, OUTPUT_PLAIN, field_text(part, "advice"), 13, 13);
	}
	if (!field_is(outage, "journal", to))
		printf("\n`zcsmgr history` on %s shows every step.\n", to);
	fputc('\n', stdout);
}
