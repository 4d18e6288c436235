/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs DRBD's tools within the deadline of an operation. */
#include <sys/param.h>

#include "clocks.h"
#include "drbd.h"
#include "drbd_near.h"

enum { MARGIN_MS = 1000 /* time kept to report why an operation failed */ };

void drbd_begin(struct driver_context *context)
{
	uint64_t now_ms = monotonic_ms();

	context->deadline_ms = MAX(context->deadline_ms, now_ms);
	context->deadline_ms -= MIN((context->deadline_ms - now_ms) / 5, MARGIN_MS);
}

uint32_t drbd_left_ms(const struct driver_context *context)
{
	uint64_t now_ms = monotonic_ms();

	return (uint32_t)MIN(MAX(context->deadline_ms, now_ms) - now_ms, UINT32_MAX);
}

bool drbd_pause(const struct driver_context *context, uint32_t duration_ms)
{
	if (drbd_left_ms(context) <= duration_ms)
		return false;
	driver_sleep_ms(duration_ms);
	return true;
}

bool drbd_explain(struct driver_context *context, const struct drbd_result *result)
{
	drbd_tool_explain(result, drbd_name(context), context->text, sizeof(context->text));
	return false;
}

bool drbd_query_resource(struct driver_context *context, const char *resource,
			 struct drbd_events *events)
{
	struct drbd_result result;

	context->text[0] = '\0';
	if (drbd_tool_look(resource, MIN(drbd_left_ms(context), DRBD_QUERY_MS), events, &result) ==
	    0) {
		drbd_near_expect(context, events);
		return true;
	}
	drbd_tool_explain(&result, resource, context->text, sizeof(context->text));
	return drbd_tool_no_module(&result);
}

bool drbd_query(struct driver_context *context, struct drbd_events *events)
{
	return drbd_query_resource(context, drbd_name(context), events);
}

bool drbd_call(struct driver_context *context, const char *verb)
{
	struct drbd_result result;

	return drbd_tool_call("drbdadm", verb, drbd_name(context), drbd_left_ms(context),
			      &result) == 0 ||
	       drbd_explain(context, &result);
}
