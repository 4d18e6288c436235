/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "leftovers.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "clocks.h"
#include "text.h"

enum {
	LEAST_MS = 2000, /* drivers keep up to a second of their time to report a result */
	NAMES_SIZE = 100,
};

/* ---- whether the stack is new --------------------------------------------------------------- */

/* A file, because each resource of a stack may be started by another child. */
static void marker_path(const struct service_config *service, char path[CONFIG_PATH_SIZE])
{
	snprintf(path, CONFIG_PATH_SIZE, OPERATION_NEW_STACK, driver_run_directory, service->name);
}

static bool is_new_stack(const struct driver_context *context)
{
	char path[CONFIG_PATH_SIZE];

	marker_path(context->service, path);
	return context->resource == context->service->resources || access(path, F_OK) == 0;
}

static void begin_new_stack(const struct service_config *service)
{
	char path[CONFIG_PATH_SIZE];

	marker_path(service, path);
	driver_mark(path);
}

/* ---- stopping ------------------------------------------------------------------------------- */

static bool can_be_leftover(const struct resource_config *resource)
{
	const struct resource_driver *driver = driver_find(resource->type);

	return driver && driver->find_leftover;
}

/* Runs an operation of another resource of the stack, with a deadline of its own. */
static enum outcome run(struct driver_context *other,
			enum outcome (*operation)(struct driver_context *), uint32_t timeout_ms,
			uint64_t until_ms)
{
	uint64_t now_ms = monotonic_ms();

	other->deadline_ms = MAX(MIN(now_ms + timeout_ms, until_ms), now_ms + LEAST_MS);
	other->text[0] = '\0';
	return operation(other);
}

/* False: the start must fail, and context->text says why. */
static bool stop_one(struct driver_context *context, const struct resource_config *resource,
		     uint64_t until_ms, char stopped[NAMES_SIZE])
{
	const struct resource_driver *driver = driver_find(resource->type);
	struct driver_context other = *context;
	enum outcome found;

	other.resource = resource;
	other.minor = NULL;
	found = run(&other, driver->find_leftover, resource->monitor_timeout_ms,
		    (monotonic_ms() + until_ms) / 2);
	if (found == OUTCOME_DOWN)
		return true;
	if (run(&other, driver->stop, resource->stop_timeout_ms, until_ms) == OUTCOME_OK) {
		if (found == OUTCOME_UP)
			text_join(stopped, NAMES_SIZE, ", ", "%s", resource->name);
		return true;
	}
	if (found == OUTCOME_PARTIAL)
		return true;
	driver_say(context, "%s %s running before this start, and failed to stop: %s",
		   resource->name, found == OUTCOME_UP ? "was" : "may have been", other.text);
	return false;
}

/* Stops leftovers of the resource that is about to start, and of all resources above it. */
static bool stop_all(struct driver_context *context, char stopped[NAMES_SIZE])
{
	const struct service_config *service = context->service;
	const struct resource_config *resource = service->resources + service->resource_count;
	uint64_t until_ms = (monotonic_ms() + context->deadline_ms) / 2;

	while (resource != context->resource) {
		resource--;
		if (can_be_leftover(resource) && !stop_one(context, resource, until_ms, stopped))
			return false;
	}
	return true;
}

/* ---- when to stop them ---------------------------------------------------------------------- */

static bool is_storage(const struct resource_config *resource)
{
	return resource->type == RESOURCE_FILESYSTEM || resource->type == RESOURCE_LVM;
}

/* The nearest resource below `above` that can be a leftover; NULL: none. */
static const struct resource_config *next_below(const struct service_config *service,
						const struct resource_config *above)
{
	while (above != service->resources)
		if (can_be_leftover(--above))
			return above;
	return NULL;
}

/* If a mount is missing, the resources above it use the directory under the mount point. */
static bool is_missing_mount(const struct driver_context *context)
{
	const struct resource_config *resource = context->resource;
	struct driver_context scratch = *context;

	return resource->type == RESOURCE_FILESYSTEM &&
	       !config_has_option(resource->filesystem.options, "nofail") &&
	       driver_find(resource->type)->find_leftover(&scratch) == OUTCOME_DOWN;
}

/* Whether leftovers are stopped before this start. Marks the stack as new where it begins. */
static bool is_due(const struct driver_context *context)
{
	const struct service_config *service = context->service;
	const struct resource_config *resource = context->resource;
	const struct resource_config *below = next_below(service, resource);

	if (!next_below(service, service->resources + service->resource_count))
		return false;
	if (resource == service->resources)
		begin_new_stack(service);
	if (!can_be_leftover(resource))
		return false;
	if (is_new_stack(context))
		return !below || below->optional || (is_storage(below) && !is_storage(resource));
	if (!is_missing_mount(context))
		return false;
	begin_new_stack(service);
	return true;
}

enum outcome leftovers_stop_and_start(struct driver_context *context)
{
	char stopped[NAMES_SIZE] = "", start_text[sizeof(context->text)];
	enum outcome outcome;

	if (is_due(context) && !stop_all(context, stopped))
		return OUTCOME_FAILED;
	outcome = driver_find(context->resource->type)->start(context);
	if (!stopped[0] || outcome != OUTCOME_OK)
		return outcome;
	memcpy(start_text, context->text, sizeof(start_text));
	driver_say(context, "stopped leftover resources first: %s", stopped);
	if (start_text[0])
		driver_say_more(context, "%s", start_text);
	return outcome;
}
