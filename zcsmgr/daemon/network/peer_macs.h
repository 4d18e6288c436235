/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The daemons send each other the MAC addresses of their nodes (PEER_MACS), so that duplicate
 * address detection can distinguish a peer from a third host. Some switches answer for a VIP from
 * their cache, with the MAC address of the node that had it last.
 *
 * A node sends those of all its interfaces: a bond answers with the addresses of its ports, and
 * Linux answers ARP for a VIP on every interface. A peer's addresses are kept after its daemon has
 * exited. Older daemons send none.
 */
#ifndef ZCSMGR_PEER_MACS_H
#define ZCSMGR_PEER_MACS_H

#include "context.h"

enum { PEER_MACS_SIZE = 512 }; /* 28 addresses; physical interfaces are listed first */

/* The lists are those of address_netlink_list_macs(). */
struct peer_macs {
	const struct context *context;
	char own[PEER_MACS_SIZE];
	bool sent; /* all daemons in the group have `own` */
	struct {
		uint32_t nodeid; /* a reload of Corosync may give the index to another node */
		char list[PEER_MACS_SIZE];
	} of[CORE_NODES];
};

/* Lists this node's addresses. That can block, so later lists come from the worker of reach.c. */
void peer_macs_open(struct peer_macs *macs, const struct context *context);
void peer_macs_set_own(struct peer_macs *macs, const char *list);
/* Call when a daemon has joined the group. */
void peer_macs_joined(struct peer_macs *macs);
/* Sends this node's list if a peer lacks it. Call after any change. */
void peer_macs_follow(struct peer_macs *macs, const struct core_status *status);
void peer_macs_receive(struct peer_macs *macs, uint32_t sender, const char *list);

/* Adds the MAC addresses of the service's other nodes to order->peer_macs. For a start or a detect,
   call it only if all those nodes have released the service. */
void peer_macs_fill(const struct peer_macs *macs, int service, struct task_order *order);

#endif
