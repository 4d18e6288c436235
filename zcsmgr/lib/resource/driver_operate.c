/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "driver.h"
#include "leftovers.h"

/* ---- preflight ------------------------------------------------------------------------------- */

/*
 * The preflight check of a stack, before a planned command stops anything. A running service
 * tolerates much that a stop or a start does not, such as a swap file or a duplicate VIP.
 */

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

/*
 * Asks the drivers of context->resource and of the resources above it for obstacles. If there is
 * none and context->flush is set, it then flushes those resources. Returns OUTCOME_OK, or
 * OUTCOME_BUSY; then context->resource has the obstacle, and the text begins with its name. The
 * flush comes last, so that a refusal does not wait for it.
 */
static enum outcome run_preflight(struct driver_context *context)
{
	int lowest = (int)(context->resource - context->service->resources);
	enum outcome outcome = run_drivers(context, lowest, false);

	return outcome == OUTCOME_OK && context->flush ? run_drivers(context, lowest, true)
						       : outcome;
}

/* ---- all operations -------------------------------------------------------------------------- */

enum outcome driver_operate(struct driver_context *context, enum operation operation)
{
	const struct resource_driver *driver = driver_find(context->resource->type);
	enum outcome (*const functions[])(struct driver_context *) = {
		[OPERATION_PROBE] = driver->probe,     [OPERATION_START] = leftovers_stop_and_start,
		[OPERATION_STOP] = driver->stop,       [OPERATION_DETECT] = driver->detect,
		[OPERATION_OUTDATE] = driver->outdate, [OPERATION_RESUME] = driver->resume,
		[OPERATION_DISCARD] = driver->discard, [OPERATION_RECONNECT] = driver->reconnect,
		[OPERATION_HOLD] = driver->hold,       [OPERATION_DISCONNECT] = driver->disconnect,
		[OPERATION_CONNECT] = driver->connect, [OPERATION_INVALIDATE] = driver->invalidate,
		[OPERATION_PREFLIGHT] = run_preflight,
	};

	if (functions[operation])
		return functions[operation](context);
	return operation == OPERATION_DETECT ? OUTCOME_OK : OUTCOME_FAILED;
}
