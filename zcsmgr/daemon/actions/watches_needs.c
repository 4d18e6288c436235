/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "watches_needs.h"

#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>

static void on_line(void *data, uint64_t id, const char *line);
static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text);

static const struct executor_caller caller = {.done = on_done, .line = on_line};

/* line: the first unit that is not active; empty: all are. NULL: the state is unknown. */
static void report_units(const struct context *context, int service, const char *line)
{
	struct core_event event = {.type = CORE_NEEDS, .needs.service = service};

	event.needs.unmet = line && !*line ? CORE_NEEDS_MET : CORE_NEEDS_UNKNOWN;
	for (unsigned i = 0; line && i < context->config->services[service].needs_count; i++)
		if (strcmp(context->config->services[service].needs[i], line) == 0)
			event.needs.unmet = i + 1;
	context_step(context, &event, NULL);
}

/* line: the servers if none answers, otherwise empty. NULL: the state is unknown. */
static void report_ldap(const struct context *context, int service, const char *line)
{
	const struct core_event event = {
		.type = CORE_LDAP, .ldap = {service, .probed = line, .reached = line && !*line}};

	context_step(context, &event, NULL);
}

static const struct {
	enum task_kind task;
	const char *subject;
	void (*report)(const struct context *context, int service, const char *line);
} kinds[] = {
	[WATCHES_UNITS] = {TASK_NEEDS_MONITOR, "needs", report_units},
	[WATCHES_LDAP] = {TASK_LDAP_MONITOR, "LDAP servers", report_ldap},
};

static void begin(struct watches_needs *needs, int service, unsigned kind, uint32_t pause_ms)
{
	const struct service_config *config = &needs->context->config->services[service];
	const struct task task = {
		.kind = kinds[kind].task, .service = config, .pause_ms = pause_ms};
	bool is_wanted = kind == WATCHES_UNITS
				 ? config->needs_count > 0
				 : config_next_resource(config, RESOURCE_ZIMBRA, NULL) != NULL;
	char name[CONFIG_NAME_SIZE + 32];

	if (!is_wanted || !config_has_node(config, needs->context->node) ||
	    needs->ids[service][kind] != 0)
		return;
	snprintf(name, sizeof(name), "monitor of the %s of %s", kinds[kind].subject, config->name);
	if (executor_call(needs->context->executor, &caller, ++needs->last_id, name, &task, 0) == 0)
		needs->ids[service][kind] = needs->last_id;
}

/* Returns the service; CORE_NONE: that monitor was ended. */
static int find_monitor(const struct watches_needs *needs, uint64_t id, unsigned *kind)
{
	for (unsigned i = 0; i < needs->context->config->service_count; i++)
		for (*kind = 0; *kind < WATCHES_NEEDS_KINDS; ++*kind)
			if (needs->ids[i][*kind] == id)
				return (int)i;
	return CORE_NONE;
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct watches_needs *needs = ((struct child_owners *)data)->needs;
	unsigned kind;
	int service = find_monitor(needs, id, &kind);

	if (service != CORE_NONE)
		kinds[kind].report(needs->context, service, line);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct watches_needs *needs = ((struct child_owners *)data)->needs;
	unsigned kind;
	int service = find_monitor(needs, id, &kind);

	if (service == CORE_NONE || outcome == OUTCOME_STUCK)
		return;
	needs->ids[service][kind] = 0;
	if (outcome != OUTCOME_OK) {
		qb_log(LOG_WARNING, "%s: restarting the monitor of its %s, which exited: %s",
		       needs->context->config->services[service].name, kinds[kind].subject, text);
		begin(needs, service, kind, EXECUTOR_RESTART_PAUSE_MS);
	}
	kinds[kind].report(needs->context, service, NULL);
}

void watches_needs_begin(struct watches_needs *needs, int service)
{
	for (unsigned kind = 0; kind < WATCHES_NEEDS_KINDS; kind++)
		begin(needs, service, kind, 0);
}

void watches_needs_end(struct watches_needs *needs, int service)
{
	array_each(id, needs->ids[service], WATCHES_NEEDS_KINDS) {
		executor_cancel(needs->context->executor, &caller, *id);
		*id = 0;
	}
}
