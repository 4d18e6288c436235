/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors a VIP that is up: detects the loss of the address or the carrier within milliseconds,
 * repeats the gratuitous ARP, and defends the VIP if another host claims it.
 */
#include <errno.h>
#include <linux/rtnetlink.h>
#include <netdb.h>
#include <poll.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "address.h"
#include "address_check.h"
#include "address_claim.h"
#include "address_source.h"
#include "clocks.h"
#include "netlink.h"

enum {
	REFRESH_MS = 60000,
	/* A host on which the address was added manually does not announce it, but replies to a
	   probe. */
	PROBE_INTERVAL_MS = 5000,
	CLAIM_SHOWN_MS = 3 * PROBE_INTERVAL_MS,
	NODE_PROBE_MS = 100,
	DEFENCE_GAP_MS = 1000, /* two hosts that defend it must not flood the network */
};

/* Announcements after a failover. One alone may be lost, or be ignored because the neighbour's
   entry has just changed. */
static const uint32_t burst_ms[] = {0, 200, 500, 1200, 2500, 5000};

struct watch {
	struct driver_context *context;
	struct address_claim claim; /* fd -1: not open */
	enum verdict verdict;
	bool usable;	   /* the address exists, and its interface has a carrier */
	uint64_t check_ms; /* when to check even if nothing has changed */
	uint64_t burst_begun_ms;
	unsigned announced;   /* number of announcements since the burst began */
	uint64_t announce_ms; /* when to announce the address again */
	uint64_t probe_ms;    /* when to probe for a duplicate address again */
	uint64_t defended_ms;
	uint64_t claimed_ms; /* when another host last claimed the address; 0: never */
	uint8_t claimant[ADDRESS_MAC_SIZE];
	const char *claimant_name; /* NULL: not a node of this service */
};

/* ---- the node behind a MAC address ---------------------------------------------------------- */

static const char *node_of(const struct driver_context *context, const struct hostent *host)
{
	const struct service_config *service = context->service;

	for (unsigned i = 0; i < service->node_count; i++) {
		if (strcmp(service->nodes[i], context->node) == 0)
			continue;
		if (strcmp(service->nodes[i], host->h_name) == 0)
			return service->nodes[i];
		for (char **alias = host->h_aliases; *alias; alias++)
			if (strcmp(service->nodes[i], *alias) == 0)
				return service->nodes[i];
	}
	return NULL;
}

/* Uses ARP even for an IPv6 VIP, because only the MAC address matters. */
static bool is_at(const struct address_interface *interface, const void *ip,
		  const uint8_t mac[ADDRESS_MAC_SIZE])
{
	struct address_config config = {.family = AF_INET};
	uint8_t found[ADDRESS_MAC_SIZE];

	memcpy(config.bytes, ip, 4);
	return address_claim_find(&config, interface, NULL, NODE_PROBE_MS, found) == 1 &&
	       memcmp(found, mac, ADDRESS_MAC_SIZE) == 0;
}

/*
 * Returns the name of the service's other node that has this MAC address, or NULL. Probes each
 * node's address in /etc/hosts, which takes NODE_PROBE_MS if the node does not reply. gethostent()
 * reads only /etc/hosts, so no name server can delay this.
 */
static const char *find_node(const struct driver_context *context,
			     const struct address_interface *interface,
			     const uint8_t mac[ADDRESS_MAC_SIZE])
{
	const char *owner = NULL;
	struct hostent *host;

	sethostent(0);
	while (!owner && (host = gethostent()) != NULL) {
		const char *node = host->h_addrtype == AF_INET ? node_of(context, host) : NULL;

		if (node && is_at(interface, host->h_addr_list[0], mac))
			owner = node;
	}
	endhostent();
	return owner;
}

/* ---- the monitor ---------------------------------------------------------------------------- */

static void begin_burst(struct watch *watch)
{
	watch->burst_begun_ms = watch->announce_ms = monotonic_ms();
	watch->announced = 0;
}

static void schedule_announcement(struct watch *watch)
{
	watch->announced++;
	if (watch->announced < sizeof(burst_ms) / sizeof(burst_ms[0]))
		watch->announce_ms = watch->burst_begun_ms + burst_ms[watch->announced];
	else
		watch->announce_ms = monotonic_ms() + REFRESH_MS;
}

static void announce(struct watch *watch)
{
	/* The kernel removes the routes when the interface goes down, and other daemons may remove
	   routes that are not theirs. If adding them fails, the next announcement tries again. */
	address_netlink_add_route(&watch->context->resource->address, watch->claim.interface.index);
	address_source_follow(&watch->context->resource->address, watch->claim.interface.index);
	if (watch->claim.fd >= 0)
		address_claim_announce(&watch->claim);
	schedule_announcement(watch);
}

/* An interface may be replaced by another of the same name, or change its hardware address
   (bonding). Then the socket must be opened anew. */
static void follow_interface(struct watch *watch, const struct address_interface *interface)
{
	struct address_interface *known = &watch->claim.interface;

	if (known->index == interface->index &&
	    memcmp(known->mac, interface->mac, sizeof(known->mac)) == 0 &&
	    (watch->claim.fd >= 0 || !interface->ethernet))
		return;
	address_claim_close(&watch->claim);
	*known = *interface;
	if (interface->ethernet)
		address_claim_open(&watch->claim, &watch->context->resource->address, interface);
	begin_burst(watch);
}

