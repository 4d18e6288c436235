/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_AVAILABILITY_H
#define ZCSMGR_CORE_AVAILABILITY_H

#include "model.h"

/* As that node tells; PHASE_STOPPED if it is not in contact. */
enum core_phase availability_phase(const struct core *core, const struct service *service,
				   int node);
/* The service is active on that node, as that node tells itself. */
bool availability_is_active(const struct core *core, const struct service *service, int node);
/* Some node in contact has something of the service up, or has not found out yet. */
bool availability_is_held(const struct core *core, const struct service *service);
/* The service will be active somewhere, or fail, without an operator. */
bool availability_is_coming(struct core *core, struct service *service);

/* The command waits, since that node may be able to serve in a moment; CORE_NONE: any node. */
bool availability_soon(struct core *core, const struct command *waiting, struct service *service,
		       int node);
/* Others can serve what the command takes from its node, or the operator insists. False: it waits
   for that, or was refused. */
bool availability_elsewhere(struct core *core, struct command *waiting);

#endif
