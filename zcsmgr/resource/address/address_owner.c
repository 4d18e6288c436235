/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_owner.h"

#include <netdb.h>
#include <string.h>
#include <sys/socket.h>

#include "address_claim.h"

enum { NODE_PROBE_MS = 100 };

static const char *node_of(const struct driver_context *context, const struct hostent *host)
{
	const struct service_config *service = context->service;

	for (unsigned i = 0; i < service->node_count; i++) {
		if (strcmp(service->nodes[i], context->node) == 0)
			continue;
		if (strcmp(service->nodes[i], host->h_name) == 0)
			return service->nodes[i];
		for (char **alias = host->h_aliases; *alias; alias++)
			if (strcmp(service->nodes[i], *alias) == 0)
				return service->nodes[i];
	}
	return NULL;
}

/* Uses ARP even for an IPv6 VIP, because only the MAC address matters. */
static bool is_at(const struct address_interface *interface, const void *ip,
		  const uint8_t mac[ADDRESS_MAC_SIZE])
{
	struct address_config config = {.family = AF_INET};
	uint8_t found[ADDRESS_MAC_SIZE];

	memcpy(config.bytes, ip, 4);
	return address_claim_find(&config, interface, NULL, NODE_PROBE_MS, found) == 1 &&
	       memcmp(found, mac, ADDRESS_MAC_SIZE) == 0;
}

/* gethostent() reads only /etc/hosts, so no name server can hold this up. */
const char *address_owner(const struct driver_context *context,
			  const struct address_interface *interface,
			  const uint8_t mac[ADDRESS_MAC_SIZE])
{
	const char *owner = NULL;
	struct hostent *host;

	sethostent(0);
	while (!owner && (host = gethostent()) != NULL) {
		const char *node = host->h_addrtype == AF_INET ? node_of(context, host) : NULL;

		if (node && is_at(interface, host->h_addr_list[0], mac))
			owner = node;
	}
	endhostent();
	return owner;
}
