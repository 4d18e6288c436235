/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SELF_FENCE_H
#define ZCSMGR_CORE_SELF_FENCE_H

#include "model.h"

/* This node runs what it must not. */
void self_fence_at_once(struct core *core, enum reason_code why, struct service *service, int node);
/* A service cannot be stopped here: the node is reset once its other services have moved away,
   unless this is not its fault. */
void self_fence_for_stop(struct core *core, struct service *service, int resource);
void self_fence_advance(struct core *core);

#endif
