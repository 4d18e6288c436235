/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FENCING_H
#define ZCSMGR_CORE_FENCING_H

#include "model.h"

void fencing_advance(struct core *core);
/* A fence agent has ended. */
void fencing_ended(struct core *core, const struct core_event *event);
/* The operator requests a power cycle of the node. With `crash_test`, the failover proceeds as
   after a real crash. Returns when the power-off can begin. */
uint64_t fencing_request(struct core *core, int node, bool crash_test);
/* Withdraws that request, after the command has reported its failure. */
void fencing_withdraw(struct core *core, int node);
/* The node is back: cancels its fencing. */
void fencing_forget(struct core *core, int node);
/* Whether a fence agent is running, or a node must still be powered on again. */
bool fencing_is_busy(struct core *core);
/* After a failed attempt: the least time until the node is powered off, by the pause between
   attempts and by the rules of fence_race.c. 0: no power-off is planned, or it is due now. */
uint64_t fencing_wait_ms(const struct core *core, int node);

#endif
