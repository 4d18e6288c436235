/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the replica layer: which replica is up to date. */
#ifndef ZCSMGR_CORE_REPLICA_DATA_H
#define ZCSMGR_CORE_REPLICA_DATA_H

#include "node_state.h"

/* ---- for each service (struct service) ------------------------------------------------------- */

/* The node that was active last.
   Owner: last_active.c */
struct service_last_active {
	uint32_t nodeid;	/* as this daemon has observed; 0: unknown */
	uint64_t epoch;		/* of that node's claim */
	uint64_t witness_view;	/* the view in which a peer named us as last active */
	uint64_t witness_epoch; /* the epoch that the peer named */
};

/* The stamp of the local replica, which is in `durable`.
   Owner: stamps.c */
struct service_stamp {
	uint64_t period;	 /* in which the stamp last rose */
	uint64_t store;		 /* the write that completes its storing; 0: it is stored */
	uint64_t before;	 /* the stamp that is reported until then */
	uint64_t invalidated_ms; /* when the replica was invalidated; 0: not by this daemon */
	uint64_t met_ms;	 /* when DRBD was last seen to replicate; 0: not yet */
	uint64_t heard_ms;	 /* when the peer last reported a higher stamp; 0: not yet */
	bool logged;		 /* a rollback was logged, and is not repaired yet */
};

/* The local replica.
   Owner: replica.c
   Also: expiry.c (paired) */
struct service_replica {
	struct storage storage; /* as DRBD last reported it */
	bool paired;		/* both replicas were equal when they were last connected */
	uint64_t paired_epoch;	/* the epoch in which they were equal */
	bool denied;		/* DRBD reports a connection here, but not on the peer */
	uint64_t connected_ms;	/* when DRBD connected; 0: not since this daemon started */
	uint64_t lost_ms;	/* when DRBD disconnected; 0: not since this daemon started */
	uint32_t lost_sequence; /* our first state after DRBD disconnected */
	uint64_t apart_ms;	/* since when DRBD is disconnected with both online, or 0 */
	bool was_current;	/* the last result of replica_current() */
	/* The last report with a known state; storage is unknown while the monitor restarts. */
	struct storage last_known;
};

/* DRBD settings that void the proofs.
   Owner: unsafe.c */
struct service_unsafe {
	bool was_reported; /* by either node, since the replicas were last in sync without one */
	bool was_asynchronous; /* by this node, in the same time */
};

/* The last jump of our clock.
   Owner: jump_doubt.c */
struct service_jump {
	bool doubted;	   /* the peer has not answered since */
	uint64_t at_ms;	   /* when it was noticed */
	uint32_t sequence; /* our first state after it */
};

/* The active node's pledge not to write alone before the other nodes know.
   Owner: pledge.c */
struct service_pledge {
	bool ours;		/* we are the active node, and our pledge stands */
	uint32_t sequence;	/* our first state after our pledge ended */
	uint64_t noted_store;	/* after this write, both slots of the state file have the note */
	bool given;		/* the active node's last state contained its pledge */
	struct pledge reported; /* our part, as we report it */
	uint64_t equal_epoch;	/* acquired because a pledge proved the replicas equal */
};

/* The DRBD operation in progress, which runs beside `op`.
   Owner: drbd_op.c */
struct service_drbd_op {
	uint64_t id; /* 0: none is in progress */
	enum operation kind;
	uint64_t began_ms; /* when the last operation began */
	bool failed;	   /* the last operation failed */
	uint64_t next_ms;  /* no operation that resolves a lost peer begins before this time */
};

/* The operator's request to discard a replica after a split brain.
   Owner: split_brain.c */
struct service_split {
	uint64_t view;		      /* the view in which the request is valid */
	bool ended;		      /* the node that it names has reported the result */
	uint64_t request;	      /* identifies the request */
	uint32_t nodeid;	      /* the node whose replica is to be discarded */
	struct core_generations seen; /* the data generations that the request is about */
	uint32_t sequence;	      /* of our first state after the request */
	bool due;		      /* this node has yet to do its part */
	bool logged; /* we have logged a split brain that the hold hides from DRBD */
};

/* The progress of discarding the local replica.
   Owner: split_brain.c */
struct service_discard {
	enum discard state;
	uint64_t request; /* the request that `state` is about */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* The expiry of the local replicas.
   Owner: expiry.c */
struct core_expiry {
	uint64_t at_ms;		  /* from when the peer may write alone; UINT64_MAX: never */
	uint64_t acknowledged_ms; /* when we sent the last heartbeat that the peer acknowledged */
	uint32_t lease_ms;	  /* the replica lease in that heartbeat */
};

#endif
