/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What goes wrong together, as it does in the field. */
#include "generator.h"

/* After a split brain the operator chooses which side is discarded, maybe several times and not the
   same one; and a fault happens meanwhile. */
void incident_recovery(struct generator *generator)
{
	static const enum sim_verb faults[] = {SIM_KILL_DAEMON, SIM_CRASH, SIM_FREEZE_DAEMON,
					       SIM_REPL_CUT,	SIM_CUT,   SIM_FREEZE,
					       SIM_RING_CUT,	SIM_REBOOT};
	unsigned orders = 1 + generator_below(generator, 3);
	struct scenario_statement *statement;

	for (unsigned i = 0; i < orders; i++) {
		statement = generator_add(generator, SIM_RECOVER, 1000);
		if (!statement)
			return;
		generator_fill(generator, &statement->action);
		statement->action.other = (int)generator_below(generator, 2);
		generator_when(statement, REASON_DISK_SPLIT_BRAIN,
			       generator_below(generator, 2) ? 3000 : 20000);
	}
	if (generator_below(generator, 2))
		return;
	statement = generator_add(
		generator, faults[generator_below(generator, sizeof(faults) / sizeof(faults[0]))],
		1000);
	if (!statement)
		return;
	generator_fill(generator, &statement->action);
	generator_when(statement, REASON_DISCARDING, generator_below(generator, 3) * 700);
}

/* Leads to a split brain: the active node is cut off, writes alone, and crashes; the operator
   accepts the loss of these writes; then the node returns. */
void incident_split_brain(struct generator *generator)
{
	static const struct {
		enum sim_verb verb;
		uint64_t at_ms;
		int node, other;
	} steps[] = {
		{SIM_CUT, 45000, 0, CORE_NONE},		 {SIM_CRASH, 55000, 0, CORE_NONE},
		{SIM_HEAL, 56000, CORE_NONE, CORE_NONE}, {SIM_ACCEPT_LOSS, 60000, 1, 0},
		{SIM_BOOT, 75000, 0, CORE_NONE},
	};

	for (unsigned i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		struct scenario_statement *statement =
			generator_add(generator, steps[i].verb, steps[i].at_ms);

		if (!statement)
			return;
		statement->action.node = steps[i].node;
		statement->action.other = steps[i].other;
	}
	generator->now_ms = 90000;
}

/* Two nodes do not hear each other for long, as nobody repairs their link. Then more breaks within
   moments. */
void incident_separation(struct generator *generator)
{
	static const enum sim_verb verbs[] = {
		SIM_CUT,	   SIM_REPL_CUT,	SIM_QDEVICE_CUT, SIM_FREEZE_COROSYNC,
		SIM_THAW_COROSYNC, SIM_RESUME_COROSYNC, SIM_KILL_DAEMON, SIM_HANG_DAEMON,
		SIM_THAW_DAEMON};
	struct scenario_statement *statement = generator_add(generator, SIM_RING_CUT, 30000);

	generator->now_ms = 30000 + generator_between(generator, 1000, 120000);
	for (int i = 0; statement && i < 4; i++) {
		generator_fill(generator, &statement->action);
		generator->now_ms += generator_between(generator, 1, i ? 5000 : 1);
		statement = generator_add(
			generator,
			verbs[generator_below(generator, sizeof(verbs) / sizeof(verbs[0]))],
			generator->now_ms);
	}
	if (statement)
		generator_fill(generator, &statement->action);
}

/* The site loses power; a UPS keeps some nodes for longer. When the power is back, the switches may
   need more time than the nodes. */
