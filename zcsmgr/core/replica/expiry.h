/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_EXPIRY_H
#define ZCSMGR_CORE_EXPIRY_H

#include "model.h"

/* `continue_alone_after` as it applies to this cluster; 0: it does not apply. */
uint32_t continue_alone_after_ms(const struct core *core);
/* When the replica of the lost peer has certainly expired; UINT64_MAX: never. */
uint64_t expiry_of_peer_ms(const struct core *core, int peer, uint64_t disconnected_ms);
/* Expires the local replicas if their time has passed. Runs before the event of a step. */
void expiry_check(struct core *core);
/* Runs after the event: the peer may have acknowledged a heartbeat, or been proved off. */
void expiry_advance(struct core *core);
void expiry_clock_jumped(struct core *core);
/* Sets the initial values of a new core. */
void expiry_init(struct core *core);

#endif
