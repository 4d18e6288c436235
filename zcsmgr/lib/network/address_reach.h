/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tests whether clients can reach a VIP, from the active node and from a standby. May run in a
   thread, because the kernel can block the caller. */
#ifndef ZCSMGR_ADDRESS_REACH_H
#define ZCSMGR_ADDRESS_REACH_H

#include <stdint.h>

#include "config.h"

enum { ADDRESS_NEIGHBOURS = 8 };

/* Hosts on the clients' network, by their link-local IPv6 addresses. None are kept if there is a
   gateway. All zero at first. */
struct address_neighbours {
	uint64_t found_ms;
	unsigned count;
	uint8_t of[ADDRESS_NEIGHBOURS][16];
};

/* Resolves the VIP as a client does. Returns 1 if a host replies, 0 if none does, or -1 if this
   node cannot send the request. */
int address_reach_answers(const struct address_config *config);

/* Whether this host's gateway on the clients' network answers. Returns 1, 0, or -1 if there is
   none. */
int address_reach_gateway(const struct address_config *config);

/*
 * Whether this node reaches any host on the clients' network. Probes the gateway. Without a gateway
 * it probes the known neighbours, and refreshes their list from time to time. Returns 1, 0, or -1
 * if there is no host to probe.
 */
int address_reach_others(const struct address_config *config,
			 struct address_neighbours *neighbours);

#endif
