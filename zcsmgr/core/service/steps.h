/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_STEPS_H
#define ZCSMGR_CORE_STEPS_H

#include "model.h"

enum {
	PROBE_RETRY_MS = 1000,
	DETECT_INTERVAL_MS = 10000, /* between two questions for the address */
};

/* Each of these begins one operation. */
void steps_probe(struct core *core, struct service *service);
void steps_start(struct core *core,
		 struct service *service);		     /* the first resource that is not up */
void steps_stop(struct core *core, struct service *service); /* the topmost one that is */
void steps_mend(struct core *core, struct service *service, int resource);
void steps_tidy(struct core *core, struct service *service); /* stops the topmost leftover */
void steps_detect(struct core *core,
		  struct service *service); /* asks who answers for the address */
void steps_cancel(struct core *core, struct service *service);

/* A probe or a stop has failed, and the pause after it is over. */
bool steps_retry_due(struct core *core, struct service *service);

#endif