void incident_outage(struct generator *generator)
{
	bool ups = generator_below(generator, 2), switches = generator_below(generator, 2);
	bool device = generator->scenario->cluster.quorum == SIM_QDEVICE;
	uint64_t off_ms = generator_between(generator, 22000, 60000), on_ms = off_ms;
	int count = (int)generator->scenario->cluster.node_count;

	for (int i = 0; i < count; i++) {
		uint64_t at_ms = off_ms + (ups ? generator_pause_ms(generator)
					       : generator_below(generator, 50));

		generator_add_to(generator, SIM_CRASH, at_ms, i);
		on_ms = at_ms > on_ms ? at_ms : on_ms;
	}
	on_ms += generator_pause_ms(generator);
	for (int i = 0; i < count; i++) {
		generator_add_to(generator, SIM_BOOT, on_ms + generator_pause_ms(generator), i);
		if (switches)
			generator_add_to(generator, SIM_CUT, on_ms, i);
		if (switches && device)
			generator_add_to(generator, SIM_QDEVICE_CUT, on_ms, i);
	}
	generator->now_ms = on_ms + generator_between(generator, 1000, 180000);
	if (!switches)
		return;
	generator_add(generator, SIM_HEAL, generator->now_ms);
	if (device)
		generator_add(generator, SIM_QDEVICE_HEAL,
			      generator->now_ms + generator_below(generator, 20000));
}

void incident_widow(struct generator *generator, int dead)
{
	static const enum sim_verb troubles[][2] = {
		{SIM_CRASH, SIM_BOOT},
		{SIM_QDEVICE_CUT, SIM_QDEVICE_HEAL},
		{SIM_CUT, SIM_HEAL},
		{SIM_RING_CUT, SIM_RING_HEAL},
		{SIM_FREEZE, SIM_THAW},
		{SIM_KILL_COROSYNC, SIM_START_COROSYNC},
		{SIM_FREEZE_DAEMON, SIM_THAW_DAEMON},
		{SIM_KILL_DAEMON, SIM_KILL_DAEMON},
		{SIM_REBOOT, SIM_KILL_DAEMON},
	};
	unsigned count = 1 + generator_below(generator, 3);
	uint64_t at_ms = generator_between(generator, 30000, 90000);

	if (generator_below(generator, 4) == 0) { /* it is shut down before */
		generator_add_to(generator, SIM_STOP_DAEMON, at_ms, dead);
		at_ms += 5000;
	}
	if (generator_below(generator, 4) == 0)
		generator_add_to(generator, SIM_OUTAGE, at_ms, dead);
	generator_add_to(generator, SIM_DIE, at_ms, dead);
	at_ms += 60000;
	for (unsigned i = 0; i < count; i++) {
		const enum sim_verb *trouble = troubles[generator_below(
			generator, sizeof(troubles) / sizeof(troubles[0]))];
		int node = (int)generator_below(generator, generator->scenario->cluster.node_count);

		if (node == dead)
			node = 1 - dead;
		generator_add_to(generator, trouble[0], at_ms, node);
		at_ms += generator_between(generator, 100,
					   generator_below(generator, 2) ? 5000 : 90000);
		generator_add_to(generator, trouble[1], at_ms, node);
		at_ms += generator_between(generator, 100, 40000);
	}
	generator->now_ms = at_ms;
}

/* The cluster links and the BMCs share one switch, which is restarted. */
void incident_switch(struct generator *generator)
{
	uint64_t at_ms = generator_between(generator, 22000, 60000);
	uint64_t again_ms = at_ms + generator_between(generator, 1000, 120000);
	int count = (int)generator->scenario->cluster.node_count;

	for (int i = 0; i < count; i++) {
		struct scenario_statement *off = generator_add(generator, SIM_FENCE_FAILS, at_ms);

		if (!off)
			return;
		off->action.node = i;
		off->action.flag = true;
		generator_add_to(generator, SIM_FENCE_FAILS,
				 again_ms + generator_below(generator, 2000), i);
		generator_add_to(generator, SIM_CUT, at_ms, i);
	}
	generator->now_ms = again_ms + generator_below(generator, 3000);
	if (generator_below(generator, 3))
		generator_add(generator, SIM_HEAL, generator->now_ms);
}

/* Adds a fault of that node, and what ends it. */
static void add_span(struct generator *generator, const enum sim_verb verbs[2], int node,
		     uint64_t at_ms, uint64_t end_ms)
{
	struct scenario_statement *statement = generator_add(generator, verbs[0], at_ms);

	if (!statement)
		return;
	statement->action.node = node;
	statement->action.flag = true;
	statement->action.number = generator_between(generator, 1500, 5000); /* of a slow agent */
	if (verbs[1] != SIM_VERBS)
		generator_add_to(generator, verbs[1], end_ms, node);
}

