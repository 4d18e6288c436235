/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "resources.h"

#include <errno.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "clocks.h"
#include "daemon.h"
#include "driver.h"
#include "levels.h"
#include "process.h"

enum {
	SWEEP_MS = 1000,
	PROBE_MS = 3000, /* how long an agent's outcome waits for a clear result of the probe */
};

/* ---- operations in progress ----------------------------------------------------------------- */

static struct flight *find_flight(struct daemon *daemon, uint64_t id, bool fence)
{
	for (unsigned i = 0; i < RESOURCES_FLIGHTS; i++)
		if (daemon->resources.flights[i].id == id &&
		    daemon->resources.flights[i].fence == fence)
			return &daemon->resources.flights[i];
	return NULL;
}

/* A slot is always free: a service has at most one resource operation and one disk operation at a
 * time, and a node has one fence agent. */
static struct flight *new_flight(struct daemon *daemon)
{
	for (unsigned i = 0; i < RESOURCES_FLIGHTS; i++)
		if (daemon->resources.flights[i].id == 0)
			return &daemon->resources.flights[i];
	qb_log(LOG_CRIT, "too many operations are in progress");
	return NULL;
}

/* Finds the resource by its name, since a reload may have changed the indices. CORE_NONE: it is
   no longer there. */
static void find_place(const struct daemon *daemon, const struct flight *flight, int *service,
		       int *resource)
{
	const struct service_config *config;

	*resource = CORE_NONE;
	*service = config_find_service(daemon->config, flight->service);
	if (*service < 0)
		return;
	config = &daemon->config->services[*service];
	for (unsigned i = 0; i < config->resource_count; i++)
		if (strcmp(config->resources[i].name, flight->resource) == 0)
			*resource = (int)i;
}

/* ---- fencing -------------------------------------------------------------------------------- */

static void report_fence_result(struct daemon *daemon, uint64_t id, uint32_t nodeid, bool ok,
				bool off, enum core_probe probe, const char *text)
{
	struct core_event event = {.type = CORE_FENCE};
	struct occasion occasion;

	facts_fence(&daemon->facts, nodeid, text);
	daemon_set_occasion(&occasion, CORE_NONE, CORE_NONE, text);
	occasion.fenced = nodeid;
	event.fence.id = id;
	event.fence.nodeid = nodeid;
	event.fence.ok = ok;
	event.fence.off = off;
	event.fence.probe = probe;
	daemon_step(daemon, &event, &occasion);
}

static void end_fence(struct daemon *daemon, uint64_t id, enum outcome outcome,
		      enum core_probe probe, const char *text)
{
	struct flight *flight = find_flight(daemon, id, true);

	if (!flight)
		return;
	flight->id = 0;
	report_fence_result(daemon, id, flight->nodeid,
			    outcome == OUTCOME_OK || outcome == OUTCOME_UP ||
				    outcome == OUTCOME_DOWN,
			    outcome == OUTCOME_DOWN, probe, text);
}

/* A node that is off needs no probe, so its failover does not wait for one. */
static void end_probed(struct daemon *daemon)
{
	const struct probed probed = daemon->resources.probed; /* the core may begin the next one */
	enum core_probe result;

	if (!probed.ended)
		return;
	if (!gateway_result(daemon, &result) && probed.outcome != OUTCOME_DOWN &&
	    monotonic_ms() < probed.deadline_ms)
		return;
	gateway_end_round(daemon);
	daemon->resources.probed = (struct probed){0};
	end_fence(daemon, probed.id, probed.outcome, result, probed.text);
}

/* A fence agent has finished a power-on, a power-off or a status query. */
static void on_fenced(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct daemon *daemon = data;
	struct probed *probed = &daemon->resources.probed;

	if (outcome == OUTCOME_STUCK)
		return; /* called again when the child has exited */
	if (id != probed->id) {
		end_fence(daemon, id, outcome, PROBE_UNKNOWN, text);
		return;
	}
	probed->ended = true;
	probed->deadline_ms = monotonic_ms() + PROBE_MS;
	probed->outcome = outcome;
	snprintf(probed->text, sizeof(probed->text), "%s", text);
	end_probed(daemon);
}

