/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "preflight.h"

#include <string.h>

typedef enum outcome step_fn(struct driver_context *context);

/* Runs preflight() or flush() of the drivers, in the order of a stop, until one fails. */
static enum outcome run_drivers(struct driver_context *context, int lowest, bool flush)
{
	for (int i = (int)context->service->resource_count - 1; i >= lowest; i--) {
		const struct resource_config *resource = &context->service->resources[i];
		const struct resource_driver *driver = driver_find(resource->type);
		step_fn *step = flush ? driver->flush : driver->preflight;
		char obstacle[sizeof(context->text)];

		context->resource = resource;
		context->text[0] = '\0';
		if (!step || step(context) == OUTCOME_OK)
			continue;
		memcpy(obstacle, context->text, sizeof(obstacle));
		driver_say(context, "%s: %s", resource->name, obstacle);
		return OUTCOME_BUSY;
	}
	return OUTCOME_OK;
}

/* The flush comes last, so that a refusal does not wait for it. */
enum outcome preflight_run(struct driver_context *context)
{
	int lowest = (int)(context->resource - context->service->resources);
	enum outcome outcome = run_drivers(context, lowest, false);

	return outcome == OUTCOME_OK && context->flush ? run_drivers(context, lowest, true)
						       : outcome;
}
