/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors what a service needs, on each of its nodes, and passes the state to the core. One child
 * per service waits for systemd's signals about the units in `needs`. Another one probes Zimbra's
 * remote LDAP servers; it exits at once if this node knows of none.
 */
#ifndef ZCSMGR_WATCHES_NEEDS_H
#define ZCSMGR_WATCHES_NEEDS_H

#include "context.h"

enum watches_needs_kind { WATCHES_UNITS, WATCHES_LDAP, WATCHES_NEEDS_KINDS };

struct watches_needs {
	const struct context *context;
	uint64_t ids[CONFIG_SERVICES][WATCHES_NEEDS_KINDS]; /* of the monitors; 0: none runs */
	uint64_t last_id;
};

/* Starts those monitors of the service that do not run yet. */
void watches_needs_begin(struct watches_needs *needs, int service);
void watches_needs_end(struct watches_needs *needs, int service);

#endif
