/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How this host resolves the names of the nodes and the VIP. Whether it uses DNS or
   /etc/hosts does not matter. */
#include <netdb.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#include "host_internal.h"

static bool is_loopback(const struct sockaddr *address)
{
	if (address->sa_family == AF_INET6)
		return IN6_IS_ADDR_LOOPBACK(&((const struct sockaddr_in6 *)address)->sin6_addr);
	return ntohl(((const struct sockaddr_in *)address)->sin_addr.s_addr) >> 24 ==
	       IN_LOOPBACKNET;
}

bool host_resolves_to_loopback(const char *name, char *address, size_t size)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
	struct addrinfo *found;
	bool loopback;

	address[0] = '\0';
	if (getaddrinfo(name, NULL, &hints, &found) != 0)
		return false;
	loopback = is_loopback(found->ai_addr);
	getnameinfo(found->ai_addr, found->ai_addrlen, address, (socklen_t)size, NULL, 0,
		    NI_NUMERICHOST);
	freeaddrinfo(found);
	return loopback;
}

static void add_node(struct host *host, const char *name)
{
	char address[NI_MAXHOST];

	/* Debian resolves a host's own name to an address of the loopback network. */
	if (!host_resolves_to_loopback(name, address, sizeof(address)))
		host_add(host, "address", name, address);
}

static void add_address(struct host *host, const char *ip)
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST};
	struct addrinfo *found;
	char text[NI_MAXHOST] = "";

	if (getaddrinfo(ip, NULL, &hints, &found) != 0)
		return;
	if (getnameinfo(found->ai_addr, found->ai_addrlen, text, sizeof(text), NULL, 0,
			NI_NAMEREQD) != 0)
		text[0] = '\0';
	freeaddrinfo(found);
	host_add(host, "name", ip, text);
}

void host_names(struct host *host)
{
	const struct resource_config *address = host_find(host, RESOURCE_ADDRESS);

	/* A name server that does not answer must not use up the time for the other facts. */
	setenv("RES_OPTIONS", "timeout:2 attempts:1", 1);
	for (unsigned i = 0; i < host->config->service_count; i++)
		for (unsigned j = 0; j < host->config->services[i].node_count; j++)
			add_node(host, host->config->services[i].nodes[j]);
	if (address)
		add_address(host, address->address.ip);
}
