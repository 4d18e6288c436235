/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resources.h"

#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>

#include "clocks.h"
#include "topology.h"

enum {
	ORPHANS_MS = 1000,
	PROBE_MS = 3000, /* how long an agent's outcome waits for a clear result of the probe */
};

/* ---- operations in progress ----------------------------------------------------------------- */

static struct pending_action *find_action(struct resources *resources, uint64_t id, bool fence)
{
	for (unsigned i = 0; i < RESOURCES_ACTIONS; i++)
		if (resources->actions[i].id == id && resources->actions[i].fence == fence)
			return &resources->actions[i];
	return NULL;
}

/* A slot is always free: a service has at most one resource operation, one disk operation and one
 * preflight check at a time, and a node has one fence agent. */
static struct pending_action *new_action(struct resources *resources)
{
	for (unsigned i = 0; i < RESOURCES_ACTIONS; i++)
		if (resources->actions[i].id == 0)
			return &resources->actions[i];
	qb_log(LOG_CRIT, "too many operations are in progress");
	return NULL;
}

/* Finds the resource by its name, since a reload may have changed the indices. CORE_NONE: it is
   no longer there. */
static void find_indexes(const struct context *context, const struct pending_action *action,
			 int *service, int *resource)
{
	*service = config_find_service(context->config, action->service);
	*resource = context_find_resource(context, *service, action->resource);
}

/* ---- fencing -------------------------------------------------------------------------------- */

static void report_fence_result(struct resources *resources, uint64_t id, uint32_t nodeid, bool ok,
				bool off, enum core_probe probe, const char *text)
{
	struct core_event event = {.type = CORE_FENCE};
	struct step_cause cause;

	facts_fence(resources->facts, nodeid, ok, text);
	context_set_cause(&cause, CORE_NONE, CORE_NONE, text);
	cause.fenced = nodeid;
	cause.left_off = off;
	event.fence.id = id;
	event.fence.nodeid = nodeid;
	event.fence.ok = ok;
	event.fence.off = off;
	event.fence.probe = probe;
	context_step(resources->context, &event, &cause);
}

static void end_fence(struct resources *resources, uint64_t id, enum outcome outcome,
		      enum core_probe probe, const char *text)
{
	struct pending_action *action = find_action(resources, id, true);

	if (!action)
		return;
	action->id = 0;
	report_fence_result(resources, id, action->nodeid,
			    outcome == OUTCOME_OK || outcome == OUTCOME_UP ||
				    outcome == OUTCOME_DOWN,
			    outcome == OUTCOME_DOWN, probe, text);
}

/* A node that is off needs no probe, so its failover does not wait for one. */
static void end_probed(void *data)
{
	struct resources *resources = data;
	const struct probed probed = resources->probed; /* the core may begin the next one */
	enum core_probe result;

	if (!probed.ended)
		return;
	if (!gateway_result(resources->gateway, &result) && probed.outcome != OUTCOME_DOWN &&
	    monotonic_ms() < probed.deadline_ms)
		return;
	gateway_end_round(resources->gateway);
	resources->probed = (struct probed){0};
	end_fence(resources, probed.id, probed.outcome, result, probed.text);
}

/* A fence agent has finished a power-on, a power-off or a status query. */
static void on_fenced(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct resources *resources = ((struct child_owners *)data)->resources;
	struct probed *probed = &resources->probed;

	if (outcome == OUTCOME_STUCK)
		return; /* the agent may still power the node off; called again when it has exited
			 */
	if (id != probed->id) {
		end_fence(resources, id, outcome, PROBE_UNKNOWN, text);
		return;
	}
	probed->ended = true;
	probed->deadline_ms = monotonic_ms() + PROBE_MS;
	probed->outcome = outcome;
	snprintf(probed->text, sizeof(probed->text), "%s", text);
	end_probed(resources);
}

static void on_fence_line(void *data, uint64_t id, const char *line)
{
	struct resources *resources = ((struct child_owners *)data)->resources;

	(void)id;
	fence_memory_take_line(resources->fence_memory, line);
}

