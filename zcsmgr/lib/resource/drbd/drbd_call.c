/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What all files of the driver build on: calls of DRBD's tools within the deadline, and the marker
   files that outlast an operation. */
#include <stdio.h>
#include <sys/param.h>
#include <unistd.h>

#include "drbd.h"

enum { MARGIN_MS = 1000 }; /* reserved for reporting a failure */

void drbd_begin(struct driver_context *context)
{
	uint64_t now_ms = monotonic_ms();

	context->deadline_ms = MAX(context->deadline_ms, now_ms);
	context->deadline_ms -= MIN((context->deadline_ms - now_ms) / 5, MARGIN_MS);
}

uint32_t drbd_left_ms(const struct driver_context *context)
{
	return (uint32_t)MIN(monotonic_left_ms(context->deadline_ms), UINT32_MAX);
}

bool drbd_pause(const struct driver_context *context, uint32_t duration_ms)
{
	if (drbd_left_ms(context) <= duration_ms)
		return false;
	sleep_ms(duration_ms);
	return true;
}

bool drbd_explain(struct driver_context *context, const struct drbd_result *result)
{
	drbd_tool_explain(result, drbd_name(context), context->text, sizeof(context->text));
	return false;
}

bool drbd_call(struct driver_context *context, const char *verb)
{
	struct drbd_result result;

	return drbd_tool_call("drbdadm", verb, drbd_name(context), drbd_left_ms(context),
			      &result) == 0 ||
	       drbd_explain(context, &result);
}

void drbd_mark_path(const char *resource, const char *mark, char path[DRBD_PATH_SIZE])
{
	snprintf(path, DRBD_PATH_SIZE, "%s/%.63s.%s", driver_run_directory, resource, mark);
}

bool drbd_is_marked(const char *resource, const char *mark)
{
	char path[DRBD_PATH_SIZE];

	drbd_mark_path(resource, mark, path);
	return access(path, F_OK) == 0;
}

void drbd_unmark(const char *resource, const char *mark)
{
	char path[DRBD_PATH_SIZE];

	drbd_mark_path(resource, mark, path);
	unlink(path);
}
