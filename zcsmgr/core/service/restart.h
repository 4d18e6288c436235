/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_RESTART_H
#define ZCSMGR_CORE_RESTART_H

#include "model.h"

/* The operator's request was delivered. It is ignored unless the service is active on this node.
   resource CORE_NONE: all resources above the DRBD disk. */
void restart_requested(struct core *core, struct service *service, int resource, uint64_t request);
/* Notes the end of the restart, so that our state reports it. */
void restart_note_end(struct core *core, struct service *service);
/* The optional resource that is being restarted on request, as a bit mask; 0: none. */
uint32_t restart_optional(const struct service *service);

#endif
