/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "verification_view.h"

#include "field.h"
#include "output.h"
#include "text.h"
#include "verification.h"

enum { LINE_SIZE = 384 };

/* A new daemon knows nothing of the difference until it has compared the nodes. */
static void ensure_warning(json_t *attention, const char *service)
{
	char text[LINE_SIZE];
	size_t place = 0;

	snprintf(text, sizeof(text), VERIFICATION_OBJECT, service);
	json_each(problem, attention) {
		if (field_is(problem, "object", text))
			return;
		place += field_is(problem, "level", "error");
	}
	snprintf(text, sizeof(text), "%s: the replicas differ. Run `zcsmgr check` for details",
		 service);
	json_array_insert_new(attention, place,
			      json_pack("{s:s, s:s, s:s, s:s}", "code", "TAKEOVER_IN_DOUBT",
					"level", "warning", "service", service, "text", text));
}

void verification_view_add(json_t *status)
{
	json_each(service, json_object_get(status, "services")) {
		const char *name = field_text(service, "name");
		json_t *record = verification_read(VERIFICATION_DIRECTORY, name);

		if (field_is(record, "result", "different"))
			ensure_warning(json_object_get(status, "attention"), name);
		if (record)
			json_object_set_new(service, "verification", record);
	}
}

static void describe(const json_t *record, char line[LINE_SIZE])
{
	char duration[OUTPUT_DURATION_SIZE];

	if (json_object_get(record, "time"))
		text_append(line, LINE_SIZE, ", %s ago",
			    output_age(duration, field_number(record, "time")));
	if (field_is(record, "result", "equal"))
		text_append(line, LINE_SIZE, ": replicas equal");
	else if (field_is(record, "result", "different"))
		text_append(line, LINE_SIZE, ": at least %.0f KiB differ",
			    field_number(record, "differing_bytes") / 1024);
	else if (field_is(record, "result", "resynced"))
		text_append(line, LINE_SIZE, ": replicas differed, resynced since");
	else
		text_append(line, LINE_SIZE, ": no result");
	if (field_number(record, "skipped_bytes") > 0)
		text_append(line, LINE_SIZE, " (%.0f KiB skipped)",
			    field_number(record, "skipped_bytes") / 1024);
	if (json_object_get(record, "unfinished"))
		text_append(line, LINE_SIZE, "; the run that began %s ago has not finished",
			    output_age(duration, field_number(record, "unfinished")));
}

void verification_view_print(FILE *out, const json_t *status)
{
	json_each(service, json_object_get(status, "services")) {
		const json_t *record = json_object_get(service, "verification");
		char line[LINE_SIZE] = "";

		if (!record)
			continue;
		describe(record, line);
		output_say(out,
			   field_is(record, "result", "different") ? OUTPUT_WARNING : OUTPUT_PLAIN,
			   0, "%s: last verification from this node%s", field_text(service, "name"),
			   line);
	}
}
