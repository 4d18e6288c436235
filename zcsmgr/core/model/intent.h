/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_INTENT_H
#define ZCSMGR_CORE_INTENT_H

#include "model.h"

/* The values of a node's intent `standby`. Older daemons set only the first two, and read any value
   but 0 as standby. */
enum standby { STANDBY_NONE, STANDBY_PLAIN, STANDBY_FORCED };

/* Adopts their intent if it is newer, and returns whether it was. */
bool intent_merge(struct core_intent *ours, const struct core_intent *theirs);
void intent_set(struct core *core, struct core_intent *intent, uint32_t value);

/* The node's entry in the state file, which is created if needed. NULL: there is no room. */
struct core_durable_node *intent_node(struct core *core, uint32_t nodeid);
struct core_intent *intent_standby(struct core *core, uint32_t nodeid);
enum standby intent_standby_of(const struct core *core, int index);
bool intent_is_standby(const struct core *core, int node);

bool intent_is_stopped(const struct service *service);
/* Whether the cluster must keep the service up: it is neither stopped nor in maintenance. */
bool intent_wants_up(const struct service *service);
/* The node on which the operator wants the service; CORE_NONE: any node. */
int intent_target(const struct core *core, const struct service *service);
/* The number of resources that `start --until` wants on the target node; 0: all, or none. */
unsigned intent_until(const struct service *service);
/* Whether the intents allow the service, or a part of it, on the node. */
bool intent_allows(const struct core *core, const struct service *service, int node);
/* The number of resources that this node keeps up while it is the active node. */
unsigned intent_height(const struct core *core, const struct service *service);

#endif
