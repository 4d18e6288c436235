/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The DRBD driver. The resource is up when this node is Primary, and down when it is Secondary or
 * not configured.
 *
 * The core decides whether the local replica may be promoted, and normally DRBD must agree too.
 * Promotion is forced only for a disconnected replica, after the operator has accepted the loss of
 * the writes that it missed.
 */
#include "drbd.h"

#include <stdbool.h>
#include <sys/param.h>

#include "clocks.h"
#include "common_preflight.h"
#include "drbd_disk.h"
#include "drbd_hold.h"
#include "drbd_near.h"
#include "drbd_slow_peer.h"
#include "program.h"

enum {
	RETRY_FIRST_MS = 100, /* a device is often held open for a moment only */
	RETRY_MS = 1000,
};

static enum outcome probe(struct driver_context *context)
{
	struct drbd_events events;

	drbd_begin(context);
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	if (drbd_near_is_identified(context, &events) && !context->text[0])
		driver_say(context, "%s is %s", drbd_name(context),
			   !events.configured		    ? "not configured"
			   : events.role == STORAGE_PRIMARY ? "Primary"
							    : "Secondary");
	return events.role == STORAGE_PRIMARY ? OUTCOME_UP : OUTCOME_DOWN;
}

static enum outcome drbd_probe(struct driver_context *context)
{
	return drbd_disk_each(context, probe);
}

/* Queries the resource, after bringing it up if it is down. Returns false, with context->text, on
   failure. */
static bool query_or_bring_up(struct driver_context *context, struct drbd_events *events)
{
	return drbd_query(context, events) &&
	       (events->configured ||
		(drbd_bring_up(context, false) && drbd_query(context, events)));
}

/* Sets the role using the minor that the monitor last reported, without a query first. This saves a
   process during the downtime. On failure the caller queries the state and retries. */
static bool set_role_without_query(struct driver_context *context, const char *verb)
{
	struct drbd_result result;

	if (!context->minor || drbd_tool_set_role(drbd_name(context), *context->minor, verb,
						  drbd_left_ms(context), &result) != 0)
		return false;
	driver_say(context, "%s is %s", drbd_name(context), verb);
	return true;
}

/*
 * A refusal may be transient: DRBD is about to detect a dead peer, the device is about to be
 * closed, or another state change is in progress. So this retries, first after pause_ms. Returns
 * the number of failed attempts.
 */
static unsigned set_role(struct driver_context *context, const struct drbd_events *events,
			 const char *verb, uint32_t pause_ms, struct drbd_result *result)
{
	struct drbd_result refusal;
	unsigned refused = 0;

	while (drbd_tool_set_role(drbd_name(context), drbd_events_only_minor(events), verb,
				  drbd_left_ms(context), result) != 0) {
		/* This attempt ran out of time. The previous error is more useful. */
		if (result->code == PROGRAM_TIMEOUT && refused > 0) {
			*result = refusal;
			break;
		}
		refused++;
		if (result->code != DRBD_TOOL_REFUSED || !drbd_pause(context, pause_ms))
			break;
		refusal = *result;
		pause_ms = MIN(2 * pause_ms, RETRY_MS);
	}
	return refused;
}

static enum outcome promote(struct driver_context *context, const struct drbd_events *events)
{
	struct drbd_result result;
	uint64_t started_ms = monotonic_ms();
	unsigned refused;

	if (!drbd_near_is_identified(context, events))
		return OUTCOME_FAILED;
	refused = set_role(context, events, "primary", RETRY_MS, &result);
	if (result.code == 0) {
		driver_say(context, "%s promoted to Primary in %llu ms (failed attempts: %u)",
			   drbd_name(context), (unsigned long long)(monotonic_ms() - started_ms),
			   refused);
		return OUTCOME_OK;
	}
	drbd_explain(context, &result);
	if (refused > 1)
		driver_say_more(context, "tried %u times", refused);
	return OUTCOME_FAILED;
}

/* Also true during the handshake. A diskless peer is not a replica. */
static bool has_connected_replica(const struct drbd_events *events)
{
	for (int i = 0; i < DRBD_EVENTS_PEERS; i++) {
		const struct drbd_events_peer *peer = &events->peers[i];
		bool client = false;

		for (int j = 0; j < DRBD_EVENTS_VOLUMES; j++)
			client = client || (peer->devices[j].used && peer->devices[j].client);
		if (peer->used && peer->connected && !client)
			return true;
	}
	return false;
}

static enum outcome bring_up(struct driver_context *context)
{
	struct drbd_events events;

	drbd_begin(context);
	return query_or_bring_up(context, &events) && drbd_near_is_identified(context, &events)
		       ? OUTCOME_OK
		       : OUTCOME_FAILED;
}

/* The operator accepted the loss for one generation of the replica, which must still be current. */
static bool may_force(struct driver_context *context)
{
	static struct drbd_disk disk;
	struct storage storage;

	if (drbd_disk_each(context, bring_up) != OUTCOME_OK || !drbd_disk_query(context, &disk))
		return false;
	drbd_disk_storage(&disk, &storage);
	if ((storage.disk == STORAGE_OUTDATED ||
	     (storage.disk > STORAGE_OUTDATED &&
	      drbd_is_marked(drbd_name(context), DRBD_UNSAFE))) &&
	    drbd_disk_generations(&disk, drbd_left_ms(context), &storage) == 0 &&
	    storage.current == context->number)
		return true;
	driver_say(context,
		   "forced promotion of %s cancelled: its disk state or generation has changed "
		   "since the command, or cannot be read",
		   drbd_name(context));
	return false;
}

