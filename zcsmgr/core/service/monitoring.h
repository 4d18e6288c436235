/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_MONITORING_H
#define ZCSMGR_CORE_MONITORING_H

#include "model.h"

/* A watch tells how a resource is. */
void monitoring_take(struct core *core, struct service *service, int resource,
		     enum verdict verdict);
/* A resource of an active service was asked whether it is still up. */
void monitoring_probed(struct core *core, struct service *service, int resource,
		       enum outcome outcome);
/* The repair of a resource in place has ended. */
void monitoring_mended(struct core *core, struct service *service, int resource,
		       enum outcome outcome);
/* The service is active: a resource that was lost earlier is judged now, and the next one asked. */
void monitoring_advance(struct core *core, struct service *service);

#endif
