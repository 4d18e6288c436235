/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors the resources of a service that is stopped on this node, in case somebody starts one.
 * Such a leftover is a complaint about a resource that is not up (facts.h), and is written to the
 * event log. The core does not learn of it: the next start of the service stops it (leftovers.h).
 */
#ifndef ZCSMGR_WATCHES_LEFTOVERS_H
#define ZCSMGR_WATCHES_LEFTOVERS_H

#include "context.h"

struct watches_leftovers {
	const struct context *context;
	struct facts *facts;
};

/* Restarts the resource's leftover monitor, or ends it if none is needed. */
void watches_leftovers_restart(struct watches_leftovers *leftovers, int service, int resource);
void watches_leftovers_end(struct watches_leftovers *leftovers, int service, int resource);

#endif
