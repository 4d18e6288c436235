/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Starts or stops a set of Zimbra's servers, each as soon as its dependencies allow. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_SCHEDULE_H
#define ZCSMGR_RESOURCE_ZIMBRA_SCHEDULE_H

#include "zimbra_progress.h"
#include "zimbra_scripts.h"

/*
 * A server starts when the servers that it needs answer, however long their scripts go on sleeping.
 * After a failure, the servers that do not depend on the failed one still start. Returns whether
 * all are up, or else the first failure in why. No script is running then.
 */
bool zimbra_schedule_start(const struct zimbra_scripts *scripts, struct zimbra_progress *progress,
			   uint32_t set, uint64_t end_ms, char why[ZIMBRA_WHY_SIZE]);

/* Makes Postfix retry deferred mail now, not after 300 s, if filters and mail store are up. */
void zimbra_schedule_flush(const struct zimbra_scripts *scripts,
			   const struct zimbra_progress *progress, uint64_t end_ms);

/* A server stops after the servers that need it. Processes may be left. */
void zimbra_schedule_stop(const struct zimbra_scripts *scripts, uint32_t set, uint64_t end_ms);

#endif
