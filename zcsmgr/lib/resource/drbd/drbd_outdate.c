/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Marks the local replica as Outdated, so that DRBD does not promote it without its peer. */
#include <stdio.h>

#include "drbd.h"
#include "drbd_disk.h"
#include "drbd_near.h"

/*
 * Calls drbdsetup for each volume. `drbdadm outdate` does not work with DRBD 9: it passes the
 * resource's name where the kernel wants a minor number, and then tries to write to the disk
 * itself.
 */
static bool outdate_volumes(struct driver_context *context, const struct drbd_events *events)
{
	const struct drbd_events_device *volume = NULL;
	struct drbd_result result;
	char minor[16];

	while ((volume = drbd_events_next_volume(events, volume)) != NULL) {
		snprintf(minor, sizeof(minor), "%d", volume->minor);
		if (drbd_tool_call("drbdsetup", "outdate", minor, drbd_left_ms(context), &result) !=
			    0 &&
		    result.code != DRBD_TOOL_WORSE)
			return drbd_explain(context, &result);
	}
	return true;
}

static bool sees_primary(const struct drbd_events *events)
{
	for (int i = 0; i < DRBD_EVENTS_PEERS; i++)
		if (events->peers[i].used && events->peers[i].connected &&
		    events->peers[i].role == STORAGE_PRIMARY)
			return true;
	return false;
}

/* A connected replica misses no writes. If the near peer is unidentified, any connected Primary
   counts: the node that waits for this operation is the Primary. */
static bool is_connected(const struct drbd_events *events)
{
	struct storage storage;

	if (drbd_events_near_peer(events) == DRBD_EVENTS_UNIDENTIFIED)
		return sees_primary(events);
	drbd_events_storage(events, &storage);
	return storage.link == STORAGE_CONNECTED;
}

static bool has_outdated(const struct drbd_events *events)
{
	const struct drbd_events_device *volume = drbd_events_next_volume(events, NULL);

	while (volume && volume->disk != STORAGE_OUTDATED)
		volume = drbd_events_next_volume(events, volume);
	return volume;
}

static enum outcome outdate(struct driver_context *context)
{
	struct drbd_events events;

	drbd_begin(context);
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	if (!events.configured)
		return driver_fail(context, "%s is not configured", drbd_name(context));
	/* DRBD 9 would outdate a connected replica, which would stay Outdated until the next
	   handshake. */
	if (is_connected(&events))
		return OUTCOME_OK;
	if (!outdate_volumes(context, &events))
		return OUTCOME_FAILED;
	/* If the nodes connected while the replica was being outdated, a new handshake corrects the
	   disk state. */
	if (drbd_query(context, &events) && is_connected(&events) && has_outdated(&events) &&
	    !(drbd_near_disconnect(context, &events) && drbd_near_connect(context, &events, false)))
		return OUTCOME_FAILED;
	return OUTCOME_OK;
}

enum outcome drbd_outdate(struct driver_context *context)
{
	return drbd_disk_each(context, outdate);
}

void drbd_outdate_rest(struct driver_context *context, const struct drbd_disk *disk)
{
	struct storage all, one;
	bool rest = false;

	drbd_disk_storage(disk, &all);
	for (unsigned i = 0; i < disk->count; i++) {
		drbd_events_storage(&disk->resources[i], &one);
		rest = rest || (one.link != STORAGE_CONNECTED && one.disk > STORAGE_OUTDATED);
	}
	if (rest && all.role == STORAGE_SECONDARY && all.disk == STORAGE_OUTDATED)
		drbd_outdate(context);
}
