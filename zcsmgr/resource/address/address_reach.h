/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out whether clients can reach a service's address, from nodes with and without it. May run
   in a thread, since the kernel may keep the caller waiting. */
#ifndef ZCSMGR_ADDRESS_REACH_H
#define ZCSMGR_ADDRESS_REACH_H

#include <stdint.h>

#include "config.h"

enum { ADDRESS_NEIGHBOURS = 8 };

/* Machines on the clients' network, by their link-local IPv6 addresses. None are kept if there is a
   gateway. All zero at first. */
struct address_neighbours {
	uint64_t found_ms;
	unsigned count;
	uint8_t of[ADDRESS_NEIGHBOURS][16];
};

/* Asks for the address as a client does. Returns 1 if somebody answers, 0 if nobody does, or -1 if
   this node cannot ask. */
int address_reach_answers(const struct address_config *config);

/* Whether this host's gateway on the clients' network answers. Returns 1, 0, or -1 if there is
   none. */
int address_reach_gateway(const struct address_config *config);

/*
 * Whether this node reaches anybody on the clients' network. Asks the gateway. If there is none,
 * asks those who were there before, and from time to time finds out who is. Returns 1, 0, or -1 if
 * it knows nobody to ask.
 */
int address_reach_others(const struct address_config *config,
			 struct address_neighbours *neighbours);

#endif
