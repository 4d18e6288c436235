/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "unfinished_fencing.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "clocks.h"
#include "field.h"
#include "stamp.h"

enum { REMEMBERED_S = 3600 };

/* ---- the event log -------------------------------------------------------------------------- */

static enum reason_code code_of(const json_t *record)
{
	const char *name = json_string_value(json_object_get(record, "code"));
	enum reason_code code = 0;

	while (name && code < REASON_COUNT && strcmp(names_reason_code(code), name) != 0)
		code++;
	return name ? code : REASON_COUNT;
}

bool unfinished_fencing_in(const json_t *records, const char *node, double since, bool left_off)
{
	double now = wall_time();

	json_each(record, records) {
		const char *about = json_string_value(json_object_get(record, "about"));
		double when = json_number_value(json_object_get(record, "time"));

		if (about && strcmp(about, node) == 0 && when >= since && when <= now)
			left_off = core_leaves_off(code_of(record), left_off);
	}
	return left_off;
}

/* ---- the files ------------------------------------------------------------------------------- */

static void get_path(const struct context *context, uint32_t nodeid, char *path, size_t size)
{
	snprintf(path, size, "%s/fencing.%u", context->options.state_directory, nodeid);
}

void unfinished_fencing_note(const struct context *context, const struct reason *reason)
{
	bool left_off = core_leaves_off(reason->code, false);
	char path[STAMP_PATH_SIZE];

	/* Other events change nothing. */
	if (reason->node == 0 || left_off != core_leaves_off(reason->code, true))
		return;
	get_path(context, reason->node, path, sizeof(path));
	stamp_write(context->worker, path, left_off ? wall_time() : 0);
}

static double seconds(const struct timespec *time)
{
	return (double)time->tv_sec + (double)time->tv_nsec / 1e9;
}

void unfinished_fencing_recall(const struct context *context)
{
	json_auto_t *records = journal_history(context->journal, NULL, JOURNAL_RECORDS,
					       JOURNAL_RECORDS * JOURNAL_LINE_SIZE, NULL);

	array_each(node, context->settings.nodes, context->settings.node_count) {
		double since = wall_time() - REMEMBERED_S;
		char path[STAMP_PATH_SIZE];
		struct stat status;
		bool left_off = false;

		get_path(context, node->nodeid, path, sizeof(path));
		if (stat(path, &status) == 0 && seconds(&status.st_ctim) >= since) {
			left_off = seconds(&status.st_mtim) >= since;
			since = seconds(&status.st_ctim);
		}
		if (unfinished_fencing_in(records, node->name, since, left_off))
			core_left_off(context->core, node->nodeid);
	}
}
