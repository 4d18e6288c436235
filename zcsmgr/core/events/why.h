/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_WHY_H
#define ZCSMGR_CORE_WHY_H

#include "model.h"

/* Adds the reasons to a status whose other fields are set. `self` is this node's current state. */
void why_of_service(const struct core *core, struct core_service_status *status,
		    const struct service *service, int holder, const struct service_state *self);

#endif
