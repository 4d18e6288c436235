/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_AVAILABILITY_H
#define ZCSMGR_CORE_AVAILABILITY_H

#include "model.h"

/* The phase that the node reports; PHASE_STOPPED if it does not take part in this view. */
enum core_phase availability_phase(const struct core *core, const struct service *service,
				   int node);
/* Whether the service is active on the node, by that node's own report. */
bool availability_is_active(const struct core *core, const struct service *service, int node);
/* Whether a node of this view has a resource of the service up, or is still probing. */
bool availability_is_held(const struct core *core, const struct service *service);
/* Whether the service will become active on some node, or fail, without the operator. */
bool availability_is_coming(struct core *core, struct service *service);
/* Whether the service is down, and coming up on a node where it has not failed. A planned command
   that has failed waits for that, so that it ends with the service available. */
bool availability_is_returning(struct core *core, struct service *service);

/* Whether the command should wait, because the node (CORE_NONE: any) may be ready in a moment. */
bool availability_soon(struct core *core, const struct command *waiting, struct service *service,
		       int node);
/* Whether other nodes can run the services that the command takes from its node, or the operator
   forces it. False: the command waits for that, or was refused. */
bool availability_elsewhere(struct core *core, struct command *waiting);

#endif
