/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A simulated cluster in virtual time. All decisions are made by the real core, from the same
 * object files as the daemon. Everything around it is a model that follows the rules of the real
 * thing: power, corosync, replicated disks, resources, watchdogs and fence agents.
 *
 * The same seed and the same actions give the same events. After every event verify.c checks the
 * promises against the true state of the cluster, never against what the core believes.
 *
 * Times are milliseconds since the beginning, by a clock that is always right. Nodes are indices
 * from 0; their nodeids are 1, 2, ...; services and resources are indices of the configuration.
 */
#ifndef ZCSMGR_SIMULATOR_H
#define ZCSMGR_SIMULATOR_H

#include "core.h"
#include "failover_times.h"

enum { SIM_NODES = 8, SIM_TIE_BREAKER = 2 /* the index of that node, and DRBD's id of it */ };

enum { SIM_VOTE_MS = 5000 }; /* until the quorum device votes for another partition, at most */

struct sim;

/* What is not in zcsmgr.conf: the nodes, corosync and DRBD. */
struct sim_cluster {
	unsigned node_count;
	char names[SIM_NODES][CONFIG_NAME_SIZE];
	enum sim_quorum { SIM_TWO_NODE, SIM_MAJORITY, SIM_QDEVICE } quorum;
	bool wait_for_all;
	bool one_vote;	 /* is enough for quorum, as with `expected_votes: 1` */
	bool heuristics; /* of the quorum device: it prefers the node with the first service */
	uint32_t token_ms, consensus_ms;
	uint32_t device_timeout_ms; /* how long a node keeps the vote that the device has taken away
				     */
	uint32_t sync_timeout_ms;   /* how long votequorum waits for the quorum device at most */
	enum sim_drbd_fencing {
		SIM_DRBD_STONITH,   /* fencing resource-and-stonith, with zcsmgr's handler */
		SIM_DRBD_DONT_CARE, /* DRBD's default: no handler, I/O is never suspended */
	} drbd_fencing;
	enum sim_drbd { SIM_DRBD_8, SIM_DRBD_9 } drbd; /* the kernel module: 8.4 or 9 */
	uint32_t drbd_timeout_ms; /* DRBD notices a dead connection within this time */
	uint32_t boot_ms;	  /* from power on until the daemon starts */
	unsigned protocol;	  /* of all daemons at first; 0: the newest */
	bool tie_breaker; /* DRBD 9: the third node is a peer of every disk without having one */
};

struct corosync_times sim_corosync_times(const struct sim_cluster *cluster);

/* What can happen: faults, and commands of the operator. See scenario_verbs.h. */
enum sim_verb {
#define SIM_VERB(id, text, arguments, meaning) SIM_##id,
#include "scenario_verbs.h"
#undef SIM_VERB
	SIM_VERBS
};

struct sim_action {
	uint64_t at_ms;
	enum sim_verb verb;
	int node, other;	  /* CORE_NONE: not given */
	int service, resource;	  /* CORE_NONE: not given */
	enum operation operation; /* for SIM_FAIL, as is `end` */
	enum sim_end {
		SIM_END_FAILS,	    /* the operation fails at once */
		SIM_END_HALF,	    /* it fails and leaves its work half done */
		SIM_END_HANGS,	    /* it hangs, and is killed at its deadline */
		SIM_END_STICKS,	    /* it hangs, and cannot be killed */
		SIM_END_LIES,	    /* it reports a success that is not true */
		SIM_END_SLOW,	    /* it takes nearly its whole timeout */
		SIM_END_FOREIGN,    /* another machine answers for the address */
		SIM_END_BUSY,	    /* somebody uses it, so it is not stopped */
		SIM_END_PROGRESSES, /* it outlasts its timeout, if the executor extends that */
		SIM_END_WELL
	} end;
	uint64_t number; /* depends on the verb: times, milliseconds, a version, ... */
	bool flag;
};

/* An action that waits until a node logs a certain event. */
struct sim_trigger {
	enum reason_code code;
	int node;	   /* the node that logs it; CORE_NONE: any */
	unsigned times;	   /* which occurrence counts; 1: the first */
	uint64_t delay_ms; /* from the event to the action */
	struct sim_action action;
};

/* A promise that was broken. */
struct sim_violation {
	bool found;
	char promise[8]; /* "S1" to "S6", see README.md; "core": a bug of the core itself */
	char text[240];
	uint64_t at_ms;
};

/* What was exercised. The caller sums it up over several runs. */
struct sim_coverage {
	uint32_t cells[PHASE_STOPPING + 1][16]; /* of the service table, [phase][event] */
	uint32_t reasons[REASON_COUNT];		/* journaled */
	uint32_t answers[REASON_COUNT];		/* to commands */
	uint32_t verbs[SIM_VERBS];
};

