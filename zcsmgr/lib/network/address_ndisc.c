/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds and parses IPv6 neighbour discovery frames, as address_arp.c does for IPv4. */
#include <stdbool.h>
#include <string.h>

#include "address_frames.h"

enum {
	ETHERNET_TYPE = 12,
	IP = 14, /* offset of the IPv6 header in the frame */
	PAYLOAD_SIZE = IP + 4,
	NEXT_HEADER = IP + 6,
	HOP_LIMIT = IP + 7,
	SOURCE = IP + 8,
	DESTINATION = IP + 24,
	ICMP = IP + 40, /* offset of the ICMPv6 message */
	CHECKSUM = ICMP + 2,
	FLAGS = ICMP + 4,
	TARGET = ICMP + 8,
	OPTIONS = ICMP + 24,
	OPTION_SIZE = 8, /* of an option with a link-layer address */

	ICMPV6 = 58,
	SOLICITATION = 135,
	ADVERTISEMENT = 136,
	OPTION_SOURCE = 1,
	OPTION_TARGET = 2,
	FLAG_OVERRIDE = 0x20,
};

static const uint8_t all_nodes[16] = {0xff, 0x02, [15] = 1};

static uint16_t get16(const uint8_t *at)
{
	return (uint16_t)(at[0] << 8 | at[1]);
}

static void put16(uint8_t *at, uint32_t value)
{
	at[0] = (uint8_t)(value >> 8);
	at[1] = (uint8_t)value;
}

/* The sum is over the pseudo header (addresses, length, next header) and the message. */
static void put_checksum(uint8_t *frame, size_t size)
{
	uint32_t sum = ICMPV6 + (uint32_t)(size - ICMP);

	for (size_t i = SOURCE; i < size; i += 2)
		sum += get16(frame + i);
	while (sum >> 16)
		sum = (sum & 0xffff) + (sum >> 16);
	put16(frame + CHECKSUM, ~sum & 0xffff);
}

static void put_option(uint8_t *frame, uint8_t type, const uint8_t mac[6])
{
	frame[OPTIONS] = type;
	frame[OPTIONS + 1] = OPTION_SIZE / 8;
	memcpy(frame + OPTIONS + 2, mac, 6);
}

/* Fills in all but flags, options and checksum. source may be NULL: the unspecified address. */
static void build(uint8_t *frame, size_t size, uint8_t type, const uint8_t mac[6],
		  const uint8_t source[16], const uint8_t destination[16], const uint8_t ip[16])
{
	memset(frame, 0, ADDRESS_NDISC_SIZE);
	frame[0] = frame[1] = 0x33;
	memcpy(frame + 2, destination + 12, 4);
	memcpy(frame + 6, mac, 6);
	put16(frame + ETHERNET_TYPE, 0x86dd);
	frame[IP] = 0x60;
	put16(frame + PAYLOAD_SIZE, (uint32_t)(size - ICMP));
	frame[NEXT_HEADER] = ICMPV6;
	frame[HOP_LIMIT] = 255;
	if (source)
		memcpy(frame + SOURCE, source, 16);
	memcpy(frame + DESTINATION, destination, 16);
	frame[ICMP] = type;
	memcpy(frame + TARGET, ip, 16);
}

size_t address_ndisc_probe(uint8_t frame[ADDRESS_NDISC_SIZE], const uint8_t mac[6],
			   const uint8_t source[16], const uint8_t ip[16])
{
	uint8_t group[16] = {0xff, 0x02, [11] = 1, [12] = 0xff};
	size_t size = source ? OPTIONS + OPTION_SIZE : OPTIONS;

	memcpy(group + 13, ip + 13, 3);
	build(frame, size, SOLICITATION, mac, source, group, ip);
	if (source)
		put_option(frame, OPTION_SOURCE, mac);
	put_checksum(frame, size);
	return size;
}

size_t address_ndisc_announce(uint8_t frame[ADDRESS_NDISC_SIZE], const uint8_t mac[6],
			      const uint8_t ip[16])
{
	build(frame, ADDRESS_NDISC_SIZE, ADVERTISEMENT, mac, ip, all_nodes, ip);
	frame[FLAGS] = FLAG_OVERRIDE;
	put_option(frame, OPTION_TARGET, mac);
	put_checksum(frame, ADDRESS_NDISC_SIZE);
	return ADDRESS_NDISC_SIZE;
}

/* Returns the address in the frame's target link-layer option, or NULL if it has none. */
static const uint8_t *find_option(const uint8_t *frame, size_t size)
{
	size_t at = OPTIONS;

	while (at + OPTION_SIZE <= size) {
		size_t length = (size_t)frame[at + 1] * 8;

		if (length == 0)
			return NULL;
		if (frame[at] == OPTION_TARGET && length == OPTION_SIZE)
			return frame + at + 2;
		at += length;
	}
	return NULL;
}

/* A hop limit of 255 proves that the frame was sent on this link. The checksum is not verified: the
   network card may not have computed it yet. */
unsigned address_ndisc_answer_marks(struct address_mark marks[ADDRESS_MARKS])
{
	marks[0] = (struct address_mark){ETHERNET_TYPE, 2, 0x86dd};
	marks[1] = (struct address_mark){NEXT_HEADER, 2, ICMPV6 << 8 | 255}; /* and hop limit */
	marks[2] = (struct address_mark){ICMP, 2, ADVERTISEMENT << 8 | 0};   /* and code */
	return 3;
}

unsigned address_ndisc_marks(struct address_mark marks[ADDRESS_MARKS], const uint8_t ip[16])
{
	address_ndisc_answer_marks(marks);
	for (unsigned i = 0; i < 4; i++)
		marks[3 + i] = (struct address_mark){(uint8_t)(TARGET + 4 * i), 4,
						     (uint32_t)get16(ip + 4 * i) << 16 |
							     get16(ip + 4 * i + 2)};
	return 7;
}

bool address_ndisc_claims(const uint8_t *frame, size_t size, uint8_t mac[6])
{
	const uint8_t *option = find_option(frame, size);

	memcpy(mac, option ? option : frame + 6, 6);
	return frame[IP] >> 4 == 6;
}

bool address_ndisc_answer(const uint8_t *frame, size_t size, uint8_t ip[16], uint8_t mac[6])
{
	if (size < OPTIONS)
		return false;
	memcpy(ip, frame + TARGET, 16);
	return address_ndisc_claims(frame, size, mac);
}
