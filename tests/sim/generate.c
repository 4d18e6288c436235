/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "generate.h"

#include <stdio.h>
#include <string.h>

#include "generator.h"

const char *const mode_names[MODES] = {"two_node", "wait_for_all", "majority",
				       "qdevice",  "split_brain",  "recommended"};

enum {
	PATIENCE_MS = 2 * 60 * 1000, /* of users, if nobody helps */
	BYSTANDERS = 8,		     /* one schedule in this many has faults of a bystander */
	SOFT_WATCHDOGS = 5, /* one in this many has watchdogs that are paused with their nodes */
	ROLLBACKS = 16,	    /* one in this many rolls a node back to a snapshot */
	DEFAULTS = 3,	    /* one of this number has corosync's default token: */
	TOKEN_MS = 3000,
};

/* ---- the cluster ----------------------------------------------------------------------------- */

static void add_agents(struct generator *generator)
{
	struct scenario *scenario = generator->scenario;

	scenario_add_agents(scenario->config, &scenario->cluster, 1);
	if (generator_below(generator, 4) == 0)
		scenario_add_agents(scenario->config, &scenario->cluster, 2);
	if (scenario->cluster.quorum == SIM_TWO_NODE && generator_below(generator, 2))
		scenario->config->continue_alone_ms = 60000;
}

/* A service without a replicated disk, which only one of the two nodes may run. */
static void pin(struct service_config *service, const char *node)
{
	service->node_count = 1;
	memcpy(service->nodes[0], node, CONFIG_NAME_SIZE);
	service->resource_count--;
	memmove(&service->resources[0], &service->resources[1],
		service->resource_count * sizeof(service->resources[0]));
}

static void add_watchdog(struct generator *generator)
{
	struct config *config = generator->scenario->config;

	config->watchdog_set = true;
	config->watchdog_timeout_ms = generator_below(generator, 2) ? 10000 : 5000;
	config->watchdog_lease_ms = 10000;
	if (generator->scenario->cluster.quorum == SIM_QDEVICE &&
	    generator_below(generator, 4) == 0) {
		/* The default of the device: the old answer may be valid for half a minute. */
		generator->scenario->cluster.sync_timeout_ms = 30000;
		config->watchdog_lease_ms = 40000;
	} else if (generator->scenario->cluster.quorum == SIM_QDEVICE &&
		   generator->scenario->cluster.token_ms == TOKEN_MS) {
		config->watchdog_lease_ms = 14000; /* as `zcsmgr check` demands */
	}
}

static void make_cluster(struct generator *generator, enum mode mode)
{
	struct scenario *scenario = generator->scenario;
	struct sim_cluster *cluster = &scenario->cluster;
	unsigned kind = generator_below(generator, 10);

	if (scenario->seed % DEFAULTS == 0) {
		cluster->token_ms = TOKEN_MS;
		cluster->consensus_ms = TOKEN_MS * 6 / 5;
	}
	switch (mode) {
	case MODE_OF_TWO_NODE:
		cluster->quorum = SIM_TWO_NODE;
		if (kind < 6)
			add_agents(generator);
		if (kind == 5 || kind == 9)
			add_watchdog(generator);
		break;
	case MODE_OF_WAIT_FOR_ALL:
		cluster->quorum = SIM_MAJORITY;
		cluster->wait_for_all = true;
		cluster->node_count = 3 + generator_below(generator, 3);
		if (kind < 4)
			add_agents(generator);
		if (kind > 2)
			add_watchdog(generator);
		break;
	case MODE_OF_MAJORITY:
		cluster->quorum = SIM_MAJORITY;
		cluster->node_count = 3;
		if (kind < 3)
			add_agents(generator);
		if (kind != 0 && kind != 9)
			add_watchdog(generator);
		break;
	case MODE_OF_SPLIT_BRAIN:
		cluster->quorum = SIM_TWO_NODE;
		break;
	case MODE_OF_RECOMMENDED:
		cluster->quorum = SIM_QDEVICE;
		cluster->heuristics = scenario->config->watchdog_set = true;
		scenario_add_agents(scenario->config, cluster, 1);
		break;
	case MODE_OF_QDEVICE:
	case MODES:
		cluster->quorum = SIM_QDEVICE;
		if (kind < 3)
			add_agents(generator);
		if (kind != 0 && kind != 9)
			add_watchdog(generator);
		break;
	}
	scenario_fill_service(scenario->config, cluster, 0, "mail");
	scenario->config->service_count = 1;
	if (generator_below(generator, 4) == 0) {
		scenario_fill_service(scenario->config, cluster, 1, "news");
		scenario->config->service_count = 2;
		if (generator_below(generator, 3) == 0)
			pin(&scenario->config->services[1],
			    cluster->names[generator_below(generator, 2)]);
	}
	if (generator_below(generator, 2))
		scenario_add_gateway(scenario->config);
	if (generator_below(generator, 8) == 0)
		scenario->config->services[0].failback = true;
	if (generator->stacks)
		stacks_configure(generator);
}

