/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_PASSING_H
#define ZCSMGR_CORE_PASSING_H

#include "model.h"

/* The refusal for the passing state that the service is in on that node: REASON_REFUSED_UNSETTLED,
   REASON_REFUSED_PROBING or REASON_REFUSED_IN_TRANSITION. REASON_NONE: its state may last. */
enum reason_code passing_state(const struct core *core, const struct service *service, int node);
/* The first node of this view that is still probing the service; CORE_NONE: there is none. */
int passing_probing_node(const struct core *core, const struct service *service);

/* Whether that is one of the refusals of passing_state(). */
bool passing_is_refusal(enum reason_code code);
/* Whether the command may still wait for a passing state to end. */
bool passing_may_wait(struct core *core, const struct command *waiting);

#endif
