/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb history: the last outage as a timeline, or a part of the event log. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli.h"
#include "client.h"
#include "field.h"
#include "output.h"
#include "timeline.h"

/* ---- points in time ------------------------------------------------------------------------- */

/* A length of time, counted back from now: "90s", "30m", "12h", "3d". */
static bool parse_ago(const char *text, time_t now, time_t *when)
{
	static const struct {
		const char *unit;
		long long seconds;
	} units[] = {{"s", 1}, {"m", 60}, {"h", 3600}, {"d", 86400}};
	char *end;
	long long count = strtoll(text, &end, 10);

	if (end == text || count < 0 || count > 100000)
		return false;
	for (unsigned i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (strcmp(end, units[i].unit) == 0) {
			*when = now - (time_t)(count * units[i].seconds);
			return true;
		}
	return false;
}

static bool parse_format(const char *text, const char *format, time_t now, time_t *when)
{
	struct tm local;
	const char *end;

	localtime_r(&now, &local);
	/* A date without a time means midnight; a time without a date means today. */
	local.tm_hour = local.tm_min = local.tm_sec = 0;
	end = strptime(text, format, &local);
	if (!end || *end != '\0')
		return false;
	local.tm_isdst = -1;
	*when = mktime(&local);
	return *when != (time_t)-1;
}

static bool parse_time(const char *text, time_t *when)
{
	static const char *const formats[] = {"%Y-%m-%d %H:%M:%S", "%Y-%m-%dT%H:%M:%S",
					      "%Y-%m-%d %H:%M",	   "%Y-%m-%d",
					      "%H:%M:%S",	   "%H:%M"};
	time_t now = time(NULL);

	if (parse_ago(text, now, when))
		return true;
	for (unsigned i = 0; i < sizeof(formats) / sizeof(formats[0]); i++)
		if (parse_format(text, formats[i], now, when))
			return true;
	output_error("--since %s: must be an age (30m, 12h, 3d), a time (03:15), or a date "
		     "(2025-11-26, or '2025-11-26 03:15:00')",
		     text);
	return false;
}

/* ---- records -------------------------------------------------------------------------------- */

static json_t *choose(const json_t *records, time_t since, long last)
{
	size_t count = json_array_size(records), first = 0;
	json_t *chosen = json_array();

	while (first < count &&
	       field_number(json_array_get(records, first), "time") < (double)since)
		first++;
	if (last > 0 && count - first > (size_t)last)
		first = count - (size_t)last;
	for (size_t i = first; i < count; i++)
		json_array_append(chosen, json_array_get(records, i));
	return chosen;
}

static void print_record(const json_t *record)
{
	double when = field_number(record, "time");
	time_t whole = (time_t)when;
	char date[64] = "", prefix[160], text[2048];
	struct tm local;
	int milliseconds;

	if (localtime_r(&whole, &local))
		strftime(date, sizeof(date), "%Y-%m-%d %H:%M:%S", &local);
	milliseconds = (int)((when - (double)whole) * 1000 + 0.5);
	snprintf(prefix, sizeof(prefix), "%s.%03d  %-8.20s  ", date,
		 milliseconds < 1000 ? milliseconds : 999, field_text(record, "node"));
	output_text(stdout, OUTPUT_PLAIN, prefix);
	output_wrap(stdout, timeline_style(record), field_sentence(record, text, sizeof(text)),
		    output_columns(prefix), 27);
}

/* Whether the selection reaches back beyond the events in the answer. */
static bool lacks_older(const struct cli_options *options, const json_t *records, time_t since)
{
	if (options->last > 0 && json_array_size(records) >= (size_t)options->last)
		return false;
	return field_number(json_array_get(records, 0), "time") >= (double)since;
}

static enum cli_exit show_records(const struct cli_options *options, const json_t *answer,
				  time_t since)
{
	const json_t *records = json_object_get(answer, "records");
	const char *older = field_text(answer, "older");
	json_auto_t *chosen = choose(records, since, options->last);

	/* With --json on standard error: standard output must stay valid JSON. */
	if (*older && lacks_older(options, records, since))
		output_say(options->json ? stderr : stdout, OUTPUT_WARNING, 0,
			   "Only the newest events are shown; older events are in %s and %s.1 on "
			   "this node.",
			   older, older);
	if (options->json)
		field_print(stdout, chosen, true);
	else if (json_array_size(chosen) == 0)
		puts("The event log has no matching events.");
	json_each(record, chosen) {
		if (!options->json)
			print_record(record);
	}
	return CLI_DONE;
}

static enum cli_exit show_timeline(const struct cli_options *options, const json_t *records,
				   const char *service)
{
	json_auto_t *chosen = timeline_records(records, service);
	struct timeline timeline;

	if (options->json)
		field_print(stdout, chosen, true);
	else if (timeline_find(records, service, &timeline))
		timeline_print(stdout, &timeline);
	else
		puts("This node's event log has no outage, failover, move or start.\n"
		     "`zcsmgr history --all` lists the recent events.");
	return CLI_DONE;
}

enum cli_exit history_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *answer = NULL;
	time_t since = 0;

	if (options->all && (options->since || options->last)) {
		output_error("--all cannot be combined with --since or --last");
		return CLI_USAGE;
	}
	if (options->since && !parse_time(options->since, &since))
		return CLI_USAGE;
	answer = client_run(options, client_request(arguments[0], arguments[1], NULL),
			    CLIENT_READ_MS, &failure);
	if (!answer)
		return failure;
	if (client_result(answer) != CLI_DONE)
		return client_conclude(options, answer);
	if (options->all || options->since || options->last)
		return show_records(options, answer, since);
	return show_timeline(options, json_object_get(answer, "records"), arguments[1]);
}
