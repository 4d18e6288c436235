/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the failover layer: claims, and the conditions of a start. */
#ifndef ZCSMGR_CORE_FAILOVER_DATA_H
#define ZCSMGR_CORE_FAILOVER_DATA_H

#include "core.h"

/* ---- for each service (struct service) ------------------------------------------------------- */

/* Which node holds the service, as all members of the view know it.
   Owner: claim.c
   Also: adoption.c (*) */
struct claim {
	int node; /* CORE_NONE: nobody */
	uint64_t epoch;
	uint64_t view; /* in which it was acquired; 0: learned from the holder's state */
};

/* What is known in the current view only.
   Owner: claim.c */
struct service_view {
	uint64_t epoch; /* the highest epoch that was reported or acquired */
};

/* The conditions of the start in progress.
   Owner: advance.c
   Also: service.c (by_interlock, ready, view, wait_stored) */
struct service_start {
	uint64_t view;	      /* the view that allowed the start */
	uint64_t wait_stored; /* the write of the state file that it waits for; 0: none */
	bool ready;	      /* it waits only until the watchdog would outlive this daemon */
	bool peer_fenced;     /* all other nodes of the service were fenced */
	bool peers_released;  /* see clearance_all_released() */
	bool way_back;	      /* this node ran the service a moment ago, and no other node does */
	bool by_interlock;    /* clearance rests on DRBD's roles: recheck after promotion */
};

/* The child process of that operation.
   Owner: outcome.c */
struct service_child {
	bool stuck;	   /* it cannot be killed */
	uint64_t stuck_ms; /* since when it is stuck */
};

/* Our attempt to claim the service.
   Owner: acquire.c */
struct service_acquire {
	uint64_t sent_ms;   /* when the last attempt was sent; 0: the next need not wait */
	uint32_t sequence;  /* our first state after that attempt */
	uint64_t awaits_ms; /* since when we wait for a preferred node; 0: we do not */
	int logged_winner;  /* the elected node that was logged last, or CORE_NONE */
};

#endif
