/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of which a random scenario is made. */
#ifndef ZCSMGR_SIM_GENERATOR_H
#define ZCSMGR_SIM_GENERATOR_H

#include "scenario.h"

enum timers {
	TIMERS_FAST,	/* the settings' defaults, short watchdog timeouts and short boots */
	TIMERS_PATIENT, /* what setup writes */
	TIMERS_DRAWN,	/* any that the configuration accepts */
};

struct generator {
	struct scenario *scenario;
	uint64_t random;
	uint64_t now_ms;
	bool focused, stacks;
	enum timers timers;
	/* The times of a schedule suit TIMERS_FAST. Other timers need so much more. */
	uint64_t slower_boot_ms, longer_wait_ms;
	bool shortened; /* the files lack the top resource of the first service */
};

/* 0 to limit - 1. */
unsigned generator_below(struct generator *generator, unsigned limit);
uint64_t generator_between(struct generator *generator, uint64_t low, uint64_t high);
/* Mostly short. Only one that aims at a timer is longer than a minute. */
uint64_t generator_pause_ms(struct generator *generator);

/* Adds a statement, still without arguments. NULL: the scenario is full. */
struct scenario_statement *generator_add(struct generator *generator, enum sim_verb verb,
					 uint64_t at_ms);
/* Adds something that happens to that node. */
void generator_add_to(struct generator *generator, enum sim_verb verb, uint64_t at_ms, int node);
/* Makes the statement wait until so long after any node has logged that event. */
void generator_when(struct scenario_statement *statement, enum reason_code code,
		    uint64_t within_ms);
/* Chooses the arguments that the verb takes. */
void generator_fill(struct generator *generator, struct sim_action *action);
/* Adds a fault or a command after a pause, and mostly what ends it. */
void generator_fault(struct generator *generator);

/* Sets the timers and the boot time of a cluster that is otherwise complete. */
void timers_choose(struct generator *generator, enum timers timers);
/* The quorum device itself is well, and does not use up its sync_timeout. */
void timers_answer_promptly(struct generator *generator);
/* About as long as one of the cluster's timers. */
uint64_t timers_near_one_ms(struct generator *generator);

/* A whole schedule: a node that does not run "mail" has faults, and "mail" must keep running. */
void bystander_suffers(struct generator *generator);
/* The same for faults of the active node that the default times ride out. */
void active_node_suffers(struct generator *generator);

/* Puts units on top of every stack, makes some resources optional, and mostly sets `needs`. */
void stacks_configure(struct generator *generator);
/* After a pause, an optional resource fails, a needed unit stops, or a reload changes a stack. */
void stacks_fault(struct generator *generator);

/* Each adds what goes wrong together. */
void incident_split_brain(struct generator *generator);
void incident_rollback(struct generator *generator); /* includes the first boots */
void incident_recovery(struct generator *generator);
void incident_separation(struct generator *generator);
void incident_outage(struct generator *generator);
/* That node is dead for a long time, and the survivors have faults of their own. */
void incident_widow(struct generator *generator, int dead);
void incident_switch(struct generator *generator);
void incident_race(struct generator *generator);
void incident_flapping(struct generator *generator);
void incident_installation(struct generator *generator);

#endif
