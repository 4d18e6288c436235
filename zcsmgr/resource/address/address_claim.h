/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out whether another machine on the network claims the service's address, and claims it for
   this one. Works alike for IPv4 (address_arp.h) and IPv6 (address_ndisc.h). */
#ifndef ZCSMGR_ADDRESS_CLAIM_H
#define ZCSMGR_ADDRESS_CLAIM_H

#include <stdint.h>

#include "address_frames.h"
#include "address_netlink.h"
#include "config.h"

struct address_claim {
	const struct address_config *config;
	struct address_interface interface;
	/* IPv4: this host's address, to ask as a client does. NULL: it is not told, so that no
	   neighbour changes its ARP table. */
	const uint8_t *source;
	int fd; /* becomes readable when another machine may have claimed the address */
};

/* Returns 0, or -1 with errno. */
int address_claim_open(struct address_claim *claim, const struct address_config *config,
		       const struct address_interface *interface);
void address_claim_close(struct address_claim *claim);

/* Asks three times within time_ms and waits for an answer. Returns 1 and the other owner's mac, 0
   if nobody answered, or -1 with errno. */
int address_claim_probe(struct address_claim *claim, uint32_t time_ms,
			uint8_t mac[ADDRESS_MAC_SIZE]);

/* The same with a socket of its own. source: as above. */
int address_claim_find(const struct address_config *config,
		       const struct address_interface *interface, const uint8_t *source,
		       uint32_t time_ms, uint8_t mac[ADDRESS_MAC_SIZE]);

/* Asks once and does not wait: address_claim_receive() reads the answer. Returns 0, or -1 with
   errno. */
int address_claim_ask(struct address_claim *claim);

/* Announces to all neighbours that this machine has the address. Returns 0, or -1 with errno. */
int address_claim_announce(struct address_claim *claim);

/* Reads one claim without waiting. Returns 1 and the other machine's mac, 0 if there is none
   (left), or -1 with errno. */
int address_claim_receive(struct address_claim *claim, uint8_t mac[ADDRESS_MAC_SIZE]);

/* Lets a packet socket receive only frames that have all these marks. A shorter frame is dropped,
   too. Returns 0, or -1 with errno. */
int address_claim_filter(int fd, const struct address_mark *marks, unsigned count);

#endif
