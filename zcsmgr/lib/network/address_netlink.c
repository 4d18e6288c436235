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

#include "netlink.h"
#include "text.h"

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
	char *list;
	size_t list_size;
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
	size_t size = address_netlink_size(info->ifa_family);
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
	return memcmp(address->bytes, config->bytes, address_netlink_size(config->family)) == 0;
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
	place->ours = place->prefix_length == address_netlink_prefix(config) &&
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
		memcpy(search->local, address.bytes, address_netlink_size(config->family));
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

const char *address_mac_text(const uint8_t mac[ADDRESS_MAC_SIZE], char text[ADDRESS_MAC_TEXT_SIZE])
{
	snprintf(text, ADDRESS_MAC_TEXT_SIZE, "%02x:%02x:%02x:%02x:%02x:%02x", mac[0], mac[1],
		 mac[2], mac[3], mac[4], mac[5]);
	return text;
}

static int list_mac(const struct nlmsghdr *message, void *data)
{
	struct search *search = data;
	struct address_interface interface;
	char text[ADDRESS_MAC_TEXT_SIZE];

	read_interface(message, &interface);
	if (interface.ethernet && !strstr(search->list, address_mac_text(interface.mac, text)))
		text_join(search->list, search->list_size, " ", "%s", text);
	return MNL_CB_OK;
}

void address_netlink_list_macs(char *list, size_t size)
{
	struct search search = {.list = list, .list_size = size};

	list[0] = '\0';
	search_all(RTM_GETLINK, AF_UNSPEC, list_mac, &search);
}
