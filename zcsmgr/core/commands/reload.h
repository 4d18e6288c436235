/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_RELOAD_H
#define ZCSMGR_CORE_RELOAD_H

#include "model.h"

/* A message asks this node to read its configuration file. */
void reload_requested(struct core *core, uint64_t id);
/* The file was read, or could not be. */
void reload_staged(struct core *core, bool ok, const struct config *config);
/* Activates the configuration with this digest, if all nodes have read it. */
void reload_commit(struct core *core, uint64_t digest);
/* A change of the lease needs all nodes. Returns the first missing node, or CORE_NONE. */
int reload_absent(const struct core *core, const struct config *config);
/* Gives each configured service its entry in the state file. */
void reload_durable(struct core *core);
/* A node that may be running the service, and that `config` removes from the service's `nodes`, so
   that a start would no longer need clearance against it. CORE_NONE: there is none. */
int reload_dropped_node(const struct core *core, const struct service *service,
			const struct config *config);
/* Sets the initial values of a new core. */
void reload_init(struct core *core);
/* Whether a node is still removing resources for that request. */
bool reload_is_being_prepared(const struct core *core, uint64_t request);
/* Advances this node's removal of resources. Call it in every step. */
void reload_prepare(struct core *core);

#endif
