/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "health_endpoints.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <string.h>

static struct health_endpoint *add(struct health_part *part)
{
	struct health_endpoint *endpoint = &part->endpoints[part->count++];

	endpoint->fd = -1;
	return endpoint;
}

void health_endpoints_add_socket(struct health_part *part, const char *path)
{
	struct health_endpoint *endpoint;

	if (strlen(path) >= sizeof(endpoint->address.local.sun_path))
		return;
	endpoint = add(part);
	endpoint->address.local.sun_family = AF_UNIX;
	strcpy(endpoint->address.local.sun_path, path);
	endpoint->length = sizeof(endpoint->address.local);
}

static struct health_endpoint *add_address(struct health_part *part, int family, const void *bytes,
					   uint16_t port)
{
	struct health_endpoint *endpoint = add(part);

	if (family == AF_INET6) {
		endpoint->address.v6 =
			(struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_port = htons(port)};
		memcpy(&endpoint->address.v6.sin6_addr, bytes, sizeof(struct in6_addr));
		endpoint->length = sizeof(endpoint->address.v6);
	} else {
		endpoint->address.v4 =
			(struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons(port)};
		memcpy(&endpoint->address.v4.sin_addr, bytes, sizeof(struct in_addr));
		endpoint->length = sizeof(endpoint->address.v4);
	}
	return endpoint;
}

void health_endpoints_add_loopback(struct health_part *part, uint16_t port)
{
	const struct in_addr v4 = {.s_addr = htonl(INADDR_LOOPBACK)};

	add_address(part, AF_INET, &v4, port);
	add_address(part, AF_INET6, &in6addr_loopback, port);
}

void health_endpoints_add_ip(struct health_part *part, const char *ip, uint16_t port)
{
	int family = strchr(ip, ':') ? AF_INET6 : AF_INET;
	struct in6_addr bytes;

	if (inet_pton(family, ip, &bytes) == 1)
		add_address(part, family, &bytes, port)->own = true;
}

void health_endpoints_add_host(struct health_part *part, const char *host, const char *port)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};
	struct addrinfo *found;

	if (getaddrinfo(host, port, &hints, &found) != 0)
		return;
	for (const struct addrinfo *each = found; each && part->count < HEALTH_ENDPOINTS;
	     each = each->ai_next) {
		struct health_endpoint *endpoint = add(part);

		memcpy(&endpoint->address, each->ai_addr, each->ai_addrlen);
		endpoint->length = each->ai_addrlen;
	}
	freeaddrinfo(found);
}

bool health_endpoints_is_address(const struct address_config *config,
				 const struct sockaddr *address)
{
	if (!address || address->sa_family != config->family)
		return false;
	if (config->family == AF_INET6)
		return memcmp(&((const struct sockaddr_in6 *)address)->sin6_addr, config->bytes,
			      16) == 0;
	return memcmp(&((const struct sockaddr_in *)address)->sin_addr, config->bytes, 4) == 0;
}

static bool has(const struct ifaddrs *own, const struct address_config *config)
{
	while (own && !health_endpoints_is_address(config, own->ifa_addr))
		own = own->ifa_next;
	return own != NULL;
}

void health_endpoints_add_vips(struct health_part *part, const struct service_config *service,
			       const struct ifaddrs *own, uint16_t port)
{
	config_each_resource(resource, service, RESOURCE_ADDRESS) {
		const struct address_config *vip = &resource->address;

		if (has(own, vip))
			add_address(part, vip->family, vip->bytes, port)->own = true;
	}
}
