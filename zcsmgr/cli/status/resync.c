/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resync.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "field.h"
#include "output.h"
#include "program.h"
#include "text.h"

enum { ASK_MS = 3000, ANSWER_SIZE = 32 * 1024 };

static double longer(double a, double b)
{
	return b > a ? b : a; /* a if b is no number */
}

/* DRBD 8.4 writes "finish: 2:13:05 speed: ..." for each resource. -1: it does not know it. */
static double left_by_drbd_8(void)
{
	FILE *file = fopen("/proc/drbd", "re");
	char line[512];
	double left_s = -1;

	while (file && fgets(line, sizeof(line), file)) {
		const char *at = strstr(line, "finish: ");
		unsigned hours, minutes, seconds;

		if (at && sscanf(at, "finish: %u:%u:%u", &hours, &minutes, &seconds) == 3)
			left_s = longer(left_s, hours * 3600.0 + minutes * 60.0 + seconds);
	}
	if (file)
		fclose(file);
	return left_s;
}

/* The tool for DRBD 9 writes " eta:7985", or "nan" while nothing moves. */
static double left_by_drbd_9(void)
{
	static const char *const argv[] = {"drbdsetup", "status", "--verbose", "--statistics",
					   NULL};
	static char answer[ANSWER_SIZE];
	double left_s = -1;

	if (program_read(argv, ASK_MS, answer, sizeof(answer)) != 0)
		return -1;
	for (const char *at = answer; (at = strstr(at, " eta:")) != NULL; at++)
		left_s = longer(left_s, strtod(at + strlen(" eta:"), NULL));
	return left_s;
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