enum sim_excuse {
	EXCUSE_NONE,
#define SIM_EXCUSE(id, name) EXCUSE_##id,
#include "excuses.h"
#undef SIM_EXCUSE
	EXCUSES,
};

struct sim_numbers {
	uint64_t steps; /* of cores */
	uint64_t faults, commands;
	uint64_t passed_ms; /* of the world's time */
	uint64_t moves;	    /* changes of holder */
	uint64_t written, acknowledged;
	uint64_t power_offs;	   /* by fence devices */
	uint64_t operator_needed;  /* runs that waited for an operator, or followed advice */
	uint64_t advised_commands; /* steps that the operator took on that advice */
	uint64_t full_resyncs;
	uint64_t excused[EXCUSES];	    /* runs that needed each excuse */
	uint64_t one_dead, one_dead_and_up; /* runs that end so; up: with all services */
	uint64_t waited_ms;		    /* in the last `until` of a scenario */
	/* Of the first service, since it first served: the time in which clients could not write,
	   and the further starts of its topmost resource. */
	uint64_t down_ms, restarts;
};

/* Every node has this configuration, which must outlive the simulation. NULL: no memory. */
struct sim *sim_new(const struct sim_cluster *cluster, const struct config *config, uint64_t seed);
void sim_free(struct sim *sim);

/* Prints what happens to that FILE; NULL: to none. all: also events of level info. */
void sim_tell(struct sim *sim, void *file, bool all);
void sim_cover(struct sim *sim, struct sim_coverage *coverage);
/* Prints why the service is in its state, as each node says, and the true state of its disks. */
void sim_explain(struct sim *sim, int service);

/* Runs until that time, or until a promise is broken. */
void sim_run(struct sim *sim, uint64_t until_ms);
/* False: the action is impossible now (a crash of a node that is off), and nothing was done. */
bool sim_act(struct sim *sim, const struct sim_action *action);
/* Lets an undisturbed preflight check pass, so that a scenario's next statement finds the command
   under way. */
void sim_await_preflight(struct sim *sim);

/* Adds a trigger, which acts once; sim_mend() removes it. False: there are too many. */
bool sim_when(struct sim *sim, const struct sim_trigger *trigger);

/* The operator does the first thing that `why` advises, and that is possible now. */
void sim_follow_advice(struct sim *sim, int service);

/* Ends all faults; but that node stays dead. CORE_NONE: none does. */
void sim_mend(struct sim *sim, int dead);
/* The same, but a node that zcsmgr has powered off is left for zcsmgr to power on. */
void sim_repair(struct sim *sim, int dead);
/* After either, the operator looks whether a replaced disk has left both replicas Outdated. */
void sim_look_for_outdated(struct sim *sim);
/* How long after sim_mend() every service must be active somewhere, at the latest. */
uint64_t sim_patience_ms(const struct sim *sim);

uint64_t sim_now(const struct sim *sim);
const struct sim_violation *sim_violation(const struct sim *sim);
void sim_numbers(const struct sim *sim, struct sim_numbers *numbers);

/* ---- questions ------------------------------------------------------------------------------ */

/* The node on which the whole service is really up, or CORE_NONE. */
int sim_holder(const struct sim *sim, int service);
/* The core of the node says that the service is active there, and this is true. */
bool sim_is_active(struct sim *sim, int service, int node);
/* The service is active, and its optional resources are up, too. */
bool sim_is_complete(struct sim *sim, int service);
bool sim_is_up(const struct sim *sim, int node, int service, int resource);
/* The service would acknowledge a write now. */
bool sim_is_writable(const struct sim *sim, int service);
bool sim_is_on(const struct sim *sim, int node);
/* Valid until the next call. NULL: no daemon runs there. */
const struct core_status *sim_status(struct sim *sim, int node);
/* How often the node (CORE_NONE: all nodes together) has logged the reason. */
unsigned sim_saw(const struct sim *sim, int node, enum reason_code code);
/* How often the resource was really started on the node (CORE_NONE: on all together). */
unsigned sim_starts(const struct sim *sim, int node, int service, int resource);
/* The answer to the last command; false: there is none yet. */
bool sim_answer(const struct sim *sim, struct core_reply *reply);
/* The number of acknowledged writes that would be missing if the node served now. */
unsigned sim_lacks(const struct sim *sim, int node, int service);
bool sim_is_split(const struct sim *sim, int service);
/* Both replicas are connected and up to date, or the service has none. */
bool sim_is_in_sync(const struct sim *sim, int service);
/* Only an operator can bring the service back. It counts the excuse, so ask only at the end. */
bool sim_is_excused(struct sim *sim, int service);

#endif
