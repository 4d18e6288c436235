/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the events layer: membership, reports, and the daemon's exit. */
#ifndef ZCSMGR_CORE_EVENTS_DATA_H
#define ZCSMGR_CORE_EVENTS_DATA_H

#include "node_state.h"

/* ---- for each node (struct node) ------------------------------------------------------------- */

/* Whether the node and its daemon are members of the cluster.
   Owner: presence.c */
struct node_presence {
	bool in_ring;	   /* the node is a member of Corosync's ring */
	bool present;	   /* its daemon is a member of the process group */
	bool away;	   /* the node was unreachable at some time since its daemon last joined */
	uint64_t since_ms; /* when `present` last changed */
	uint32_t pid;	   /* of its daemon */
};

/* What its daemon has reported.
   Owner: receive.c
   Also: reports.c (acknowledged, goodbye, heard, incarnation, leaps, speaks, state,
   unheard) */
struct node_daemon {
	uint64_t incarnation;  /* identifies the current or last daemon; 0: no message yet */
	uint8_t speaks;	       /* its highest protocol version; 0: no message yet */
	bool heard;	       /* it has sent its state in the current view */
	bool seen;	       /* it has sent a state in a shared view, so it knows of our daemon */
	bool unheard;	       /* it joined, and was lost before it sent a state */
	bool goodbye;	       /* it announced a clean exit; cleared when a new daemon joins */
	bool leaps;	       /* one of its messages was rejected for impossible counters */
	uint32_t acknowledged; /* the latest of our states that it has acknowledged */
	struct node_state state; /* its last valid state; services are in `reported` */
};

/* ---- for each service (struct service) ------------------------------------------------------- */

/* What each node, ours included, has reported about the service.
   Owner: receive.c
   Also: reports.c (by) */
struct service_reported {
	struct service_state by[CORE_NODES];
	uint64_t unsure_ms[CORE_NODES]; /* since when its phase is unknown, or 0 */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* The state messages of this node, which are also its heartbeats.
   Owner: state.c */
struct core_state {
	uint32_t sequence; /* number of the last one */
};

/* Membership and quorum, as Corosync reports them.
   Owner: presence.c */
struct core_cluster {
	bool connected;	      /* to Corosync */
	uint64_t incarnation; /* identifies this daemon's connection */
	bool ring_known;      /* false while disconnected, or while a new ring is awaited */
	struct core_ring ring;
	uint64_t ring_ms; /* when the ring was reported */
	uint32_t ring_nodeids[CORE_NODES * 2];
	unsigned ring_size;
	bool relisted; /* Corosync's node list was read again, and is not applied yet */
	bool quorum_known;
	bool quorate;
	uint64_t quorate_ms;	      /* when quorum was reported for this ring */
	struct core_ring quorum_ring; /* the ring that `quorate` is about */
	uint64_t view;		      /* digest of the ring and the process group; 0: none */
	struct core_member members[CORE_NODES * 2]; /* of the process group, sorted */
	unsigned member_count;
};

/* The exit of this daemon.
   Owner: ending.c */
struct core_ending {
	bool shutdown;	     /* it hands its services over, then says goodbye */
	bool detaching;	     /* it leaves its services running */
	uint64_t since_ms;   /* when the exit began */
	uint64_t goodbye_ms; /* since when our states say goodbye; 0: not yet */
	uint64_t leaving_ms; /* since when a shutdown waits only for DRBD's hold; 0: not yet */
	bool done;
};

/* A power-off of this node that a peer has reported.
   Owner: receive.c */
struct core_peer_fencing {
	uint64_t until_ms; /* the BMC may act on the request until this time */
};

#endif
