/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One random fault or command. */
#include "generator.h"

#include <string.h>

#include "message.h"

enum {
	FAVOURITES = 3, /* so many faults, and moments for them, does a focused schedule prefer */
};

/* SplitMix64. */
static uint64_t mix(uint64_t value)
{
	value = (value ^ value >> 30) * 0xbf58476d1ce4e5b9;
	value = (value ^ value >> 27) * 0x94d049bb133111eb;
	return value ^ value >> 31;
}

static uint64_t generator_next(struct generator *generator)
{
	generator->random += 0x9e3779b97f4a7c15;
	return mix(generator->random);
}

unsigned generator_below(struct generator *generator, unsigned limit)
{
	return (unsigned)(generator_next(generator) % limit);
}

uint64_t generator_between(struct generator *generator, uint64_t low, uint64_t high)
{
	return low + generator_next(generator) % (high - low + 1);
}

/* Two times out of three, a focused schedule takes one of its favourites. */
static bool takes_favourite(struct generator *generator)
{
	return generator->focused && generator_below(generator, 3) != 0;
}

/* One of the same few numbers below the limit. The seed says which they are. */
static unsigned favourite_below(struct generator *generator, unsigned limit)
{
	uint64_t which = generator_below(generator, FAVOURITES);

	return (unsigned)(mix(mix(generator->scenario->seed + limit) + which) % limit);
}

/* ---- faults and commands --------------------------------------------------------------------- */

struct scenario_statement *generator_add(struct generator *generator, enum sim_verb verb,
					 uint64_t at_ms)
{
	struct scenario *scenario = generator->scenario;
	struct scenario_statement *statement = &scenario->statements[scenario->count];
	unsigned place = scenario->count;

	if (scenario->count == SCENARIO_STATEMENTS)
		return NULL;
	scenario->count++;
	/* Statements are in the order of time. */
	while (place > 0 && scenario->statements[place - 1].at_ms > at_ms) {
		scenario->statements[place] = scenario->statements[place - 1];
		statement = &scenario->statements[--place];
	}
	memset(statement, 0, sizeof(*statement));
	statement->kind = STATEMENT_ACT;
	statement->at_ms = at_ms;
	statement->action = (struct sim_action){.verb = verb,
						.node = CORE_NONE,
						.other = CORE_NONE,
						.service = CORE_NONE,
						.resource = CORE_NONE};
	return statement;
}

void generator_add_to(struct generator *generator, enum sim_verb verb, uint64_t at_ms, int node)
{
	struct scenario_statement *statement = generator_add(generator, verb, at_ms);

	if (statement)
		statement->action.node = node;
}

void generator_when(struct scenario_statement *statement, enum reason_code code, uint64_t within_ms)
{
	statement->kind = STATEMENT_WHEN;
	statement->condition.code = code;
	statement->condition.node = CORE_NONE;
	statement->condition.times = 1;
	statement->within_ms = within_ms;
}

