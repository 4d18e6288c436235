/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FOREIGN_ADDRESS_H
#define ZCSMGR_CORE_FOREIGN_ADDRESS_H

#include "model.h"

/* The VIP that another machine answers for, or else the service's first; CORE_NONE: it has none. */
int foreign_address_resource(const struct service *service);
/* Probes whether another machine answers for the VIP, at most every DETECT_INTERVAL_MS. */
void foreign_address_probe(struct core *core, struct service *service, bool ignore_peers);
/* That probe has ended. */
void foreign_address_probed(struct core *core, struct service *service, bool answered);
/* The VIP failed to start because another machine has it. */
void foreign_address_met(struct core *core, struct service *service, int resource);
/* Another node holds the service, so it is that node which answers for the VIP. */
void foreign_address_forget(struct core *core, struct service *service);
/* The VIP is up on this node. */
void foreign_address_is_ours(struct service *service);

#endif
