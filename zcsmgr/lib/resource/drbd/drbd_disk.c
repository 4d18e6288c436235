/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_disk.h"

#include <string.h>
#include <sys/param.h>

#include "array_each.h"
#include "clocks.h"
#include "drbd.h"
#include "drbd_near.h"
#include "text.h"

enum outcome drbd_disk_each(struct driver_context *context,
			    enum outcome (*act)(struct driver_context *context))
{
	const struct resource_config *all = context->resource;
	struct resource_config one = *all;
	uint64_t deadline_ms = context->deadline_ms;
	char texts[sizeof(context->text)] = "";
	enum outcome outcome = OUTCOME_OK;

	context->resource = &one;
	config_each(name, all->drbd.resources) {
		enum outcome before = outcome;

		memset(one.drbd.resources, 0, sizeof(one.drbd.resources));
		strcpy(one.drbd.resources, name);
		context->deadline_ms = deadline_ms;
		context->text[0] = '\0';
		outcome = act(context);
		if (outcome == OUTCOME_FAILED)
			break;
		if (name != all->drbd.resources && outcome != before)
			outcome = OUTCOME_PARTIAL;
		if (context->text[0])
			text_join(texts, sizeof(texts), "; ", "%s", context->text);
	}
	context->resource = all;
	context->deadline_ms = deadline_ms;
	if (outcome != OUTCOME_FAILED)
		driver_say(context, "%s", texts);
	return outcome;
}

static bool query_resource(struct driver_context *context, const char *resource,
			   struct drbd_events *events)
{
	struct drbd_result result;

	context->text[0] = '\0';
	if (drbd_tool_look(resource, MIN(drbd_left_ms(context), DRBD_QUERY_MS), events, &result) ==
	    0) {
		drbd_near_expect(context, events);
		return true;
	}
	drbd_tool_explain(&result, resource, context->text, sizeof(context->text));
	return drbd_tool_no_module(&result);
}

bool drbd_query(struct driver_context *context, struct drbd_events *events)
{
	return query_resource(context, drbd_name(context), events);
}

void drbd_disk_init(struct drbd_disk *disk, const struct driver_context *context)
{
	disk->count = 0;
	config_each(name, context->resource->drbd.resources) {
		drbd_events_init(&disk->resources[disk->count], name);
		drbd_near_expect(context, &disk->resources[disk->count++]);
	}
}

bool drbd_disk_query(struct driver_context *context, struct drbd_disk *disk)
{
	disk->count = 0;
	config_each(name, context->resource->drbd.resources)
		if (!query_resource(context, name, &disk->resources[disk->count++]))
			return false;
	return true;
}

/* Merges in the state of one more resource. The worst state has the lowest value, and a resource
   that is down has 0. */
static void add(struct storage *sum, const struct storage *one)
{
	if (one->syncing && (!sum->syncing || one->percent < sum->percent))
		sum->percent = one->percent;
	sum->known = sum->known && one->known;
	sum->configured = sum->configured || one->configured;
	sum->suspended = sum->suspended || one->suspended;
	sum->syncing = sum->syncing || one->syncing;
	sum->split_brain = sum->split_brain || one->split_brain;
	sum->listening = sum->listening || one->listening;
	sum->held = sum->held || one->held;
	sum->role = MAX(sum->role, one->role);
	sum->peer_role = MAX(sum->peer_role, one->peer_role);
	sum->disk = MIN(sum->disk, one->disk);
	sum->peer_disk = MIN(sum->peer_disk, one->peer_disk);
	sum->link = MIN(sum->link, one->link);
	sum->diskless |= one->diskless;
	sum->stays_frozen = sum->stays_frozen && one->stays_frozen;
}

/* A bit mask, by node id, of the peers that are or may be the near peer. */
static uint32_t near_peers(const struct drbd_events *events)
{
	uint32_t peers = 0;

	array_each(peer, events->peers, DRBD_EVENTS_PEERS) {
		if (peer->used && peer->id < 32 && !drbd_events_is_outside(events, peer))
			peers |= 1U << peer->id;
	}
	return peers;
}

/* A held resource connects by itself, so it is not shown as StandAlone. While it is being brought
   up, it is not ready to connect. */
static void storage_of(const struct drbd_events *events, struct storage *storage)
{
	drbd_events_storage(events, storage);
	if (storage->link != STORAGE_STANDALONE || !drbd_is_marked(events->resource, DRBD_HELD))
		return;
	storage->link = STORAGE_CONNECTING;
	storage->held = !drbd_is_marked(events->resource, DRBD_BRINGING_UP);
}

void drbd_disk_storage(const struct drbd_disk *disk, struct storage *storage)
{
	storage_of(&disk->resources[0], storage);
	for (unsigned i = 1; i < disk->count; i++) {
		struct storage one;

		storage_of(&disk->resources[i], &one);
		add(storage, &one);
	}
	/* One node id may be a tie-breaker in one resource and the near peer in another. If a
	   resource has no connection to its near peer, that peer may have any id. */
	for (unsigned i = 0; disk->count > 1 && i < disk->count; i++) {
		uint32_t near = near_peers(&disk->resources[i]);

		storage->diskless = near ? storage->diskless & ~near : 0;
	}
}

void drbd_disk_recall_peer(struct storage *storage, const struct storage *from)
{
	if (storage->held && storage->peer_disk == STORAGE_DISK_UNKNOWN &&
	    from->peer_disk == STORAGE_OUTDATED)
		storage->peer_disk = STORAGE_OUTDATED;
}

int drbd_disk_generations(const struct drbd_disk *disk, uint32_t timeout_ms,
			  struct storage *storage)
{
	uint64_t until_ms = monotonic_ms() + timeout_ms;
	struct storage joined = {0};

	storage->generations_known = false;
	array_each(events, disk->resources, disk->count) {
		const struct drbd_events_device *volume = drbd_events_next_volume(events, NULL);

		if (!volume)
			return -1;
		for (; volume; volume = drbd_events_next_volume(events, volume)) {
			struct storage one = {0};
			uint64_t now_ms = monotonic_ms();

			if (now_ms >= until_ms ||
			    drbd_tool_generations(events, volume, (uint32_t)(until_ms - now_ms),
						  &one) != 0)
				return -1;
			if (joined.generations_known)
				drbd_events_join_generations(&joined, &one);
			else
				joined = one;
			joined.peer_disk = MIN(joined.peer_disk, one.peer_disk);
		}
	}
	drbd_events_copy_generations(storage, &joined);
	drbd_disk_recall_peer(storage, &joined);
	return 0;
}
