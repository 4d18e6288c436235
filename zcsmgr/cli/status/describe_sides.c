/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows a service's phase and DRBD's state on each of its nodes. Such an entry is a "side". */
#include "describe.h"

#include <string.h>

#include "field.h"
#include "output.h"
#include "resync.h"
#include "table.h"
#include "text.h"

static const char *phase_word(const json_t *object)
{
	const char *phase = field_known(object, "phase");

	return strcmp(phase, "unknown") == 0 ? "probing" : phase;
}

void describe_phase(const json_t *object, const char *node, char text[DESCRIBE_SIZE])
{
	const char *step = field_text(object, "step");

	snprintf(text, DESCRIBE_SIZE, "%s%s%s", phase_word(object), *node ? " on " : "", node);
	if (*step)
		text_append(text, DESCRIBE_SIZE, ", resource %s", step);
}

enum { NODE, SERVICE, ROLE, DISK, LINK, REPLICA };

static bool is_unreachable(const json_t *status, const json_t *side)
{
	const json_t *node =
		field_find_name(json_object_get(status, "nodes"), field_text(side, "name"));

	return !field_true(node, "present") && !field_true(node, "self");
}

enum output_style describe_copy(const json_t *side, bool with_resync, char text[DESCRIBE_SIZE])
{
	const json_t *storage = json_object_get(side, "storage");
	bool known = json_is_object(storage), current = field_true(side, "current");
	bool frozen = field_true(storage, "suspended"), split = field_true(storage, "split_brain");
	bool barred = field_true(side, "barred");
	char resync[RESYNC_SIZE] = "";

	snprintf(text, DESCRIBE_SIZE, "%s",
		 !known	   ? "-"
		 : current ? "up to date"
			   : "may be outdated");
	if (with_resync)
		resync_describe(storage, resync);
	text_append(text, DESCRIBE_SIZE, "%s%s%s%s", resync, frozen ? ", I/O frozen" : "",
		    split ? ", split brain" : "", barred ? ", banned" : "");
	if (frozen || split)
		return OUTPUT_ERROR;
	if (barred || (known && !current))
		return OUTPUT_WARNING;
	return known ? OUTPUT_GOOD : OUTPUT_PLAIN;
}

const char *describe_storage(const json_t *service, const json_t *side, const char *key)
{
	const char *text = field_text(json_object_get(side, "storage"), key);
	char peer[16];

	snprintf(peer, sizeof(peer), "peer_%s", key); /* there is no "peer_link" */
	json_each(other, json_object_get(service, "nodes")) {
		if (!*text)
			text = field_text(json_object_get(other, "storage"), peer);
	}
	return strcmp(text, "Unknown") == 0 || strcmp(text, "DUnknown") == 0 ? "" : text;
}

static void add_storage(struct table *table, unsigned column, const json_t *service,
			const json_t *side, const char *key, const char *good)
{
	const char *text = describe_storage(service, side, key);

	if (!*text)
		table_cell(table, column, OUTPUT_PLAIN, "-");
	else
		table_cell(table, column,
			   !good		     ? OUTPUT_PLAIN
			   : strcmp(text, good) == 0 ? OUTPUT_GOOD
						     : OUTPUT_WARNING,
			   "%s", text);
}

/* The row of an unreachable node is marked, so that it does not look current. */
static void add_side(struct table *table, const json_t *status, const json_t *service,
		     const json_t *side)
{
	char replica[DESCRIBE_SIZE];
	enum output_style style = describe_copy(side, true, replica);
	const char *phase = phase_word(side); /* the step is shown above */

	if (is_unreachable(status, side) && field_is(side, "phase", "unknown"))
		phase = "unknown";
	table_row(table);
	table_cell(table, NODE, OUTPUT_PLAIN, "%s%s", field_text(side, "name"),
		   is_unreachable(status, side) ? " (last known)" : "");
	table_cell(table, SERVICE, field_is(side, "phase", "active") ? OUTPUT_GOOD : OUTPUT_PLAIN,
		   "%s", phase);
	add_storage(table, ROLE, service, side, "role", NULL);
	add_storage(table, DISK, service, side, "disk", "UpToDate");
	add_storage(table, LINK, service, side, "link", "Connected");
	table_cell(table, REPLICA, style, "%s", replica);
}

void describe_sides(FILE *out, const json_t *status, const json_t *service)
{
	static const char *const titles[] = {"Node", "Service", "Role", "Disk", "Link", "Replica"};
	struct table table = {0};

	table_row(&table);
	for (unsigned column = NODE; column <= REPLICA; column++)
		table_cell(&table, column, OUTPUT_BOLD, "%s", titles[column]);
	json_each(side, json_object_get(service, "nodes"))
		add_side(&table, status, service, side);
	fputc('\n', out);
	table_print(&table, out, 2);
}
