/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Duplicate address detection and gratuitous ARP: detects another host that claims the VIP, and
   claims the VIP for this node. Works for IPv4 (address_arp.c) and IPv6 (address_ndisc.c). */
#ifndef ZCSMGR_ADDRESS_CLAIM_H
#define ZCSMGR_ADDRESS_CLAIM_H

#include <stdint.h>

#include "address_frames.h"
#include "address_netlink.h"
#include "config.h"

struct address_claim {
	const struct address_config *config;
	struct address_interface interface;
	/* IPv4: the sender address of requests, to query as a client does. NULL: send ARP probes
	   (sender 0.0.0.0), which change no neighbour's ARP table. */
	const uint8_t *source;
	/* Claims by these MAC addresses are skipped. A list as of address_netlink_list_macs(), or
	   NULL. */
	const char *ignored_macs;
	bool heard_ignored; /* such a claim has been skipped */
	int fd;		    /* becomes readable when another host may have claimed the address */
};

/* Returns 0, or -1 with errno. */
int address_claim_open(struct address_claim *claim, const struct address_config *config,
		       const struct address_interface *interface);
void address_claim_close(struct address_claim *claim);

/* Sends three probes within time_ms and waits for a reply. Returns 1 and the other owner's MAC
   address, 0 if no host replied, or -1 with errno. */
int address_claim_probe(struct address_claim *claim, uint32_t time_ms,
			uint8_t mac[ADDRESS_MAC_SIZE]);

/* The same with a socket of its own. source: as above. */
int address_claim_find(const struct address_config *config,
		       const struct address_interface *interface, const uint8_t *source,
		       uint32_t time_ms, uint8_t mac[ADDRESS_MAC_SIZE]);

/* Sends one probe and does not wait: address_claim_receive() reads the reply. Returns 0, or -1 with
   errno. */
int address_claim_send_probe(struct address_claim *claim);

/* Announces the VIP to all neighbours (gratuitous ARP or unsolicited neighbour advertisement).
   Returns 0, or -1 with errno. */
int address_claim_announce(struct address_claim *claim);

/* Reads one claim without waiting. Returns 1 and the other host's mac, 0 if there is none (left),
   or -1 with errno. */
int address_claim_receive(struct address_claim *claim, uint8_t mac[ADDRESS_MAC_SIZE]);

/* Opens a socket for the ARP or neighbour discovery frames that have all these marks. index: of the
   interface; 0: all. Returns it, or -1 with errno. */
int address_claim_socket(int family, int index, const struct address_mark *marks, unsigned count);

#endif
