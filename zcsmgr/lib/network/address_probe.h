/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Sends ARP requests and neighbour solicitations on the gateway's network, and reads the answers
 * later. Needs no netlink, so the main loop may use it. Unlike ping, ARP passes IP firewalls and
 * needs neither a route nor an address of this node.
 */
#ifndef ZCSMGR_ADDRESS_PROBE_H
#define ZCSMGR_ADDRESS_PROBE_H

#include "address_network.h"

/* A packet socket for IPv4 and one for IPv6, each opened with its first request. They are bound to
   no interface, so they survive when the interface is recreated. All zero at first. */
struct address_probe {
	struct address_probe_socket {
		bool open;
		int fd;
	} arp, ndisc;
};

struct address_answer {
	struct address_ip ip;
	uint8_t mac[ADDRESS_MAC_SIZE];
};

/* Returns 0, or -1 with errno. EADDRNOTAVAIL: IPv6 needs a link-local address on the interface. */
int address_probe_send(struct address_probe *probe, const struct address_network *network,
		       const struct address_ip *ip);

/* Reads the next answer that has come in on the network; false: there is none. Answers to the
   kernel's own requests are among them. */
bool address_probe_receive(struct address_probe *probe, const struct address_network *network,
			   struct address_answer *answer);

void address_probe_close(struct address_probe *probe);

#endif
