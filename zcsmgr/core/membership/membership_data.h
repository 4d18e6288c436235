/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the membership layer: hung daemons, and proof that a node is down. */
#ifndef ZCSMGR_CORE_MEMBERSHIP_DATA_H
#define ZCSMGR_CORE_MEMBERSHIP_DATA_H

#include "core.h"

/* ---- for each node (struct node) ------------------------------------------------------------- */

/* Whether its daemon hangs.
   Owner: silence.c */
struct node_silence {
	bool silent;	   /* the daemon is in the process group, but sends no messages */
	uint64_t heard_ms; /* when its last message arrived */
};

/* Proof that the node is down. A new daemon on the node voids the proof.
   Owner: peer_state.c */
struct node_proof {
	bool fenced;	    /* a fence agent has reported the node off */
	bool was_off;	    /* like `fenced`, but it stays true when quorum returns */
	bool was_down;	    /* it was proved down, and not seen since; outlasts the proof */
	bool unsent;	    /* we hold the proof back while the node is present */
	bool confirmed;	    /* the operator has confirmed that the node is down */
	bool loss_accepted; /* the operator has also accepted the loss of writes */
};

/* ---- for each service (struct service) ------------------------------------------------------- */

/* What may have happened while this node was out of contact.
   Owner: silence.c */
struct service_missed {
	bool perhaps_taken; /* a peer that lost us may have taken the service */
};

/* ---- once for the daemon (struct core) ------------------------------------------------------- */

/* Stalls of this daemon or of the local Corosync.
   Owner: silence.c */
struct core_stall {
	uint64_t stepped_ms; /* the time of the last step */
	uint32_t sequence;   /* our last state before this daemon stalled */
	uint64_t ended_ms;   /* when the last stall ended; 0: there was none */
	uint64_t length_ms;  /* an upper bound of its length */
};

#endif
