/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The whole state of a simulated cluster. Its files:
 *
 *   simulator, queue, random, story                 time passes, events happen, and are reported
 *   world/
 *     machine, clock, fence, lan, daemon*, child,   a node (machine.h)
 *     resource
 *     corosync, corosync_group, votes               the cluster between the nodes (corosync.h)
 *     volume*, writer                               replicated disks (volume.h), and their users
 *   judge/
 *     verify*, excuses.h                            the promises, and their exceptions
 *   scenarios/
 *     scenario*                                     scenario files
 *     action*, snapshot, operator, advice,          faults, and the end of them; commands
 *     trigger, wild, mend
 */
#ifndef ZCSMGR_SIMULATOR_INTERNAL_H
#define ZCSMGR_SIMULATOR_INTERNAL_H

#include "corosync.h"
#include "machine.h"
#include "queue.h"
#include "simulator.h"
#include "volume.h"

#include <stdio.h>

enum {
	SIM_ORDERS = 32,   /* `fail` actions at once */
	SIM_TRIGGERS = 16, /* actions that wait for a logged event */
	WRITE_MS = 900,	   /* between two writes to a service, on average */
	SIM_SNAPSHOTS = 4, /* of each node */
	SIM_ACQUIRED = 10, /* acquisitions of a service that are remembered, see verify.c */
};

/* The users of a service. Each write has a number; the sets are bits by that number. */
struct writer {
	unsigned written;
	uint64_t acknowledged[SIM_WRITES / 64];
	uint64_t forgiven[SIM_WRITES / 64]; /* the operator has accepted the loss of these */
	/* On each node, a write that blocks on suspended I/O, or on a connection whose loss is not
	   noticed yet. Its number + 1; 0: none. */
	unsigned hanging[SIM_NODES];
	bool was_served;
};

/* How the daemons watch a replicated disk. Owner: verify_choice.c */
struct watch {
	uint64_t watched_ms; /* when they last could, or DRBD could not replicate */
	bool is_whole;	     /* they can, and the replicas are in sync */
	uint64_t whole_ms;   /* when that was last true for a while, */
	uint64_t lives[2];   /* and which daemons were running then */
};

/* The next operations of this kind will end in that way. */
struct order {
	int node, service, resource;
	enum operation operation;
	enum sim_end end;
	unsigned times;
};

/* A fence agent at work. */
struct agent {
	bool used;
	enum core_fence_action action;
	bool taken; /* the BMC has accepted the request */
	bool cancelled;
	enum shot cause;
	int by, target;
	uint64_t id, since_ms; /* since when it tries to reach the BMC, or waits for it */
	uint64_t life, boots;  /* of the node that runs the agent */
	uint64_t until_ms;     /* it gives up then, by that node's clock; 0: it does not */
};

/* An action that waits for a logged event, and then for its delay. */
struct trigger {
	enum { TRIGGER_UNUSED, TRIGGER_WAITS, TRIGGER_DUE } state;
	struct sim_trigger what;
};

struct sim {
	struct sim_cluster cluster;
	const struct config *config;
	uint64_t seed;
	struct config
		*files[8]; /* other versions of the configuration, by number, made on demand */
	uint64_t now_ms, random;
	struct event **queue; /* queue.c */
	unsigned queue_count, queue_size;
	struct event *unused;

	struct machine machines[SIM_NODES];
	struct snapshot *snapshots[SIM_NODES][SIM_SNAPSHOTS]; /* by number; NULL: none */
	bool ring_cut[SIM_NODES][SIM_NODES];		      /* [from][to] */
	bool repl_cut[SIM_NODES][SIM_NODES];
	bool repl_slow;
	struct drbd_settings drbd_settings;
	bool qdevice_cut[SIM_NODES];
	bool lan_split;
	uint64_t lan_joined_ms; /* when the last split ended; 0: none has */
	int vote_side; /* a node of the partition that has the quorum device's vote, or CORE_NONE */

	struct volume volumes[CONFIG_SERVICES];
	struct writer writers[CONFIG_SERVICES];
	bool slow_resync;		     /* no resync ends */
	bool foreign[CONFIG_SERVICES];	     /* another machine has the service's VIP */
	bool arp_cache;			     /* the switch answers for a VIP, */
	uint32_t announced[CONFIG_SERVICES]; /* for the node with this bit, which had it last */
	uint64_t generation, next_id, tie_id;
	bool storage_due[SIM_NODES]; /* the daemon will soon hear of its disks */
	struct order fails[SIM_ORDERS];
	unsigned fail_count;
	struct trigger triggers[SIM_TRIGGERS];
	struct agent agents[SIM_NODES * 2];

