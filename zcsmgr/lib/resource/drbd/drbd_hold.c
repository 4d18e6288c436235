/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_hold.h"

#include <stdio.h>
#include <unistd.h>

#include "drbd.h"
#include "drbd_disk.h"
#include "drbd_near.h"
#include "drbd_settings.h"

/* Without the marker, nothing would ever connect the resource again. */
static bool mark(struct driver_context *context)
{
	char path[DRBD_PATH_SIZE];

	drbd_mark_path(drbd_name(context), DRBD_HELD, path);
	driver_mark(path);
	if (drbd_is_marked(drbd_name(context), DRBD_HELD))
		return true;
	driver_say(context, "cannot create %s; free up space there", path);
	return false;
}

/* ---- bringing a resource up ----------------------------------------------------------------- */

/* A tie-breaker must be connected even without the near peer, for DRBD's quorum. */
static bool connect_other_peers(struct driver_context *context)
{
	struct drbd_events events;
	struct drbd_result result;

	if (!drbd_query(context, &events))
		return false;
	for (int i = 0; i < DRBD_EVENTS_PEERS; i++) {
		const struct drbd_events_peer *peer = &events.peers[i];
		char id[16];
		const char *const argv[] = {"drbdsetup", "connect", events.resource, id, NULL};

		if (!peer->used || peer->id == drbd_events_near_peer(&events))
			continue;
		snprintf(id, sizeof(id), "%d", peer->id);
		if (drbd_tool_run(argv, drbd_left_ms(context), &result) != 0)
			return drbd_explain(context, &result);
	}
	return true;
}

/* drbdadm has no `up` without a connection, so these are its steps. `adjust --skip-net` would not
   do: it leaves out the peers, without which DRBD 9 shows no data generations. */
static bool bring_up_held(struct driver_context *context)
{
	struct drbd_result result;
	bool is_drbd_9;

	if (!mark(context) || !drbd_call(context, "new-resource") ||
	    !drbd_call(context, "new-minor"))
		return false;
	is_drbd_9 = drbd_tool_version(drbd_left_ms(context), &result) >= 9;
	if (is_drbd_9 && !(drbd_call(context, "new-peer") && drbd_call(context, "new-path") &&
			   drbd_call(context, "peer-device-options")))
		return false;
	return drbd_call(context, "attach") && (!is_drbd_9 || connect_other_peers(context));
}

bool drbd_is_up(const struct drbd_events *events)
{
	struct storage storage;

	drbd_events_storage(events, &storage);
	return storage.known && storage.configured && storage.disk != STORAGE_DISK_UNKNOWN &&
	       storage.disk != STORAGE_DISKLESS;
}

/* The steps of a held bring-up cannot be repeated, so an unfinished one begins anew. `drbdadm up`
   leaves a resource without a disk if the disk was missing. On a slow boot the disk comes later,
   and `adjust` attaches it. Both would connect with the resource file's split-brain policies. */
static bool up(struct driver_context *context, const struct drbd_events *events, bool held)
{
	struct storage storage;

	drbd_events_storage(events, &storage);
	if (!storage.configured)
		return held || drbd_settings_may_discard(context) ? bring_up_held(context)
								  : drbd_call(context, "up");
	if (held && storage.link == STORAGE_STANDALONE && storage.role != STORAGE_PRIMARY)
		return drbd_call(context, "down") && bring_up_held(context);
	if (drbd_settings_may_discard(context))
		return drbd_is_up(events) || drbd_call(context, "attach");
	return drbd_call(context, "adjust");
}

static bool call_up(struct driver_context *context, const struct drbd_events *events, bool held)
{
	char path[DRBD_PATH_SIZE];
	bool done;

	drbd_mark_path(drbd_name(context), DRBD_BRINGING_UP, path);
	driver_mark(path);
	done = up(context, events, held);
	if (done)
		unlink(path);
	return done;
}

