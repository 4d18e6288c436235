/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of a peer, derived from the flags of presence.c, silence.c and fencing.c. What follows
 * for a service depends on more: see clearance.c (may the peer be running it?), fence_peer.c (may
 * the peer use its replica?) and fencing_due.c (must the peer be fenced?).
 */
#ifndef ZCSMGR_CORE_PEER_STATE_H
#define ZCSMGR_CORE_PEER_STATE_H

#include "model.h"

enum peer_state {
	/* The daemon is a member of this view, and sends messages. */
	PEER_STATE_HERE,    /* it takes part in decisions, and its reports are valid */
	PEER_STATE_LEAVING, /* it has announced a clean exit, and holds nothing */
	/* The daemon is hung or gone, but the machine may be running services. */
	PEER_STATE_SILENT,   /* the daemon hangs */
	PEER_STATE_GHOST,    /* out of Corosync's ring, but still in the process group */
	PEER_STATE_DESERTED, /* Corosync runs, but the daemon was killed or never started */
	PEER_STATE_LOST,     /* unreachable */
	/* The node runs no services. */
	PEER_STATE_LEFT,      /* the daemon exited cleanly */
	PEER_STATE_OFF,	      /* a fence agent has proved the node off */
	PEER_STATE_CONFIRMED, /* the operator has confirmed the node down */
};

enum peer_state peer_state_of(const struct core *core, int node);
/* Voids the proof that the node is off, because it is back. */
void peer_state_forget(struct node *node);
/* Voids the proof against all absent nodes, because we may have missed their return. */
void peer_state_forget_absent(struct core *core);
/* This node has quorum again, after a time without. */
void peer_state_quorum_returned(struct core *core);
/* The node is proved off. Proof by our own agent must still be sent to the peers. */
void peer_state_fenced(struct node *node, bool by_us);
void peer_state_proof_sent(struct node *node);
/* The operator has confirmed the node down. */
void peer_state_confirmed(struct node *node, bool loss_accepted);

#endif
