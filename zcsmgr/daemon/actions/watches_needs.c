/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "watches_needs.h"

#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>

static void on_line(void *data, uint64_t id, const char *line);
static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text);

static const struct executor_caller caller = {.done = on_done, .line = on_line};

static void begin(struct watches_needs *needs, int service, uint32_t pause_ms)
{
	const struct service_config *config = &needs->context->config->services[service];
	const struct task task = {
		.kind = TASK_NEEDS_MONITOR, .service = config, .pause_ms = pause_ms};
	char name[CONFIG_NAME_SIZE + 32];

	if (config->needs_count == 0 || !config_has_node(config, needs->context->node) ||
	    needs->ids[service] != 0)
		return;
	snprintf(name, sizeof(name), "monitor of the needs of %s", config->name);
	if (executor_call(needs->context->executor, &caller, ++needs->last_id, name, &task, 0) == 0)
		needs->ids[service] = needs->last_id;
}

/* CORE_NONE: that monitor was ended. */
static int service_of(const struct watches_needs *needs, uint64_t id)
{
	for (unsigned i = 0; i < needs->context->config->service_count; i++)
		if (needs->ids[i] == id)
			return (int)i;
	return CORE_NONE;
}

static void report(const struct context *context, int service, unsigned unmet)
{
	const struct core_event event = {.type = CORE_NEEDS,
					 .needs = {.service = service, .unmet = unmet}};

	context_step(context, &event, NULL);
}

/* line: the first unit that is not active; empty: all are. */
static void on_line(void *data, uint64_t id, const char *line)
{
	struct watches_needs *needs = ((struct child_owners *)data)->needs;
	int service = service_of(needs, id);
	unsigned unmet = *line ? CORE_NEEDS_UNKNOWN : CORE_NEEDS_MET;

	if (service == CORE_NONE)
		return;
	for (unsigned i = 0; i < needs->context->config->services[service].needs_count; i++)
		if (strcmp(needs->context->config->services[service].needs[i], line) == 0)
			unmet = i + 1;
	report(needs->context, service, unmet);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct watches_needs *needs = ((struct child_owners *)data)->needs;
	int service = service_of(needs, id);

	if (service == CORE_NONE || outcome == OUTCOME_STUCK)
		return;
	qb_log(LOG_WARNING, "%s: restarting the monitor of its needed units, which exited: %s",
	       needs->context->config->services[service].name, text);
	needs->ids[service] = 0;
	begin(needs, service, EXECUTOR_RESTART_PAUSE_MS);
	report(needs->context, service, CORE_NEEDS_UNKNOWN);
}

void watches_needs_begin(struct watches_needs *needs, int service)
{
	begin(needs, service, 0);
}

void watches_needs_end(struct watches_needs *needs, int service)
{
	uint64_t id = needs->ids[service];

	needs->ids[service] = 0;
	if (id != 0)
		executor_cancel(needs->context->executor, &caller, id);
}
