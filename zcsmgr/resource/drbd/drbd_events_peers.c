/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Distinguishes the peers of a DRBD 9 resource: the near peer, tie-breakers, third replicas. */
#include <string.h>
#include <strings.h>

#include "drbd_events.h"

/* Whether the peer is intentionally diskless, like a DRBD 9 tie-breaker. */
static bool is_diskless(const struct drbd_events_peer *peer)
{
	int devices = 0, clients = 0;

	for (int i = 0; i < DRBD_EVENTS_VOLUMES; i++) {
		devices += peer->devices[i].used;
		clients += peer->devices[i].used && peer->devices[i].client;
	}
	return clients > 0 && clients == devices;
}

static bool is_replica(const struct drbd_events_peer *peer)
{
	return peer->used && !is_diskless(peer);
}

int drbd_events_name_fit(const char *connection, const char *node)
{
	size_t length = strcspn(connection, ".");

	if (!node || length == 0)
		return 0;
	if (strcasecmp(connection, node) == 0)
		return 2;
	return length == strcspn(node, ".") && strncasecmp(connection, node, length) == 0 &&
	       (!connection[length] || !node[length]);
}

int drbd_events_near_peer(const struct drbd_events *events)
{
	int near = DRBD_EVENTS_NO_PEER, best = 0, replicas = 0;

	for (int i = 0; i < DRBD_EVENTS_PEERS; i++) {
		const struct drbd_events_peer *peer = &events->peers[i];
		int fit;

		if (!is_replica(peer))
			continue;
		fit = drbd_events_name_fit(peer->name, events->near_node);
		if (replicas++ == 0 || fit > best) {
			near = peer->id;
			best = fit;
		} else if (fit == best) {
			near = DRBD_EVENTS_UNIDENTIFIED;
		}
	}
	return replicas == 1 && best == 0 && events->by_name_only ? DRBD_EVENTS_NO_PEER : near;
}

bool drbd_events_has_third(const struct drbd_events *events)
{
	int near = drbd_events_near_peer(events);

	for (int i = 0; i < DRBD_EVENTS_PEERS; i++)
		if (is_replica(&events->peers[i]) && events->peers[i].id != near)
			return true;
	return false;
}

bool drbd_events_is_outside(const struct drbd_events *events, const struct drbd_events_peer *peer)
{
	int near = drbd_events_near_peer(events);

	return is_diskless(peer) || (near != DRBD_EVENTS_UNIDENTIFIED && peer->id != near);
}
