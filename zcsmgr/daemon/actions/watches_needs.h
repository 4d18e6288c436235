/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors the units that a service needs, on each of its nodes, and passes their state to the
 * core. One child per service waits for systemd's signals.
 */
#ifndef ZCSMGR_WATCHES_NEEDS_H
#define ZCSMGR_WATCHES_NEEDS_H

#include "context.h"

struct watches_needs {
	const struct context *context;
	uint64_t ids[CONFIG_SERVICES]; /* of each service's monitor; 0: none runs */
	uint64_t last_id;
};

/* Monitors the units that the service needs, unless that is done already. */
void watches_needs_begin(struct watches_needs *needs, int service);
void watches_needs_end(struct watches_needs *needs, int service);

#endif
