/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCING_DUE_H
#define ZCSMGR_CORE_FENCING_DUE_H

#include "model.h"

/* When the lost node is to be fenced by the one whose turn is first; 0: not as things are. */
uint64_t fencing_due_ms(const struct core *core, int node);

/* When contact with the node was lost altogether: both sides see that at about the same time. */
uint64_t fencing_lost_ms(const struct core *core, int node);

/* A node that is here could serve one of the services of the lost node. */
bool fencing_could_serve(const struct core *core, int node);

/* It is due, but its power must not be cut as long as that is so. */
bool fencing_may_hit_server(const struct core *core, int node);

/* A disk is connected to the node, so its kernel is alive. */
bool fencing_disk_lives(const struct core *core, int node);

#endif
