/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LOST_LEASE_H
#define ZCSMGR_CORE_LOST_LEASE_H

#include "model.h"

/* Whether the lost node must have self-fenced by now, if it held any service. */
bool lease_has_expired(const struct core *core, const struct service *service, int node);
/* Whether the unreachable node no longer counts its replica as up to date, and we have had the
   majority after `since_ms`. */
bool lease_has_lapsed(const struct core *core, int node, uint64_t since_ms);
/* Whether that takes only the node's replica lease. */
bool lease_is_short(const struct core *core, int node);
/* When the replica will have lapsed, if we keep the majority until then; UINT64_MAX: never. */
uint64_t lease_lapses_ms(const struct core *core, int node);
/* When the node's lease will have expired, if we keep the majority until then; UINT64_MAX:
   never. */
uint64_t lease_expires_ms(const struct core *core, const struct service *service, int node);
/* For callers that wait for the expiry or the lapse: sends the heartbeat that proves it on time. */
void lease_await_expiry(struct core *core, struct service *service, int node);
void lease_await_lapse(struct core *core, int node, uint64_t since_ms);

/* The node's state was delivered. `was`: whether its previous state reported DRBD as connected. */
void lease_disk_reported(struct core *core, struct service *service, int node, bool was);

/* Whether Corosync's settings may let the node renew its lease while we have quorum without it.
   Then it never counts as expired or lapsed. */
bool lease_is_doubted(const struct core *core, int index);

#endif
