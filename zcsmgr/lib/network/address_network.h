/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The network of the configured `gateway`, as this node is attached to it. */
#ifndef ZCSMGR_ADDRESS_NETWORK_H
#define ZCSMGR_ADDRESS_NETWORK_H

#include <stdbool.h>

#include "address_netlink.h"
#include "config.h"
#include "ip_address.h"

enum address_attachment {
	ATTACHMENT_NONE,	 /* neither a VIP nor an address of this node is in that network */
	ATTACHMENT_OWN_ADDRESS,	 /* the gateway is an address of this node */
	ATTACHMENT_NOT_ETHERNET, /* the interface has no ARP or neighbour discovery */
	ATTACHMENT_NO_INTERFACE, /* the interface that a VIP names does not exist now */
	ATTACHMENT_OK,
};

struct address_network {
	struct address_ip gateway;
	enum address_attachment attachment;
	char name[CONFIG_NAME_SIZE]; /* of the interface */
	struct address_interface interface;
	/* This node's addresses on the interface; either may be missing. Never a VIP: a request
	   from a VIP that has just moved would draw the clients back to this node. */
	struct address_ip ipv4, link_local;
	unsigned vip_count;
	struct address_vip {
		struct address_ip ip;
		unsigned prefix_length;
		char interface[CONFIG_NAME_SIZE];
		bool local; /* this node has it now */
	} vips[];	    /* of all services */
};

/* Copies what address_network_find() needs from a configuration that has a gateway. To be freed
   with free(); NULL: no memory. */
struct address_network *address_network_new(const struct config *config);

/* Fills in the rest, once. May wait for the kernel's network lock, so the daemon calls it in a
   thread. Returns 0, or -1 with errno. */
int address_network_find(struct address_network *network);

/* The prefix length of this host's longest network that contains ip, and the name of its interface;
   0: there is none. May wait like address_network_find(). */
unsigned address_network_of(const struct address_ip *ip, char name[CONFIG_NAME_SIZE]);

#endif