/* An Outdated disk needs --force. So does any other if the fence-peer handler gives no answer. */
static enum outcome promote_by_force(struct driver_context *context)
{
	struct drbd_events events;
	struct drbd_result result;
	struct storage storage;
	bool is_outdated;

	drbd_begin(context);
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	drbd_events_storage(&events, &storage);
	is_outdated = storage.disk == STORAGE_OUTDATED;
	if (!is_outdated && (storage.disk < STORAGE_OUTDATED || has_connected_replica(&events) ||
			     !drbd_is_marked(drbd_name(context), DRBD_UNSAFE)))
		return promote(context, &events);
	if (has_connected_replica(&events))
		return driver_fail(
			context,
			"forced promotion of %s cancelled: a peer with a disk is connected again",
			drbd_name(context));
	if (drbd_tool_force_primary(drbd_name(context), drbd_left_ms(context), &result) != 0) {
		drbd_explain(context, &result);
		return OUTCOME_FAILED;
	}
	driver_say(context, "%s forced to Primary: %s, and the writes that it missed are lost",
		   drbd_name(context),
		   is_outdated ? "the local disk was Outdated"
			       : "the local disk was replicated with an unsafe setting");
	return OUTCOME_OK;
}

static enum outcome start(struct driver_context *context)
{
	struct drbd_events events;

	drbd_begin(context);
	if (set_role_without_query(context, "primary"))
		return OUTCOME_OK;
	if (!query_or_bring_up(context, &events))
		return OUTCOME_FAILED;
	/* DRBD 8.4 promotes volume by volume, and may have been interrupted. */
	if (events.role == STORAGE_PRIMARY &&
	    drbd_events_only_minor(&events) != DRBD_EVENTS_NO_MINOR) {
		driver_say(context, "%s was already Primary", drbd_name(context));
		return OUTCOME_OK;
	}
	return promote(context, &events);
}

static enum outcome drbd_start(struct driver_context *context)
{
	if (context->number == 0)
		return drbd_disk_each(context, start);
	return may_force(context) ? drbd_disk_each(context, promote_by_force) : OUTCOME_FAILED;
}

static enum outcome stop(struct driver_context *context)
{
	struct drbd_events events;
	struct drbd_result result;

	drbd_begin(context);
	if (set_role_without_query(context, "secondary"))
		return OUTCOME_OK;
	if (!drbd_query(context, &events))
		return OUTCOME_FAILED;
	if (events.role != STORAGE_PRIMARY)
		return OUTCOME_OK;
	set_role(context, &events, "secondary", RETRY_FIRST_MS, &result);
	if (result.code == 0)
		return OUTCOME_OK;
	drbd_explain(context, &result);
	if (result.refusal == DRBD_TOOL_HELD_OPEN)
		drbd_describe_users(&events, context->text, sizeof(context->text));
	return OUTCOME_FAILED;
}

static enum outcome drbd_stop(struct driver_context *context)
{
	return drbd_disk_each(context, stop);
}

/* Returns OUTCOME_FAILED for an obstacle, so that drbd_disk_each() keeps its text. */
static enum outcome find_obstacle(struct driver_context *context)
{
	struct drbd_events events;
	struct drbd_result result;

	if (drbd_tool_dump(drbd_name(context), DRBD_QUERY_MS, &result) > 0) {
		drbd_explain(context, &result);
		driver_say_more(context, "correct DRBD's configuration on this node");
		return OUTCOME_FAILED;
	}
	if (!context->is_active || !drbd_query(context, &events))
		return OUTCOME_OK;
	if (events.suspended)
		return driver_fail(
			context,
			"DRBD has suspended I/O on %s, so the stop would hang; wait until "
			"it resumes, and see `zcsmgr why`",
			drbd_name(context));
	if (drbd_slow_peer_measure(&events))
		return driver_fail(
			context,
			"writes to %s wait for the standby, so the stop would be slow; wait "
			"until they have ended, or repair the standby's disk or the "
			"replication link",
			drbd_name(context));
	return OUTCOME_OK;
}

static enum outcome drbd_preflight(struct driver_context *context)
{
	if (drbd_disk_each(context, find_obstacle) != OUTCOME_OK)
		return OUTCOME_BUSY;
	return context->is_active ? preflight_device_users(context, "/dev/drbd") : OUTCOME_OK;
}

static enum outcome resume(struct driver_context *context)
{
	drbd_begin(context);
	return drbd_call(context, "resume-io") ? OUTCOME_OK : OUTCOME_FAILED;
}

static enum outcome drbd_resume(struct driver_context *context)
{
	return drbd_disk_each(context, resume);
}

const struct resource_driver drbd_driver = {
	.probe = drbd_probe,
	.start = drbd_start,
	.stop = drbd_stop,
	.preflight = drbd_preflight,
	.monitor = drbd_monitor,
	.watch = drbd_watch,
	.outdate = drbd_outdate,
	.resume = drbd_resume,
	.discard = drbd_split_brain_discard,
	.reconnect = drbd_split_brain_reconnect,
	.hold = drbd_hold,
	.disconnect = drbd_hold_disconnect,
	.connect = drbd_hold_connect,
	.invalidate = drbd_hold_invalidate,
};
