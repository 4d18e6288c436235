/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows a service's "progress" in the status: the servers that are starting, and a note. */
#include "describe.h"

#include "control.h"
#include "field.h"
#include "table.h"
#include "text.h"

enum output_style describe_server(const json_t *progress, const json_t *server,
				  char times[DESCRIBE_SIZE])
{
	bool up = field_is(server, "state", "up"), failed = field_is(server, "state", "failed");
	char duration[OUTPUT_DURATION_SIZE];

	if (up || failed)
		snprintf(times, DESCRIBE_SIZE, " after %s",
			 output_duration(duration, field_number(server, "after_s")));
	else
		snprintf(times, DESCRIBE_SIZE, ", %s so far",
			 output_duration(duration, field_number(progress, "since_s")));
	if (json_is_number(json_object_get(server, "usual_s")))
		text_append(times, DESCRIBE_SIZE, ", usually %s%s", up ? "" : "up after ",
			    output_duration(duration, field_number(server, "usual_s")));
	if (up || failed)
		return up ? OUTPUT_GOOD : OUTPUT_ERROR;
	return field_is(server, "state", "starting") ? OUTPUT_WARNING : OUTPUT_PLAIN;
}

static void print_table(FILE *out, const json_t *progress)
{
	struct table table = {0};

	table_row(&table);
	table_cell(&table, 0, OUTPUT_BOLD, "Server");
	table_cell(&table, 1, OUTPUT_BOLD, "State");
	json_each(server, json_object_get(progress, "servers")) {
		char times[DESCRIBE_SIZE];
		enum output_style style = describe_server(progress, server, times);

		table_row(&table);
		table_cell(&table, 0, OUTPUT_PLAIN, "%s", field_text(server, "name"));
		table_cell(&table, 1, style, "%s%s", field_text(server, "state"), times);
	}
	fputc('\n', out);
	table_print(&table, out, 2);
}

void describe_servers(FILE *out, const json_t *service)
{
	const json_t *progress = json_object_get(service, STATUS_SERVICE_PROGRESS);

	if (json_array_size(json_object_get(progress, "servers")) > 0)
		print_table(out, progress);
	if (*field_text(progress, "note"))
		output_say(out, OUTPUT_PLAIN, 2, "Note: %s", field_text(progress, "note"));
}
