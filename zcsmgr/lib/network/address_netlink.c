/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_netlink.h"

#include <errno.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "address_route.h"
#include "netlink.h"

#define FOREVER UINT32_MAX

static size_t bytes_of(int family)
{
	return family == AF_INET ? 4 : 16;
}

/*
 * An IPv4 address is added as a single host (/32), whatever the prefix length of its network is.
 * With the network's prefix length the kernel would make one of the interface's addresses
 * "secondary" to the other, and remove it together with that one (unless promote_secondaries is
 * set). IPv6 addresses do not depend on each other.
 */
static unsigned added_prefix_length(const struct address_config *config)
{
	return config->family == AF_INET ? 32 : config->prefix_length;
}

/* ---- queries -------------------------------------------------------------------------------- */

static const uint8_t *mac_of(const struct nlmsghdr *message)
{
	return netlink_find(message, sizeof(struct ifinfomsg), IFLA_ADDRESS, ADDRESS_MAC_SIZE);
}

static int read_interface(const struct nlmsghdr *message, void *data)
{
	struct address_interface *interface = data;
	const struct ifinfomsg *info = mnl_nlmsg_get_payload(message);
	const uint8_t *mac = mac_of(message);

	interface->index = info->ifi_index;
	interface->up = info->ifi_flags & IFF_UP;
	interface->carrier = interface->up && info->ifi_flags & IFF_RUNNING;
	interface->ethernet =
		info->ifi_type == ARPHRD_ETHER && !(info->ifi_flags & IFF_NOARP) && mac;
	if (interface->ethernet)
		memcpy(interface->mac, mac, ADDRESS_MAC_SIZE);
	return MNL_CB_OK;
}

int address_netlink_interface(const char *name, struct address_interface *interface)
{
	union netlink_request request;
	int rc;

	memset(interface, 0, sizeof(*interface));
	netlink_begin(&request, RTM_GETLINK, 0, sizeof(struct ifinfomsg));
	mnl_attr_put_strz(&request.header, IFLA_IFNAME, name);
	rc = netlink_ask(NETLINK_ROUTE, &request, read_interface, interface);
	if (rc == -ENODEV)
		return 0;
	return rc < 0 ? rc : 1;
}

struct search {
	const struct address_config *config;
	struct address_place *places;
	int count;
	int index;
	int prefix_length;
	uint8_t *local;
	const uint8_t *mac;
};

/* Runs the callback for all addresses of a family, or for all links. Restarts the search if a
   change interrupts the dump. */
static int search_all(uint16_t type, int family, mnl_cb_t callback, struct search *search)
{
	const struct search begin = *search;
	union netlink_request request;
	struct rtgenmsg *wanted;
	int rc;

	do {
		*search = begin;
		wanted = netlink_begin(&request, type, NLM_F_DUMP, sizeof(*wanted));
		wanted->rtgen_family = (unsigned char)family;
		rc = netlink_ask(NETLINK_ROUTE, &request, callback, search);
	} while (rc == -EINTR);
	return rc;
}

struct address {
	int family, index, prefix_length;
	uint32_t flags;
	const uint8_t *bytes;
};

static struct address read_address(const struct nlmsghdr *message)
{
	const struct ifaddrmsg *info = mnl_nlmsg_get_payload(message);
	size_t size = bytes_of(info->ifa_family);
	const uint32_t *flags = netlink_find(message, sizeof(*info), IFA_FLAGS, sizeof(*flags));
	struct address address = {
		.family = info->ifa_family,
		.index = (int)info->ifa_index,
		.prefix_length = info->ifa_prefixlen,
		.flags = flags ? *flags : info->ifa_flags,
		.bytes = netlink_find(message, sizeof(*info), IFA_LOCAL, size),
	};

	/* IFA_LOCAL is the interface's own address. Without it IFA_ADDRESS is; beside it,
	   IFA_ADDRESS is the other end of a point-to-point link. */
	if (!address.bytes)
		address.bytes = netlink_find(message, sizeof(*info), IFA_ADDRESS, size);
	return address;
}

static bool is_wanted(const struct address *address, const struct address_config *config)
{
	return memcmp(address->bytes, config->bytes, bytes_of(config->family)) == 0;
}

