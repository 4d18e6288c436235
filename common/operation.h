/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The resource operations that the core requests, and their outcomes. */
#ifndef ZCSMGR_OPERATION_H
#define ZCSMGR_OPERATION_H

enum operation {
	OPERATION_PROBE, /* is it up here? */
	OPERATION_START,
	OPERATION_STOP,
	OPERATION_DETECT, /* does another machine use it? (address: duplicate detection) */
	/* For a replicated disk, also while another operation is running: */
	OPERATION_OUTDATE,    /* mark this replica outdated, because it will miss writes */
	OPERATION_RESUME,     /* resume frozen I/O without the peer */
	OPERATION_DISCARD,    /* after a split brain: discard this replica's changes */
	OPERATION_RECONNECT,  /* on the surviving node: reconnect to that replica */
	OPERATION_HOLD,	      /* stop trying to connect to the peer; see storage.held */
	OPERATION_DISCONNECT, /* the same, but also end a connection */
	OPERATION_CONNECT,    /* end the hold */
	OPERATION_INVALIDATE, /* empty this replica for a full resync, and leave it held */
	/* Before a planned stop, beside any other operation: find what would make the stop or the
	   next start fail, in this resource and those above it. OUTCOME_BUSY: an obstacle. */
	OPERATION_PREFLIGHT,
};

/* A file that exists while a stack is new (leftovers.h). Its arguments are the run directory and
   the service's name. A start creates the file, and the daemon removes it. */
#define OPERATION_NEW_STACK "%s/new-stack-%s"

/* The same for a file that the daemon keeps while the service is in maintenance mode. */
#define OPERATION_MAINTENANCE "%s/maintenance-%s"

enum outcome {
	OUTCOME_OK,	   /* start, stop: done; detect: no other machine uses it */
	OUTCOME_UP,	   /* probe: all of it is up */
	OUTCOME_DOWN,	   /* probe: nothing of it is up */
	OUTCOME_PARTIAL,   /* probe: a part of it is up */
	OUTCOME_FOREIGN,   /* detect, or start of a VIP: another machine has the address */
	OUTCOME_FAILED,	   /* the operation failed */
	OUTCOME_BUSY,	   /* stop: it is in use, and up as before */
	OUTCOME_POSTPONED, /* start: a server outside of the cluster was missing; try again */
	OUTCOME_TIMEOUT,   /* it was killed at its deadline */
	OUTCOME_STUCK,	   /* it cannot be killed; a second outcome follows when it has ended */
};

/* What a monitor reports about a running resource. */
enum verdict {
	VERDICT_OK,
	VERDICT_FAILED,	 /* the resource does not work; events of the kernel count at once */
	VERDICT_TIMEOUT, /* no answer in time: the state of the resource is unknown */
	VERDICT_GONE,	 /* the resource is certainly down (unmounted, address deleted) */
	VERDICT_STOPPED, /* it is down after an orderly stop by somebody else, which is no failure
			  */
};

#endif
