/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_COMMAND_H
#define ZCSMGR_CORE_COMMAND_H

#include "model.h"

void command_accept(struct core *core, const struct core_command *command);
void command_advance(struct core *core);
/* A message of ours was delivered: a command may wait for it. */
void command_delivered(struct core *core, uint64_t id);

#endif
