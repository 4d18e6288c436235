/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An IPv4 or IPv6 address, for any driver. */
#ifndef ZCSMGR_IP_ADDRESS_H
#define ZCSMGR_IP_ADDRESS_H

#include <stdbool.h>
#include <stdint.h>

enum { ADDRESS_TEXT_SIZE = 46 }; /* INET6_ADDRSTRLEN */

/* All zero: no address. Unused bytes are zero. */
struct address_ip {
	int family;
	uint8_t bytes[16];
};

/* Returns the all-zero address if text is NULL or not an IP address. */
struct address_ip address_ip_parse(const char *text);
/* Returns text. */
const char *address_ip_text(const struct address_ip *ip, char text[ADDRESS_TEXT_SIZE]);
bool address_ip_equal(const struct address_ip *a, const struct address_ip *b);
/* Whether ip is in the network that has this member and prefix length. */
bool address_ip_is_in(const struct address_ip *ip, const struct address_ip *member,
		      unsigned prefix_length);

#endif
