/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `--stacks`: optional resources, needed units, and reloads that change the top of a stack. */
#include "generator.h"

#include <stdio.h>

enum {
	WHOLE_FILE = 1, /* the numbers of the verb `config` */
	SHORTER_FILE = 4,
	NEEDS_GRACE_MS = 60000, /* as in the core's needs.c */
};

void stacks_configure(struct generator *generator)
{
	struct config *config = generator->scenario->config;

	for (unsigned i = 0; i < config->service_count; i++) {
		struct service_config *service = &config->services[i];

		scenario_add_units(service, 1 + generator_below(generator, 3));
		for (unsigned j = 0; j < service->resource_count; j++) {
			struct resource_config *resource = &service->resources[j];

			if (resource->type == RESOURCE_SYSTEMD)
				resource->optional = generator_below(generator, 2);
			else if (resource->type == RESOURCE_ADDRESS)
				resource->optional = generator_below(generator, 8) == 0;
		}
		if (generator_below(generator, 3) == 0)
			continue;
		service->needs_count = 1;
		snprintf(service->needs[0], sizeof(service->needs[0]), "rsyslog.service");
	}
}

/* Adds a statement with random arguments, now. NULL: the scenario is full. */
static struct scenario_statement *add(struct generator *generator, enum sim_verb verb)
{
	struct scenario_statement *statement = generator_add(generator, verb, generator->now_ms);

	if (statement)
		generator_fill(generator, &statement->action);
	return statement;
}

/* The generator does not know which node is active, so the resource has the fault on both. */
static void add_to_resource(struct generator *generator, enum sim_verb verb, int service,
			    int resource)
{
	for (int node = 0; node < 2; node++) {
		struct scenario_statement *statement = add(generator, verb);

		if (!statement)
			return;
		statement->action.node = node;
		statement->action.service = service;
		statement->action.resource = resource;
	}
}

/* Mostly adds a fault or a command that comes just after that event. */
static void interrupt(struct generator *generator, enum reason_code code)
{
	static const enum sim_verb verbs[] = {
		SIM_KILL_DAEMON, SIM_DETACH,  SIM_STOP_DAEMON, SIM_FREEZE_DAEMON, SIM_KILL_COROSYNC,
		SIM_CRASH,	 SIM_REBOOT,  SIM_CUT,	       SIM_REPL_CUT,	  SIM_LOSE,
		SIM_BREAK,	 SIM_SICK,    SIM_MOVE,	       SIM_STOP,	  SIM_STANDBY,
		SIM_MAINTENANCE, SIM_CLEANUP, SIM_RELOAD,
	};
	static const unsigned delays_ms[] = {5, 100, 500, 6000};
	struct scenario_statement *statement;

	if (generator_below(generator, 4) == 0)
		return;
	statement =
		add(generator, verbs[generator_below(generator, sizeof(verbs) / sizeof(verbs[0]))]);
	if (statement)
		generator_when(
			statement, code,
			generator_below(generator, delays_ms[generator_below(generator, 4)]));
}

/* An optional resource of the service, or the top one if it has none. */
static int choose_optional(struct generator *generator, const struct service_config *service)
{
	unsigned count = service->resource_count, first = generator_below(generator, count);

	for (unsigned i = first; i < first + count; i++)
		if (service->resources[i % count].optional)
			return (int)(i % count);
	return (int)count - 1;
}

static void fail_optional(struct generator *generator)
{
	static const enum sim_verb verbs[] = {SIM_BREAK, SIM_SICK, SIM_MUTE, SIM_STOP_BY_HAND};
	const struct config *config = generator->scenario->config;
	int service = (int)generator_below(generator, config->service_count);
	int resource = choose_optional(generator, &config->services[service]);

	if (generator_below(generator, 2))
		add_to_resource(generator, SIM_FAIL, service, resource);
	interrupt(generator,
		  generator_below(generator, 3) ? REASON_OPTIONAL_RETRY : REASON_OPTIONAL_FAILED);
	add_to_resource(generator, verbs[generator_below(generator, 4)], service, resource);
}

static void stop_needed_unit(struct generator *generator)
{
	struct scenario_statement *statement;
	struct sim_action action;

	interrupt(generator, REASON_NEEDS_MOVE);
	statement = add(generator, SIM_NEEDED);
	if (!statement)
		return;
	statement->action.node = (int)generator_below(generator, 2);
	statement->action.flag = false;
	action = statement->action;
	action.flag = true;
	if (generator_below(generator, 2))
		generator->now_ms += NEEDS_GRACE_MS;
	statement = generator_add(generator, SIM_NEEDED,
				  generator->now_ms + generator_pause_ms(generator));
	if (statement)
		statement->action = action;
}

/* Removes the top resource of the first service, or adds it again. */
static void reload_top(struct generator *generator)
{
	const struct scenario *scenario = generator->scenario;
	enum reason_code work = generator->shortened ? REASON_CONFIG_SWITCHED : REASON_REMOVING;

	generator->shortened = !generator->shortened;
	for (int node = 0; node < (int)scenario->cluster.node_count; node++) {
		struct scenario_statement *statement = add(generator, SIM_CONFIG);

		if (!statement)
			return;
		statement->action.node = node;
		statement->action.number = generator->shortened ? SHORTER_FILE : WHOLE_FILE;
	}
	if (generator_below(generator, 2))
		add_to_resource(generator, SIM_FAIL, 0,
				(int)scenario->config->services[0].resource_count - 1);
	interrupt(generator, generator_below(generator, 3) ? work : REASON_CONFIG_STAGED);
	add(generator, SIM_RELOAD);
}

void stacks_fault(struct generator *generator)
{
	unsigned kind = generator_below(generator, 5);

	generator->now_ms += generator_pause_ms(generator);
	if (kind < 2)
		fail_optional(generator);
	else if (kind < 4)
		reload_top(generator);
	else
		stop_needed_unit(generator);
}