static const struct executor_caller fence_caller = {.done = on_fenced};

struct power_query {
	const struct config *config;
	char node[CONFIG_NAME_SIZE]; /* a copy: the child does not have the daemon's memory */
};

static bool only_reboots(const struct fencing_config *fencing, const char *node)
{
	return fencing->reboot && strcmp(fencing->node, node) == 0;
}

/* Runs in a child: queries the node's power status. With a reboot-only agent, an unknown status
 * counts as on. */
static void run_power_query(int fd, void *data)
{
	const struct power_query *power_query = data;
	struct process_record record = {.kind = PROCESS_OUTCOME, .value = OUTCOME_FAILED};
	enum levels_state state;

	process_hurry();
	state = levels_ask(power_query->config, power_query->node, record.text,
			   sizeof(record.text));
	for (unsigned i = 0; i < power_query->config->fencing_count; i++)
		if (only_reboots(&power_query->config->fencing[i], power_query->node))
			record.value = OUTCOME_UP;
	if (state != LEVELS_UNKNOWN)
		record.value = state == LEVELS_OFF ? OUTCOME_DOWN : OUTCOME_UP;
	process_send(fd, &record);
}

static int start_power_query(struct daemon *daemon, uint64_t id, const char *name)
{
	struct power_query power_query = {.config = daemon->config};

	snprintf(power_query.node, sizeof(power_query.node), "%s", name);
	if (executor_call(daemon->executor, &fence_caller, id, "fence status", run_power_query,
			  &power_query, (uint32_t)levels_ms(daemon->config, name)) != 0)
		return -1;
	if (daemon->resources.probed.id == 0 && gateway_begin_round(daemon, end_probed))
		daemon->resources.probed.id = id;
	return 0;
}

bool resources_are_fencing(const struct resources *resources)
{
	for (unsigned i = 0; i < RESOURCES_FLIGHTS; i++)
		if (resources->flights[i].id != 0 && resources->flights[i].fence)
			return true;
	return false;
}

static int start_fence(struct daemon *daemon, const struct core_fence *fence, const char *name)
{
	if (fence->action == FENCE_ASK)
		return start_power_query(daemon, fence->id, name);
	return executor_fence(daemon->executor, &fence_caller, fence->id, daemon->config, name,
			      fence->action == FENCE_ON, fence->until_ms);
}

void resources_fence(struct daemon *daemon, const struct core_fence *fence)
{
	const char *name = situation_node_name(&daemon->settings, fence->nodeid);
	struct flight *flight = new_flight(daemon);
	char text[128] = "no fence agent is configured for this node";

	if (name && config_find_fencing(daemon->config, name) && flight) {
		*flight = (struct flight){.id = fence->id, .fence = true, .nodeid = fence->nodeid};
		if (start_fence(daemon, fence, name) == 0)
			return;
		snprintf(text, sizeof(text), "cannot start a process: %s", strerror(errno));
		flight->id = 0;
	}
	report_fence_result(daemon, fence->id, fence->nodeid, false, false, PROBE_UNKNOWN, text);
}

/* ---- operations ----------------------------------------------------------------------------- */

static void report_outcome(struct daemon *daemon, uint64_t id, enum outcome outcome,
			   const struct occasion *occasion)
{
	struct core_event event = {.type = CORE_OPERATION};

	event.operation.id = id;
	event.operation.outcome = outcome;
	daemon_step(daemon, &event, occasion);
}

