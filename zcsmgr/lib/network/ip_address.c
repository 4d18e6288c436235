/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ip_address.h"

#include <arpa/inet.h>
#include <string.h>

struct address_ip address_ip_parse(const char *text)
{
	struct address_ip ip = {.family = text && strchr(text, ':') ? AF_INET6 : AF_INET};

	return text && inet_pton(ip.family, text, ip.bytes) == 1 ? ip : (struct address_ip){0};
}

const char *address_ip_text(const struct address_ip *ip, char text[ADDRESS_TEXT_SIZE])
{
	if (!inet_ntop(ip->family, ip->bytes, text, ADDRESS_TEXT_SIZE))
		text[0] = '\0';
	return text;
}

bool address_ip_equal(const struct address_ip *a, const struct address_ip *b)
{
	return a->family == b->family && memcmp(a->bytes, b->bytes, sizeof(a->bytes)) == 0;
}

bool address_ip_is_in(const struct address_ip *ip, const struct address_ip *member,
		      unsigned prefix_length)
{
	for (unsigned bit = 0; bit < prefix_length && bit < 8 * sizeof(ip->bytes); bit++)
		if ((ip->bytes[bit / 8] ^ member->bytes[bit / 8]) & 0x80 >> bit % 8)
			return false;
	return ip->family == member->family;
}
