/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_FAILURES_H
#define ZCSMGR_CORE_FAILURES_H

#include "model.h"

/* A watch has told this often enough for a failure. */
bool failures_are_enough(struct core *core, struct service *service, int resource,
			 enum verdict verdict);

/* ---- repaired in place ---- */
bool failures_mendable(const struct service *service, int resource);
/* False: it was repaired often of late, so the next loss counts as a failure. */
bool failures_may_mend(struct core *core, struct service *service, int resource);
/* A repair has begun. */
void failures_mending(struct core *core, struct service *service);

/* ---- restarted, or moved ---- */
/* Those within the last `restart.window`. */
unsigned failures_count(const struct core *core, const struct service *service);
/* A resource has failed. True: restart it here. False: this node gives the service up. */
bool failures_restart_here(struct core *core, struct service *service, int resource);
/* The service has become active here. */
void failures_started(struct service *service);

/* ---- the end of a bar ---- */
/* Lifts the bar once the service has run well on another node for long enough. */
void failures_lift_bar(struct core *core, struct service *service);
/* The operator wants failures and bars to be forgotten. */
void failures_forget(struct core *core, struct service *service);

#endif
