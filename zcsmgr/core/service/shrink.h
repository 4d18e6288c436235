/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SHRINK_H
#define ZCSMGR_CORE_SHRINK_H

#include "model.h"

/* Begins to stop the top of an active service's stack, until `goal` resources are left. */
void shrink_begin(struct service *service, unsigned goal);
/* What the configuration still has is started again. */
void shrink_end(struct service *service);
/* Stops the next resource, if one is left and the service is idle. */
void shrink_advance(struct core *core, struct service *service);
/* Call for every operation that ends. True: it was such a stop, and is dealt with. */
bool shrink_ended(struct core *core, struct service *service, int resource, enum outcome outcome);
/* Whether the resource is down or going down on purpose, so that its monitor does not matter. */
bool shrink_has_taken(const struct service *service, int resource);

#endif