/* Seven has no factor in common with the other shares, so all combinations occur. */
static enum timers timers_of(uint64_t seed)
{
	static const enum timers shares[7] = {TIMERS_FAST,    TIMERS_DRAWN, TIMERS_FAST,
					      TIMERS_PATIENT, TIMERS_FAST,  TIMERS_DRAWN,
					      TIMERS_PATIENT};

	return shares[seed % 7];
}

/* The faults were timed for a short boot. So all but the first power-ons are delayed. */
static void wait_for_first_boots(struct generator *generator)
{
	struct scenario *scenario = generator->scenario;
	uint32_t booted = 0;

	for (unsigned i = 0; i < scenario->count; i++) {
		struct scenario_statement *statement = &scenario->statements[i];

		if (statement->kind == STATEMENT_ACT && statement->action.verb == SIM_BOOT &&
		    !(booted >> statement->action.node & 1))
			booted |= 1u << statement->action.node;
		else
			statement->at_ms += generator->slower_boot_ms;
	}
}

static void add_soft_watchdogs(struct generator *generator)
{
	for (int i = 0; i < (int)generator->scenario->cluster.node_count; i++)
		generator_add_to(generator, SIM_SOFT_WATCHDOG, 1000, i);
}

/* Half of their pauses are suspensions, during which the hypervisor reports the guest off. */
static void make_guests(struct generator *generator)
{
	struct scenario *scenario = generator->scenario;

	for (unsigned i = 0; i < scenario->count; i++)
		if (scenario->statements[i].action.verb == SIM_PAUSE &&
		    generator_below(generator, 2))
			scenario->statements[i].action.verb = SIM_SUSPEND;
	for (int i = 0; i < (int)scenario->cluster.node_count; i++)
		generator_add_to(generator, SIM_GUEST, 1000, i);
}

static void add_boots(struct generator *generator)
{
	bool together = generator_below(generator, 4) != 0;

	for (unsigned i = 0; i < generator->scenario->cluster.node_count; i++)
		generator_add_to(generator, SIM_BOOT, together ? i : generator_pause_ms(generator),
				 (int)i);
}

/* Requests both ways of ending the split brain, since only one side may be able to discard its
   changes. */
static uint64_t add_order(struct generator *generator, uint64_t at_ms, int service)
{
	struct scenario_statement *statement;

	for (int i = 0; i < 3; i++) {
		at_ms += 45000;
		statement = generator_add(generator, SIM_RECOVER, at_ms);
		statement->action.service = service;
		statement->action.other = 1 - i % 2;
	}
	return at_ms + 45000;
}

static bool was_ordered(const struct scenario *scenario, enum sim_verb verb)
{
	for (unsigned i = 0; i < scenario->count; i++)
		if (scenario->statements[i].action.verb == verb)
			return true;
	return false;
}

static void add_repair(struct generator *generator, uint64_t at_ms, int dead)
{
	struct scenario_statement *statement = generator_add(generator, SIM_BOOT, at_ms);

	statement->kind = STATEMENT_MEND;
	statement->action.flag = true;
	statement->action.node = dead;
}

static void add_goal(struct generator *generator, enum scenario_what what, int service,
		     uint64_t at_ms, uint64_t within_ms)
{
	struct scenario_statement *statement = generator_add(generator, SIM_BOOT, at_ms);

	statement->kind = STATEMENT_UNTIL;
	statement->within_ms = within_ms;
	statement->condition.what = what;
	statement->condition.service = service;
	statement->condition.node = CORE_NONE;
}

/* All faults end, the operator undoes all commands, and then every service must become writable,
 * with both replicas in sync. */
