/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "driver.h"
#include "leftovers.h"
#include "preflight.h"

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
		[OPERATION_EXAMINE] = driver->examine, [OPERATION_PREFLIGHT] = preflight_run,
	};

	if (functions[operation])
		return functions[operation](context);
	return operation == OPERATION_DETECT ? OUTCOME_OK : OUTCOME_FAILED;
}
