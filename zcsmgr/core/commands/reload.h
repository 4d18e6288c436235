/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_RELOAD_H
#define ZCSMGR_CORE_RELOAD_H

#include "model.h"

/* A message tells this node to read its file. */
void reload_ordered(struct core *core, uint64_t id);
/* The file was read, or could not be. */
void reload_staged(struct core *core, bool ok, const struct config *config);
/* The configuration with this digest comes into force, if all nodes have it. */
void reload_commit(struct core *core, uint64_t digest);
/* If the lease changes, all nodes are needed: the first one that is not here, or CORE_NONE. */
int reload_absent(const struct core *core, const struct config *config);
/* Gives each service of the configuration its place in what is stored. */
void reload_durable(struct core *core);
/* A node that may be running the service, and that this configuration takes out of the service's
   `nodes`, so that no start would need clearance against it any more. CORE_NONE: there is none. */
int reload_dropped_node(const struct core *core, const struct service *service,
			const struct config *config);
/* Sets the initial values of a new core. */
void reload_init(struct core *core);

#endif