static const struct executor_caller fence_caller = {.done = on_fenced, .line = on_fence_line};

bool resources_are_in_preflight(const struct resources *resources)
{
	array_each(action, resources->actions, RESOURCES_ACTIONS)
		if (action->id != 0 && !action->fence &&
		    action->operation.operation == OPERATION_PREFLIGHT)
			return true;
	return false;
}

bool resources_are_fencing(const struct resources *resources)
{
	for (unsigned i = 0; i < RESOURCES_ACTIONS; i++)
		if (resources->actions[i].id != 0 && resources->actions[i].fence)
			return true;
	return false;
}

static int start_fence(struct resources *resources, const struct core_fence *fence,
		       const char *name)
{
	const struct task task = {
		.kind = fence->action == FENCE_ASK  ? TASK_POWER_QUERY
			: fence->action == FENCE_ON ? TASK_POWER_ON
						    : TASK_POWER_OFF,
		.config = resources->context->config,
		.target = name,
		.memory = resources->fence_memory->known,
		.until_ms = fence->until_ms,
	};
	char label[CONFIG_NAME_SIZE + 16];

	snprintf(label, sizeof(label), "%s of %s",
		 task.kind == TASK_POWER_QUERY ? "power status"
		 : task.kind == TASK_POWER_ON  ? "power-on"
					       : "power-off",
		 name);
	if (executor_call(resources->context->executor, &fence_caller, fence->id, label, &task,
			  topology_timeout_ms(task.config, name)) != 0)
		return -1;
	if (task.kind == TASK_POWER_QUERY && resources->probed.id == 0 &&
	    gateway_begin_round(resources->gateway, end_probed, resources))
		resources->probed.id = fence->id;
	return 0;
}

void resources_fence(struct resources *resources, const struct core_fence *fence)
{
	const char *name = situation_node_name(&resources->context->settings, fence->nodeid);
	struct pending_action *action = new_action(resources);
	char text[128] = "no fence agent is configured for this node";

	if (name && config_find_fencing(resources->context->config, name) && action) {
		*action = (struct pending_action){
			.id = fence->id, .fence = true, .nodeid = fence->nodeid};
		if (start_fence(resources, fence, name) == 0)
			return;
		snprintf(text, sizeof(text), "cannot start a process: %s", strerror(errno));
		action->id = 0;
	}
	report_fence_result(resources, fence->id, fence->nodeid, false, false, PROBE_UNKNOWN, text);
}

/* ---- operations ----------------------------------------------------------------------------- */

static void report_outcome(const struct context *context, uint64_t id, enum outcome outcome,
			   const struct step_cause *cause)
{
	struct core_event event = {.type = CORE_OPERATION};

	event.operation.id = id;
	event.operation.outcome = outcome;
	context_step(context, &event, cause);
}

/* Monitors start only when the service is idle, so that they do not delay its start. */
static void watch_if_idle(struct resources *resources, const char *name)
{
	int service = config_find_service(resources->context->config, name);

	array_each(action, resources->actions, RESOURCES_ACTIONS)
		if (action->id != 0 && !action->fence &&
		    action->operation.operation != OPERATION_PREFLIGHT &&
		    strcmp(action->service, name) == 0)
			return;
	if (service >= 0)
		watches_begin(resources->watches, service);
}

