/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds and parses ARP frames. address_claim.c and address_probe.c send them. */
#include <arpa/inet.h>
#include <string.h>

#include "address_frames.h"

enum {
	ETHERNET_TYPE = 12,
	ARP = 14, /* offset of the ARP packet in the frame */
	OPERATION = ARP + 6,
	SENDER_MAC = ARP + 8,
	SENDER_IP = ARP + 14,
	TARGET_MAC = ARP + 18,
	TARGET_IP = ARP + 24,

	REQUEST = 1,
	REPLY = 2,
};

/* Ethernet type ARP, then the ARP header: hardware type Ethernet, protocol IPv4, address lengths 6
   and 4. */
static const uint8_t fixed[] = {0x08, 0x06, 0, 1, 0x08, 0, 6, 4};

static void build(uint8_t frame[ADDRESS_ARP_SIZE], uint8_t operation, const uint8_t mac[6],
		  const uint8_t target[4])
{
	memset(frame, 0, ADDRESS_ARP_SIZE);
	memset(frame, 0xff, 6);
	memcpy(frame + 6, mac, 6);
	memcpy(frame + ETHERNET_TYPE, fixed, sizeof(fixed));
	frame[OPERATION + 1] = operation;
	memcpy(frame + SENDER_MAC, mac, 6);
	memcpy(frame + TARGET_IP, target, 4);
}

void address_arp_request(uint8_t frame[ADDRESS_ARP_SIZE], const uint8_t mac[6],
			 const uint8_t *source, const uint8_t ip[4])
{
	build(frame, REQUEST, mac, ip);
	if (source)
		memcpy(frame + SENDER_IP, source, 4);
}

void address_arp_reply(uint8_t frame[ADDRESS_ARP_SIZE], const uint8_t mac[6], const uint8_t ip[4])
{
	build(frame, REPLY, mac, ip);
	memcpy(frame + SENDER_IP, ip, 4);
	memcpy(frame + TARGET_MAC, mac, 6);
}

static void mark_arp(struct address_mark marks[2])
{
	marks[0] = (struct address_mark){ETHERNET_TYPE, 4, 0x08060001}; /* as in fixed */
	marks[1] = (struct address_mark){ETHERNET_TYPE + 4, 4, 0x08000604};
}

unsigned address_arp_marks(struct address_mark marks[ADDRESS_MARKS], const uint8_t ip[4])
{
	uint32_t address;

	memcpy(&address, ip, sizeof(address));
	mark_arp(marks);
	marks[2] = (struct address_mark){SENDER_IP, 4, ntohl(address)};
	return 3;
}

bool address_arp_claims(const uint8_t *frame, uint8_t mac[6])
{
	memcpy(mac, frame + SENDER_MAC, 6);
	return frame[OPERATION] == 0 &&
	       (frame[OPERATION + 1] == REQUEST || frame[OPERATION + 1] == REPLY);
}

unsigned address_arp_answer_marks(struct address_mark marks[ADDRESS_MARKS])
{
	mark_arp(marks);
	marks[2] = (struct address_mark){OPERATION, 2, REPLY};
	return 3;
}

bool address_arp_answer(const uint8_t *frame, size_t size, uint8_t ip[4], uint8_t mac[6])
{
	if (size < ADDRESS_ARP_SIZE)
		return false;
	memcpy(ip, frame + SENDER_IP, 4);
	return address_arp_claims(frame, mac);
}
