/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_HANDOVER_H
#define ZCSMGR_CORE_HANDOVER_H

#include "model.h"

/* The node's release of the service was delivered. */
void handover_released(struct core *core, struct service *service, int node);
/* Ends the handover once the service is active, or no longer wanted. Ends this node's standby if
 * the target is lost. */
void handover_advance(struct core *core, struct service *service);
/* Takes the node out of standby, so that it gets its services back. */
void handover_end_standby(struct core *core, int node);
/* A start has failed on this node. True: it was planned, and this node must now release the service
   for another one. */
bool handover_undo(struct core *core, struct service *service);
/* Whether the start in progress restores what ran on this node before a planned action. */
bool handover_is_way_back(const struct core *core, const struct service *service);

#endif
