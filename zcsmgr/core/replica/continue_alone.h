/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_CONTINUE_ALONE_H
#define ZCSMGR_CORE_CONTINUE_ALONE_H

#include "model.h"

/* `continue_alone_after` as it applies to this cluster; 0: it does not apply. */
uint32_t continue_alone_after_ms(const struct core *core);
/* When the replica of the lost peer has certainly expired; UINT64_MAX: never. */
uint64_t continue_alone_ms(const struct core *core, int peer, uint64_t disconnected_ms);
/* Expires the local replicas if their time has passed. Runs before the event of a step. */
void continue_alone_check(struct core *core);
/* Runs after the event: the peer may have acknowledged a heartbeat, or been proved off. */
void continue_alone_advance(struct core *core);
void continue_alone_clock_jumped(struct core *core);
/* Sets the initial values of a new core. */
void continue_alone_init(struct core *core);

#endif