	bool lied;	    /* the operator has confirmed that a node is down although it was on */
	bool loss_accepted; /* the operator has given up a replica */
	bool disk_replaced;
	bool giving_up; /* the operator is following the advice for two Outdated replicas */
	int giving_up_node;
	uint32_t old_state; /* the nodes whose state file has gone back, or was lost, as bits */
	/* docs/virtual-machines.md allows a full resync: a state file or its stamps were lost, or
	 * DRBD has hung, or has replicated while the daemons could not watch each other. */
	bool was_unwatched;
	struct watch watches[CONFIG_SERVICES];
	int last_holder[CONFIG_SERVICES];
	uint32_t run_by[CONFIG_SERVICES];	     /* nodes, as bits, */
	uint64_t run_ms[CONFIG_SERVICES][SIM_NODES]; /* and until when, if no more */
	unsigned acquired[CONFIG_SERVICES];	     /* how often, and when the last times were */
	uint64_t acquired_ms[CONFIG_SERVICES][SIM_ACQUIRED];
	/* The last claim, and who knows whose it is: its claimant remembers that on disk. */
	struct {
		uint64_t epoch;
		uint32_t nodeid;
		uint32_t known_to; /* bits */
	} claims[CONFIG_SERVICES];
	uint64_t frozen_ms[CONFIG_SERVICES]; /* since when its users have been blocked, see verify.c
					      */
	uint64_t asked_ms;		     /* when and where `why` was asked last, see verify.c */
	int asked_node;
	bool changed; /* something that a promise is about has changed */
	struct sim_violation violation;
	struct sim_coverage *coverage;
	struct sim_numbers numbers;
	FILE *story;
	bool story_all;
	bool answered;
	bool in_preflight; /* the last command is a planned one, and has not begun yet */
	struct core_reply answer;
	uint64_t request;
	struct core_command asked; /* the last command, */
	uint64_t ordered_ms;	   /* given then, */
	uint64_t ordered_boots;	   /* when its node had booted so often */
	struct core_update update;
	struct core_status status; /* the result of sim_status() */
};

/* ---- story.c --------------------------------------------------------------------------------- */

