/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What can that node be doing? The flags of presence.c, silence.c and fencing.c together say one of
 * these. What follows from it for a service depends on more: see clearance.c (may the node be
 * running it?), fence_peer.c (may it use its copy?) and fencing_due.c (must its power be cut?).
 */
#ifndef ZCSMGR_CORE_PEER_STATE_H
#define ZCSMGR_CORE_PEER_STATE_H

#include "model.h"

enum peer_state {
	/* Its daemon is a member of this view, and is heard. */
	PEER_STATE_HERE,    /* it takes part in the decisions: what it tells is true */
	PEER_STATE_LEAVING, /* it has said goodbye, and holds nothing any more */
	/* Its daemon says nothing, or is gone, but its machine may be at work. */
	PEER_STATE_SILENT, /* the daemon hangs */
	PEER_STATE_GHOST,  /* the node is out of corosync's ring, and still in the process group */
	PEER_STATE_DESERTED, /* corosync runs there, and no daemon: it was killed, or never started
			      */
	PEER_STATE_LOST,     /* out of contact */
	/* It runs nothing. */
	PEER_STATE_LEFT,      /* its daemon said goodbye before it ended */
	PEER_STATE_OFF,	      /* its fence agent has proved that */
	PEER_STATE_CONFIRMED, /* the operator says so */
};

enum peer_state peer_state_of(const struct core *core, int node);
/* The node is back, or may have been: that it was proved off means nothing any more. */
void peer_state_forget(struct node *node);
void peer_state_forget_absent(struct core *core);

#endif
