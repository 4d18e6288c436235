/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_OUTCOME_H
#define ZCSMGR_CORE_OUTCOME_H

#include "model.h"

/* A resource operation or a DRBD operation has ended, or its child cannot be killed. */
void outcome_take(struct core *core, uint64_t id, enum outcome outcome);

#endif