static void note_outcome(struct resources *resources, const struct pending_action *action,
			 int service, int resource, enum outcome outcome, const char *text)
{
	struct fact *fact = &resources->facts->of[service][resource];
	bool start = action->operation.operation == OPERATION_START;
	uint64_t now_ms = monotonic_ms();
	const struct attempt attempt = {
		.service = service, .resource = resource, .took_ms = now_ms - action->began_ms};

	if (start && action->cancelled && outcome != OUTCOME_OK && outcome != OUTCOME_STUCK)
		facts_start_cancelled(fact);
	else
		facts_outcome(fact, action->operation.operation, outcome, text);
	retries_note_outcome(&resources->facts->retries, attempt, action->operation.operation,
			     action->cancelled ? OUTCOME_OK : outcome, text, now_ms);
	if (start && outcome == OUTCOME_OK)
		watches_after_start(resources->watches, service, resource, text);
	/* Sent before the core's state, so the refusal of the command can quote the text. */
	if (action->operation.operation == OPERATION_PREFLIGHT && outcome != OUTCOME_OK)
		context_send(
			resources->context,
			(struct peer_message){PEER_OBSTACLE, .obstacle = {action->service, text}});
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct resources *resources = ((struct child_owners *)data)->resources;
	struct pending_action *action = find_action(resources, id, false);
	char name[CONFIG_NAME_SIZE];
	struct step_cause cause;
	int service, resource;

	if (!action)
		return;
	memcpy(name, action->service, sizeof(name));
	find_indexes(resources->context, action, &service, &resource);
	if (resource != CORE_NONE)
		note_outcome(resources, action, service, resource, outcome, text);
	starts_end(resources->starts, id, name);
	if (outcome != OUTCOME_STUCK) /* called again when the child has exited */
		action->id = 0;
	context_set_cause(&cause, service, resource, text);
	report_outcome(resources->context, id, outcome, &cause);
	watch_if_idle(resources, name);
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct resources *resources = ((struct child_owners *)data)->resources;
	const struct pending_action *action = find_action(resources, id, false);
	int service, resource;

	if (!action)
		return;
	find_indexes(resources->context, action, &service, &resource);
	if (resource != CORE_NONE)
		starts_take_line(resources->starts, action->id, action->began_ms, action->service,
				 &resources->context->config->services[service].resources[resource],
				 line);
}

static const struct executor_caller operation_caller = {.done = on_done, .line = on_line};

static void fail_at_once(struct resources *resources, struct pending_action *action,
			 enum outcome outcome, const char *text)
{
	struct step_cause cause;
	uint64_t id = action->id;

	context_set_cause(&cause, action->operation.service, action->operation.resource, text);
	note_outcome(resources, action, cause.service, cause.resource, outcome, text);
	action->id = 0;
	report_outcome(resources->context, id, outcome, &cause);
}

static bool is_active_here(const struct context *context, int service)
{
	struct core_status status;

	core_status(context->core, monotonic_ms(), &status);
	return status.services[service].holder == context->settings.nodeid &&
	       status.services[service].phase == PHASE_ACTIVE;
}

/* Once a resource has a monitor, that repairs its settings. */
static bool is_adoption(const struct resources *resources, const struct core_operation *operation)
{
	struct core_status status;

	if (operation->operation != OPERATION_PROBE ||
	    resources->facts->of[operation->service][operation->resource].watched)
		return false;
	core_status(resources->context->core, monotonic_ms(), &status);
	return !status.services[operation->service].maintenance;
}

static void launch(struct resources *resources, struct pending_action *action)
{
	const struct core_operation *operation = &action->operation;
	int service = operation->service, resource = operation->resource;
	const struct service_config *config = &resources->context->config->services[service];
	struct task_order order = {
		.operation = operation->operation,
		.resource = resource,
		.peer_fenced = operation->peer_fenced,
		.flush = operation->flush,
		.is_active = (config->resources[resource].type == RESOURCE_ADDRESS ||
			      operation->operation == OPERATION_PREFLIGHT) &&
			     is_active_here(resources->context, service),
		.is_adoption = is_adoption(resources, operation),
		.number = operation->generation,
	};
	char text[128];

	if (operation->ignore_peers)
		peer_macs_fill(resources->peer_macs, service, &order);
	action->held = false;
	action->began_ms = monotonic_ms();
	if (operation->operation == OPERATION_START) /* drop the text of the last stop */
		resources->facts->of[service][resource].text[0] = '\0';
	if (operation->operation == OPERATION_STOP)
		watches_before_stop(resources->watches, service, resource);
	if (executor_run(resources->context->executor, &operation_caller, operation->id, &order,
			 config, service, operation->timeout_ms) == 0)
		return;
	snprintf(text, sizeof(text), "cannot start a process: %s", strerror(errno));
	fail_at_once(resources, action, OUTCOME_FAILED, text);
}

