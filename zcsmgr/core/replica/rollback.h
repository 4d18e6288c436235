/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_ROLLBACK_H
#define ZCSMGR_CORE_ROLLBACK_H

#include "model.h"

void rollback_advance(struct core *core);
/* Whether DRBD is about to be disconnected and held, because this daemon is leaving. */
bool rollback_awaits_hold(const struct core *core, const struct service *service);
/* Whether the replica of that node, which has gone back, gets a full resync without a command. */
bool rollback_is_automatic(const struct core *core, const struct service *service, int node);
/* Whether this node has gone back with its memory, and must give up a service that it runs. */
bool rollback_must_self_fence(const struct core *core, const struct service *service);

#endif