void story(struct sim *sim, int node, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void story_reason(struct sim *sim, int node, const struct reason *reason);
void broken(struct sim *sim, const char *promise, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Counts an exception to a promise. Always returns true. */
bool excuse(struct sim *sim, enum sim_excuse which);
const char *name_of(const struct sim *sim, int node);
/* As it is written in a scenario file. */
void sim_action_text(const struct sim *sim, const struct sim_action *action, char *text,
		     size_t size);

/* ---- trigger.c ------------------------------------------------------------------------------- */

void trigger_logged(struct sim *sim, int node, enum reason_code code);
void trigger_act(struct sim *sim, unsigned index);
void trigger_forget(struct sim *sim);

/* ---- snapshot.c ------------------------------------------------------------------------------ */

void snapshot_take(struct sim *sim, int node, unsigned number);
/* Whether a snapshot of the node needs the memory of that core, and so frees it. */
bool snapshot_keeps(const struct sim *sim, int node, const struct core *core);
void snapshot_free_all(struct sim *sim, int node);

/* ---- wild.c ---------------------------------------------------------------------------------- */

/* Returns the changed message, of the same size. wild has room for CORE_MESSAGE_SIZE bytes. */
const uint8_t *wild_numbers(const uint8_t *bytes, size_t size, uint8_t *wild);
void wild_store(struct core_durable *durable);

/* ---- operator.c ------------------------------------------------------------------------------ */

/* False: no daemon could take the command, or the operator would confirm something untrue. */
bool operator_command(struct sim *sim, const struct sim_action *action);

/* ---- advice.c -------------------------------------------------------------------------------- */

/* After a repair, the operator chooses a replica if `why` asks for that, and the promises let it.
   `step` begins with 0. */
void advice_choose_later(struct sim *sim, int service, unsigned step);
void advice_choose(struct sim *sim, int service, unsigned step);
void advice_outdated(struct sim *sim, int service, unsigned step);

/* ---- verify_choice.c ------------------------------------------------------------------------- */

void verify_watching(struct sim *sim, int service); /* every few seconds, for a replicated disk */
bool verify_may_choose(struct sim *sim, int service);

/* ---- writer.c, verify.c ---------------------------------------------------------------------- */

/* Adds the time from now until then to the first service's downtime, if clients cannot write. */
void writer_count_downtime(struct sim *sim, uint64_t until_ms);
void writer_write(struct sim *sim, int service);
/* I/O resumes on the node: S3 is judged, and the write that hangs there goes on. */
void writer_send(struct sim *sim, int service, int node);
void writer_unfrozen(struct sim *sim, int service, int node);
void writer_lost(struct sim *sim, int service, int node); /* the write that hangs there is lost */
unsigned writer_lacks(const struct sim *sim, int service, const struct side *side);
/* The number of the last acknowledged write that the replica has, + 1; 0: it has none. */
unsigned writer_last(const struct sim *sim, int service, const struct side *side);
void writer_forgive(struct sim *sim, int service, int node);
void writer_forgive_destroyed(struct sim *sim, int service); /* those that no replica has */
void verify(struct sim *sim);
/* A resource of the service is in use on the node, whatever its daemon thinks. */
bool runs_any(const struct sim *sim, int node, int service);
/* A start of the service is under way on the node. */
bool starts_any(const struct sim *sim, int node, int service);
void verify_start(struct sim *sim, int node, int service); /* S4, when a start begins */
void verify_reset(struct sim *sim, int node);		   /* S5: self-fencing */
void verify_fence(struct sim *sim, int node, int target);  /* S5: of another node */
void verify_released(struct sim *sim, int node, int service);
void verify_acquired(struct sim *sim, int service);				    /* L2 */
void verify_explained(struct sim *sim, int node, const struct core_update *update); /* S6 */

/* ---- verify_command.c: S6 -------------------------------------------------------------------- */

void verify_done(struct sim *sim, int node, const struct core_command *command);

/* ---- verify_replica.c: S2 and S3 ------------------------------------------------------------- */

/* The local disk wrongly believes that it is connected. No write completes until DRBD notices that,
   and calls the fence-peer handler. */
bool is_half_connected(const struct volume *volume, int side);
void verify_promoted(struct sim *sim, int node, int service);
void verify_serving(struct sim *sim, int node, int service);
void verify_discarded(struct sim *sim, int service, int side); /* only as the operator requested */
/* After a resync to that side, which lacked so many acknowledged writes before. */
void verify_resynced(struct sim *sim, int service, int side, unsigned lacked);
void verify_invalidated(struct sim *sim, int service, int side); /* before it is emptied */
void verify_advice(struct sim *sim, int service, int node); /* to discard that node's replica */

/* ---- verify_race.c: two nodes that fence each other ------------------------------------------ */

void verify_cut_off(struct sim *sim); /* after each event */
void verify_shot(struct sim *sim);    /* L1: after a BMC has acted */

/* ---- verify_power.c: a fenced node is powered on again --------------------------------------- */

bool verify_awaits_power_on(const struct sim *sim, int node);
void verify_power_on(struct sim *sim, int node); /* after each event */

/* ---- verify_guest.c: a paused guest that has been replaced ----------------------------------- */

/* Other nodes take it for off, but it is suspended, or paused together with its watchdog. */
bool verify_counts_as_off(const struct sim *sim, int node);
void verify_replacing(struct sim *sim, int node, int service); /* that node starts the service */
void verify_restored(struct sim *sim, int node);	       /* it has got its old memory back */
void verify_replaced(struct sim *sim, int node);	       /* after each event */

/* ---- verify_memory.c: who can know what became of a lost node -------------------------------- */

bool has_leases(const struct sim *sim);
void verify_booted(struct sim *sim, int node);
void verify_paused(struct sim *sim, int node, uint64_t pause_ms); /* when it resumes */
void verify_state_lost(struct sim *sim, int node);
void verify_claimed(struct sim *sim, int node, const struct reason *acquired);
void verify_heard(struct sim *sim, int node, int other);
void verify_ended(struct sim *sim, int node); /* its daemon */
void verify_proofs(struct sim *sim);	      /* after each event */
/* The node knows that its lost peer's replica expires by continue_alone_after. */
bool verify_knows_expiry(const struct sim *sim, int node, int service);
/* Why the node cannot know that its replica is complete; EXCUSE_NONE: it can. */
enum sim_excuse verify_doubt(const struct sim *sim, int node, int service);

#endif
