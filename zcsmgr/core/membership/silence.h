/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_SILENCE_H
#define ZCSMGR_CORE_SILENCE_H

#include "model.h"

/* The time without a message after which a member counts as silent. */
uint64_t silence_ms(const struct core *core);
void silence_heard(struct core *core, int node);
void silence_check(struct core *core);
/* The peers have missed this daemon for a while, and may have taken services that it was
   starting. */
void silence_missed(struct core *core);
/* Detects that this daemon itself has stalled. */
void silence_check_self(struct core *core, uint64_t lost_ms);
/* Whether the local Corosync hangs. */
bool silence_is_ours(const struct core *core);
/* A stall of this daemon or of Corosync has just ended, after at most `length_ms`. */
void silence_stalled(struct core *core, uint64_t length_ms);
/* The node's daemon has joined or left, so it no longer counts as hung. */
void silence_forget(struct node *node);
/* The node's daemon has joined: its silence is measured from now. */
void silence_begin(const struct core *core, struct node *node);
/* A peer may have taken the service without our knowledge. */
void silence_may_be_taken(struct service *service);
/* This node has acquired the service, which ends that doubt. */
void silence_not_taken(struct service *service);

#endif
