/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_CLAIM_H
#define ZCSMGR_CORE_CLAIM_H

#include "message.h"

/* The state of a node was delivered. */
void claim_learn(struct core *core, struct service *service, int node, enum core_phase phase,
		 uint64_t epoch);
/* An acquire of a node was delivered. */
void claim_acquire(struct core *core, int node, const struct message *message);
/* Forgets the epochs that were seen in the previous view. */
void claim_new_view(struct core *core);
/* The node's daemon has exited cleanly, which ends its claims. */
void claim_node_left(struct core *core, int node);
/* Applies the new indexes of `count` nodes. A node that is no longer listed loses its claim. */
void claim_renumber(struct service *service, const int *new_index, unsigned count);

#endif
