/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LAST_ACTIVE_H
#define ZCSMGR_CORE_LAST_ACTIVE_H

#include "model.h"

/* Notes that the node has claimed the service. */
void last_active_claim(struct core *core, struct service *service, int node, uint64_t epoch);
/* The node was lost without a clean exit. */
void last_active_lost(struct core *core, int node);
/* Corosync is disconnected, so we no longer see which node is active. */
void last_active_forget(struct core *core);
/* The nodeid of the last active node, for our state message; 0: unknown. */
uint32_t last_active_report(const struct service *service);
/* The state of another node was delivered. */
void last_active_heard(struct core *core, struct service *service, int node);

/* Whether this node was active last, and no other node has since taken the service or written to
   its own replica. */
bool last_active_names_us(const struct core *core, const struct service *service);
/* We acquire the service: a peer's report about our last epoch holds for the new one. */
void last_active_acquired(struct service *service, uint64_t epoch);

#endif
