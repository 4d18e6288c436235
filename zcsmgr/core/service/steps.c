/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Begins and cancels the resource operations of a service, one at a time. */
#include "steps.h"

#include "replica.h"
#include "update.h"

#include <assert.h>

enum {
	LEFTOVER_MS = 20000, /* to stop a leftover, which has no data to save */
	OPTIONAL_MS =
		10000, /* for an optional resource, while required ones wait for their start */
};

static uint32_t timeout_of(const struct resource_config *resource, enum operation operation)
{
	if (operation == OPERATION_START)
		return resource->start_timeout_ms;
	return operation == OPERATION_STOP ? resource->stop_timeout_ms
					   : resource->monitor_timeout_ms;
}

/* NULL: this update is full, and another step follows at once. */
static struct core_operation *run(struct core *core, struct service *service,
				  enum operation operation, unsigned resource)
{
	struct core_operation *wanted;

	assert(operation != OPERATION_START || service->local.phase == PHASE_STARTING ||
	       service->local.phase == PHASE_ACTIVE);
	assert(service->op.id == 0);
	assert(resource < service->config->resource_count);
	wanted = update_operation(core, service, operation, (int)resource,
				  timeout_of(&service->config->resources[resource], operation));
	if (!wanted)
		return NULL;
	wanted->peer_fenced = service->start.peer_fenced;
	service->op.id = wanted->id;
	service->op.kind = operation;
	service->op.resource = operation == OPERATION_DETECT ? CORE_NONE : (int)resource;
	service->op.since_ms = core->now_ms;
	service->op.cancelled = false;
	service->op.repairing = false;
	service->op.retry_ms = 0;
	return wanted;
}

void steps_probe(struct core *core, struct service *service)
{
	run(core, service, OPERATION_PROBE, service->monitor.probed);
}

/* Whether the next resource is optional, and a required one is above it. If it is slow, its restart
   gets the whole start_timeout (optional.c). */
static bool holds_up_others(const struct service *service)
{
	const struct resource_config *resources = service->config->resources;

	for (unsigned i = service->stack.up; i < service->config->resource_count; i++)
		if (!resources[i].optional)
			return i > service->stack.up;
	return false;
}

void steps_start(struct core *core, struct service *service)
{
	struct core_operation *start = run(core, service, OPERATION_START, service->stack.up);

	assert(service->local.phase == PHASE_STARTING);
	if (!start)
		return;
	if (holds_up_others(service) && start->timeout_ms > OPTIONAL_MS)
		start->timeout_ms = OPTIONAL_MS;
	start->ignore_peers = service->start.peers_released;
	/* The service has tolerated a duplicate VIP so far, and must not stay down for it now. */
	if (service->start.way_back)
		start->peer_fenced = true;
	/* Fencing has proved nothing about a VIP that a reload has added. */
	if (service->durable->trial_from != 0)
		start->peer_fenced = false;
	if (service->stack.up == 0 && replica_forced(core, service))
		start->generation = service->replica.storage.current;
	update_record(core, REASON_STARTING, service, (int)service->stack.up, core->self, 0);
}

void steps_repair(struct core *core, struct service *service, int resource)
{
	struct core_operation *start = run(core, service, OPERATION_START, (unsigned)resource);

	assert(service->local.phase == PHASE_ACTIVE);
	if (!start)
		return;
	service->op.repairing = true;
	/* This node had the VIP a moment ago. There is no time to probe for a duplicate. */
	start->peer_fenced = true;
}

bool steps_in_place(struct core *core, struct service *service, enum operation operation,
		    int resource)
{
	struct core_operation *wanted = run(core, service, operation, (unsigned)resource);

	if (wanted)
		wanted->peer_fenced = false; /* that was so at the start of the service */
	return wanted != NULL;
}

void steps_stop(struct core *core, struct service *service)
{
	assert(service->local.phase == PHASE_STOPPING && service->stack.up > service->stop.goal);
	if (!run(core, service, OPERATION_STOP, service->stack.up - 1) || service->stop.failed)
		return;
	service->op.stop_since_ms = core->now_ms;
	update_record(core, REASON_STOPPING, service, (int)service->stack.up - 1, core->self, 0);
}

void steps_stop_leftover(struct core *core, struct service *service)
{
	struct core_operation *stop;
	unsigned top = CONFIG_RESOURCES - 1;

	assert(service->local.phase == PHASE_UNKNOWN && service->adoption.leftovers != 0);
	while (!(service->adoption.leftovers & 1U << top))
		top--;
	stop = run(core, service, OPERATION_STOP, top);
	if (stop && stop->timeout_ms > LEFTOVER_MS)
		stop->timeout_ms = LEFTOVER_MS;
}

void steps_detect(struct core *core, struct service *service, int resource, bool ignore_peers)
{
	struct core_operation *detect = run(core, service, OPERATION_DETECT, (unsigned)resource);

	if (detect)
		detect->ignore_peers = ignore_peers;
}

void steps_cancel(struct core *core, struct service *service)
{
	if (service->op.id == 0 || service->op.cancelled)
		return;
	if (update_cancel(core, service->op.id))
		service->op.cancelled = true;
	else
		core->update->again = true;
}

bool steps_retry_due(struct core *core, struct service *service)
{
	uint64_t retry_ms = service->op.retry_ms;

	if (retry_ms == 0)
		return false;
	return update_is_due(core, retry_ms);
}

void steps_retry_at(struct service *service, uint64_t at_ms)
{
	service->op.retry_ms = at_ms;
}

void steps_ended(struct service *service, enum outcome outcome)
{
	service->op.id = 0;
	service->op.resource = CORE_NONE;
	if (service->op.kind != OPERATION_START || outcome == OUTCOME_OK)
		service->op.cancelled = false;
}

void steps_repair_ended(struct service *service)
{
	service->op.repairing = false;
}

void steps_forget_cancel(struct service *service)
{
	service->op.cancelled = false;
}

void steps_init(struct service *service)
{
	service->op.resource = CORE_NONE;
}
