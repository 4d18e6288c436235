/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds, adds and removes IPv4 routes in the main table. Our routes are identified by their metric.
   Functions return 0, or a negative error number. */
#ifndef ZCSMGR_ADDRESS_ROUTE_H
#define ZCSMGR_ADDRESS_ROUTE_H

#include <stdbool.h>
#include <stdint.h>

/* Worse than the metrics of the kernel (0, 256), NetworkManager (from 100) and networkd (1024). */
#define ADDRESS_ROUTE_METRIC 40000

enum { ADDRESS_HOPS = 8 };

struct address_route {
	uint8_t destination[4];
	uint8_t prefix_length;
	const uint8_t *source; /* preferred source, 4 bytes; NULL: none */
	bool is_network;       /* a subnet route, of which each address has its own */
	uint32_t metric;       /* of the route that was found */
	/* The next hops. Unused bytes are zero, so that two routes can be compared with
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
   route with the best metric, whoever added it. */
int address_route_find(struct address_route *route);

/* route->count must not exceed ADDRESS_HOPS. */
int address_route_add(const struct address_route *route);
int address_route_delete(const struct address_route *route);

#endif
