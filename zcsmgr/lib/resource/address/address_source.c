/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The default route belongs to the host's network configuration and is not changed. Instead, two
 * routes, 0.0.0.0/1 and 128.0.0.0/1, lead to the same gateways and name the VIP as source. They are
 * more specific, so the kernel prefers them. It removes them together with the address, so they
 * need no cleaning up, even after a crash.
 */
#include "address_source.h"

#include <errno.h>
#include <net/if.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "address_route.h"

/* The first hop that leaves by this interface, or by another one; NULL: there is none. */
static const struct address_hop *find_hop(const struct address_route *route, int index, bool by_it)
{
	for (unsigned i = 0; i < route->count && i < ADDRESS_HOPS; i++)
		if ((route->hops[i].index == index) == by_it)
			return &route->hops[i];
	return NULL;
}

/* Connections that leave by another interface keep that interface's address as source. A route has
   one source for all of its hops, so all of them must leave by this interface. */
static bool is_possible(const struct address_route *route, int index)
{
	return route->count > 0 && route->count <= ADDRESS_HOPS && !find_hop(route, index, false);
}

static int update_half_route(const struct address_config *config,
			     const struct address_route *default_route, uint8_t half)
{
	struct address_route ours = {
		.destination = {half}, .prefix_length = 1, .source = config->bytes};
	int rc = address_route_find(&ours);

	if (rc < 0 || (ours.count == default_route->count &&
		       memcmp(ours.hops, default_route->hops, sizeof(ours.hops)) == 0))
		return rc;
	if (ours.count > 0)
		rc = address_route_delete(&ours);
	if (default_route->count > 0 && (rc == 0 || rc == -ESRCH)) {
		ours.count = default_route->count;
		memcpy(ours.hops, default_route->hops, sizeof(ours.hops));
		rc = address_route_add(&ours);
	}
	/* If two services set `source`, the first one wins. */
	return rc == -EEXIST || rc == -ESRCH ? 0 : rc;
}

int address_source_follow(const struct address_config *config, int index)
{
	struct address_route default_route = {.count = 0};
	int rc;

	if (config->family != AF_INET)
		return 0;
	rc = address_route_find(&default_route);
	if (!config->source || !is_possible(&default_route, index))
		default_route = (struct address_route){.count = 0};
	if (rc == 0)
		rc = update_half_route(config, &default_route, 0);
	return rc == 0 ? update_half_route(config, &default_route, 128) : rc;
}

bool address_source_possible(int index, char *why, size_t size)
{
	struct address_route route = {.count = 0};
	int rc = address_route_find(&route);
	const struct address_hop *other = find_hop(&route, index, false);
	char name[IF_NAMESIZE] = "another device";

	if (rc == 0 && is_possible(&route, index))
		return true;
	if (other)
		if_indextoname((unsigned)other->index, name);
	if (rc < 0)
		snprintf(why, size, "the routing table cannot be read (%s)", strerror(-rc));
	else if (route.count == 0)
		snprintf(why, size, "the main routing table has no default route");
	else if (!other)
		snprintf(why, size, "the default route has more than %d gateways", ADDRESS_HOPS);
	else
		snprintf(why, size, "the default route uses %s%s", name,
			 find_hop(&route, index, true) ? ", too" : "");
	return false;
}
