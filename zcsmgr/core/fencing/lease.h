/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LEASE_H
#define ZCSMGR_CORE_LEASE_H

#include "model.h"

enum { LEASE_GIVEN_UP_MS = 1 }; /* the lease of a node that is about to reset itself */

/* The first step. */
void lease_begin(struct core *core);
/* Corosync is connected anew. */
void lease_connected(struct core *core);
/* The majority may have been elsewhere, for nobody knows how long. */
void lease_missed(struct core *core);
/* Before anything else of a step, since time has passed. */
void lease_check(struct core *core);
void lease_advance(struct core *core);
/* The daemon ends. */
void lease_end(struct core *core);

/* Heartbeats: a state of ours was sent, or has come back. */
void lease_sent(struct core *core, uint32_t sequence);
void lease_delivered(struct core *core, uint32_t sequence);
/* Another node has told which of our states it had. */
void lease_acknowledged(struct core *core);
/* Most of the lease is left, or none is needed. */
bool lease_allows_start(struct core *core);

/* The watchdog has that timeout now, 0: it is not armed; and obeys that order to guard. */
void lease_watchdog(struct core *core, uint32_t timeout_ms, uint32_t guard);
/* Before anything is started: the watchdog will fire even if this daemon dies, or the others know
   that they cannot count on it. */
bool lease_is_guarded(struct core *core);
/* What the others are told of it; 0: they must not count on it. */
uint32_t lease_told_watchdog(const struct core *core);
uint32_t lease_told_ms(const struct core *core);
/* No other node counts on the watchdog any more. */
bool lease_may_disarm(const struct core *core);
/* A state was sent. Notes whether it is the first to report the watchdog as not armed. */
void lease_watchdog_reported(struct core *core);

#endif
