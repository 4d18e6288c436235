/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SELF_FENCE_H
#define ZCSMGR_CORE_SELF_FENCE_H

#include "model.h"

/* Self-fences now, because this node runs a service that it must not. */
void self_fence_at_once(struct core *core, enum reason_code why, struct service *service, int node);
/* A service cannot be stopped on this node. Self-fences once the other services have moved away,
   unless the node is not at fault. */
void self_fence_for_stop(struct core *core, struct service *service, int resource);
void self_fence_advance(struct core *core);

#endif
