/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "step_time.h"

#include <stdlib.h>

#include "field.h"
#include "output.h"
#include "text.h"

enum {
	LATEST = 5, /* what counts as usual is the median of so many */
	BAR = 20,   /* columns */
};

static int by_size(const void *a, const void *b)
{
	double left = *(const double *)a, right = *(const double *)b;

	return (left > right) - (left < right);
}

/* Searches the first *left events backwards for this code and resource; NULL: not found. Sets *left
 * to the index of the result, so that the next call continues from there. */
static const json_t *find_back(const json_t *records, size_t *left, const char *service,
			       const char *resource, const char *code)
{
	while (*left > 0) {
		const json_t *record = json_array_get(records, --*left);

		if (field_is(record, "code", code) && field_is(record, "service", service) &&
		    field_is(record, "resource", resource))
			return record;
	}
	return NULL;
}

/* -1: the event log has no such step. */
static double usual_s(const json_t *records, const char *service, const char *resource,
		      const char *code)
{
	size_t left = json_array_size(records), count = 0;
	double taken_s[LATEST];
	const json_t *record;

	while (count < LATEST &&
	       (record = find_back(records, &left, service, resource, code)) != NULL)
		taken_s[count++] = field_number(record, "number") / 1000;
	if (count == 0)
		return -1;
	qsort(taken_s, count, sizeof(*taken_s), by_size);
	return taken_s[count / 2];
}

void step_time_bar(char *text, size_t size, double done)
{
	int filled = (int)((done < 0 ? 0 : done > 1 ? 1 : done) * BAR);

	text_append(text, size, " [%.*s%.*s]", filled, "####################", BAR - filled,
		    "--------------------");
}

void step_time_describe(const json_t *records, const char *service, const char *resource,
			bool start, double now, char text[STEP_TIME_SIZE])
{
	size_t left = json_array_size(records);
	const json_t *begin =
		find_back(records, &left, service, resource, start ? "STARTING" : "STOPPING");
	double usual = usual_s(records, service, resource, start ? "STARTED" : "STOPPED_STEP");
	double taken = now - field_number(begin, "time");
	char duration[OUTPUT_DURATION_SIZE];

	text[0] = '\0';
	if (!begin)
		return;
	text_append(text, STEP_TIME_SIZE, ", for %s", output_duration(duration, taken));
	if (usual < 0)
		return;
	text_append(text, STEP_TIME_SIZE, ", usually %s", output_duration(duration, usual));
	step_time_bar(text, STEP_TIME_SIZE, usual > 0 ? taken / usual : 1);
}
