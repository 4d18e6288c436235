/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks whether the interface of each VIP has a carrier on this node, also while the service runs
 * elsewhere. Polled on the core's timer, once a second: the system call is cheap, and unlike
 * netlink it does not wait for the kernel's network lock.
 */
#ifndef ZCSMGR_CARRIERS_H
#define ZCSMGR_CARRIERS_H

#include "context.h"

struct carriers {
	const struct context *context;
	enum carrier { CARRIER_UNKNOWN, CARRIER_LOST, CARRIER_OK } of[CONFIG_SERVICES];
};

/* Reports carrier changes to the core. */
void carriers_poll(struct carriers *carriers);
/* Call after a reload. */
void carriers_reloaded(struct carriers *carriers);

#endif
