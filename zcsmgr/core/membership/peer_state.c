/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "peer_state.h"

#include "view.h"

static enum standing of_absent(const struct node *node)
{
	if (node->fenced)
		return PEER_STATE_OFF;
	if (node->goodbye)
		return PEER_STATE_LEFT;
	if (node->confirmed)
		return PEER_STATE_CONFIRMED;
	return node->in_ring ? PEER_STATE_DESERTED : PEER_STATE_LOST;
}

enum standing peer_state_of(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	if (!node->present)
		return of_absent(node);
	if (view_counts(core, index))
		return node->goodbye ? PEER_STATE_LEAVING : PEER_STATE_HERE;
	return node->in_ring ? PEER_STATE_SILENT : PEER_STATE_GHOST;
}

void peer_state_forget(struct node *node)
{
	node->goodbye = node->fenced = node->fenced_untold = false;
	node->confirmed = node->loss_accepted = false;
}

void peer_state_forget_absent(struct core *core)
{
	node_each(core, i)
		if (!core->nodes[i].present)
			peer_state_forget(&core->nodes[i]);
}