static int match_place(const struct nlmsghdr *message, void *data)
{
	struct search *search = data;
	const struct address_config *config = search->config;
	struct address address = read_address(message);
	struct address_place *place;

	if (!address.bytes || address.family != config->family || !is_wanted(&address, config) ||
	    search->count++ >= ADDRESS_PLACES)
		return MNL_CB_OK;
	place = &search->places[search->count - 1];
	memset(place, 0, sizeof(*place));
	place->index = address.index;
	if (!if_indextoname((unsigned)place->index, place->interface))
		snprintf(place->interface, sizeof(place->interface), "#%d", place->index);
	place->prefix_length = (unsigned)address.prefix_length;
	place->duplicate = address.flags & IFA_F_DADFAILED;
	place->tentative = address.flags & IFA_F_TENTATIVE;
	place->ours = place->prefix_length == added_prefix_length(config) &&
		      (config->family == AF_INET || address.flags & IFA_F_DEPRECATED);
	return MNL_CB_OK;
}

int address_netlink_find(const struct address_config *config,
			 struct address_place places[ADDRESS_PLACES])
{
	struct search search = {.config = config, .places = places};
	int rc = search_all(RTM_GETADDR, config->family, match_place, &search);

	return rc < 0 ? rc : search.count;
}

static bool same_network(const uint8_t *a, const uint8_t *b, unsigned length)
{
	unsigned bytes = length / 8;
	uint8_t mask = (uint8_t)(0xff00 >> (length % 8));

	return memcmp(a, b, bytes) == 0 && (length % 8 == 0 || ((a[bytes] ^ b[bytes]) & mask) == 0);
}

static int match_network(const struct nlmsghdr *message, void *data)
{
	struct search *search = data;
	const struct address_config *config = search->config;
	struct address address = read_address(message);

	if (address.bytes && address.index == search->index && address.family == config->family &&
	    !is_wanted(&address, config) && address.prefix_length > search->prefix_length &&
	    same_network(address.bytes, config->bytes, (unsigned)address.prefix_length)) {
		search->prefix_length = address.prefix_length;
		memcpy(search->local, address.bytes, bytes_of(config->family));
	}
	return MNL_CB_OK;
}

int address_netlink_network(const struct address_config *config, int index, uint8_t own[16])
{
	struct search search = {.config = config, .index = index, .local = own};
	int rc = search_all(RTM_GETADDR, config->family, match_network, &search);

	return rc < 0 ? rc : search.prefix_length;
}

static int match_link_local(const struct nlmsghdr *message, void *data)
{
	struct search *search = data;
	struct address address = read_address(message);

	if (!address.bytes || address.index != search->index || address.family != AF_INET6 ||
	    address.flags & (IFA_F_TENTATIVE | IFA_F_DADFAILED) ||
	    !IN6_IS_ADDR_LINKLOCAL((const struct in6_addr *)address.bytes))
		return MNL_CB_OK;
	memcpy(search->local, address.bytes, 16);
	search->count = 1;
	return MNL_CB_OK;
}

int address_netlink_local(int index, uint8_t address[16])
{
	struct search search = {.index = index, .local = address};
	int rc = search_all(RTM_GETADDR, AF_INET6, match_link_local, &search);

	return rc < 0 ? rc : search.count;
}

static int match_mac(const struct nlmsghdr *message, void *data)
{
	struct search *search = data;
	const uint8_t *mac = mac_of(message);

	if (mac && memcmp(mac, search->mac, ADDRESS_MAC_SIZE) == 0)
		search->count = 1;
	return MNL_CB_OK;
}

bool address_netlink_has_mac(const uint8_t mac[ADDRESS_MAC_SIZE])
{
	struct search search = {.mac = mac};

	return search_all(RTM_GETLINK, AF_UNSPEC, match_mac, &search) == 0 && search.count == 1;
}

/* ---- changes -------------------------------------------------------------------------------- */

static void begin_address(union netlink_request *request, uint16_t type, uint16_t flags,
			  const struct address_config *config, int index, unsigned prefix_length)
{
	struct ifaddrmsg *address = netlink_begin(request, type, flags, sizeof(*address));

	address->ifa_family = (uint8_t)config->family;
	address->ifa_prefixlen = (uint8_t)prefix_length;
	address->ifa_index = (uint32_t)index;
	mnl_attr_put(&request->header, IFA_LOCAL, bytes_of(config->family), config->bytes);
	mnl_attr_put(&request->header, IFA_ADDRESS, bytes_of(config->family), config->bytes);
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
		      added_prefix_length(config));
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
