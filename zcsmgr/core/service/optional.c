/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Resources with `optional = true`. When one fails, it alone is stopped and started again, with
 * growing pauses and without end. The service stays active, the resources above keep running, and
 * nothing counts towards `restart.limit`. Meanwhile the resource counts as up in `stack.up`, so it
 * must stop with the stack like any other.
 *
 * Resources that a reload adds to a running stack are on trial: they count as optional, on all
 * nodes, until they have all been up once. So a mistake in them does not cost the service. But none
 * of them is started above a required one that has failed.
 */
#include "optional.h"

#include "disk.h"
#include "intent.h"
#include "steps.h"
#include "storing.h"
#include "update.h"

#include <string.h>

enum {
	RETRY_MS = 5000,       /* doubled each time, */
	RETRY_MAX_MS = 300000, /* up to this */
	STEADY_MS = 900000,    /* without a failure: the next pause is short again */
	/* Before a restart the service has no operation for so long. The daemon then starts the
	   monitors, and the stack is no longer new: a start on a new stack would stop the resources
	   above (resource/leftovers.h). */
	IDLE_MS = 1000,
};

static bool is_on_trial(const struct service *service, int resource)
{
	return service->durable->trial_from != 0 && resource >= service->durable->trial_from;
}

bool optional_is(const struct service *service, int resource)
{
	return service->config->resources[resource].optional || is_on_trial(service, resource);
}

bool core_is_optional(const struct core *core, int service, int resource)
{
	return optional_is(&core->services[service], resource);
}

static bool has_failed(const struct service *service, int resource)
{
	return service->optional.failed & 1U << resource;
}

static void schedule(struct core *core, struct service *service, int resource)
{
	unsigned retries = service->optional.retries[resource];
	uint64_t pause_ms = model_pause_ms(retries, RETRY_MS, RETRY_MAX_MS);

	update_record(core, retries == 0 ? REASON_OPTIONAL_FAILED : REASON_OPTIONAL_FAILED_AGAIN,
		      service, resource, core->self, pause_ms);
	if (pause_ms < RETRY_MAX_MS)
		service->optional.retries[resource]++;
	service->optional.failed |= 1U << resource;
	service->optional.due_ms[resource] = core->now_ms + pause_ms;
}

void optional_failed(struct core *core, struct service *service, int resource)
{
	if (has_failed(service, resource))
		return; /* its monitor repeats itself */
	if (core->now_ms >= service->optional.due_ms[resource] + STEADY_MS)
		service->optional.retries[resource] = 0;
	schedule(core, service, resource);
}

unsigned optional_start_failed(struct core *core, struct service *service, int resource)
{
	unsigned height = (unsigned)resource + 1;

	optional_failed(core, service, resource);
	if (service->config->resources[resource].optional)
		return height;
	for (; height < intent_height(core, service); height++)
		service->optional.failed |= 1U << height;
	return height;
}

int optional_failed_trial(const struct service *service)
{
	for (int i = 0; i < (int)service->stack.up; i++)
		if (is_on_trial(service, i) && has_failed(service, i))
			return i;
	return CORE_NONE;
}

static void end_trial(struct core *core, struct service *service)
{
	service->durable->trial_from = 0;
	storing_begin(core);
	model_announce(core);
}

void optional_heard(struct core *core, struct service *service, int node)
{
	const struct service_state *report = &service->reported.by[node];

	if (service->durable->trial_from != 0 && report->phase == PHASE_ACTIVE && !report->trial &&
	    core->nodes[node].daemon.state.digest == model_digest(core->config))
		end_trial(core, service);
}

void optional_settled(struct service *service, int resource)
{
	service->optional.failed &= ~(1U << resource);
}

bool optional_ended(struct core *core, struct service *service, enum operation operation,
		    int resource, enum outcome outcome)
{
	service->optional.idle_ms = core->now_ms;
	if (!service->optional.retrying)
		return false;
	service->optional.retrying = false;
	steps_forget_cancel(service);
	if (service->local.phase != PHASE_ACTIVE)
		return true;
	if (outcome != OUTCOME_OK) {
		schedule(core, service, resource);
	} else if (operation == OPERATION_STOP) {
		service->optional.stopped = resource + 1;
	} else {
		optional_settled(service, resource);
		update_record(core, REASON_OPTIONAL_RESTARTED, service, resource, core->self, 0);
	}
	return true;
}

/* Whether the service has no more urgent work. Above a frozen disk a restart would hang. */
static bool is_calm(const struct core *core, const struct service *service)
{
	return service->local.phase == PHASE_ACTIVE && service->monitor.lost == CORE_NONE &&
	       !service->monitor.checking && intent_height(core, service) == service->stack.up &&
	       service->shrink.goal == 0 && !disk_is_frozen(service) && !core->ending.detaching;
}

/* The failed resource whose restart is due first, or CORE_NONE. */
static int next_due(const struct service *service)
{
	const uint64_t *due_ms = service->optional.due_ms;
	int next = CORE_NONE;

	for (int i = 0; i < (int)service->stack.up; i++) {
		if (!has_failed(service, i))
			continue;
		if (next == CORE_NONE || due_ms[i] < due_ms[next])
			next = i;
		if (!service->config->resources[i].optional)
			break;
	}
	return next;
}

void optional_advance(struct core *core, struct service *service)
{
	int next;
	bool stopped;

	if (service->durable->trial_from != 0 && is_calm(core, service) &&
	    !service->stack.left_above && optional_failed_trial(service) == CORE_NONE)
		end_trial(core, service);
	if (service->optional.failed == 0)
		return;
	if (!is_calm(core, service) || service->op.id != 0) {
		service->optional.stopped = 0;
		if (service->optional.retrying && !is_calm(core, service))
			steps_cancel(core, service);
		return;
	}
	next = next_due(service);
	if (next == CORE_NONE)
		return;
	stopped = service->optional.stopped == next + 1;
	if (!stopped && !update_is_due(core, model_later(service->optional.due_ms[next],
							 service->optional.idle_ms + IDLE_MS)))
		return;
	if (!steps_in_place(core, service, stopped ? OPERATION_START : OPERATION_STOP, next))
		return;
	service->optional.retrying = true;
	service->optional.stopped = 0;
	if (stopped)
		update_record(core, REASON_OPTIONAL_RETRY, service, next, core->self, 0);
}

void optional_restart(struct core *core, struct service *service, int resource)
{
	service->optional.failed |= 1U << resource;
	service->optional.retries[resource] = 0;
	service->optional.due_ms[resource] = core->now_ms;
}

void optional_forget(struct core *core, struct service *service)
{
	memset(service->optional.retries, 0, sizeof(service->optional.retries));
	for (unsigned i = 0; i < service->config->resource_count; i++)
		service->optional.due_ms[i] = core->now_ms;
}