bool drbd_bring_up(struct driver_context *context, bool held)
{
	struct drbd_result result;
	struct drbd_events events;

	if (drbd_query(context, &events) && drbd_is_up(&events) &&
	    !drbd_is_marked(drbd_name(context), DRBD_BRINGING_UP))
		return true;
	if (call_up(context, &events, held))
		return true;
	/* The monitor and a start may bring the resource up at the same time. Then one of the two
	   calls fails. */
	return drbd_tool_look(drbd_name(context), DRBD_QUERY_MS, &events, &result) == 0 &&
	       drbd_is_up(&events);
}

/* ---- holding and connecting ----------------------------------------------------------------- */

/* The marker stays after a failure, because the kernel may finish the disconnect after drbdadm has
   timed out. The second mark() is for a monitor that has started meanwhile, and has removed it. */
static bool disconnect(struct driver_context *context, const struct drbd_events *events)
{
	return mark(context) && drbd_near_disconnect_by_force(context, events) && mark(context);
}

static enum outcome hold(struct driver_context *context)
{
	struct drbd_events events;
	struct storage storage;

	drbd_begin(context);
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	drbd_events_storage(&events, &storage);
	return !storage.listening || disconnect(context, &events) ? OUTCOME_OK : OUTCOME_FAILED;
}

enum outcome drbd_hold(struct driver_context *context)
{
	return drbd_disk_each(context, hold);
}

/* By force, so that DRBD calls the fence-peer handler as for a peer that is off. The core learns
   from that call that this node writes alone. */
static enum outcome hold_connected(struct driver_context *context)
{
	struct drbd_events events;
	struct storage storage;

	drbd_begin(context);
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	drbd_events_storage(&events, &storage);
	return storage.link <= STORAGE_STANDALONE || disconnect(context, &events) ? OUTCOME_OK
										  : OUTCOME_FAILED;
}

enum outcome drbd_hold_disconnect(struct driver_context *context)
{
	return drbd_disk_each(context, hold_connected);
}

static enum outcome connect_if_held(struct driver_context *context)
{
	struct drbd_events events;
	struct storage storage;

	drbd_begin(context);
	if (!drbd_is_marked(drbd_name(context), DRBD_HELD))
		return OUTCOME_OK;
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	drbd_events_storage(&events, &storage);
	return storage.link != STORAGE_STANDALONE || drbd_near_connect(context, &events, false)
		       ? OUTCOME_OK
		       : OUTCOME_FAILED;
}

enum outcome drbd_hold_connect(struct driver_context *context)
{
	return drbd_disk_each(context, connect_if_held);
}

/* ---- preparing a full resync ---------------------------------------------------------------- */

static bool create_metadata(struct driver_context *context)
{
	const char *const argv[] = {"drbdadm", "create-md", "--force", drbd_name(context), NULL};
	struct drbd_result result;

	return drbd_tool_run(argv, drbd_left_ms(context), &result) == 0 ||
	       drbd_explain(context, &result);
}

/* `drbdadm invalidate` would keep the data generations, and DRBD refuses unrelated ones before it
   looks at anything else. New metadata get a full resync from any peer. */
static enum outcome invalidate(struct driver_context *context)
{
	char failure[sizeof(context->text)];
	struct drbd_events events;
	struct storage storage;

	drbd_begin(context);
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	drbd_events_storage(&events, &storage);
	if (!(storage.link == STORAGE_STANDALONE ? mark(context) : disconnect(context, &events)) ||
	    !drbd_call(context, "detach"))
		return OUTCOME_FAILED;
	if (create_metadata(context))
		return drbd_call(context, "attach") ? OUTCOME_OK : OUTCOME_FAILED;
	snprintf(failure, sizeof(failure), "%s", context->text);
	drbd_call(context, "attach");
	return driver_fail(context, "%s", failure);
}

enum outcome drbd_hold_invalidate(struct driver_context *context)
{
	static struct drbd_disk disk;

	if (!drbd_disk_query(context, &disk) ||
	    !drbd_split_brain_may_discard(context, &disk, context->number == 0))
		return OUTCOME_FAILED;
	return drbd_disk_each(context, invalidate);
}