static void add_end(struct generator *generator, enum mode mode, uint64_t patience_ms)
{
	struct scenario *scenario = generator->scenario;
	uint64_t at_ms = generator->now_ms + 60000;
	bool may_be_split = was_ordered(scenario, SIM_ACCEPT_LOSS);
	struct scenario_statement *statement;

	add_repair(generator, at_ms, CORE_NONE);
	at_ms += 120000 + generator->slower_boot_ms + generator->longer_wait_ms;
	/* Requests that were under way may have left nodes off since. */
	add_repair(generator, at_ms, CORE_NONE);
	/* A command counts only where there is quorum. */
	at_ms += 30000 + generator->slower_boot_ms;
	for (unsigned i = 0; i < scenario->config->service_count; i++) {
		for (int j = 0; j < 2 && may_be_split && mode != MODE_OF_SPLIT_BRAIN; j++) {
			statement = generator_add(generator, SIM_DISCARD, at_ms);
			statement->action.service = (int)i;
			statement->action.node = 1 - j;
		}
		statement = generator_add(generator, SIM_MAINTENANCE, at_ms + 1000);
		statement->action.service = (int)i;
		statement = generator_add(generator, SIM_START, at_ms + 2000);
		statement->action.service = (int)i;
		statement = generator_add(generator, SIM_CLEANUP, at_ms + 4000);
		statement->action.service = (int)i;
	}
	generator_add(generator, SIM_RELOAD, at_ms + 500);
	for (int i = 0; i < (int)scenario->cluster.node_count; i++)
		generator_add(generator, SIM_ONLINE, at_ms + 700)->action.other = i;
	for (int i = 0;
	     i < (int)scenario->config->service_count &&
	     (mode == MODE_OF_SPLIT_BRAIN || may_be_split || was_ordered(scenario, SIM_SNAPSHOT));
	     i++)
		at_ms = add_order(generator, at_ms + 5000, i);
	for (int i = 0; i < (int)scenario->config->service_count; i++) {
		add_goal(generator, generator->stacks ? WHAT_COMPLETE : WHAT_ACTIVE, i,
			 at_ms + 5000, patience_ms);
		add_goal(generator, WHAT_WRITABLE, i, at_ms + 5000, patience_ms);
		add_goal(generator, WHAT_IN_SYNC, i, at_ms + 5000, patience_ms);
	}
}

/* What a cluster that works again must bear: a node is lost for good, or the disks lose each other
   for a while. */
static uint64_t add_last_fault(struct generator *generator, uint64_t at_ms)
{
	switch (generator_below(generator, 4)) {
	case 0:
	case 1:
		generator_add(generator, SIM_CRASH, at_ms)->action.node =
			(int)generator_below(generator, 2);
		return at_ms;
	case 2:
		generator_add(generator, SIM_REPL_CUT, at_ms);
		generator_add(generator, SIM_REPL_HEAL, at_ms + 90000);
		return at_ms + 90000;
	default:
		return at_ms;
	}
}

/* All faults end, but one node may stay dead. The operator only undoes the commands that were
   given. */
static void add_lonely_end(struct generator *generator, int dead)
{
	struct scenario *scenario = generator->scenario;
	uint64_t at_ms = generator->now_ms + 60000;
	bool stopped = was_ordered(scenario, SIM_STOP);
	bool maintained = was_ordered(scenario, SIM_MAINTENANCE);
	bool standby = was_ordered(scenario, SIM_STANDBY);
	bool changed = was_ordered(scenario, SIM_CONFIG);

	add_repair(generator, at_ms, dead);
	at_ms += 120000 + generator->slower_boot_ms + generator->longer_wait_ms;
	if (changed)
		generator_add(generator, SIM_RELOAD, at_ms);
	for (int i = 0; i < (int)scenario->config->service_count; i++) {
		if (maintained)
			generator_add(generator, SIM_MAINTENANCE, at_ms + 1000)->action.service = i;
		if (stopped)
			generator_add(generator, SIM_START, at_ms + 2000)->action.service = i;
	}
	for (int i = 0; i < (int)scenario->cluster.node_count && standby; i++)
		generator_add(generator, SIM_ONLINE, at_ms + 500)->action.other = i;
	at_ms += 180000;
	if (dead == CORE_NONE)
		at_ms = add_last_fault(generator, at_ms);
	for (int i = 0; i < (int)scenario->config->service_count; i++)
		add_goal(generator, WHAT_BACK, i, at_ms + 5000,
			 PATIENCE_MS + generator->longer_wait_ms +
				 scenario->config->continue_alone_ms);
}

/* Six schedules of sixteen do, and twice as many of the focused ones. */
static void begin_with_incident(struct generator *generator)
{
	switch (generator_below(generator, generator->focused ? 8 : 16)) {
	case 0:
	case 1:
		incident_separation(generator);
		break;
	case 2:
		incident_outage(generator);
		break;
	case 3:
		incident_flapping(generator);
		break;
	case 4:
		incident_switch(generator);
		break;
	case 5:
		incident_race(generator);
		break;
	default:
		break;
	}
}

