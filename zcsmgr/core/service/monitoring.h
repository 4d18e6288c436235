/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_MONITORING_H
#define ZCSMGR_CORE_MONITORING_H

#include "model.h"

/* A monitor reports the state of a resource. */
void monitoring_take(struct core *core, struct service *service, int resource,
		     enum verdict verdict);
/* The probe of a resource of an active service has ended. */
void monitoring_probed(struct core *core, struct service *service, int resource,
		       enum outcome outcome);
/* The repair of a resource in place has ended. */
void monitoring_repaired(struct core *core, struct service *service, int resource,
			 enum outcome outcome);
/* For an active service: handles a resource that vanished earlier, and probes the next one. */
void monitoring_advance(struct core *core, struct service *service);
/* A vanished resource needs no handling: it is about to be stopped or probed anyway. */
void monitoring_forget_lost(struct service *service);

#endif
