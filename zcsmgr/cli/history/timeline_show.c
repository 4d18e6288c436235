/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Chooses the events of a timeline that people see, and prints them with a heading and a sum. */
#include "timeline.h"

#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "clocks.h"
#include "field.h"
#include "output.h"
#include "timeline_internal.h"

enum { LENGTH_SIZE = OUTPUT_DURATION_SIZE + 16 };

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
	if (timeline_opens_outage(record) || timeline_closes_outage(record))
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
	const json_t *record = timeline_record_at(timeline, at);

	for (size_t i = timeline->first; i < at && at < timeline->acquired; i++) {
		bool same = timeline_has(timeline, timeline_record_at(timeline, i));

		for (size_t k = 0; same && k < sizeof(keys) / sizeof(keys[0]); k++)
			same = strcmp(field_text(record, keys[k]),
				      field_text(timeline_record_at(timeline, i), keys[k])) == 0;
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

/* A service that fails and starts again on its node has not failed over. */
static const char *kind_of(const struct timeline *timeline)
{
	enum cause_kind cause = timeline_find_cause(timeline);
	bool started =
		timeline->acquired != TIMELINE_NONE || timeline_count_own(timeline, "ACTIVE") > 0;
	bool stayed = timeline->from ? strcmp(timeline->from, timeline->node) == 0
				     : field_is(timeline_record_at(timeline, timeline->first),
						"about", timeline->node);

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
	const json_t *first = timeline_record_at(timeline, timeline->first);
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
	const json_t *first = timeline_record_at(timeline, timeline->first);
	size_t at = timeline_find_loss(timeline, NULL);
	const json_t *loss = timeline_record_at(timeline, at);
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
			    timeline_seconds_between(timeline->outage, now),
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

	/* After several attempts, the time until the last one was not spent on acquiring. A node
	   that has not seen all of the outage may have missed an attempt. */
	if (timeline_count_own(timeline, "ACQUIRED") == 1 &&
	    !*field_text(timeline->outage, "bound") && timeline_find_cause(timeline) != STOP) {
		double cleared = MAX(timeline_seconds(timeline, timeline->acquired), 0);

		snprintf(parts, sizeof(parts), " (%s to acquire, %s to start)",
			 output_duration(a, cleared), output_duration(b, total - cleared));
	}
	snprintf(text, TIMELINE_SIZE, "%s: %s %s after %s%s", timeline->service,
		 timeline_count_own(timeline, "ACTIVE") > 0 ? "active on" : "served again by",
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
		 timeline_subject_of(timeline->missed));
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
			"%u internal or repeated event%s hidden; `zcsmgr history --all` lists "
			"the recent events\n",
			hidden, hidden == 1 ? "" : "s");
	style = timeline_sum(timeline, text);
	output_wrap(out, style, text, 0, 0);
}
