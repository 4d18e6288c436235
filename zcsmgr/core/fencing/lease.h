/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LEASE_H
#define ZCSMGR_CORE_LEASE_H

#include "model.h"

enum { LEASE_GIVEN_UP_MS = 1 }; /* the lease of a node that is about to self-fence */

/* Runs in the first step. */
void lease_begin(struct core *core);
/* A new connection to Corosync is established. */
void lease_connected(struct core *core);
/* Other nodes may have had the majority without us, for an unknown time. */
void lease_missed(struct core *core);
/* Checks whether the lease has expired. Runs before the event of a step. */
void lease_check(struct core *core);
/* The clock may have lost that much time. */
void lease_clock_jumped(struct core *core, uint64_t lost_ms);
/* A clock jump has just ended the lease: this node renews it in a moment, or self-fences. */
bool lease_is_in_doubt(const struct core *core);
void lease_advance(struct core *core);
/* The daemon exits: disarms the watchdog, if that is allowed. */
void lease_end(struct core *core);

/* A heartbeat of ours was sent, or was delivered back to us. */
void lease_sent(struct core *core, uint32_t sequence);
void lease_delivered(struct core *core, uint32_t sequence);
/* A peer has acknowledged one of our states. */
void lease_acknowledged(struct core *core);
/* Whether at least half of the lease is left, or no lease is needed. */
bool lease_allows_start(struct core *core);

/* The watchdog now has that timeout (0: not armed), and has confirmed request `guard` to stay armed
   if this daemon dies. */
void lease_watchdog(struct core *core, uint32_t timeout_ms, uint32_t guard);
/* Required before any start: the watchdog fires even if this daemon dies, or the peers know that
   they cannot rely on it. */
bool lease_is_guarded(struct core *core);
/* The watchdog timeout and the lease that we report. Timeout 0: peers must not rely on it. */
uint32_t lease_report_watchdog_ms(const struct core *core);
uint32_t lease_report_ms(const struct core *core);
/* Whether no peer relies on the watchdog any more. */
bool lease_may_disarm(const struct core *core);
/* A state was sent. Notes whether it is the first to report the watchdog as not armed. */
void lease_watchdog_reported(struct core *core);

#endif
