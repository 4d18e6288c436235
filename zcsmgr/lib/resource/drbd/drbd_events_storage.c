/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Summarises the events of a DRBD resource as the struct storage that the core uses. */
#include "drbd_events.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "array_each.h"
#include "digest.h"

/* ---- the peers of DRBD 9: the near peer, tie-breakers, third replicas ----------------------- */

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

	array_each(peer, events->peers, DRBD_EVENTS_PEERS) {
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

/* ---- states and generation identifiers ------------------------------------------------------ */

static enum storage_disk worst_disk(const struct drbd_events *events)
{
	enum storage_disk worst = STORAGE_DISK_UNKNOWN;
	int found = 0;

	array_each(device, events->devices, DRBD_EVENTS_VOLUMES) {
		if (!device->used)
			continue;
		if (!found || device->disk < worst)
			worst = device->disk;
		found = 1;
	}
	return worst;
}

static void take_near_peer(const struct drbd_events_peer *peer, struct storage *storage)
{
	int established = 0, devices = 0, disks = 0;

	array_each(device, peer->devices, DRBD_EVENTS_VOLUMES) {
		if (!device->used)
			continue;
		devices++;
		established += device->established;
		if (device->syncing && (!storage->syncing || device->percent < storage->percent))
			storage->percent = (uint8_t)device->percent;
		storage->syncing = storage->syncing || device->syncing;
		if (!device->client && (disks++ == 0 || device->disk < storage->peer_disk))
			storage->peer_disk = device->disk;
	}
	storage->peer_role = peer->role;
	storage->stays_frozen = peer->is_drbd_9;
	if (peer->connected && devices > 0 && established == devices)
		storage->link = STORAGE_CONNECTED;
	else if (!peer->stand_alone)
		storage->link = STORAGE_CONNECTING;
}

void drbd_events_storage(const struct drbd_events *events, struct storage *storage)
{
	int near = drbd_events_near_peer(events);

	*storage = (struct storage){0};
	if (!events->complete || events->overflow)
		return;
	storage->known = true;
	storage->configured = events->configured;
	if (!events->configured)
		return;
	storage->suspended = events->suspended;
	storage->role = events->role;
	storage->disk = worst_disk(events);
	/* DRBD 8.4 shows no connection at all when it is StandAlone. */
	storage->link =
		near == DRBD_EVENTS_UNIDENTIFIED ? STORAGE_LINK_UNKNOWN : STORAGE_STANDALONE;
	array_each(peer, events->peers, DRBD_EVENTS_PEERS) {
		if (peer->used && peer->id == near)
			take_near_peer(peer, storage);
		else if (peer->used && peer->id < 32 && drbd_events_is_outside(events, peer))
			storage->diskless |= 1U << peer->id;
	}
	storage->listening = storage->link == STORAGE_CONNECTING;
	/* A split brain that was found while attaching a disk says nothing about the connection. */
	storage->split_brain = events->split_brain && storage->link != STORAGE_CONNECTED;
}

int drbd_events_generations(const char *text, struct storage *storage)
{
	enum { LENGTH = 4 * 16 + 3 };
	uint64_t values[4];
	int length = 0;

	if (strspn(text, "0123456789ABCDEFabcdef:") < LENGTH ||
	    sscanf(text, "%16" SCNx64 ":%16" SCNx64 ":%16" SCNx64 ":%16" SCNx64 "%n", &values[0],
		   &values[1], &values[2], &values[3], &length) != 4 ||
	    length != LENGTH || !strchr(":\n", text[LENGTH]))
		return -1;
	storage->generations_known = true;
	storage->current = values[0] & ~1ULL;
	storage->bitmap = values[1] & ~1ULL;
	storage->history[0] = values[2] & ~1ULL;
	storage->history[1] = values[3] & ~1ULL;
	return 0;
}

void drbd_events_copy_generations(struct storage *storage, const struct storage *from)
{
	storage->generations_known = from->generations_known;
	storage->current = from->current;
	storage->bitmap = from->bitmap;
	storage->history[0] = from->history[0];
	storage->history[1] = from->history[1];
}

/* The peer's generation at the time of the disconnect, according to this volume. */
static uint64_t generation_at_disconnect(const struct storage *storage)
{
	return storage->bitmap ? storage->bitmap : storage->current;
}

static uint64_t join(uint64_t before, uint64_t volume)
{
	return digest_add_number(digest_add_number(DIGEST_OF_NOTHING, before), volume) & ~1ULL;
}

void drbd_events_distinguish(struct storage *storage, int near)
{
	if (storage->bitmap)
		storage->current = join(storage->current, (uint64_t)near);
}

void drbd_events_join_generations(struct storage *storage, const struct storage *volume)
{
	const struct storage before = *storage;

	storage->generations_known = before.generations_known && volume->generations_known;
	storage->current = join(before.current, volume->current);
	if (before.bitmap || volume->bitmap)
		storage->bitmap =
			join(generation_at_disconnect(&before), generation_at_disconnect(volume));
	for (int i = 0; i < 2; i++)
		if (before.history[i] || volume->history[i])
			storage->history[i] =
				join(before.history[i] ? before.history[i]
						       : generation_at_disconnect(&before),
				     volume->history[i] ? volume->history[i]
							: generation_at_disconnect(volume));
}

const struct drbd_events_device *drbd_events_next_volume(const struct drbd_events *events,
							 const struct drbd_events_device *last)
{
	const struct drbd_events_device *next = NULL;

	array_each(device, events->devices, DRBD_EVENTS_VOLUMES) {
		if (device->used && (!last || device->volume > last->volume) &&
		    (!next || device->volume < next->volume))
			next = device;
	}
	return next;
}

int drbd_events_only_minor(const struct drbd_events *events)
{
	const struct drbd_events_device *first = drbd_events_next_volume(events, NULL);

	return first && !drbd_events_next_volume(events, first) ? first->minor
								: DRBD_EVENTS_NO_MINOR;
}

static bool has_data(const struct drbd_events_peer *peer, unsigned volume)
{
	array_each(device, peer->devices, DRBD_EVENTS_VOLUMES) {
		if (device->used && device->volume == volume)
			return device->established && device->disk == STORAGE_UPTODATE;
	}
	return false;
}

static bool reaches_data(const struct drbd_events *events, const struct drbd_events_device *device)
{
	bool reached = device->disk == STORAGE_UPTODATE;

	for (int i = 0; i < DRBD_EVENTS_PEERS; i++)
		reached = reached || (events->peers[i].used && events->peers[i].connected &&
				      has_data(&events->peers[i], device->volume));
	return reached;
}

bool drbd_events_reach_data(const struct drbd_events *events)
{
	const struct drbd_events_device *device = drbd_events_next_volume(events, NULL);

	while (device && reaches_data(events, device)) {
		device = drbd_events_next_volume(events, device);
		if (!device)
			return true;
	}
	return false;
}
