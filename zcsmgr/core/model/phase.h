/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PHASE_H
#define ZCSMGR_CORE_PHASE_H

#include "model.h"

/* Whether a node in this phase claims the service. */
bool phase_claims(enum core_phase phase);
/* Whether the service is stopped on this node, and no child process works on it. */
bool phase_is_idle(const struct service *service);
/* Whether an acquire of ours may still be delivered, which would make this node active. */
bool phase_is_acquiring(const struct core *core, const struct service *service);
/* Whether a resource of the service is up on this node, or may soon be. */
bool phase_is_at_work(const struct service *service);
/* Whether this node has claimed the service, but has not begun to start it. */
bool phase_is_untouched(const struct core *core, const struct service *service);
void phase_set(struct core *core, struct service *service, enum core_phase phase);
/* The phase is unknown until the resources are probed. */
void phase_init(const struct core *core, struct service *service);

#endif
