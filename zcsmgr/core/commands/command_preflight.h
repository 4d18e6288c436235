/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_COMMAND_PREFLIGHT_H
#define ZCSMGR_CORE_COMMAND_PREFLIGHT_H

#include "model.h"

/*
 * Whether the command may interrupt the service, to start it again on the node `target`. False: the
 * command waits for the preflight checks, or has been answered.
 */
bool command_preflight(struct core *core, struct command *waiting, struct service *service,
		       int target);
/* The same for all services that are active on the node, which the command makes it give up. */
bool command_preflight_node(struct core *core, struct command *waiting, int node);

#endif