/* Aims at two nodes that fence each other: they lose contact, and within the next 45 s have up to
   two more faults that change when they fence. */
void incident_race(struct generator *generator)
{
	static const enum sim_verb faults[][2] = {
		{SIM_CUT, SIM_HEAL},
		{SIM_RING_CUT, SIM_RING_HEAL},
		{SIM_FREEZE, SIM_THAW},
		{SIM_PAUSE, SIM_THAW}, /* up to here they part the nodes */
		{SIM_UNPLUG, SIM_PLUG},
		{SIM_UPLINK_CUT, SIM_UPLINK_HEAL},
		{SIM_FENCE_FAILS, SIM_FENCE_FAILS},
		{SIM_KILL_DAEMON, SIM_VERBS},
		{SIM_FREEZE_DAEMON, SIM_THAW_DAEMON},
		{SIM_KILL_COROSYNC, SIM_START_COROSYNC},
		{SIM_AGENT_SLOW, SIM_VERBS},
		{SIM_QDEVICE_CUT, SIM_QDEVICE_HEAL},
	};
	uint64_t at_ms = 60000;
	int first = (int)generator_below(generator, 2);

	generator->now_ms =
		at_ms + (generator_below(generator, 2) ? generator_between(generator, 1000, 60000)
						       : 240000);
	add_span(generator, faults[generator_below(generator, 4)], first, at_ms, generator->now_ms);
	for (unsigned i = generator_below(generator, 3); i > 0; i--) {
		uint64_t begins_ms = at_ms + generator_below(generator, 2) *
						     generator_between(generator, 0, 45000);
		const enum sim_verb *fault =
			faults[generator_below(generator, sizeof(faults) / sizeof(faults[0]))];
		int node = (int)generator_below(generator, 2);

		add_span(generator, fault, node, begins_ms,
			 begins_ms + generator_between(generator, 1000, 40000));
	}
}

/* A bad cable or port: the same link is lost again and again. */
void incident_flapping(struct generator *generator)
{
	static const enum sim_verb links[][2] = {
		{SIM_CUT, SIM_HEAL},	       {SIM_RING_CUT, SIM_RING_HEAL},
		{SIM_REPL_CUT, SIM_REPL_HEAL}, {SIM_QDEVICE_CUT, SIM_QDEVICE_HEAL},
		{SIM_UNPLUG, SIM_PLUG},
	};
	const enum sim_verb *link =
		links[generator_below(generator, sizeof(links) / sizeof(links[0]))];
	unsigned changes = 2 * (3 + generator_below(generator, 8)),
		 longest_ms = generator_below(generator, 2) ? 3000 : 20000;
	struct scenario_statement *statement = generator_add(generator, link[0], generator->now_ms);
	struct sim_action action;

	if (!statement)
		return;
	generator_fill(generator, &statement->action);
	action = statement->action;
	for (unsigned i = 1; i < changes; i++) {
		generator->now_ms += generator_between(generator, 10, longest_ms);
		statement = generator_add(generator, link[i % 2], generator->now_ms);
		if (!statement)
			return;
		action.verb = link[i % 2];
		statement->action = action;
	}
}

/* Meanwhile Zimbra is installed or upgraded, by an installer that starts and stops it. */
void incident_installation(struct generator *generator)
{
	static const enum sim_verb verbs[] = {SIM_START_UNTIL, SIM_INSTALL, SIM_INSTALL, SIM_START,
					      SIM_INSTALL};
	uint64_t end_ms = generator->now_ms,
		 at_ms = generator_between(generator, 20000, end_ms + 20000);
	struct scenario_statement *statement;

	for (unsigned i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++) {
		statement = generator_add(generator, verbs[i], at_ms);
		if (!statement)
			return;
		generator_fill(generator, &statement->action);
		at_ms += generator_pause_ms(generator);
	}
}
