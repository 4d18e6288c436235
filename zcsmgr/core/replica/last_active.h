/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LAST_ACTIVE_H
#define ZCSMGR_CORE_LAST_ACTIVE_H

#include "model.h"

/* That node holds the service now. */
void last_active_claim(struct core *core, struct service *service, int node, uint64_t epoch);
/* That node has vanished without a word. */
void last_active_lost(struct core *core, int node);
/* Contact is lost: what happens from here on is not seen. */
void last_active_forget(struct core *core);
/* The last holder, for our state; 0: not known. */
uint32_t last_active_told(const struct service *service);
/* The state of another node was delivered. */
void last_active_heard(struct core *core, struct service *service, int node);

/* This node held the service last, and no other one has taken it or written to its copy since. */
bool last_active_names_us(const struct core *core, const struct service *service);
/* We acquire the service: a peer's report about our last epoch holds for the new one. */
void last_active_acquired(struct service *service, uint64_t epoch);

#endif
