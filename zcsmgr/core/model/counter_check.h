/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_COUNTER_CHECK_H
#define ZCSMGR_CORE_COUNTER_CHECK_H

#include "message.h"

/* Whether the message has counters that the cluster cannot have reached from our values. */
bool counter_check_rejects(const struct core *core, const struct message *message);
/* Drops such counters from the state file. Call it before the first step. */
void counter_check_forget(struct core *core);

#endif
