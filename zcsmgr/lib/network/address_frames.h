/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The Ethernet frames that ask for an address or announce it: ARP for IPv4 (RFC 826 and 5227), and
   neighbour discovery for IPv6 (RFC 4861). */
#ifndef ZCSMGR_ADDRESS_FRAMES_H
#define ZCSMGR_ADDRESS_FRAMES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	ADDRESS_ARP_SIZE = 42,
	ADDRESS_NDISC_SIZE = 14 + 40 + 32, /* Ethernet, IPv6, and ICMPv6 with one option */
	ADDRESS_MARKS = 7,
};

/* A field that a frame must have to pass the socket filter: offset, size (2 or 4 bytes), value. */
struct address_mark {
	uint8_t at, size;
	uint32_t value;
};

/* ---- ARP ------------------------------------------------------------------------------------ */

/* Builds a who-has request. source is this node's own address. NULL makes it an ARP probe: an owner
   still replies, and no neighbour changes its ARP table. */
void address_arp_request(uint8_t frame[ADDRESS_ARP_SIZE], const uint8_t mac[6],
			 const uint8_t *source, const uint8_t ip[4]);

/*
 * Builds a gratuitous ARP reply: ip is at mac. Some equipment understands only the reply, some only
 * a request whose source is ip itself, so send both. The reply names the sender as its own target,
 * because Linux otherwise ignores it within a second of the entry's last change.
 */
void address_arp_reply(uint8_t frame[ADDRESS_ARP_SIZE], const uint8_t mac[6], const uint8_t ip[4]);

/* Fills in the marks of a frame whose sender claims the address, and returns their number. A probe
   is not a claim: standbys send probes while they wait to take over. */
unsigned address_arp_marks(struct address_mark marks[ADDRESS_MARKS], const uint8_t ip[4]);

/* Whether a frame with these marks is a claim; mac is then the sender's. */
bool address_arp_claims(const uint8_t *frame, uint8_t mac[6]);

/* The marks of any reply. Returns their number. */
unsigned address_arp_answer_marks(struct address_mark marks[ADDRESS_MARKS]);

/* Reads the sender of a frame with these marks. Returns false if the frame is too short. */
bool address_arp_answer(const uint8_t *frame, size_t size, uint8_t ip[4], uint8_t mac[6]);

/* ---- neighbour discovery -------------------------------------------------------------------- */

/*
 * Builds a neighbour solicitation. Returns the frame's size.
 *
 * source is this host's link-local address. With it, an owner answers, and another node of the
 * service that is just adding the address is not disturbed. Without it (NULL), the solicitation
 * looks like that node's own duplicate address detection, and its start fails.
 */
size_t address_ndisc_probe(uint8_t frame[ADDRESS_NDISC_SIZE], const uint8_t mac[6],
			   const uint8_t source[16], const uint8_t ip[16]);

/* Builds an unsolicited neighbour advertisement with the override flag: ip is at mac. Returns the
   frame's size. */
size_t address_ndisc_announce(uint8_t frame[ADDRESS_NDISC_SIZE], const uint8_t mac[6],
			      const uint8_t ip[16]);

/* As for ARP. */
unsigned address_ndisc_marks(struct address_mark marks[ADDRESS_MARKS], const uint8_t ip[16]);
bool address_ndisc_claims(const uint8_t *frame, size_t size, uint8_t mac[6]);
unsigned address_ndisc_answer_marks(struct address_mark marks[ADDRESS_MARKS]);
bool address_ndisc_answer(const uint8_t *frame, size_t size, uint8_t ip[16], uint8_t mac[6]);

#endif
