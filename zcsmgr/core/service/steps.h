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
void steps_start(struct core *core,
		 struct service *service);		     /* the first resource that is not up */
void steps_stop(struct core *core, struct service *service); /* the topmost one that is up */
void steps_mend(struct core *core, struct service *service, int resource);
void steps_tidy(struct core *core, struct service *service);   /* stops the topmost leftover */
void steps_detect(struct core *core, struct service *service); /* probes who answers for the VIP */
void steps_cancel(struct core *core, struct service *service);

/* Whether the pause after a failed probe or stop is over. */
bool steps_retry_due(struct core *core, struct service *service);

#endif
