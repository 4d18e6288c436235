/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the lowest layer: the local phase, derived values, the outbox and the state file. */
#ifndef ZCSMGR_CORE_MODEL_DATA_H
#define ZCSMGR_CORE_MODEL_DATA_H

#include "core.h"

/* The phases of fencing a lost node; see fencing.c. */
enum fencing_phase {
	FENCING_IDLE,
	FENCING_QUERYING,
	FENCING_WAITING,
	FENCING_POWERING_OFF,
	FENCING_CANCELLING,
	FENCING_POWERING_ON,
};

/* ---- for each node (struct node) ------------------------------------------------------------- */

/* The fence agent that we run against the node.
   Owner: fence_agent.c
   Also: fencing.c (id, off_sent_ms, phase) */
struct node_agent {
	uint64_t id; /* of the running agent; 0: none runs */
	enum fencing_phase phase;
	uint64_t began_ms;    /* when the agent was called */
	uint64_t incarnation; /* of the node's daemon at that time; 0: none ran */
	uint64_t off_sent_ms; /* when we requested the power-off; 0: we have not */
};

/* ---- for each service (struct service) ------------------------------------------------------- */

/* The phase of the service on this node.
   Owner: phase.c */
struct service_local {
	enum core_phase phase;
	uint64_t since_ms; /* when the phase began */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* The calls of core_step().
   Owner: core.c */
struct core_steps {
	bool started;	 /* the first step was taken */
	uint64_t wall_s; /* the wall clock of the current event */
};

/* Values derived from `config` and `settings`; see model_index().
   Owner: model.c */
struct core_index {
	enum core_mode mode;
	uint32_t lease_ms;	   /* the configured length of the lease */
	uint32_t replica_lease_ms; /* of our standby replicas (expiry.c); 0: they have none */
	uint32_t longest_lease_ms; /* the longest earlier one that peers may count on */
	uint64_t lease_changed_ms; /* when the length last changed */
	uint32_t lease_sequence;   /* our first state that reports the new length */
};

/* What is to be sent.
   Owner: model.c */
struct core_outbox {
	uint64_t last_id;	   /* the last id of an operation, fence agent or message */
	bool state_due;		   /* our state has changed, and is sent at the end of this step */
	uint64_t state_sent_ms;	   /* when our state was last sent; 0: not yet */
	uint32_t changed_sequence; /* our first state since claims, settings or peers changed */
};

/* Writes of the state file, which are numbered.
   Owner: storing.c */
struct core_store {
	bool due;	   /* another write is needed */
	uint64_t running;  /* the write in progress; 0: none */
	uint64_t sequence; /* the last write that began */
	uint64_t began_ms; /* when that write began */
	uint64_t done;	   /* the last write that succeeded */
	bool failed;	   /* the last write failed, or hangs */
	uint64_t retry_ms; /* when a failed write is retried */
};

#endif