/* Faults and commands anywhere. Returns the node that stays dead, or CORE_NONE. */
static int add_faults(struct generator *generator, enum mode mode)
{
	unsigned faults;
	int dead = CORE_NONE;

	add_boots(generator);
	generator->now_ms = generator_below(generator, 4) ? 30000 : 1000;
	/* With the bystanders, that is a third of all schedules. */
	if (mode != MODE_OF_SPLIT_BRAIN && generator_below(generator, 8) < 3)
		dead = (int)generator_below(generator, 2);
	if (mode == MODE_OF_SPLIT_BRAIN)
		incident_split_brain(generator);
	else if (dead != CORE_NONE)
		incident_widow(generator, dead);
	else
		begin_with_incident(generator);
	faults = (generator->focused ? 5 : 2) + generator_below(generator, 7);
	for (unsigned i = 0; i < faults; i++) {
		if (generator->stacks && generator_below(generator, 3) != 0)
			stacks_fault(generator);
		else
			generator_fault(generator);
	}
	if (mode == MODE_OF_SPLIT_BRAIN)
		incident_recovery(generator);
	return dead;
}

/* What goes wrong, and what must be so at the end. */
static void add_troubles(struct generator *generator, enum mode mode, bool lonely)
{
	int dead = CORE_NONE;
	struct sim *sim;
	uint64_t patience_ms;

	if (generator->scenario->seed % ROLLBACKS == 1 && mode != MODE_OF_SPLIT_BRAIN && !lonely &&
	    !generator->focused && !generator->stacks)
		incident_rollback(generator);
	else
		dead = add_faults(generator, mode);
	sim = sim_new(&generator->scenario->cluster, generator->scenario->config, 0);
	patience_ms = sim_patience_ms(sim);
	sim_free(sim);
	if (lonely)
		add_lonely_end(generator, dead);
	else
		add_end(generator, mode, patience_ms);
}

/* The operator restarts resources just before one of the faults, or just after it. */
static void add_restart(struct generator *generator)
{
	const struct scenario *scenario = generator->scenario;
	struct scenario_statement *statement;
	unsigned faults = 0;
	uint64_t at_ms;

	while (faults < scenario->count && scenario->statements[faults].kind != STATEMENT_MEND)
		faults++;
	at_ms = scenario->statements[generator_below(generator, faults)].at_ms +
		generator_below(generator, 6000);
	statement = generator_add(generator, SIM_RESTART, at_ms > 4000 ? at_ms - 4000 : at_ms);
	if (statement)
		generator_fill(generator, &statement->action);
}

struct scenario *generate(enum mode mode, uint64_t seed, struct variety variety)
{
	struct generator generator = {.scenario = scenario_new(),
				      .random = seed * 64 + mode,
				      .focused = variety.focused,
				      .stacks = variety.stacks};
	bool bystander = seed % BYSTANDERS == 0 && mode != MODE_OF_SPLIT_BRAIN && !variety.lonely &&
			 !variety.focused && !variety.stacks;

	if (!generator.scenario)
		return NULL;
	generator.scenario->seed = seed;
	make_cluster(&generator, mode);
	timers_choose(&generator, mode == MODE_OF_RECOMMENDED ? TIMERS_PATIENT : timers_of(seed));
	if (bystander && mode == MODE_OF_RECOMMENDED && generator_below(&generator, 2))
		active_node_suffers(&generator);
	else if (bystander)
		bystander_suffers(&generator);
	else
		add_troubles(&generator, mode, variety.lonely);
	if (generator_below(&generator, 2))
		generator.scenario->cluster.drbd = SIM_DRBD_9;
	if (generator.scenario->cluster.drbd == SIM_DRBD_9 &&
	    generator.scenario->cluster.node_count > 2)
		generator.scenario->cluster.tie_breaker = generator_below(&generator, 2);
	if (generator_below(&generator, 8) == 0 && !variety.lonely && !bystander)
		incident_installation(&generator);
	if (mode == MODE_OF_RECOMMENDED && !bystander && generator_below(&generator, 2))
		make_guests(&generator);
	else if (seed % SOFT_WATCHDOGS == 0 && generator.scenario->config->watchdog_set)
		add_soft_watchdogs(&generator);
	if (generator_below(&generator, 4) == 0 && !bystander)
		add_restart(&generator);
	wait_for_first_boots(&generator);
	return generator.scenario;
}
