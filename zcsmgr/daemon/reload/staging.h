/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Loads a new configuration for `zcsmgr reload`, in a worker thread because the disk may hang. The
 * old configuration stays active until the core switches. */
#ifndef ZCSMGR_STAGING_H
#define ZCSMGR_STAGING_H

#include "in_force.h"
#include "membership.h"

struct staging {
	const struct context *context;
	const struct membership *membership;
	struct in_force *in_force;
	struct config *staged; /* the core may activate it; NULL: none */
};

/* Rereads the configuration file and passes it to the core. */
void staging_begin(struct staging *staging);
/* Returns the staged configuration, which the caller now owns. */
struct config *staging_take(struct staging *staging);

#endif
