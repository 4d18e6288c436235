/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_networks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "ip_address.h"

#define SEPARATORS ", \t"

/* pattern: "192.0.2.0/24", "[2001:db8::]/64", or an address. Tables and files are not read. */
static bool matches(const char *pattern, size_t length, const struct address_ip *ip)
{
	const char *slash = memchr(pattern, '/', length), *begin = pattern + (*pattern == '[');
	char text[ADDRESS_TEXT_SIZE];
	struct address_ip network;

	snprintf(text, sizeof(text), "%.*s", (int)strcspn(begin, "]/" SEPARATORS), begin);
	network = address_ip_parse(text);
	return slash ? address_ip_is_in(ip, &network, (unsigned)strtoul(slash + 1, NULL, 10))
		     : address_ip_equal(ip, &network);
}

/* As in Postfix, the first pattern that matches decides, and '!' excludes. */
static bool is_trusted(const char *networks, const char *vip)
{
	const struct address_ip ip = address_ip_parse(vip);

	while (*(networks += strspn(networks, SEPARATORS))) {
		size_t length = strcspn(networks, SEPARATORS);
		bool excludes = *networks == '!';

		if (matches(networks + excludes, length - excludes, &ip))
			return !excludes;
		networks += length;
	}
	return false;
}

void zimbra_networks_validate(const struct service_config *service, const char *networks,
			      struct driver_report *report)
{
	const struct address_config *vip = config_site_vip(service);

	for (unsigned i = 0; vip && i < service->node_count; i++) {
		const char *ip = vip->of_node[i].ip;

		if (is_trusted(networks, ip))
			driver_report(report, FINDING_OK, "the MTA trusts the VIP of %s",
				      service->nodes[i]);
		else
			driver_report(
				report, FINDING_WARNING,
				"the MTA's trusted networks do not list %s, so on %s it would "
				"not relay the web client's mail. Add that address to "
				"zimbraMtaMyNetworks with `zmprov modifyServer` as the Zimbra user",
				ip, service->nodes[i]);
	}
}