void resources_run(struct resources *resources, const struct core_operation *operation)
{
	const struct service_config *service =
		&resources->context->config->services[operation->service];
	struct pending_action *action = new_action(resources);

	if (!action)
		return;
	*action = (struct pending_action){.id = operation->id, .operation = *operation};
	memcpy(action->service, service->name, sizeof(action->service));
	memcpy(action->resource, service->resources[operation->resource].name,
	       sizeof(action->resource));
	if (resources->orphan_free[operation->service])
		launch(resources, action);
	else
		action->held = true;
}

void resources_cancel(struct resources *resources, uint64_t id)
{
	struct pending_action *action = find_action(resources, id, false);

	if (!action) { /* a fence agent, if anything */
		executor_cancel(resources->context->executor, &fence_caller, id);
		return;
	}
	action->cancelled = true;
	if (action->held)
		fail_at_once(resources, action, OUTCOME_TIMEOUT, "");
	else
		executor_cancel(resources->context->executor, &operation_caller, id);
}

/* ---- processes left by an earlier daemon ---------------------------------------------------- */

static void launch_held(struct resources *resources, int service)
{
	array_each(action, resources->actions, RESOURCES_ACTIONS)
		if (action->id != 0 && action->held && action->operation.service == service)
			launch(resources, action);
}

/* Kills what an earlier daemon's children left running. No operation of a service is started
   while such a child may still work on it. */
static void kill_orphans(void *data)
{
	struct resources *resources = data;
	bool all = true;

	for (unsigned i = 0; i < resources->context->config->service_count; i++) {
		if (resources->orphan_free[i])
			continue;
		resources->orphan_free[i] = executor_sweep(
			resources->context->executor, &resources->context->config->services[i]);
		all = all && resources->orphan_free[i];
		if (!resources->orphan_free[i])
			continue;
		watches_begin(resources->watches, (int)i);
		launch_held(resources, (int)i);
	}
	if (!all && !resources->retry.handle)
		timer_arm(resources->context->loop, QB_LOOP_MED, &resources->retry, ORPHANS_MS,
			  kill_orphans, resources);
}

/* ---- reload --------------------------------------------------------------------------------- */

static void remap_orphan_free(struct resources *resources, const struct config *from,
			      const struct config *to)
{
	bool old[CONFIG_SERVICES];

	memcpy(old, resources->orphan_free, sizeof(old));
	for (unsigned i = 0; i < to->service_count; i++) {
		int index = config_find_service(from, to->services[i].name);

		resources->orphan_free[i] = index >= 0 && old[index];
	}
}

/* Gives operations that have not been started yet their new indices. Those of removed resources
   are forgotten, as the core has forgotten them. */
static void remap_held(struct resources *resources)
{
	array_each(action, resources->actions, RESOURCES_ACTIONS) {
		if (action->id == 0 || !action->held)
			continue;
		find_indexes(resources->context, action, &action->operation.service,
			     &action->operation.resource);
		if (action->operation.resource == CORE_NONE)
			action->id = 0;
	}
}

void resources_reloaded(struct resources *resources, const struct config *from)
{
	remap_orphan_free(resources, from, resources->context->config);
	remap_held(resources);
	for (unsigned i = 0; i < resources->context->config->service_count; i++)
		if (resources->orphan_free[i])
			watches_begin(resources->watches, (int)i);
	kill_orphans(resources);
}

/* ---- startup and shutdown ------------------------------------------------------------------- */

void resources_begin(struct resources *resources)
{
	kill_orphans(resources);
}

void resources_close(struct resources *resources)
{
	timer_disarm(resources->context->loop, &resources->retry);
}
