/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the fencing layer: fence agents, fence-peer calls, the lease and the watchdog. */
#ifndef ZCSMGR_CORE_FENCING_DATA_H
#define ZCSMGR_CORE_FENCING_DATA_H

#include "core.h"

enum { HANDLER_CALLS = CORE_ANSWERS, LEASE_HEARTBEATS = 64 };

/* A call of DRBD's fence-peer handler that waits for its answer. */
struct handler_call {
	bool used;
	uint64_t id;
	struct service *service;
	int peer; /* DRBD's node id, or CORE_NONE */
	uint64_t asked_ms, deadline_ms;
};

/* A state message that this node has sent. */
struct heartbeat {
	uint32_t sequence;
	uint64_t sent_ms;
	uint64_t lease_ms; /* the expiry of the lease that the message reported */
};

/* ---- for each node (struct node) ------------------------------------------------------------- */

/* What decides whether that node would fence a lost node.
   Owner: fencer.c */
struct node_fencer {
	uint32_t met[CORE_NODES]; /* nodeids of the daemons that it has heard; 0: unused */
};

/* What decides the fencing delay, since the node was lost.
   Owner: fence_race.c */
struct node_race {
	uint64_t out_ms;       /* when the node left the ring; valid while it is out */
	uint64_t cut_off_ms;   /* when our own node was last isolated; 0: it was not */
	enum core_probe probe; /* who answered on the clients' network */
};

/* The progress of fencing the node.
   Owner: fencing.c */
struct node_fencing {
	uint64_t deadline_ms;  /* when a power-off agent gives up; 0: no deadline */
	uint64_t ignored_ms;   /* when all services of the node were last in maintenance */
	uint64_t awaited_ms;   /* since when a disk waits for it to outdate its replica; 0: none */
	uint64_t answered_ms;  /* when the last query of the power status ended */
	uint64_t off_ms;       /* when our agent last found the node off */
	uint64_t stays_off_ms; /* after a crash test, no power-on before this time */
	uint64_t planned_ms;   /* when it will be fenced, for `why`; 0: not planned */
	bool requested;	       /* the operator has requested fencing, even of a healthy node */
	uint64_t request_ms;   /* when the operator did so */
	uint32_t request_sequence; /* our first state that reports the request */
	bool abandoned;		   /* the last power-off was given up at its deadline */
	bool crash_test; /* the power-off is no proof: failover proceeds as after a crash */
};

/* Retries of the fence agent, for power-off and power-on alike.
   Owner: fencing.c
   Also: power.c (failures, next_ms) */
struct node_retry {
	unsigned failures; /* consecutive failures */
	uint64_t next_ms;  /* no agent is called before this time */
};

/* Powering the node on again.
   Owner: power.c */
struct node_power {
	bool on_due;	       /* we must power the node on */
	bool left_off;	       /* a lost fencer, or a cancelled request, may have left it off */
	uint64_t cancelled_ms; /* when our power-off request was cancelled */
};

/* ---- for each service (struct service) ------------------------------------------------------- */

/* Whether the lost active node still serves clients.
   Owner: power_cycle.c */
struct service_power_cycle {
	unsigned unanswered; /* consecutive probes of the VIP without an answer */
};

/* The DRBD connections that other nodes report.
   Owner: lost_lease.c */
struct service_peer_disks {
	uint64_t connected_ms; /* when one last connected */
	uint64_t lost_ms;      /* when one last disconnected */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* The calls of DRBD's fence-peer handler that wait for an answer.
   Owner: fence_peer.c */
struct core_handler_calls {
	struct handler_call slots[HANDLER_CALLS];
	unsigned used; /* all slots from this index on are free */
};

/* How long this node may run services without the majority.
   Owner: lease.c */
struct core_lease {
	uint64_t until_ms;	  /* when the lease expires */
	bool proved;		  /* `until_ms` rests on a heartbeat that proved the majority */
	uint64_t proved_since_ms; /* since when `proved` is true */
	bool unvoted;		  /* renewed without quorum since all nodes were last here */
	uint32_t shortest_ms;	  /* the shortest length that peers may count on */
	uint64_t alone_ms;	  /* when we last held the only usable replica; 0: never */
	uint64_t doubt_ms;   /* after a clock jump, the node does not self-fence before this time */
	uint64_t echo_ms;    /* when the last delivered heartbeat was sent */
	uint64_t proof_ms;   /* when the last heartbeat that proved the majority was sent */
	uint64_t adopted_ms; /* when we connected with inherited services; 0: we did not */
	struct heartbeat heartbeats[LEASE_HEARTBEATS]; /* our most recent states */
};

/* The watchdog that enforces the lease.
   Owner: lease.c */
struct core_watchdog_state {
	uint32_t timeout_ms;	  /* 0: not armed */
	uint64_t armed_ms;	  /* when it was armed; 0: by an earlier daemon */
	bool known;		  /* false: `timeout_ms` is assumed from an earlier daemon */
	uint32_t guard;		  /* id of our request that it stay armed if we die; 0: none */
	uint32_t guard_count;	  /* the last such id that was issued */
	uint32_t guard_obeyed;	  /* the last such id that was confirmed */
	uint64_t guard_since_ms;  /* since when a start waits for that; 0: none does */
	bool disarming;		  /* our states report the watchdog as not armed */
	uint32_t disarm_sequence; /* the first state that did so; 0: not sent yet */
	bool disarmed;		  /* all peers know, and we have requested the disarming */
};

#endif
