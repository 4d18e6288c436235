/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads and changes the kernel's interfaces, addresses and routes by netlink(7). Functions that
   return int return a negative error number if they fail. */
#ifndef ZCSMGR_ADDRESS_NETLINK_H
#define ZCSMGR_ADDRESS_NETLINK_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

#include "config.h"

enum {
	ADDRESS_PLACES = 8,
	ADDRESS_MAC_SIZE = 6,
	ADDRESS_MAC_TEXT_SIZE = 18,
};

struct address_interface {
	int index;
	bool up;       /* administratively up */
	bool carrier;  /* the link is up */
	bool ethernet; /* it supports ARP and neighbour discovery */
	uint8_t mac[ADDRESS_MAC_SIZE];
};

/* An interface of this host that has the address. */
struct address_place {
	int index;
	char interface[CONFIG_NAME_SIZE];
	unsigned prefix_length;
	bool duplicate; /* IPv6: another host has it too, so the kernel does not use it */
	bool tentative; /* IPv6: the kernel's duplicate address detection has not ended yet */
	bool ours;	/* it looks as if address_netlink_add() added it */
};

/* The size of an address, in bytes. */
static inline size_t address_netlink_size(int family)
{
	return family == AF_INET ? 4 : 16;
}

/*
 * An IPv4 address is added as a single host (/32), whatever the prefix length of its network is.
 * With the network's prefix length the kernel would make one of the interface's addresses
 * "secondary" to the other, and remove it together with that one (unless promote_secondaries is
 * set). IPv6 addresses do not depend on each other.
 */
static inline unsigned address_netlink_prefix(const struct address_config *config)
{
	return config->family == AF_INET ? 32 : config->prefix_length;
}

/* Returns 1 and fills in the interface, or returns 0 if there is none of that name. */
int address_netlink_interface(const char *name, struct address_interface *interface);

/* Returns how many interfaces have the address, and fills in as many as fit. */
int address_netlink_find(const struct address_config *config,
			 struct address_place places[ADDRESS_PLACES]);

/* Succeeds, too, if the interface has the address already. skip_detection: IPv6 without duplicate
   address detection. */
int address_netlink_add(const struct address_config *config, int index, bool skip_detection);

/* Succeeds, too, if the address is gone already. */
int address_netlink_delete(const struct address_config *config, const struct address_place *place);

/* Keeps the address's network reachable when the interface has no other address there. May be
   called again. */
int address_netlink_add_route(const struct address_config *config, int index);

/* Returns the prefix length of the interface's network that the address belongs to, and the
   interface's own address there; or 0. */
int address_netlink_network(const struct address_config *config, int index, uint8_t own[16]);

/* Returns 1 and the interface's link-local IPv6 address, or 0 if it has none. */
int address_netlink_local(int index, uint8_t address[16]);

/* Whether an interface of this host has that hardware address. */
bool address_netlink_has_mac(const uint8_t mac[ADDRESS_MAC_SIZE]);

/* Writes a MAC address as `ip link` shows it. Returns text. */
const char *address_mac_text(const uint8_t mac[ADDRESS_MAC_SIZE], char text[ADDRESS_MAC_TEXT_SIZE]);

/* Lists the MAC addresses of this host's Ethernet interfaces, as many as fit, separated by spaces.
   The list is incomplete if the kernel reports an error. */
void address_netlink_list_macs(char *list, size_t size);

#endif
