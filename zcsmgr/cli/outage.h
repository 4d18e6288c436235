/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long users were without a service after an order of the operator, and what took how long. */
#ifndef ZCSMGR_CLI_OUTAGE_H
#define ZCSMGR_CLI_OUTAGE_H

#include <jansson.h>

#include "tuning.h"

struct outage_cause {
	const char *code; /* of the order's record */
	const char *from; /* the node that had the service */
};

/*
 * OUTAGE: {"service", "from", "to", "journal": the node whose journal tells this,
 *          "seconds": 10.6, from the order until the service was active elsewhere,
 *          "parts": [{"part": "notice", "seconds": 2.3, "text", "advice" if there is any}]}
 * Parts too short to matter are left out. NULL: the journal does not have all of it.
 */
json_t *outage_build(const json_t *records, const char *service, const struct outage_cause *cause,
		     const struct tuning *tuning);

void outage_print(const json_t *outage);

#endif
