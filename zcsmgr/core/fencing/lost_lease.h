/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_LOST_LEASE_H
#define ZCSMGR_CORE_LOST_LEASE_H

#include "model.h"

/* Whatever that node held: it must have reset itself by now. */
bool lease_has_expired(const struct core *core, const struct service *service, int node);
/* Its copy does not count as current any more while it is out of contact, and the majority was here
   after since_ms. */
bool lease_has_lapsed(const struct core *core, int node, uint64_t since_ms);
/* When its lease will have expired, if we are the majority until then; UINT64_MAX: never. */
uint64_t lease_expires_ms(const struct core *core, const struct service *service, int node);
/* Something waits for that: a heartbeat is sent at that time, which proves it. */
void lease_await_expiry(struct core *core, struct service *service, int node);
void lease_await_lapse(struct core *core, int node, uint64_t since_ms);

/* The state of that node was delivered. Before that, its disk was connected or not. */
void lease_disk_told(struct core *core, struct service *service, int node, bool was);

#endif
