/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_CLEARANCE_H
#define ZCSMGR_CORE_CLEARANCE_H

#include "model.h"

enum { UNSURE_MS = 30000 }; /* for a node to find out what is up there */

/* The proof against one node; CLEARANCE_NONE: it may be running the service. */
enum clearance clearance_against(const struct core *core, const struct service *service, int node);
/* The proofs against all: fills cleared[CORE_NODES]. True: no node is left without one. */
bool clearance_all(const struct core *core, const struct service *service, uint8_t *cleared);
/* The end of a lost node's lease proves that it does not run the service. */
bool clearance_by_expiry(const struct core *core, const struct service *service);
/* An acquire that was just delivered stands against the claim that it has met. */
bool clearance_supersedes(const struct core *core, const struct claim *claim,
			  enum clearance carried);
/* A node that may be running the service, whatever answers for the address; CORE_NONE. */
int clearance_suspect(const struct core *core, const struct service *service);
/* A node out of contact may run the service, or take it, without an operator. */
bool clearance_may_act(const struct core *core, const struct service *service, int node);
/* No start of the service here without clearance against that node. */
bool clearance_is_needed(const struct core *core, const struct service *service, int node);

#endif
