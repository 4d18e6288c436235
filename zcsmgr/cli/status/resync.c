/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resync.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "field.h"
#include "output.h"
#include "program.h"
#include "reasons.h"
#include "text.h"

enum { ASK_MS = 3000, ANSWER_SIZE = 32 * 1024, LONGEST_S = 1000 * 86400 };

/* The estimate in a line of DRBD's status. -1: the line has none. NAN: nothing moves. DRBD 8.4
   writes "finish: 2:13:05 speed: ...", and the tool for DRBD 9 writes " eta:7985" or " eta:nan". */
static double left_in(const char *line)
{
	const char *finish = strstr(line, "finish: "), *eta = strstr(line, " eta:");
	unsigned hours, minutes, seconds;

	if (strstr(line, " speed: 0 ") || strstr(line, "(stalled)"))
		return NAN;
	if (finish && sscanf(finish, "finish: %u:%u:%u", &hours, &minutes, &seconds) == 3)
		return hours * 3600.0 + minutes * 60.0 + seconds;
	return eta ? strtod(eta + strlen(" eta:"), NULL) : -1;
}

/* The time left for the slowest resync in DRBD's status; -1 unless all have one. A verification has
   an estimate in the same form, which does not count. Cuts the text into lines. */
static double left_of_slowest(char *text)
{
	bool is_resync = false;
	double slowest_s = -1;

	for (const char *line; (line = strsep(&text, "\n")) != NULL;) {
		double left_s = left_in(line);

		if (strstr(line, " cs:") || strstr(line, " replication:"))
			is_resync = strstr(line, ":SyncSource") || strstr(line, ":SyncTarget");
		if (strstr(line, ":PausedSync") ||
		    (is_resync && (isnan(left_s) || left_s > LONGEST_S)))
			return -1;
		if (is_resync && left_s > slowest_s)
			slowest_s = left_s;
	}
	return slowest_s;
}

static double left_by_drbd_8(void)
{
	FILE *file = fopen("/proc/drbd", "re");
	char text[ANSWER_SIZE];

	if (!file)
		return -1;
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	fclose(file);
	return left_of_slowest(text);
}

static double left_by_drbd_9(void)
{
	static const char *const argv[] = {"drbdsetup", "status", "--verbose", "--statistics",
					   NULL};
	char text[ANSWER_SIZE];

	return program_read(argv, ASK_MS, text, sizeof(text)) == 0 ? left_of_slowest(text) : -1;
}

void resync_add(json_t *status)
{
	double left_s = -1;

	json_each(service, json_object_get(status, "services")) {
		json_each(side, json_object_get(service, "nodes")) {
			json_t *storage = json_object_get(side, "storage");

			if (!field_true(storage, "syncing"))
				continue;
			if (left_s < 0)
				left_s = left_by_drbd_8();
			if (left_s < 0)
				left_s = left_by_drbd_9();
			if (left_s < 0)
				return;
			json_object_set_new(storage, "left_s", json_integer((json_int_t)left_s));
		}
	}
}

void resync_describe(const json_t *storage, char text[RESYNC_SIZE])
{
	char left[OUTPUT_DURATION_SIZE];

	text[0] = '\0';
	if (!field_true(storage, "syncing"))
		return;
	text_append(text, RESYNC_SIZE, ", resync %.0f %%", field_number(storage, "percent"));
	if (json_object_get(storage, "left_s"))
		text_append(text, RESYNC_SIZE, ", %s left",
			    output_duration(left, field_number(storage, "left_s")));
}

bool resync_is_only_obstacle(const json_t *service)
{
	const json_t *reasons = json_object_get(json_object_get(service, "failover"), "reasons");

	return json_array_size(reasons) == 1 &&
	       field_is(json_array_get(reasons, 0), "code", names_reason_code(REASON_WHY_RESYNC));
}

bool resync_describe_end(const json_t *status, const json_t *service, char text[RESYNC_SIZE])
{
	time_t now = (time_t)field_number(status, "time");

	text[0] = '\0';
	json_each(side, json_object_get(service, "nodes")) {
		const json_t *storage = json_object_get(side, "storage");
		time_t end = now + (time_t)field_number(storage, "left_s");
		struct tm today, then;

		if (!json_object_get(storage, "left_s") || !localtime_r(&now, &today) ||
		    !localtime_r(&end, &then))
			continue;
		if (then.tm_year == today.tm_year && then.tm_yday == today.tm_yday)
			return strftime(text, RESYNC_SIZE, "%H:%M", &then) > 0;
		return strftime(text, RESYNC_SIZE, "%Y-%m-%d %H:%M", &then) > 0;
	}
	return false;
}
