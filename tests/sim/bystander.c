/* SPDX-License-Identifier: GPL-2.0-or-later */
/* L3: faults that must not restart the service: any of a single other node, and brief ones of the
 * active node. */
#include "generator.h"

enum {
	SERVES_MS = 60000, /* the first node does by then */
	CALM_MS = 60000,
	SETTLE_MS = 20000,
	NEW_DAEMON_MS = 3500, /* for a daemon to restart, and to be answered by its peer */
};

/* A fault, and what ends it; SIM_VERBS: it ends by itself. */
static const enum sim_verb troubles[][2] = {
	{SIM_CRASH, SIM_BOOT},
	{SIM_OUTAGE, SIM_BOOT},
	{SIM_REBOOT, SIM_VERBS},
	{SIM_FREEZE, SIM_THAW},
	{SIM_PAUSE, SIM_THAW},
	{SIM_KILL_COROSYNC, SIM_START_COROSYNC},
	{SIM_STOP_COROSYNC, SIM_START_COROSYNC},
	{SIM_FREEZE_COROSYNC, SIM_THAW_COROSYNC},
	{SIM_KILL_DAEMON, SIM_VERBS},
	{SIM_DETACH, SIM_VERBS},
	{SIM_STOP_DAEMON, SIM_START_DAEMON},
	{SIM_FREEZE_DAEMON, SIM_THAW_DAEMON},
	{SIM_HANG_DAEMON, SIM_THAW_DAEMON},
	{SIM_LOSE, SIM_VERBS},
	{SIM_CUT, SIM_HEAL},
	{SIM_RING_CUT, SIM_RING_HEAL},
	{SIM_REPL_CUT, SIM_REPL_HEAL},
	{SIM_UNPLUG, SIM_PLUG},
	{SIM_UPLINK_CUT, SIM_UPLINK_HEAL},
	{SIM_QDEVICE_CUT, SIM_QDEVICE_HEAL},
	{SIM_DISK_FAIL, SIM_DISK_REPLACE},
	{SIM_FAIL, SIM_VERBS},
	{SIM_LEFTOVER, SIM_VERBS},
	{SIM_STORE_FAILS, SIM_VERBS},
	{SIM_STORE_LOST, SIM_VERBS},
};

/* Of the active node. Each ends within that time. */
static const struct {
	enum sim_verb verb, undo;
	uint64_t longest_ms;
} brief_troubles[] = {
	{SIM_FREEZE, SIM_THAW, 25000},
	{SIM_PAUSE, SIM_THAW, 25000},
	{SIM_DETACH, SIM_VERBS, 6000},
	{SIM_KILL_DAEMON, SIM_VERBS, 6000},
	{SIM_KILL_COROSYNC, SIM_START_COROSYNC, 5000},
	{SIM_STOP_COROSYNC, SIM_START_COROSYNC, 5000},
	{SIM_UNPLUG, SIM_PLUG, 25000},
	{SIM_QDEVICE_CUT, SIM_QDEVICE_HEAL, 120000},
	{SIM_REPL_CUT, SIM_REPL_HEAL, 120000},
};

static void add(struct generator *generator, enum sim_verb verb, int node)
{
	struct scenario_statement *statement = generator_add(generator, verb, generator->now_ms);

	if (!statement)
		return;
	generator_fill(generator, &statement->action);
	statement->action.node = node;
	statement->action.other = CORE_NONE;
}

static void expect(struct generator *generator, enum scenario_what what)
{
	struct scenario_statement *statement =
		generator_add(generator, SIM_BOOT, generator->now_ms);

	if (!statement)
		return;
	statement->kind = STATEMENT_UNTIL;
	statement->condition.what = what;
	statement->condition.service = 0;
	statement->condition.resource =
		(int)generator->scenario->config->services[0].resource_count - 1;
	statement->condition.node = 0;
	statement->condition.times = 1;
}

static void expect_no_restart(struct generator *generator)
{
	generator->now_ms += CALM_MS;
	generator_add(generator, SIM_BOOT, generator->now_ms)->kind = STATEMENT_MEND;
	generator->now_ms += CALM_MS;
	expect(generator, WHAT_STARTS);
	expect(generator, WHAT_ACTIVE);
}

void bystander_suffers(struct generator *generator)
{
	int node = 1 + (int)generator_below(generator, generator->scenario->cluster.node_count - 1);
	unsigned count = 1 + generator_below(generator, 5);

	for (int i = 0; i < (int)generator->scenario->cluster.node_count; i++)
		generator_add_to(generator, SIM_BOOT, (uint64_t)i, i);
	generator->scenario->cluster.heuristics =
		generator->scenario->cluster.quorum == SIM_QDEVICE;
	timers_answer_promptly(generator);
	generator->now_ms = SERVES_MS;
	for (unsigned i = 0; i < count; i++) {
		const enum sim_verb *trouble = troubles[generator_below(
			generator, sizeof(troubles) / sizeof(troubles[0]))];

		add(generator, trouble[0], node);
		generator->now_ms += generator_pause_ms(generator);
		if (trouble[1] != SIM_VERBS && generator_below(generator, 4) != 0)
			add(generator, trouble[1], node);
		generator->now_ms += generator_pause_ms(generator);
		/* While rings change again and again, nobody's lease is renewed, and the active
		   node does not know since when the other node has missed it. */
		generator->now_ms += SETTLE_MS;
	}
	expect_no_restart(generator);
}

void active_node_suffers(struct generator *generator)
{
	unsigned count = 1 + generator_below(generator, 5);

	for (int i = 0; i < (int)generator->scenario->cluster.node_count; i++)
		generator_add_to(generator, SIM_BOOT, (uint64_t)i, i);
	generator->now_ms = SERVES_MS;
	for (unsigned i = 0; i < count; i++) {
		unsigned which = generator_below(generator, sizeof(brief_troubles) /
								    sizeof(brief_troubles[0]));

		generator_add_to(generator, brief_troubles[which].verb, generator->now_ms, 0);
		generator->now_ms += generator_between(generator, NEW_DAEMON_MS,
						       brief_troubles[which].longest_ms);
		if (brief_troubles[which].undo == SIM_VERBS)
			continue; /* the next fault meets a daemon that has just started */
		generator_add_to(generator, brief_troubles[which].undo, generator->now_ms, 0);
		generator->now_ms += SETTLE_MS;
	}
	expect_no_restart(generator);
}
