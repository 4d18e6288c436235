/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SPLIT_BRAIN_H
#define ZCSMGR_CORE_SPLIT_BRAIN_H

#include "model.h"

/* Whether the local replica and the peer's have diverged. */
bool split_brain_is_known(const struct core *core, const struct service *service);
/* Whether the replicas of that node and its peer have no common data generation. */
bool split_brain_is_unrelated(const struct core *core, const struct service *service, int node);
/* Why the node's replica may not be discarded; REASON_NONE: it may. *about is the node that the
   reason refers to. `seen` has the generations that the operator saw, or is NULL. */
enum reason_code split_brain_obstacle(const struct core *core, const struct service *service,
				      int node, const struct core_generations *seen, int *about);
/* Whether a request to discard a replica is in progress. */
bool split_brain_is_under_way(const struct core *core, const struct service *service);
/* The progress of that request; DISCARD_NONE: it is void. */
enum discard split_brain_progress(const struct service *service, int node, uint64_t request);

/* A request to discard the node's replica was delivered. */
void split_brain_requested(struct core *core, struct service *service, int node,
			   const struct core_generations *seen, uint64_t request);
void split_brain_advance(struct core *core);
/* The operation that discards the local replica has ended. */
void split_brain_discard_ended(struct core *core, struct service *service, bool ok);

#endif
