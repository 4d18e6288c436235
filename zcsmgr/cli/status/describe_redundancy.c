/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shows quorum, links, fence devices and watchdogs, in a line each. Only what was measured is shown
   as good. */
#include "describe.h"

#include <string.h>

#include "control.h"
#include "field.h"
#include "table.h"
#include "text.h"

/* Adds "astapor: WORDS". */
static void add(struct describe_line *line, enum output_style style, const char *before,
		const json_t *node, const char *words)
{
	/* One part that is not good, even if only unknown, keeps the line from being good. */
	if (!line->text[0] || line->style == OUTPUT_GOOD ||
	    (style != OUTPUT_GOOD && style > line->style))
		line->style = style;
	text_join(line->text, sizeof(line->text), "; ", "%s%s: %s", before,
		  field_text(node, "name"), words);
}

static void describe_quorum(const json_t *status, struct describe_line *line)
{
	const json_t *votes = json_object_get(status, "votes");
	char without[DESCRIBE_SIZE] = "";
	bool has_device = false;

	if (!json_is_object(votes))
		return;
	json_each(node, json_object_get(status, "nodes")) {
		if (!*field_text(node, "quorum_device"))
			continue;
		has_device = true;
		if (!field_is(node, "quorum_device", "votes"))
			text_join(without, sizeof(without), ", ", "%s", field_text(node, "name"));
	}
	snprintf(line->text, sizeof(line->text), "%.0f of %.0f votes, %.0f needed%s%s",
		 field_number(votes, "total"), field_number(votes, "expected"),
		 field_number(votes, "needed"),
		 *without     ? "; the quorum device does not vote for "
		 : has_device ? "; the quorum device votes"
			      : "",
		 without);
	if (!field_true(status, "quorate"))
		line->style = OUTPUT_ERROR;
	else if (*without || field_number(votes, "total") < field_number(votes, "expected"))
		line->style = OUTPUT_WARNING;
	else
		line->style = OUTPUT_GOOD;
}

static void add_links(struct describe_line *line, const json_t *node)
{
	enum output_style style = OUTPUT_GOOD;
	char words[DESCRIBE_SIZE] = "";

	json_each(link, json_object_get(node, "links")) {
		text_join(words, sizeof(words), ", ", "link %.0f %s", field_number(link, "link"),
			  field_true(link, "up") ? "up" : "down");
		if (!field_true(link, "up"))
			style = OUTPUT_WARNING;
	}
	if (*words)
		add(line, style, "to ", node, words);
	else if (!field_true(node, "self"))
		add(line, OUTPUT_PLAIN, "to ", node,
		    field_true(node, "member") ? "not measured" : "unreachable");
}

static void add_fence_device(struct describe_line *line, const json_t *status, const json_t *node)
{
	double time = field_number(node, "fence_device_time");
	char words[DESCRIBE_SIZE] = "device answers", age[OUTPUT_DURATION_SIZE];

	if (time > 0) /* older daemons report none */
		snprintf(words, sizeof(words), "device answered %s ago",
			 output_duration(age, field_number(status, "time") - time));
	if (field_is(node, STATUS_NODE_FENCE_DEVICE, "answers"))
		add(line, OUTPUT_GOOD, "", node, words);
	else if (field_is(node, STATUS_NODE_FENCE_DEVICE, "degraded"))
		add(line, OUTPUT_WARNING, "", node, "one of its devices fails");
	else if (field_is(node, STATUS_NODE_FENCE_DEVICE, "fails"))
		add(line, OUTPUT_WARNING, "", node, "device fails");
	else
		add(line, OUTPUT_PLAIN, "", node,
		    field_is(node, STATUS_NODE_FENCE_DEVICE, "none") ? "no device" : "not tested");
}

/* Of a node without a daemon, the status has only the last known state. */
static void add_watchdog(struct describe_line *line, const json_t *node)
{
	double timeout_s = field_number(node, "watchdog");
	char words[DESCRIBE_SIZE];

	snprintf(words, sizeof(words), "armed, %g s", timeout_s);
	if (!field_true(node, "present") && !field_true(node, "self"))
		add(line, OUTPUT_PLAIN, "", node, "unknown");
	else if (timeout_s > 0)
		add(line, OUTPUT_GOOD, "", node, words);
	else
		add(line, OUTPUT_PLAIN, "", node, "not armed");
}

unsigned describe_redundancy_lines(const json_t *status,
				   struct describe_line lines[DESCRIBE_REDUNDANCY_LINES])
{
	static const char *const titles[] = {"Quorum", "Links", "Fencing", "Watchdog"};
	const json_t *node;
	size_t i;

	if (!json_object_get(status, "votes") ||
	    json_array_size(json_object_get(status, "nodes")) == 0)
		return 0;
	for (i = 0; i < DESCRIBE_REDUNDANCY_LINES; i++)
		lines[i] = (struct describe_line){.title = titles[i], .style = OUTPUT_PLAIN};
	describe_quorum(status, &lines[0]);
	json_array_foreach(json_object_get(status, "nodes"), i, node) {
		add_links(&lines[1], node);
		add_fence_device(&lines[2], status, node);
		add_watchdog(&lines[3], node);
	}
	for (i = 0; i < DESCRIBE_REDUNDANCY_LINES; i++)
		if (!lines[i].text[0])
			strcpy(lines[i].text, "not measured");
	return DESCRIBE_REDUNDANCY_LINES;
}

void describe_redundancy(FILE *out, const json_t *status)
{
	struct describe_line lines[DESCRIBE_REDUNDANCY_LINES];
	unsigned count = describe_redundancy_lines(status, lines);
	struct table table = {0};

	if (count == 0)
		return;
	for (unsigned i = 0; i < count; i++) {
		table_row(&table);
		table_cell(&table, 0, OUTPUT_BOLD, "%s", lines[i].title);
		table_cell(&table, 1, lines[i].style, "%s", lines[i].text);
	}
	table_print(&table, out, 0);
	fputc('\n', out);
}