/* The service keeps running, but some clients may reach the other host. */
static void describe_claim(struct watch *watch)
{
	const struct address_config *config = &watch->context->resource->address;
	char mac_text[ADDRESS_MAC_TEXT_SIZE];

	address_mac_text(watch->claimant, mac_text);
	if (watch->claimant_name)
		driver_say(watch->context,
			   "duplicate address: %s (%s) also claims VIP %s: remove it from that "
			   "node (`ip address`) and from its network configuration",
			   watch->claimant_name, mac_text, config->ip);
	else
		driver_say(watch->context,
			   "duplicate address: %s on %s also claims VIP %s: find that host and "
			   "remove the address from it",
			   mac_text, config->interface, config->ip);
}

/* Checks the VIP. Reports to the daemon if the state has changed or a sign of life is due. */
static int check_vip(struct watch *watch, bool sign_of_life)
{
	struct address_interface interface;
	enum verdict before = watch->verdict;
	bool was_usable = watch->usable;

	watch->verdict = address_check(watch->context, &interface);
	watch->usable = watch->verdict == VERDICT_OK && interface.carrier;
	if (interface.index > 0)
		follow_interface(watch, &interface);
	if (watch->usable && !was_usable)
		begin_burst(watch);
	if (!sign_of_life && watch->verdict == before && watch->usable == was_usable)
		return 0;
	if (watch->usable && watch->claimed_ms != 0 &&
	    monotonic_ms() < watch->claimed_ms + CLAIM_SHOWN_MS)
		describe_claim(watch);
	watch->check_ms = monotonic_ms() + config_sign_of_life_ms(watch->context->resource);
	return watch->context->tell_verdict(watch->context, watch->verdict);
}

static void name_claimant(struct watch *watch, const uint8_t mac[ADDRESS_MAC_SIZE])
{
	bool is_known = watch->claimed_ms != 0 &&
			memcmp(watch->claimant, mac, sizeof(watch->claimant)) == 0;

	memcpy(watch->claimant, mac, sizeof(watch->claimant));
	if (!is_known)
		watch->claimant_name = find_node(watch->context, &watch->claim.interface, mac);
}

/* Corrects the neighbours' ARP tables after another host has announced our address. */
static int defend(struct watch *watch, const uint8_t mac[ADDRESS_MAC_SIZE])
{
	uint64_t now_ms = monotonic_ms();

	if (!watch->usable || now_ms < watch->defended_ms + DEFENCE_GAP_MS)
		return 0;
	address_claim_announce(&watch->claim);
	name_claimant(watch, mac);
	watch->defended_ms = watch->claimed_ms = now_ms;
	describe_claim(watch);
	return watch->context->tell_verdict(watch->context, VERDICT_OK);
}

static int read_claims(struct watch *watch)
{
	uint8_t mac[ADDRESS_MAC_SIZE];
	int rc;

	while ((rc = address_claim_receive(&watch->claim, mac)) == 1)
		if (defend(watch, mac) != 0)
			return -1;
	/* When the interface goes down, the socket reports it once, and works again when the
	   interface is up. */
	if (rc < 0 && errno != ENETDOWN)
		address_claim_close(&watch->claim);
	return 0;
}

static void send_probe(struct watch *watch)
{
	watch->probe_ms = monotonic_ms() + PROBE_INTERVAL_MS;
	if (watch->claim.fd >= 0)
		address_claim_send_probe(
			&watch->claim); /* on failure, the next probe is the retry */
}

/* The default route may lead to another gateway now. Our own change of routes causes one more
   notification, which changes nothing. */
static int handle_changes(struct watch *watch)
{
	const struct address_config *config = &watch->context->resource->address;

	if (check_vip(watch, false) != 0)
		return -1;
	if (config->source && watch->usable)
		address_source_follow(config, watch->claim.interface.index);
	return 0;
}

static int time_left(const struct watch *watch)
{
	uint64_t next_ms = watch->check_ms;

	if (watch->usable)
		next_ms = MIN(next_ms, MIN(watch->announce_ms, watch->probe_ms));
	return (int)monotonic_left_ms(next_ms);
}

static void loop(struct watch *watch, int changes)
{
	struct pollfd fds[3] = {
		{.fd = changes, .events = POLLIN},
		{.fd = watch->context->fd}, /* only to notice that the daemon is gone */
		{.events = POLLIN},
	};

	if (check_vip(watch, true) != 0)
		return;
	for (;;) {
		if (watch->usable && monotonic_ms() >= watch->announce_ms)
			announce(watch);
		if (watch->usable && monotonic_ms() >= watch->probe_ms)
			send_probe(watch);
		fds[2].fd = watch->claim.fd;
		if (poll(fds, 3, time_left(watch)) < 0)
			continue;
		if (fds[1].revents)
			return;
		if (fds[0].revents)
			netlink_drain(changes);
		if (fds[0].revents && handle_changes(watch) != 0)
			return;
		if (fds[2].revents && watch->claim.fd >= 0 && read_claims(watch) != 0)
			return;
		if (monotonic_ms() >= watch->check_ms && check_vip(watch, true) != 0)
			return;
	}
}

void address_watch(struct driver_context *context)
{
	struct watch watch = {.context = context, .verdict = VERDICT_TIMEOUT};
	uint32_t routes = context->resource->address.source ? RTMGRP_IPV4_ROUTE : 0;
	int changes = netlink_subscribe(NETLINK_ROUTE, RTMGRP_LINK | RTMGRP_IPV4_IFADDR |
							       RTMGRP_IPV6_IFADDR | routes);

	watch.claim.fd = -1;
	if (changes < 0) {
		driver_say(context, "cannot monitor VIP %s: %s", context->resource->address.ip,
			   strerror(errno));
		context->tell_verdict(context, VERDICT_TIMEOUT);
	} else {
		loop(&watch, changes);
		close(changes);
	}
	address_claim_close(&watch.claim);
}
