/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_network.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static bool is_link_local(const struct address_ip *ip)
{
	static const struct address_ip prefix = {AF_INET6, {0xfe, 0x80}};

	return address_ip_is_in(ip, &prefix, 10);
}

/* ---- this host's addresses ------------------------------------------------------------------ */

struct assigned {
	struct address_ip ip;
	unsigned prefix_length;
	char interface[CONFIG_NAME_SIZE];
};

static struct address_ip ip_of(const struct sockaddr *address)
{
	struct address_ip ip = {0};
	const void *any = address;

	if (!address || (address->sa_family != AF_INET && address->sa_family != AF_INET6))
		return ip;
	ip.family = address->sa_family;
	if (ip.family == AF_INET)
		memcpy(ip.bytes, &((const struct sockaddr_in *)any)->sin_addr, 4);
	else
		memcpy(ip.bytes, &((const struct sockaddr_in6 *)any)->sin6_addr, 16);
	return ip;
}

static struct assigned read_assigned(const struct ifaddrs *entry)
{
	struct assigned assigned = {.ip = ip_of(entry->ifa_addr)};
	const struct address_ip mask = ip_of(entry->ifa_netmask);

	for (unsigned i = 0; i < sizeof(mask.bytes); i++)
		assigned.prefix_length += (unsigned)__builtin_popcount(mask.bytes[i]);
	/* An IPv4 address may have a label, as "eth0:1". */
	snprintf(assigned.interface, sizeof(assigned.interface), "%.*s",
		 (int)strcspn(entry->ifa_name, ":"), entry->ifa_name);
	return assigned;
}

static unsigned longest_network(const struct ifaddrs *all, const struct address_ip *ip,
				char name[CONFIG_NAME_SIZE])
{
	unsigned longest = 0;

	for (const struct ifaddrs *entry = all; entry; entry = entry->ifa_next) {
		const struct assigned one = read_assigned(entry);

		if (one.prefix_length > longest &&
		    address_ip_is_in(ip, &one.ip, one.prefix_length)) {
			longest = one.prefix_length;
			memcpy(name, one.interface, CONFIG_NAME_SIZE);
		}
	}
	return longest;
}

unsigned address_network_of(const struct address_ip *ip, char name[CONFIG_NAME_SIZE])
{
	struct ifaddrs *all;
	unsigned length;

	if (getifaddrs(&all) != 0)
		return 0;
	length = longest_network(all, ip, name);
	freeifaddrs(all);
	return length;
}

/* ---- the gateway's network ------------------------------------------------------------------ */

/* Returns the number of VIPs. vips may be NULL. */
static unsigned list_vips(const struct config *config, struct address_vip *vips)
{
	unsigned count = 0;

	for (unsigned i = 0; i < config->service_count; i++)
		config_each_resource(resource, &config->services[i], RESOURCE_ADDRESS) {
			if (vips) {
				vips[count].ip = address_ip_parse(resource->address.ip);
				vips[count].prefix_length = resource->address.prefix_length;
				snprintf(vips[count].interface, sizeof(vips[count].interface), "%s",
					 resource->address.interface);
			}
			count++;
		}
	return count;
}

struct address_network *address_network_new(const struct config *config)
{
	struct address_network *network =
		calloc(1, sizeof(*network) + list_vips(config, NULL) * sizeof(network->vips[0]));

	if (!network)
		return NULL;
	network->gateway = address_ip_parse(config->gateway);
	network->vip_count = list_vips(config, network->vips);
	return network;
}

/* A VIP decides first: this node may have no address of its own on the clients' network. Every
   interface is in the network of a link-local gateway, so there the first VIP decides. */
static void choose_interface(struct address_network *network, const struct ifaddrs *all)
{
	bool link_local = is_link_local(&network->gateway);

	array_each(vip, network->vips, network->vip_count) {
		if (link_local
			    ? vip->ip.family == AF_INET6
			    : address_ip_is_in(&network->gateway, &vip->ip, vip->prefix_length)) {
			memcpy(network->name, vip->interface, sizeof(network->name));
			return;
		}
	}
	if (!link_local)
		longest_network(all, &network->gateway, network->name);
	else if (network->vip_count > 0)
		memcpy(network->name, network->vips[0].interface, sizeof(network->name));
}

/* Returns whether the address is a VIP. */
static bool mark_local(struct address_network *network, const struct address_ip *ip)
{
	for (unsigned i = 0; i < network->vip_count; i++)
		if (address_ip_equal(&network->vips[i].ip, ip)) {
			network->vips[i].local = true;
			return true;
		}
	return false;
}

static void take_addresses(struct address_network *network, const struct ifaddrs *all)
{
	for (const struct ifaddrs *entry = all; entry; entry = entry->ifa_next) {
		const struct assigned one = read_assigned(entry);
		bool here = strcmp(one.interface, network->name) == 0;

		if (address_ip_equal(&one.ip, &network->gateway) &&
		    (here || !is_link_local(&one.ip)))
			network->attachment = ATTACHMENT_OWN_ADDRESS;
		if (!mark_local(network, &one.ip) && here && one.ip.family == AF_INET &&
		    network->ipv4.family == 0 &&
		    address_ip_is_in(&network->gateway, &one.ip, one.prefix_length))
			network->ipv4 = one.ip;
	}
}

int address_network_find(struct address_network *network)
{
	struct ifaddrs *all;
	int rc;

	if (getifaddrs(&all) != 0)
		return -1;
	choose_interface(network, all);
	take_addresses(network, all);
	freeifaddrs(all);
	if (!network->name[0] || network->attachment == ATTACHMENT_OWN_ADDRESS)
		return 0;
	rc = address_netlink_interface(network->name, &network->interface);
	if (rc < 0) {
		errno = -rc;
		return -1;
	}
	if (rc == 0)
		network->attachment = ATTACHMENT_NO_INTERFACE;
	else if (!network->interface.ethernet)
		network->attachment = ATTACHMENT_NOT_ETHERNET;
	else
		network->attachment = ATTACHMENT_OK;
	if (rc == 1 &&
	    address_netlink_local(network->interface.index, network->link_local.bytes) == 1)
		network->link_local.family = AF_INET6;
	return 0;
}
