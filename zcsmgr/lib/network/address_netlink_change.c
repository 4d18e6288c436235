/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Adds and deletes addresses. Only the VIP's driver does that. */
#include <errno.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>

#include "address_netlink.h"
#include "address_route.h"
#include "netlink.h"

#define FOREVER UINT32_MAX

static void begin_address(union netlink_request *request, uint16_t type, uint16_t flags,
			  const struct address_config *config, int index, unsigned prefix_length)
{
	struct ifaddrmsg *address = netlink_begin(request, type, flags, sizeof(*address));

	address->ifa_family = (uint8_t)config->family;
	address->ifa_prefixlen = (uint8_t)prefix_length;
	address->ifa_index = (uint32_t)index;
	mnl_attr_put(&request->header, IFA_LOCAL, address_netlink_size(config->family),
		     config->bytes);
	mnl_attr_put(&request->header, IFA_ADDRESS, address_netlink_size(config->family),
		     config->bytes);
}

/* The label shows in `ip address` who added the address. */
static void put_label(union netlink_request *request, const char *interface)
{
	char label[IFNAMSIZ + sizeof(":zcs")];

	snprintf(label, sizeof(label), "%.*s:zcs", IFNAMSIZ - 1, interface);
	if (strlen(label) < IFNAMSIZ)
		mnl_attr_put_strz(&request->header, IFA_LABEL, label);
}

/*
 * Marks the address as deprecated. Otherwise the kernel would prefer it, as the newest of its
 * network, as the source of every new connection from this node, and these would break when the
 * service moves.
 */
static void put_deprecated(union netlink_request *request)
{
	const struct ifa_cacheinfo lifetimes = {.ifa_prefered = 0, .ifa_valid = FOREVER};

	mnl_attr_put(&request->header, IFA_CACHEINFO, sizeof(lifetimes), &lifetimes);
}

int address_netlink_add(const struct address_config *config, int index, bool skip_detection)
{
	union netlink_request request;
	int rc;

	begin_address(&request, RTM_NEWADDR, NLM_F_CREATE | NLM_F_EXCL, config, index,
		      address_netlink_prefix(config));
	if (config->family == AF_INET)
		put_label(&request, config->interface);
	else
		put_deprecated(&request);
	if (config->family == AF_INET6 && skip_detection)
		mnl_attr_put_u32(&request.header, IFA_FLAGS, IFA_F_NODAD);
	rc = netlink_ask(NETLINK_ROUTE, &request, NULL, NULL);
	return rc == -EEXIST ? 0 : rc;
}

int address_netlink_delete(const struct address_config *config, const struct address_place *place)
{
	union netlink_request request;
	int rc;

	begin_address(&request, RTM_DELADDR, 0, config, place->index, place->prefix_length);
	rc = netlink_ask(NETLINK_ROUTE, &request, NULL, NULL);
	/* ENXIO: IPv6 has been disabled on the interface. */
	return rc == -EADDRNOTAVAIL || rc == -ENODEV || rc == -ENXIO ? 0 : rc;
}

/*
 * A /32 address brings no route to its network. While the interface has another address there, that
 * one's route is used. This route has a worse metric and serves when there is none. The kernel
 * removes it together with the address, which is its source.
 */
int address_netlink_add_route(const struct address_config *config, int index)
{
	struct address_route route = {.prefix_length = (uint8_t)config->prefix_length,
				      .source = config->bytes,
				      .is_network = true,
				      .count = 1,
				      .hops = {{.index = index}}};
	uint32_t network;
	int rc;

	if (config->family != AF_INET || config->prefix_length >= 32)
		return 0;
	memcpy(&network, config->bytes, sizeof(network));
	network &= htonl(UINT32_MAX << (32 - config->prefix_length));
	memcpy(route.destination, &network, sizeof(network));
	rc = address_route_add(&route);
	return rc == -EEXIST ? 0 : rc;
}
