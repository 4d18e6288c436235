/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PHASE_H
#define ZCSMGR_CORE_PHASE_H

#include "model.h"

/* In this phase a node holds the service. */
bool phase_claims(enum core_phase phase);
/* The service is stopped here, and no child works on it. */
bool phase_is_idle(const struct service *service);
/* An acquire of ours may still be delivered, and make this node the holder. */
bool phase_is_acquiring(const struct core *core, const struct service *service);
/* Something of the service is up here, or may soon be. */
bool phase_is_at_work(const struct service *service);
/* This node has claimed the service, and not begun to start it. */
bool phase_is_untouched(const struct core *core, const struct service *service);
void phase_set(struct core *core, struct service *service, enum core_phase phase);
/* The phase is unknown until the resources are probed. */
void phase_init(const struct core *core, struct service *service);

#endif
