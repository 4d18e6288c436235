/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Derives the state of a peer, and forgets proof against it; see peer_state.h. */
#include "peer_state.h"

#include "reports.h"
#include "view.h"

static enum peer_state of_absent(const struct node *node)
{
	if (node->proof.fenced)
		return PEER_STATE_OFF;
	if (node->daemon.goodbye)
		return PEER_STATE_LEFT;
	if (node->proof.confirmed)
		return PEER_STATE_CONFIRMED;
	return node->presence.in_ring ? PEER_STATE_DESERTED : PEER_STATE_LOST;
}

enum peer_state peer_state_of(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	if (!node->presence.present)
		return of_absent(node);
	if (view_counts(core, index))
		return node->daemon.goodbye ? PEER_STATE_LEAVING : PEER_STATE_HERE;
	return node->presence.in_ring ? PEER_STATE_SILENT : PEER_STATE_GHOST;
}

static void void_proof(struct node *node)
{
	reports_forget_goodbye(node);
	node->proof.fenced = node->proof.was_off = node->proof.unsent = false;
	node->proof.confirmed = node->proof.loss_accepted = false;
}

void peer_state_forget(struct node *node)
{
	void_proof(node);
	node->proof.was_down = false;
}

void peer_state_forget_absent(struct core *core)
{
	node_each(core, i)
		if (!core->nodes[i].presence.present)
			void_proof(&core->nodes[i]);
}

/* A guest that was only suspended may have resumed meanwhile, and may run its services with the
   third vote. So a start needs new proof, unless its "off" has given us quorum all along. */
void peer_state_quorum_returned(struct core *core)
{
	node_each(core, i)
		if (!core->nodes[i].presence.in_ring && !view_off_gives_quorum(core, i))
			core->nodes[i].proof.fenced = core->nodes[i].proof.unsent = false;
}

void peer_state_fenced(struct node *node, bool by_us)
{
	node->proof.fenced = node->proof.was_off = node->proof.was_down = true;
	node->proof.unsent = node->proof.unsent || by_us;
}

void peer_state_proof_sent(struct node *node)
{
	node->proof.unsent = false;
}

void peer_state_confirmed(struct node *node, bool loss_accepted)
{
	node->proof.confirmed = node->proof.was_down = true;
	node->proof.loss_accepted = node->proof.loss_accepted || loss_accepted;
}
