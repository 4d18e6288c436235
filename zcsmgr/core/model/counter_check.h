/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_COUNTER_CHECK_H
#define ZCSMGR_CORE_COUNTER_CHECK_H

#include "message.h"

/* The message has numbers that no cluster can have reached from where this one is. */
bool counter_check_is_in(const struct core *core, const struct message *message);
/* Before the first step: such numbers in the state file are forgotten. */
void counter_check_forget(struct core *core);

#endif
