/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "snapshot_runs_view.h"

#include "clocks.h"
#include "field.h"
#include "text.h"

/* The daemon warns only after its next comparison of the nodes, which may be a day away. */
static void ensure_warning(json_t *attention, const char *service, const char *text)
{
	size_t place = 0;

	json_each(problem, attention) {
		if (field_is(problem, "text", text))
			return;
		place += field_is(problem, "level", "error");
	}
	json_array_insert_new(
		attention, place,
		json_pack("{s:s, s:s, s:s}", "level", "warning", "service", service, "text", text));
}

static void add_run(json_t *status, json_t *service, const char *kind)
{
	const char *name = field_text(service, "name");
	json_auto_t *record = snapshot_runs_read(SNAPSHOT_RUNS_DIRECTORY, name, kind);
	char text[SNAPSHOT_RUN_TEXT_SIZE];
	double now = wall_time();

	if (record && !field_is(record, "result", "forgotten")) {
		json_object_set_new(record, "overdue",
				    json_boolean(snapshot_runs_overdue(record, now)));
		json_object_set(service, kind, record);
	}
	if (snapshot_runs_problem(record, name, kind, now, text))
		ensure_warning(json_object_get(status, "attention"), name, text);
}

void snapshot_runs_view_add(json_t *status)
{
	json_each(service, json_object_get(status, "services")) {
		for (unsigned kind = 0; kind < SNAPSHOT_RUN_KINDS; kind++)
			add_run(status, service, snapshot_run_kinds[kind]);
	}
}

enum output_style snapshot_runs_view_describe(const json_t *service, const char *kind,
					      char text[SNAPSHOT_RUN_TEXT_SIZE])
{
	const json_t *record = json_object_get(service, kind);
	char duration[OUTPUT_DURATION_SIZE];

	text[0] = '\0';
	if (!record)
		return OUTPUT_PLAIN;
	if (field_is(record, "result", "scheduled")) {
		text_append(text, SNAPSHOT_RUN_TEXT_SIZE, "%s: no run yet; scheduled %s ago", kind,
			    output_age(duration, field_number(record, "time")));
		return field_true(record, "overdue") ? OUTPUT_WARNING : OUTPUT_PLAIN;
	}
	text_append(text, SNAPSHOT_RUN_TEXT_SIZE, "%s %s ago on %s: ", kind,
		    output_age(duration, field_number(record, "time")),
		    field_known(record, "node"));
	if (field_is(record, "result", "ok"))
		text_append(text, SNAPSHOT_RUN_TEXT_SIZE, "succeeded in %s",
			    output_duration(duration, field_number(record, "duration_s")));
	else if (field_number(record, "success_time") > 0)
		text_append(text, SNAPSHOT_RUN_TEXT_SIZE, "%s; last success %s ago",
			    field_text(record, "result"),
			    output_age(duration, field_number(record, "success_time")));
	else
		text_append(text, SNAPSHOT_RUN_TEXT_SIZE, "%s; none has succeeded yet",
			    field_text(record, "result"));
	return field_is(record, "result", "failed") || field_true(record, "overdue")
		       ? OUTPUT_WARNING
		       : OUTPUT_PLAIN;
}

void snapshot_runs_view_print(FILE *out, const json_t *status)
{
	json_each(service, json_object_get(status, "services")) {
		for (unsigned kind = 0; kind < SNAPSHOT_RUN_KINDS; kind++) {
			char text[SNAPSHOT_RUN_TEXT_SIZE];
			enum output_style style = snapshot_runs_view_describe(
				service, snapshot_run_kinds[kind], text);

			if (*text)
				output_say(out, style, 0, "%s: last %s",
					   field_text(service, "name"), text);
		}
	}
}
