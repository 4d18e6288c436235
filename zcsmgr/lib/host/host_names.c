/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How this host resolves the names of the nodes and the VIP. Whether it uses DNS or
   /etc/hosts does not matter. */
#include <netdb.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>

#include "health_endpoints.h"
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

/* The name is empty if the address has none. */
static void find_name(const char *ip, char name[NI_MAXHOST])
{
	const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST};
	struct addrinfo *found;

	name[0] = '\0';
	if (getaddrinfo(ip, NULL, &hints, &found) != 0)
		return;
	if (getnameinfo(found->ai_addr, found->ai_addrlen, name, NI_MAXHOST, NULL, 0,
			NI_NAMEREQD) != 0)
		name[0] = '\0';
	freeaddrinfo(found);
}

static void add_vip(struct host *host, const char *ip)
{
	char name[NI_MAXHOST];

	find_name(ip, name);
	host_add(host, "name", ip, name);
}

static bool resolves_to(const char *name, const struct address_config *vip)
{
	const struct addrinfo hints = {.ai_family = vip->family, .ai_socktype = SOCK_STREAM};
	struct addrinfo *found;
	bool is_vip;

	if (getaddrinfo(name, NULL, &hints, &found) != 0)
		return false;
	is_vip = health_endpoints_is_address(vip, found->ai_addr);
	freeaddrinfo(found);
	return is_vip;
}

/* slapd binds to Zimbra's name, so at each site that name must lead to the local VIP, wherever the
   DNS points. The standby cannot read the name, but its VIP must have the same as the active
   node's. The text for a missing name is never equal to another node's. */
static void add_site_vip(struct host *host, const struct service_config *service)
{
	const struct address_config *vip = config_site_vip(service);
	char name[NI_MAXHOST];

	if (!vip || !config_next_resource(service, RESOURCE_ZIMBRA, NULL) ||
	    !config_has_node(service, host->node))
		return;
	find_name(vip->ip, name);
	if (!name[0] || !resolves_to(name, vip))
		snprintf(name, sizeof(name), "no name that leads to %s", vip->ip);
	host_add(host, "site", service->name, name);
}

void host_names(struct host *host)
{
	const struct resource_config *address = host_find(host, RESOURCE_ADDRESS);

	/* A name server that does not answer must not use up the time for the other facts. */
	setenv("RES_OPTIONS", "timeout:2 attempts:1", 1);
	for (unsigned i = 0; i < host->config->service_count; i++)
		for (unsigned j = 0; j < host->config->services[i].node_count; j++)
			add_node(host, host->config->services[i].nodes[j]);
	for (unsigned i = 0; i < host->config->service_count; i++)
		add_site_vip(host, &host->config->services[i]);
	if (address && !address->address.by_node)
		add_vip(host, address->address.ip);
}
