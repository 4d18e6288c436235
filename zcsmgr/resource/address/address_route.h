/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds, adds and removes IPv4 routes in the host's main table. Ours have a metric by which they
   are known. Functions return 0, or a negative error number. */
#ifndef ZCSMGR_ADDRESS_ROUTE_H
#define ZCSMGR_ADDRESS_ROUTE_H

#include <stdbool.h>
#include <stdint.h>

enum { ADDRESS_HOPS = 8 };

struct address_route {
	uint8_t destination[4];
	uint8_t prefix_length;
	const uint8_t *source; /* 4 bytes; NULL: connections get no address from the route */
	bool is_network;       /* the interface's own: each address there has a route to it */
	uint32_t metric;       /* of the one that was found */
	/* Where it leads to. Unused bytes are zero, so that two routes can be compared with
	   memcmp(). */
	unsigned count; /* of hops, also of those that do not fit; 0: there is no such route */
	struct address_hop {
		int index;  /* of the interface */
		int family; /* of the gateway; 0: there is none */
		uint8_t gateway[16];
		unsigned weight; /* its share of the connections, less one */
	} hops[ADDRESS_HOPS];
};

/* Fills in the hops of our route with this destination and source. If source is NULL, those of the
   route with the best metric, whosever it is. */
int address_route_find(struct address_route *route);

/* The hops must fit. */
int address_route_add(const struct address_route *route);
int address_route_delete(const struct address_route *route);

#endif
