/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_OUTCOME_H
#define ZCSMGR_CORE_OUTCOME_H

#include "model.h"

/* An operation on a resource or an order to a disk has ended, or its child does not die. */
void outcome_take(struct core *core, uint64_t id, enum outcome outcome);

#endif
