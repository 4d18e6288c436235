/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_STATE_H
#define ZCSMGR_CORE_STATE_H

#include "model.h"

/* What this node would report about the service now. */
struct service_state state_of_service(const struct core *core, const struct service *service);
/* Sends our state if it has changed, or if an interval has passed. */
void state_send(struct core *core);
/* The last report of a peer, or `self`, which is newer than the last report of this node. */
const struct service_state *state_of_node(const struct core *core, const struct service *service,
					  int node, const struct service_state *self);
/* The timeout of the node's watchdog; 0: not armed. */
uint32_t state_watchdog_ms(const struct core *core, int node);

#endif
