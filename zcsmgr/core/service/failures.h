/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FAILURES_H
#define ZCSMGR_CORE_FAILURES_H

#include "model.h"

/* Counts a monitor's result, and returns whether the resource has now failed. */
bool failures_are_enough(struct core *core, struct service *service, int resource,
			 enum verdict verdict);

/* ---- repaired in place ---- */
bool failures_repairable(const struct service *service, int resource);
/* False: it was repaired too often recently, so this loss counts as a failure. */
bool failures_may_repair(struct core *core, struct service *service, int resource);
/* A repair has begun. */
void failures_repairing(struct core *core, struct service *service);

/* ---- restarted, or moved ---- */
/* The number of failures within the last `restart.window`. */
unsigned failures_count(const struct core *core, const struct service *service);
/* A resource has failed. True: restart it here. False: this node gives the service up. */
bool failures_restart_here(struct core *core, struct service *service, int resource);
/* A resource has failed, and this node gives the service up without a restart. */
void failures_leave_at_once(struct core *core, struct service *service);
/* Whether this node has given the service up after a failure, and has not run it since. */
bool failures_are_pending(const struct service *service);
/* The service has become active on this node. */
void failures_started(struct service *service);

/* ---- bans ---- */
/* Bans this node from the service, unless it is banned already. */
void failures_ban(struct core *core, struct service *service);
/* Lifts the ban once the service has run well on another node for long enough. */
void failures_lift_ban(struct core *core, struct service *service);
/* `zcsmgr cleanup`: forgets failures and lifts the ban. */
void failures_forget(struct core *core, struct service *service);

#endif
