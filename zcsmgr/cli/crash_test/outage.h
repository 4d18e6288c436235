/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The downtime that an operator's command caused, split into its parts. */
#ifndef ZCSMGR_CLI_OUTAGE_H
#define ZCSMGR_CLI_OUTAGE_H

#include <jansson.h>

#include "timeline.h"
#include "tuning.h"

struct outage_cause {
	const char *code; /* of the event that logs the operator's request */
	const char *from; /* the previously active node */
};

/* Finds the events from the cause on. False: the event log lacks some of them. */
bool outage_find(const json_t *records, const char *service, const struct outage_cause *cause,
		 struct timeline *timeline);

/*
 * OUTAGE: {"service", "from", "to", "journal": the node whose event log was read,
 *          "seconds": 10.6, from that event, or from the last heartbeat of a node that was lost,
 *                     until the service was active elsewhere,
 *          "parts": [{"part": "notice", "seconds": 2.3, "text", "advice" if there is any}]}
 * Parts too short to matter are left out.
 */
json_t *outage_build(const struct timeline *timeline, const struct outage_cause *cause,
		     const struct tuning *tuning);

void outage_print(const json_t *outage);

#endif