/* How often a verb is chosen, and the verb that undoes it. */
static const struct choice {
	enum sim_verb verb;
	unsigned weight;
	enum sim_verb undo; /* SIM_VERBS: nothing */
} choices[] = {
	{SIM_CRASH, 10, SIM_BOOT},
	{SIM_OUTAGE, 5, SIM_BOOT},
	{SIM_REBOOT, 4, SIM_VERBS},
	{SIM_FREEZE, 7, SIM_THAW},
	{SIM_PAUSE, 4, SIM_THAW},
	{SIM_DRIFT, 1, SIM_VERBS},
	{SIM_KILL_COROSYNC, 6, SIM_START_COROSYNC},
	{SIM_STOP_COROSYNC, 4, SIM_START_COROSYNC},
	{SIM_FREEZE_COROSYNC, 3, SIM_THAW_COROSYNC},
	{SIM_FREEZE_COROSYNC, 2, SIM_RESUME_COROSYNC},
	{SIM_KILL_DAEMON, 6, SIM_VERBS},
	{SIM_DETACH, 4, SIM_VERBS},
	{SIM_STOP_DAEMON, 3, SIM_START_DAEMON},
	{SIM_FREEZE_DAEMON, 4, SIM_THAW_DAEMON},
	{SIM_HANG_DAEMON, 2, SIM_THAW_DAEMON},
	{SIM_LOSE, 3, SIM_VERBS},
	{SIM_THROTTLE, 2, SIM_VERBS},
	{SIM_WILD, 1, SIM_VERBS},
	{SIM_GHOST, 1, SIM_VERBS},
	{SIM_CUT, 10, SIM_HEAL},
	{SIM_RING_CUT, 7, SIM_RING_HEAL},
	{SIM_ONE_WAY, 3, SIM_HEAL},
	{SIM_REPL_CUT, 7, SIM_REPL_HEAL},
	{SIM_UNPLUG, 4, SIM_PLUG},
	{SIM_UPLINK_CUT, 3, SIM_UPLINK_HEAL},
	{SIM_LAN_SPLIT, 1, SIM_LAN_SPLIT},
	{SIM_QDEVICE_CUT, 3, SIM_QDEVICE_HEAL},
	{SIM_DISK_FAIL, 2, SIM_DISK_REPLACE},
	{SIM_FAIL, 12, SIM_VERBS},
	{SIM_BREAK, 6, SIM_VERBS},
	{SIM_SICK, 3, SIM_VERBS},
	{SIM_MUTE, 1, SIM_VERBS},
	{SIM_UNSTICK, 1, SIM_VERBS},
	{SIM_FOREIGN, 2, SIM_VERBS},
	{SIM_ARP_CACHE, 1, SIM_VERBS},
	{SIM_OBSTACLE, 1, SIM_VERBS},
	{SIM_BY_HAND, 1, SIM_VERBS},
	{SIM_LEFTOVER, 3, SIM_VERBS},
	{SIM_FENCE_FAILS, 2, SIM_VERBS},
	{SIM_FENCE_BLIND, 1, SIM_FENCE_BLIND},
	{SIM_FENCE_SLOW, 2, SIM_VERBS},
	{SIM_AGENT_SLOW, 1, SIM_VERBS},
	{SIM_RESET_FAILS, 1, SIM_VERBS},
	{SIM_STORE_FAILS, 2, SIM_VERBS},
	{SIM_STORE_LOST, 1, SIM_VERBS},
	{SIM_STORE_STALE, 1, SIM_VERBS},
	{SIM_CONFIG, 1, SIM_VERBS},
	{SIM_START, 1, SIM_VERBS},
	{SIM_STOP, 2, SIM_START},
	{SIM_MOVE, 4, SIM_VERBS},
	{SIM_MOVE_FORCE, 2, SIM_VERBS},
	{SIM_STANDBY, 3, SIM_ONLINE},
	{SIM_ONLINE, 1, SIM_VERBS},
	{SIM_MAINTENANCE, 3, SIM_MAINTENANCE},
	{SIM_CLEANUP, 2, SIM_VERBS},
	{SIM_CONFIRM_DOWN, 4, SIM_VERBS},
	{SIM_ACCEPT_LOSS, 1, SIM_VERBS},
	{SIM_FENCE, 2, SIM_VERBS},
	{SIM_CRASH_TEST, 2, SIM_VERBS},
	{SIM_RELOAD, 1, SIM_VERBS},
};

static const struct choice *choose(struct generator *generator)
{
	unsigned sum = 0, luck;

	if (takes_favourite(generator))
		return &choices[favourite_below(generator, sizeof(choices) / sizeof(choices[0]))];
	for (unsigned i = 0; i < sizeof(choices) / sizeof(choices[0]); i++)
		sum += choices[i].weight;
	luck = generator_below(generator, sum);
	for (unsigned i = 0;; i++) {
		if (luck < choices[i].weight)
			return &choices[i];
		luck -= choices[i].weight;
	}
}

static void fill_number(struct generator *generator, struct sim_action *action, char kind)
{
	if (action->verb == SIM_DRIFT)
		action->number = generator_between(generator, 990000, 1010000);
	else if (action->verb == SIM_CONFIG)
		action->number = generator_below(generator, 4);
	else if (action->verb == SIM_FENCE_SLOW)
		action->number = generator_between(generator, 3000, 50000);
	else if (action->verb == SIM_AGENT_SLOW)
		action->number = generator_between(generator, 1200, 5000);
	else if (action->verb == SIM_THROTTLE)
		action->number = generator_between(generator, 0, 3) * 700;
	else if (kind == 'V' && generator->stacks) /* older versions refuse such a configuration */
		action->number = generator_between(generator, STACK_PROTOCOL, MESSAGE_VERSION);
	else if (kind == 'V')
		action->number = generator_between(generator, OLDEST_PROTOCOL, MESSAGE_VERSION);
	else
		action->number = generator_between(generator, 1, 3);
}

