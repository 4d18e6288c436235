/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An administrator takes snapshots of a working pair, and later rolls one node back, or both. */
#include "generator.h"

enum {
	CALM_MS = 90000,     /* for the cluster to get ready after its boot, or after an event */
	SHORTEST_MS = 20000, /* of contact after a snapshot; see docs/virtual-machines.md */
};

static void pass(struct generator *generator, uint64_t low_ms, uint64_t high_ms)
{
	generator->now_ms += generator_between(generator, low_ms, high_ms);
}

static void add_to_any(struct generator *generator, enum sim_verb verb, uint64_t at_ms)
{
	struct scenario_statement *statement = generator_add(generator, verb, at_ms);

	if (!statement)
		return;
	generator_fill(generator, &statement->action);
	statement->action.node = (int)generator_below(generator, 2);
	statement->action.other = CORE_NONE;
}

/* Each of these gives DRBD a new data generation or the service a new epoch. */
static void add_history(struct generator *generator)
{
	static const enum sim_verb verbs[] = {SIM_MOVE, SIM_REBOOT, SIM_DETACH, SIM_REPL_CUT};

	for (unsigned left = generator_below(generator, 2) * generator_below(generator, 5);
	     left > 0; left--) {
		enum sim_verb verb = verbs[generator_below(generator, 4)];

		if (verb == SIM_DETACH) /* without a version, which might lack stamps */
			generator_add_to(generator, verb, generator->now_ms,
					 (int)generator_below(generator, 2));
		else
			add_to_any(generator, verb, generator->now_ms);
		if (verb == SIM_REPL_CUT)
			generator_add(generator, SIM_REPL_HEAL, generator->now_ms + 20000);
		generator->now_ms += CALM_MS + generator->slower_boot_ms;
	}
}

static void roll_back(struct generator *generator, int node)
{
	bool with_memory = generator_below(generator, 2);
	uint64_t off_ms = generator_below(generator, 2) ? generator_between(generator, 3500, 8000)
							: generator_pause_ms(generator) + 3500;

	generator_add_to(generator, with_memory ? SIM_ROLLBACK_MEMORY : SIM_ROLLBACK,
			 generator->now_ms, node);
	generator_add_to(generator, with_memory ? SIM_THAW : SIM_BOOT, generator->now_ms + off_ms,
			 node);
}

/* One more fault, mostly while the node returns or is being repaired. */
static void add_fault(struct generator *generator)
{
	static const enum sim_verb verbs[] = {SIM_CRASH, SIM_REBOOT,	  SIM_FREEZE,
					      SIM_PAUSE, SIM_KILL_DAEMON, SIM_KILL_COROSYNC,
					      SIM_CUT,	 SIM_RING_CUT,	  SIM_REPL_CUT,
					      SIM_MOVE,	 SIM_STOP_DAEMON};
	static const enum reason_code events[] = {REASON_NODE_JOINED, REASON_NODE_ROLLED_BACK,
						  REASON_INVALIDATING, REASON_DISK_CONNECTED};
	struct scenario *scenario = generator->scenario;
	unsigned count = scenario->count;

	add_to_any(generator, verbs[generator_below(generator, sizeof(verbs) / sizeof(verbs[0]))],
		   generator->now_ms + 1 +
			   generator_below(generator, 2) * generator_below(generator, 30000));
	if (scenario->count > count && generator_below(generator, 2))
		generator_when(&scenario->statements[count], events[generator_below(generator, 4)],
			       generator_below(generator, 3) * 300);
}

void incident_rollback(struct generator *generator)
{
	int node = (int)generator_below(generator, 2);
	bool both = generator_below(generator, 6) == 0;
	uint64_t shortest_ms =
		SHORTEST_MS + 2 * (uint64_t)generator->scenario->config->state_interval_ms;

	for (int i = 0; i < (int)generator->scenario->cluster.node_count; i++)
		generator_add_to(generator, SIM_BOOT, (uint64_t)i, i);
	generator->now_ms = CALM_MS;
	generator_add_to(generator, SIM_SNAPSHOT, generator->now_ms, node);
	pass(generator, shortest_ms, 2 * shortest_ms);
	add_history(generator);
	if (both) {
		generator_add_to(generator, SIM_SNAPSHOT, generator->now_ms, 1 - node);
		pass(generator, 1000, 60000);
		roll_back(generator, 1 - node);
	}
	roll_back(generator, node);
	if (generator_below(generator, 2))
		add_fault(generator);
	generator->now_ms += CALM_MS;
}
