/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "usual_time.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "field.h"

enum { LATEST = 5 };

struct samples {
	json_int_t ms[LATEST]; /* a ring */
	size_t count;
};

static int by_size(const void *a, const void *b)
{
	json_int_t left = *(const json_int_t *)a, right = *(const json_int_t *)b;

	return (left > right) - (left < right);
}

static bool find_median(struct samples *samples, json_int_t *median_ms)
{
	size_t count = MIN(samples->count, LATEST);

	qsort(samples->ms, count, sizeof(*samples->ms), by_size);
	*median_ms = samples->ms[count / 2];
	return count > 0;
}

static bool is_like(const json_t *record, const struct journal_entry *like)
{
	return field_is(record, "code", like->code) && field_is(record, "service", like->service) &&
	       field_is(record, "resource", like->resource) &&
	       field_is(record, "server", like->server) && field_is(record, "start", like->start);
}

bool usual_time_find(const struct journal *journal, const struct journal_entry *like,
		     json_int_t *usual_ms)
{
	struct samples own = {0}, others = {0};
	uint64_t number = 0;
	const char *line;

	while ((line = journal_next(journal, &number)) != NULL) {
		/* This runs during a failover, so most lines are not parsed. */
		json_auto_t *record = strstr(line, like->server) ? json_loads(line, 0, NULL) : NULL;
		struct samples *samples = field_is(record, "about", like->about) ? &own : &others;

		if (is_like(record, like))
			samples->ms[samples->count++ % LATEST] =
				json_integer_value(json_object_get(record, "number"));
	}
	return find_median(&own, usual_ms) || find_median(&others, usual_ms);
}
