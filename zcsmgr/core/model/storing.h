/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_STORING_H
#define ZCSMGR_CORE_STORING_H

#include "model.h"

/* Schedules a write of the state file. */
void storing_begin(struct core *core);
/* Whether a write is due or in progress. */
bool storing_is_busy(const struct core *core);
void storing_advance(struct core *core);
void storing_ended(struct core *core, uint64_t sequence, bool ok);

#endif
