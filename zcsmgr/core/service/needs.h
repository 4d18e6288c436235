/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_NEEDS_H
#define ZCSMGR_CORE_NEEDS_H

#include "model.h"

/* For `unmet`, see CORE_NEEDS_MET. */
void needs_take(struct core *core, struct service *service, unsigned unmet);
unsigned needs_unmet(const struct service *service);
/* Whether the active service has lacked a unit for long enough to move. Call it in every step. */
bool needs_must_move(struct core *core, struct service *service);
/* Call before a reload gives the service that configuration. */
void needs_reconfigure(struct service *service, const struct service_config *config);

#endif
