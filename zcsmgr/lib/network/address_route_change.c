/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Adds and deletes routes. Only the VIP's driver does that. */
#include <linux/rtnetlink.h>
#include <string.h>
#include <sys/socket.h>

#include "address_route.h"
#include "array_each.h"
#include "netlink.h"

/* The gateways are taken from another route, which proves that they can be reached. */
static uint8_t flags_of(const struct address_hop *hop)
{
	return hop->family ? RTNH_F_ONLINK : 0;
}

static void put_gateway(struct nlmsghdr *message, const struct address_hop *hop)
{
	uint8_t bytes[sizeof(struct rtvia) + sizeof(hop->gateway)];
	const struct rtvia via = {.rtvia_family = AF_INET6};

	memcpy(bytes, &via, sizeof(via));
	memcpy(bytes + sizeof(via), hop->gateway, sizeof(hop->gateway));
	if (hop->family == AF_INET)
		mnl_attr_put(message, RTA_GATEWAY, 4, hop->gateway);
	else if (hop->family == AF_INET6)
		mnl_attr_put(message, RTA_VIA, sizeof(bytes), bytes);
}

static void put_multipath(struct nlmsghdr *message, const struct address_route *route)
{
	struct nlattr *all = mnl_attr_nest_start(message, RTA_MULTIPATH);

	array_each(hop, route->hops, route->count) {
		struct rtnexthop *next = mnl_nlmsg_put_extra_header(message, sizeof(*next));

		next->rtnh_flags = flags_of(hop);
		next->rtnh_hops = (uint8_t)hop->weight;
		next->rtnh_ifindex = hop->index;
		put_gateway(message, hop);
		next->rtnh_len =
			(uint16_t)((char *)mnl_nlmsg_get_payload_tail(message) - (char *)next);
	}
	mnl_attr_nest_end(message, all);
}

static void begin(union netlink_request *request, const struct address_route *route, uint16_t type,
		  uint16_t flags)
{
	struct rtmsg *info = netlink_begin(request, type, flags, sizeof(*info));

	info->rtm_family = AF_INET;
	info->rtm_dst_len = route->prefix_length;
	info->rtm_table = RT_TABLE_MAIN;
	info->rtm_protocol = RTPROT_STATIC;
	info->rtm_scope = route->is_network ? RT_SCOPE_LINK : RT_SCOPE_UNIVERSE;
	info->rtm_type = RTN_UNICAST;
	mnl_attr_put(&request->header, RTA_DST, 4, route->destination);
	if (route->source)
		mnl_attr_put(&request->header, RTA_PREFSRC, 4, route->source);
	mnl_attr_put_u32(&request->header, RTA_PRIORITY, ADDRESS_ROUTE_METRIC);
}

int address_route_add(const struct address_route *route)
{
	const struct address_hop *hop = &route->hops[0];
	union netlink_request request;
	struct rtmsg *info;

	begin(&request, route, RTM_NEWROUTE,
	      NLM_F_CREATE | (route->is_network ? NLM_F_APPEND : NLM_F_EXCL));
	if (route->count > 1) {
		put_multipath(&request.header, route);
		return netlink_ask(NETLINK_ROUTE, &request, NULL, NULL);
	}
	info = mnl_nlmsg_get_payload(&request.header);
	info->rtm_flags = flags_of(hop);
	put_gateway(&request.header, hop);
	mnl_attr_put_u32(&request.header, RTA_OIF, (uint32_t)hop->index);
	return netlink_ask(NETLINK_ROUTE, &request, NULL, NULL);
}

int address_route_delete(const struct address_route *route)
{
	union netlink_request request;

	begin(&request, route, RTM_DELROUTE, 0);
	return netlink_ask(NETLINK_ROUTE, &request, NULL, NULL);
}
