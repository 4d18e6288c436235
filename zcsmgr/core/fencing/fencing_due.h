/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCING_DUE_H
#define ZCSMGR_CORE_FENCING_DUE_H

#include "model.h"

/* When the first fencer must fence the lost node; 0: fencing is not due. */
uint64_t fencing_due_ms(const struct core *core, int node);

/* Whether a disk here is frozen until that online node outdates its replica. */
bool fencing_awaits_outdate(const struct core *core, int node);

/* When all contact with the node was lost. Both sides see that at about the same time. */
uint64_t fencing_lost_ms(const struct core *core, int node);

/* Whether a node of this view could run one of the services of the lost node. */
bool fencing_could_serve(const struct core *core, int node);

/* Whether the node must not be powered off, even if that is due: it may be serving clients. */
bool fencing_may_hit_server(const struct core *core, int node);

/* Whether the node is only queried, and not powered off: the proof that it was down has ended
   without a sign of the node, and nothing waits for new proof. */
bool fencing_spares(const struct core *core, int node);

/* Whether DRBD is still connected to the node, which means that its kernel is alive. */
bool fencing_disk_lives(const struct core *core, int node);
/* Whether the last attempt to fence the node has failed, and another one is planned. */
bool fencing_has_failed(const struct node *node);

#endif
