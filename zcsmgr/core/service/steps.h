/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_STEPS_H
#define ZCSMGR_CORE_STEPS_H

#include "model.h"

enum {
	PROBE_RETRY_MS = 1000,
	DETECT_INTERVAL_MS = 10000, /* between two probes of the VIP */
};

/* Each of these begins one operation. */
void steps_probe(struct core *core, struct service *service);
void steps_start(struct core *core, struct service *service); /* the first one that is not up */
void steps_stop(struct core *core, struct service *service);  /* the topmost one that is up */
void steps_repair(struct core *core, struct service *service, int resource);
/* Starts or stops one resource of an active service. False: this update is full. */
bool steps_in_place(struct core *core, struct service *service, enum operation operation,
		    int resource);
void steps_stop_leftover(struct core *core,
			 struct service *service); /* stops the topmost leftover */
/* Probes who answers for that VIP. */
void steps_detect(struct core *core, struct service *service, int resource, bool ignore_peers);
void steps_cancel(struct core *core, struct service *service);

/* Whether the pause after a failed probe or stop is over. */
bool steps_retry_due(struct core *core, struct service *service);
/* Schedules the next probe or stop; 0: there is no pause to wait for. */
void steps_retry_at(struct service *service, uint64_t at_ms);
/* The operation has ended. A start that failed stays cancelled until steps_forget_cancel(), so
   that it does not count as a failure. */
void steps_ended(struct service *service, enum outcome outcome);
void steps_forget_cancel(struct service *service);
/* The result of a repair in place was received. */
void steps_repair_ended(struct service *service);
/* Sets the initial values of a new service. */
void steps_init(struct service *service);

#endif