/* Monitors start only when the service is idle, so that they do not delay its start. */
static void watch_if_idle(struct daemon *daemon, const char *name)
{
	int service = config_find_service(daemon->config, name);

	for (unsigned i = 0; i < RESOURCES_FLIGHTS; i++) {
		const struct flight *flight = &daemon->resources.flights[i];

		if (flight->id != 0 && !flight->fence && strcmp(flight->service, name) == 0)
			return;
	}
	if (service >= 0)
		watches_begin(daemon, service);
}

static void note_outcome(struct daemon *daemon, const struct flight *flight, int service,
			 int resource, enum outcome outcome, const char *text)
{
	struct fact *fact = &daemon->facts.of[service][resource];
	bool start = flight->operation.operation == OPERATION_START;

	if (start && flight->cancelled && outcome != OUTCOME_OK && outcome != OUTCOME_STUCK)
		facts_start_cancelled(fact);
	else
		facts_outcome(fact, flight->operation.operation, outcome, text);
	if (start && outcome == OUTCOME_OK)
		watches_after_start(daemon, service, resource, text);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct daemon *daemon = data;
	struct flight *flight = find_flight(daemon, id, false);
	char name[CONFIG_NAME_SIZE];
	struct occasion occasion;
	int service, resource;

	if (!flight)
		return;
	memcpy(name, flight->service, sizeof(name));
	find_place(daemon, flight, &service, &resource);
	if (resource != CORE_NONE)
		note_outcome(daemon, flight, service, resource, outcome, text);
	if (flight->operation.operation == OPERATION_START)
		starts_end(daemon, name);
	if (outcome != OUTCOME_STUCK) /* called again when the child has exited */
		flight->id = 0;
	daemon_set_occasion(&occasion, service, resource, text);
	report_outcome(daemon, id, outcome, &occasion);
	watch_if_idle(daemon, name);
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct daemon *daemon = data;
	const struct flight *flight = find_flight(daemon, id, false);
	int service, resource;

	if (!flight || flight->operation.operation != OPERATION_START)
		return;
	find_place(daemon, flight, &service, &resource);
	if (resource != CORE_NONE)
		starts_take_line(daemon, flight,
				 &daemon->config->services[service].resources[resource], line);
}

static const struct executor_caller operation_caller = {.done = on_done, .line = on_line};

static void fail_at_once(struct daemon *daemon, struct flight *flight, enum outcome outcome,
			 const char *text)
{
	struct occasion occasion;
	uint64_t id = flight->id;

	daemon_set_occasion(&occasion, flight->operation.service, flight->operation.resource, text);
	note_outcome(daemon, flight, occasion.service, occasion.resource, outcome, text);
	flight->id = 0;
	report_outcome(daemon, id, outcome, &occasion);
}

static void launch(struct daemon *daemon, struct flight *flight)
{
	const struct core_operation *operation = &flight->operation;
	int service = operation->service, resource = operation->resource;
	const struct service_config *config = &daemon->config->services[service];
	const struct executor_order order = {
		.operation = operation->operation,
		.resource = resource,
		.peer_fenced = operation->peer_fenced,
		.number = operation->generation,
	};
	char text[128];

	flight->held = false;
	flight->began_ms = monotonic_ms();
	if (operation->operation == OPERATION_START)
		daemon->facts.of[service][resource].text[0] = '\0'; /* the text of the last stop */
	if (operation->operation == OPERATION_STOP)
		watches_before_stop(daemon, service, resource);
	if (executor_run(daemon->executor, &operation_caller, operation->id, &order, config,
			 service, operation->timeout_ms) == 0)
		return;
	snprintf(text, sizeof(text), "cannot start a process: %s", strerror(errno));
	fail_at_once(daemon, flight, OUTCOME_FAILED, text);
}

void resources_run(struct daemon *daemon, const struct core_operation *operation)
{
	const struct service_config *service = &daemon->config->services[operation->service];
	struct flight *flight = new_flight(daemon);

	if (!flight)
		return;
	*flight = (struct flight){.id = operation->id, .operation = *operation};
	memcpy(flight->service, service->name, sizeof(flight->service));
	memcpy(flight->resource, service->resources[operation->resource].name,
	       sizeof(flight->resource));
	if (daemon->resources.swept[operation->service])
		launch(daemon, flight);
	else
		flight->held = true;
}