void generator_fill(struct generator *generator, struct sim_action *action)
{
	const struct scenario *scenario = generator->scenario;
	bool optional = false;

	for (const char *kind = scenario_arguments(action->verb); *kind; kind++) {
		if (*kind == '[')
			optional = true;
		if (optional && *kind != 'V' && generator_below(generator, 2))
			continue;
		switch (*kind) {
		case 'n':
			action->node =
				(int)generator_below(generator, scenario->cluster.node_count);
			break;
		case 'm':
			action->other =
				(int)generator_below(generator, scenario->cluster.node_count);
			break;
		case 's':
			action->service =
				(int)generator_below(generator, scenario->config->service_count);
			break;
		case 'r':
			action->resource = (int)generator_below(
				generator,
				scenario->config->services[action->service].resource_count);
			break;
		case 'o':
			action->operation = generator_below(generator, 2)   ? OPERATION_STOP
					    : generator_below(generator, 3) ? OPERATION_START
									    : OPERATION_PROBE;
			if (generator_below(generator, 8) == 0)
				action->operation = (enum operation)generator_between(
					generator, OPERATION_DETECT, OPERATION_RESUME);
			break;
		case 'e':
			action->end = (enum sim_end)generator_below(generator, SIM_END_PROGRESSES);
			break;
		case 'N':
		case 'V':
		case 't':
			fill_number(generator, action, *kind);
			break;
		case 'b':
			action->flag = generator_below(generator, 4) != 0;
			break;
		default:
			break;
		}
	}
	if (scenario_is_command(action->verb) && generator_below(generator, 2))
		action->node = (int)generator_below(generator, scenario->cluster.node_count);
}

uint64_t generator_pause_ms(struct generator *generator)
{
	static const uint64_t limits[] = {50, 500, 3000, 10000, 30000, 60000};

	if (generator->timers != TIMERS_FAST && generator_below(generator, 4) == 0)
		return timers_near_one_ms(generator);
	return generator_between(
		generator, 1,
		limits[generator_below(generator, sizeof(limits) / sizeof(limits[0]))]);
}

/* Lets a fault happen at a bad moment: when a certain event is logged, not at its own time. */
static void let_wait(struct generator *generator, struct scenario_statement *statement)
{
	static const enum reason_code moments[] = {
		REASON_ELECTED,	      REASON_ACQUIRED,	     REASON_STARTING,
		REASON_STARTED,	      REASON_ACTIVE,	     REASON_STOPPING,
		REASON_STOPPED_STEP,  REASON_RELEASED,	     REASON_START_FAILED,
		REASON_START_TIMEOUT, REASON_RESTART,	     REASON_NODE_JOINED,
		REASON_NODE_LOST,     REASON_NODE_SILENT,    REASON_NODE_HEARD,
		REASON_QUORATE,	      REASON_INQUORATE,	     REASON_FENCING,
		REASON_FENCED,	      REASON_POWERED_ON,     REASON_DISK_SUSPENDED,
		REASON_DISK_RESUMED,  REASON_SHUTDOWN,	     REASON_DISK_DISCONNECTED,
		REASON_OUTDATING,     REASON_DISK_CONNECTED, REASON_RESET_STOP,
	};
	static const uint64_t delays_ms[] = {0, 1, 3, 10, 100, 1000, 5000};
	const unsigned count = sizeof(moments) / sizeof(moments[0]);
	struct scenario_condition *condition = &statement->condition;

	statement->kind = STATEMENT_WHEN;
	condition->code = moments[takes_favourite(generator) ? favourite_below(generator, count)
							     : generator_below(generator, count)];
	condition->node = CORE_NONE;
	if (generator_below(generator, 2))
		condition->node =
			(int)generator_below(generator, generator->scenario->cluster.node_count);
	condition->times = 1 + (generator_below(generator, 4) == 0);
	statement->within_ms = generator_between(
		generator, 0,
		delays_ms[generator_below(generator, sizeof(delays_ms) / sizeof(delays_ms[0]))]);
}

/* The operator sees that a node is off, and confirms it. */
static void add_confirmation(struct generator *generator, int node)
{
	enum sim_verb verb = generator_below(generator, 4) ? SIM_CONFIRM_DOWN : SIM_ACCEPT_LOSS;
	struct scenario_statement *statement =
		generator_add(generator, verb, generator->now_ms + generator_pause_ms(generator));

	if (statement)
		statement->action.other = node;
}

void generator_fault(struct generator *generator)
{
	const struct choice *choice = choose(generator);
	struct scenario_statement *fault;
	struct sim_action action;

	generator->now_ms += generator_pause_ms(generator);
	fault = generator_add(generator, choice->verb, generator->now_ms);
	if (!fault)
		return;
	generator_fill(generator, &fault->action);
	action = fault->action;
	if (generator_below(generator, 3) == 0)
		let_wait(generator, fault);
	if ((action.verb == SIM_CRASH || action.verb == SIM_OUTAGE) &&
	    generator_below(generator, 3) == 0)
		add_confirmation(generator, action.node);
	if (choice->undo == SIM_VERBS || generator_below(generator, 4) == 0)
		return;
	fault = generator_add(generator, choice->undo,
			      generator->now_ms + generator_pause_ms(generator));
	if (!fault)
		return;
	action.verb = choice->undo;
	action.flag = false;
	fault->action = action;
}
