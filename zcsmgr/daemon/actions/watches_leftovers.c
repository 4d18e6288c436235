/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "watches_leftovers.h"

#include <qb/qblog.h>
#include <stdio.h>

#include "clocks.h"
#include "records.h"

static void on_line(void *data, uint64_t id, const char *line);
static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text);

static const struct executor_caller caller = {.done = on_done, .line = on_line};

static uint64_t id_of(int service, int resource)
{
	return (uint64_t)service * CONFIG_RESOURCES + (uint64_t)resource;
}

static bool has_watch(const struct context *context, int service, int resource)
{
	const struct service_config *config = &context->config->services[service];

	return (unsigned)service < context->config->service_count &&
	       (unsigned)resource < config->resource_count &&
	       config->resources[resource].type == RESOURCE_SYSTEMD;
}

static bool should_be_down(const struct watches_leftovers *leftovers, int service, int resource)
{
	struct core_status status;
	int self;

	if (!leftovers->context->core || leftovers->facts->of[service][resource].up)
		return false;
	core_status(leftovers->context->core, monotonic_ms(), &status);
	self = situation_seen(&status, leftovers->context->settings.nodeid);
	return self != CORE_NONE && status.services[service].phase_of[self] == PHASE_STOPPED;
}

static void begin(struct watches_leftovers *leftovers, int service, int resource, uint32_t pause_ms)
{
	const struct service_config *config = &leftovers->context->config->services[service];
	const struct task task = {.kind = TASK_LEFTOVER_MONITOR,
				  .service = config,
				  .order.resource = resource,
				  .pause_ms = pause_ms};
	char name[2 * CONFIG_NAME_SIZE + 32];

	if (!has_watch(leftovers->context, service, resource) ||
	    !should_be_down(leftovers, service, resource))
		return;
	snprintf(name, sizeof(name), "leftover monitor of %s/%s", config->name,
		 config->resources[resource].name);
	executor_call(leftovers->context->executor, &caller, id_of(service, resource), name, &task,
		      0);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct watches_leftovers *leftovers = ((struct child_owners *)data)->leftovers;
	const struct attempt attempt = {.action = "look for leftovers of",
					.service = (int)(id / CONFIG_RESOURCES),
					.resource = (int)(id % CONFIG_RESOURCES)};

	if (outcome == OUTCOME_TIMEOUT || outcome == OUTCOME_STUCK)
		return; /* it was cancelled */
	qb_log(LOG_WARNING, "restarting a leftover monitor that exited: %s", text);
	if (has_watch(leftovers->context, attempt.service, attempt.resource))
		retries_note(&leftovers->facts->retries, attempt, text, monotonic_ms());
	begin(leftovers, attempt.service, attempt.resource, EXECUTOR_RESTART_PAUSE_MS);
}

static void log_change(const struct context *context, const struct service_config *config,
		       int resource, const char *line)
{
	char text[3 * CONFIG_NAME_SIZE + 64];

	snprintf(text, sizeof(text), "%s: %s is %s on the standby %s", config->name,
		 config->resources[resource].name, *line ? "running" : "no longer running",
		 context->node);
	if (*line)
		records_note(context, REASON_WARNING, "LEFTOVER_RUNNING", config->name, text, line);
	else
		records_note(context, REASON_NOTICE, "LEFTOVER_GONE", config->name, text, NULL);
}

static void on_line(void *data, uint64_t id, const char *line)
{
	int service = (int)(id / CONFIG_RESOURCES), resource = (int)(id % CONFIG_RESOURCES);
	struct watches_leftovers *leftovers = ((struct child_owners *)data)->leftovers;
	struct fact *fact = &leftovers->facts->of[service][resource];
	bool runs = *line != '\0';

	if (!has_watch(leftovers->context, service, resource) || fact->up)
		return;
	if (runs ? !should_be_down(leftovers, service, resource) : !fact->complaint)
		return;
	if (runs != fact->complaint)
		log_change(leftovers->context, &leftovers->context->config->services[service],
			   resource, line);
	fact->complaint = runs;
	snprintf(fact->text, sizeof(fact->text), "%s", line);
	/* After a step, status is updated and complaints are sent to the other nodes. */
	context_step(leftovers->context, &(struct core_event){.type = CORE_TICK}, NULL);
}

void watches_leftovers_end(struct watches_leftovers *leftovers, int service, int resource)
{
	if (has_watch(leftovers->context, service, resource))
		executor_cancel(leftovers->context->executor, &caller, id_of(service, resource));
}

void watches_leftovers_restart(struct watches_leftovers *leftovers, int service, int resource)
{
	watches_leftovers_end(leftovers, service, resource);
	begin(leftovers, service, resource, 0);
}
