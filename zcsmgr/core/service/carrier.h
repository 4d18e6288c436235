/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_CARRIER_H
#define ZCSMGR_CORE_CARRIER_H

#include "model.h"

/* The interface of the service's VIP has gained or lost its carrier. */
void carrier_take(struct core *core, struct service *service, bool ok);
/* The gateway has begun or ceased to answer this node. */
void carrier_gateway(struct core *core, bool reached);
/* Whether there are VIPs, and none of their interfaces has a carrier on this node. */
bool carrier_is_lost(const struct core *core);
/* Whether a peer has had a carrier, and this node none, for `carrier_grace`. */
bool carrier_must_move(struct core *core, struct service *service);
/* Another gateway is configured, and has not been probed yet. */
void carrier_forget_gateway(struct core *core);

#endif
