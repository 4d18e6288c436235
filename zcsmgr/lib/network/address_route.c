/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_route.h"

#include <errno.h>
#include <linux/rtnetlink.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>

#include "netlink.h"

static void read_hop(struct address_hop *hop, const struct nlattr *attribute, const char *end)
{
	for (; mnl_attr_ok(attribute, (int)(end - (const char *)attribute));
	     attribute = mnl_attr_next(attribute)) {
		const uint8_t *value = mnl_attr_get_payload(attribute);
		size_t size = mnl_attr_get_payload_len(attribute);

		if (mnl_attr_get_type(attribute) == RTA_OIF && size == sizeof(hop->index)) {
			memcpy(&hop->index, value, size);
		} else if (mnl_attr_get_type(attribute) == RTA_GATEWAY && size == 4) {
			hop->family = AF_INET;
			memcpy(hop->gateway, value, size);
		} else if (mnl_attr_get_type(attribute) == RTA_VIA &&
			   size == sizeof(struct rtvia) + sizeof(hop->gateway)) {
			hop->family = AF_INET6;
			memcpy(hop->gateway, value + sizeof(struct rtvia), sizeof(hop->gateway));
		}
	}
}

static void read_multipath(struct address_route *route, const char *at, size_t size)
{
	const char *end = at + size;

	while (end - at >= (ptrdiff_t)sizeof(struct rtnexthop)) {
		const struct rtnexthop *next = (const void *)at;

		if (next->rtnh_len < sizeof(*next) || next->rtnh_len > end - at)
			return;
		if (route->count < ADDRESS_HOPS) {
			struct address_hop *hop = &route->hops[route->count];

			read_hop(hop, (const void *)(next + 1), at + next->rtnh_len);
			hop->index = next->rtnh_ifindex;
			hop->weight = next->rtnh_hops;
		}
		route->count++;
		at += MNL_ALIGN(next->rtnh_len);
	}
}

static void read_hops(struct address_route *route, const struct nlmsghdr *message)
{
	const struct nlattr *first = mnl_nlmsg_get_payload_offset(message, sizeof(struct rtmsg));
	const char *end = mnl_nlmsg_get_payload_tail(message);

	route->count = 0;
	memset(route->hops, 0, sizeof(route->hops));
	for (const struct nlattr *one = first; mnl_attr_ok(one, (int)(end - (const char *)one));
	     one = mnl_attr_next(one))
		if (mnl_attr_get_type(one) == RTA_MULTIPATH)
			read_multipath(route, mnl_attr_get_payload(one),
				       mnl_attr_get_payload_len(one));
	if (route->count > 0)
		return;
	route->count = 1;
	read_hop(&route->hops[0], first, end);
}

static const void *find(const struct nlmsghdr *message, uint16_t type)
{
	return netlink_find(message, sizeof(struct rtmsg), type, 4);
}

static int match_route(const struct nlmsghdr *message, void *data)
{
	static const uint8_t everywhere[4];
	const struct rtmsg *info = mnl_nlmsg_get_payload(message);
	const uint8_t *destination = find(message, RTA_DST), *source = find(message, RTA_PREFSRC);
	const uint32_t *priority = find(message, RTA_PRIORITY);
	uint32_t metric = priority ? *priority : 0;
	struct address_route *route = data;

	if (info->rtm_family != AF_INET || info->rtm_table != RT_TABLE_MAIN ||
	    info->rtm_type != RTN_UNICAST || info->rtm_dst_len != route->prefix_length ||
	    memcmp(destination ? destination : everywhere, route->destination, 4) != 0)
		return MNL_CB_OK;
	if (route->source ? metric != ADDRESS_ROUTE_METRIC || !source ||
				    memcmp(source, route->source, 4) != 0
			  : route->count > 0 && metric >= route->metric)
		return MNL_CB_OK;
	route->metric = metric;
	read_hops(route, message);
	return MNL_CB_OK;
}

int address_route_find(struct address_route *route)
{
	union netlink_request request;
	struct rtmsg *wanted;
	int rc;

	do {
		route->count = 0;
		wanted = netlink_begin(&request, RTM_GETROUTE, NLM_F_DUMP, sizeof(*wanted));
		wanted->rtm_family = AF_INET;
		rc = netlink_ask(NETLINK_ROUTE, &request, match_route, route);
	} while (rc == -EINTR);
	return rc;
}
