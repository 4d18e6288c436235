/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_INTENT_H
#define ZCSMGR_CORE_INTENT_H

#include "model.h"

/* True: theirs is newer, and was taken over. */
bool intent_merge(struct core_intent *ours, const struct core_intent *theirs);
void intent_set(struct core *core, struct core_intent *intent, uint32_t value);

/* What is remembered of a node. NULL: there is no room for another one. */
struct core_durable_node *intent_node(struct core *core, uint32_t nodeid);
struct core_intent *intent_standby(struct core *core, uint32_t nodeid);
bool intent_is_standby(const struct core *core, int node);

bool intent_is_stopped(const struct service *service);
/* We are to keep the service up somewhere: it is neither stopped nor in maintenance. */
bool intent_wants_up(const struct service *service);
/* Where the operator wants the service; CORE_NONE: anywhere. */
int intent_target(const struct core *core, const struct service *service);
/* How many resources of the stack are wanted, on the target alone; 0: all, or none. */
unsigned intent_until(const struct service *service);
/* The service may run on that node, in part or as a whole. */
bool intent_allows(const struct core *core, const struct service *service, int node);
/* How many resources this node keeps up while it holds the service. */
unsigned intent_height(const struct core *core, const struct service *service);

#endif
