/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_CLEARANCE_H
#define ZCSMGR_CORE_CLEARANCE_H

#include "model.h"

enum { UNSURE_MS = 30000 }; /* for a node to probe its resources */

/* The proof against one node; CLEARANCE_NONE: it may be running the service. */
enum clearance clearance_against(const struct core *core, const struct service *service, int node);
/* Fills cleared[CORE_NODES] with the proof against each node. True: no needed proof is missing. */
bool clearance_all(const struct core *core, const struct service *service, uint8_t *cleared);
/* Whether the expiry of a lost node's lease proves that it does not run the service. */
bool clearance_by_expiry(const struct core *core, const struct service *service);
/* Whether a delivered acquire with the proof `carried` overrides an existing claim. */
bool clearance_supersedes(const struct core *core, const struct claim *claim,
			  enum clearance carried);
/* A node that may be running the service, regardless of who answers for the VIP; or CORE_NONE. */
int clearance_suspect(const struct core *core, const struct service *service);
/* Whether an unreachable node may be running the service, or may take it without the operator. */
bool clearance_may_act(const struct core *core, const struct service *service, int node);
/* Whether a start on this node needs clearance against that node. */
bool clearance_is_needed(const struct core *core, const struct service *service, int node);
/* Whether every other node has reported that it does not run the service, or was powered off. If a
   switch then answers for the VIP with the MAC address of such a node, its cache is out of date. */
bool clearance_all_released(const struct core *core, const struct service *service);

#endif
