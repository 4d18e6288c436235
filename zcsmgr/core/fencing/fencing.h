/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCING_H
#define ZCSMGR_CORE_FENCING_H

#include "model.h"

void fencing_advance(struct core *core);
/* A fence agent has ended. */
void fencing_ended(struct core *core, const struct core_event *event);
/* The operator wants the node switched off and on. With crash_test it is taken over as if nobody
   knew that. Returns when that can begin. */
uint64_t fencing_order(struct core *core, int node, bool crash_test);
/* The operator was told that it has failed. */
void fencing_withdraw(struct core *core, int node);
/* The node is back: what was to be done about it is void. */
void fencing_forget(struct core *core, int node);
/* An agent works, or a node is still to be switched on again. */
bool fencing_is_busy(struct core *core);

#endif