void resources_cancel(struct daemon *daemon, uint64_t id)
{
	struct flight *flight = find_flight(daemon, id, false);

	if (!flight) { /* a fence agent, if anything */
		executor_cancel(daemon->executor, &fence_caller, id);
		return;
	}
	flight->cancelled = true;
	if (flight->held)
		fail_at_once(daemon, flight, OUTCOME_TIMEOUT, "");
	else
		executor_cancel(daemon->executor, &operation_caller, id);
}

/* ---- processes left by an earlier daemon ---------------------------------------------------- */

static void launch_held(struct daemon *daemon, int service)
{
	for (unsigned i = 0; i < RESOURCES_FLIGHTS; i++) {
		struct flight *flight = &daemon->resources.flights[i];

		if (flight->id != 0 && flight->held && flight->operation.service == service)
			launch(daemon, flight);
	}
}

/* Kills what an earlier daemon's children left running. No operation of a service is started
   while such a child may still work on it. */
static void sweep(void *data)
{
	struct daemon *daemon = data;
	bool all = true;

	for (unsigned i = 0; i < daemon->config->service_count; i++) {
		if (daemon->resources.swept[i])
			continue;
		daemon->resources.swept[i] =
			executor_sweep(daemon->executor, &daemon->config->services[i]);
		all = all && daemon->resources.swept[i];
		if (!daemon->resources.swept[i])
			continue;
		watches_begin(daemon, (int)i);
		launch_held(daemon, (int)i);
	}
	if (!all && !daemon->resources.sweep.handle)
		timer_arm(daemon->loop, QB_LOOP_MED, &daemon->resources.sweep, SWEEP_MS, sweep,
			  daemon);
}

/* ---- reload --------------------------------------------------------------------------------- */

static void carry_swept(struct daemon *daemon, const struct config *from, const struct config *to)
{
	bool old[CONFIG_SERVICES];

	memcpy(old, daemon->resources.swept, sizeof(old));
	for (unsigned i = 0; i < to->service_count; i++) {
		int index = config_find_service(from, to->services[i].name);

		daemon->resources.swept[i] = index >= 0 && old[index];
	}
}

/* Gives operations that have not been started yet their new indices. Those of removed resources
   are forgotten, as the core has forgotten them. */
static void carry_held(struct daemon *daemon)
{
	for (unsigned i = 0; i < RESOURCES_FLIGHTS; i++) {
		struct flight *flight = &daemon->resources.flights[i];

		if (flight->id == 0 || !flight->held)
			continue;
		find_place(daemon, flight, &flight->operation.service, &flight->operation.resource);
		if (flight->operation.resource == CORE_NONE)
			flight->id = 0;
	}
}

void resources_carry(struct daemon *daemon, const struct config *from)
{
	carry_swept(daemon, from, daemon->config);
	carry_held(daemon);
	for (unsigned i = 0; i < daemon->config->service_count; i++)
		if (daemon->resources.swept[i])
			watches_begin(daemon, (int)i);
	sweep(daemon);
}

/* ---- startup and shutdown ------------------------------------------------------------------- */

int resources_open(struct daemon *daemon)
{
	static const struct executor_callbacks callbacks = {
		.verdict = watches_verdict,
		.storage = watches_storage,
	};

	driver_run_directory = daemon->options.run_directory;
	daemon->executor = executor_open(daemon->loop, daemon->node, &callbacks, daemon);
	if (!daemon->executor)
		return -1;
	sweep(daemon);
	return 0;
}

void resources_close(struct daemon *daemon)
{
	timer_disarm(daemon->loop, &daemon->resources.sweep);
	if (daemon->executor)
		executor_close(daemon->executor);
}
