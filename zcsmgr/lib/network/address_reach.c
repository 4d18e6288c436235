/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "address_reach.h"

#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdbool.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address_claim.h"
#include "address_route.h"
#include "clocks.h"

enum {
	PROBE_MS = 300,
	ECHO_MS = 1000,
	FIND_AGAIN_MS = 10 * 60 * 1000,
};

struct link {
	const struct address_config *config;
	struct address_interface interface;
	uint8_t own[16];
	const uint8_t *source; /* sender address of ARP requests; may be NULL */
};

/* If this node has the VIP, requests are sent from the VIP: a virtual switch may forward only the
   addresses that it knows. */
static bool open_link(struct link *link, const struct address_config *config)
{
	struct address_place places[ADDRESS_PLACES];

	link->config = config;
	link->source = NULL;
	if (address_netlink_interface(config->interface, &link->interface) != 1 ||
	    !link->interface.carrier || !link->interface.ethernet)
		return false;
	if (config->family != AF_INET)
		return true;
	if (address_netlink_find(config, places) > 0)
		link->source = config->bytes;
	else if (address_netlink_network(config, link->interface.index, link->own) > 0)
		link->source = link->own;
	return true;
}

static int probe_host(const struct link *link, int family, const uint8_t *ip)
{
	struct address_config config = {.family = family};
	uint8_t mac[ADDRESS_MAC_SIZE];

	memcpy(config.bytes, ip, sizeof(config.bytes));
	return address_claim_find(&config, &link->interface, link->source, PROBE_MS, mac);
}

int address_reach_answers(const struct address_config *config)
{
	struct link link;

	return open_link(&link, config) ? probe_host(&link, config->family, config->bytes) : -1;
}

/* ---- the gateway and other neighbours ------------------------------------------------------- */

/* Pings all hosts on the link (ff02::1). Returns the socket, or -1. */
static int send_echo(const struct link *link)
{
	const char *interface = link->config->interface;
	const struct icmp6_hdr echo = {.icmp6_type = ICMP6_ECHO_REQUEST};
	const struct sockaddr_in6 all = {.sin6_family = AF_INET6,
					 .sin6_addr = {{{0xff, 0x02, [15] = 1}}},
					 .sin6_scope_id = (uint32_t)link->interface.index};
	const int no = 0;	    /* this host does not answer itself */
	struct icmp6_filter filter; /* a set bit blocks that type */
	int fd = socket(AF_INET6, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, IPPROTO_ICMPV6);

	if (fd < 0)
		return -1;
	memset(&filter, 0xff, sizeof(filter));
	filter.icmp6_filt[ICMP6_ECHO_REPLY / 32] = ~(1U << ICMP6_ECHO_REPLY % 32);
	if (setsockopt(fd, IPPROTO_ICMPV6, ICMP6_FILTER, &filter, sizeof(filter)) == 0 &&
	    setsockopt(fd, IPPROTO_IPV6, IPV6_MULTICAST_LOOP, &no, sizeof(no)) == 0 &&
	    setsockopt(fd, SOL_SOCKET, SO_BINDTODEVICE, interface, (socklen_t)strlen(interface)) ==
		    0 &&
	    sendto(fd, &echo, sizeof(echo), 0, (const struct sockaddr *)&all, sizeof(all)) > 0)
		return fd;
	close(fd);
	return -1;
}

static void find_neighbours(const struct link *link, struct address_neighbours *neighbours)
{
	struct pollfd answers = {.fd = send_echo(link), .events = POLLIN};
	uint64_t end_ms = monotonic_ms() + ECHO_MS;
	uint8_t bytes[64];

	neighbours->found_ms = monotonic_ms();
	neighbours->count = 0;
	while (answers.fd >= 0 && neighbours->count < ADDRESS_NEIGHBOURS) {
		uint64_t now_ms = monotonic_ms();
		struct sockaddr_in6 from;
		socklen_t size = sizeof(from);

		if (now_ms >= end_ms || poll(&answers, 1, (int)(end_ms - now_ms)) == 0)
			break;
		if (recvfrom(answers.fd, bytes, sizeof(bytes), 0, (struct sockaddr *)&from,
			     &size) >= 0)
			memcpy(neighbours->of[neighbours->count++], &from.sin6_addr, 16);
	}
	if (answers.fd >= 0)
		close(answers.fd);
}

static int reach_neighbours(const struct link *link, struct address_neighbours *neighbours)
{
	bool reached = false;

	for (unsigned i = 0; i < neighbours->count && !reached; i++)
		reached = probe_host(link, AF_INET6, neighbours->of[i]) == 1;
	if (neighbours->count > 0 && !reached)
		return 0; /* a reply from new neighbours would prove nothing */
	if (neighbours->count == 0 || monotonic_ms() >= neighbours->found_ms + FIND_AGAIN_MS)
		find_neighbours(link, neighbours);
	return reached ? 1 : -1;
}

/* Returns 1 if a gateway on the link answers, 0 if none does, or -1 if there is none. */
static int reach_gateways(const struct link *link)
{
	struct address_route route = {.prefix_length = 0};
	int answer = -1;

	if (address_route_find(&route) != 0)
		return -1;
	for (unsigned i = 0; i < route.count && i < ADDRESS_HOPS && answer != 1; i++) {
		const struct address_hop *hop = &route.hops[i];

		if (hop->index == link->interface.index && hop->family != 0)
			answer = probe_host(link, hop->family, hop->gateway) == 1;
	}
	return answer;
}

int address_reach_gateway(const struct address_config *config)
{
	struct link link;

	return open_link(&link, config) ? reach_gateways(&link) : -1;
}

int address_reach_others(const struct address_config *config, struct address_neighbours *neighbours)
{
	struct link link;
	int answer;

	if (!open_link(&link, config))
		return -1;
	answer = reach_gateways(&link);
	if (answer < 0)
		return reach_neighbours(&link, neighbours);
	neighbours->count = 0;
	return answer;
}
