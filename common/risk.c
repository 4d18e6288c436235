/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "risk.h"

#include <string.h>

static const char *const names[RISKS] = {
	[RISK_DURABILITY] = "durability", [RISK_LOCAL_DATA] = "local-data",
	[RISK_START] = "start",		  [RISK_DELIVERY] = "delivery",
	[RISK_PROOF] = "proof",		  [RISK_PACKAGES] = "packages",
	[RISK_DRIFT] = "drift",
};

const char *risk_name(enum risk risk)
{
	return risk < RISKS ? names[risk] : NULL;
}

enum risk risk_find(const char *name)
{
	for (enum risk risk = RISK_NONE + 1; risk < RISKS; risk++)
		if (strcmp(names[risk], name) == 0)
			return risk;
	return RISK_NONE;
}
