/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the DRBD driver. */
#ifndef ZCSMGR_DRBD_H
#define ZCSMGR_DRBD_H

#include <stdbool.h>

#include "drbd_disk.h"
#include "drbd_tool.h"
#include "driver.h"

enum {
	DRBD_QUERY_MS = 5000, /* timeout of a query that needs no disk access */
	DRBD_PATH_SIZE = 192, /* the run directory's path has at most 108 bytes */
};

/* Most functions act on a single DRBD resource: see drbd_disk_each(). */
static inline const char *drbd_name(const struct driver_context *context)
{
	return context->resource->drbd.resources;
}

/* Each operation starts with drbd_begin(), which moves context->deadline_ms a little earlier to
   leave time for reporting a failure. */
void drbd_begin(struct driver_context *context);
uint32_t drbd_left_ms(const struct driver_context *context);
/* Sleeps. Returns false at once if the pause would end after the deadline. */
bool drbd_pause(const struct driver_context *context, uint32_t duration_ms);

/* Sets context->text to the cause of a failed call, and the fix. Returns false. */
bool drbd_explain(struct driver_context *context, const struct drbd_result *result);

/*
 * Queries the resource's current state. If the DRBD module is not loaded, the resource counts as
 * not configured, and context->text names the fix. Returns false, with context->text, if the query
 * fails.
 */
bool drbd_query(struct driver_context *context, struct drbd_events *events);

/* Calls `drbdadm VERB` for the resource. If that fails, context->text says why. */
bool drbd_call(struct driver_context *context, const char *verb);

/* Marks a resource that is held (drbd_hold.h). Removed when it leaves StandAlone. */
#define DRBD_HELD "held"
/*
 * Marks a resource from the start of a bring-up until that succeeds. `drbdadm up` attaches the disk
 * and then connects. If it is killed in between, the kernel's state is the same as after an
 * operator's `drbdadm disconnect`, which must be left alone.
 */
#define DRBD_BRINGING_UP "bringing-up"
/* Marks all resources of a disk while a setting of one is unsafe (drbd_settings_watch.h). */
#define DRBD_UNSAFE "unsafe"

void drbd_mark_path(const char *resource, const char *mark, char path[DRBD_PATH_SIZE]);
bool drbd_is_marked(const char *resource, const char *mark);
void drbd_unmark(const char *resource, const char *mark);

/* Whether the resource is in the kernel and has its disk. */
bool drbd_is_up(const struct drbd_events *events);

/* Brings the resource up, held (drbd_hold.h) or connecting. Returns whether it is up afterwards,
   even if another process brought it up. If not, context->text says why. */
bool drbd_bring_up(struct driver_context *context, bool held);

/* Appends to text the users of the volumes: mounts, stacked block devices, processes. Skips what
   cannot be found quickly. */
void drbd_describe_users(const struct drbd_events *events, char *text, size_t size);

/* Recovery from a split brain, see drbd_split_brain.c. */
enum outcome drbd_split_brain_discard(struct driver_context *context);
enum outcome drbd_split_brain_reconnect(struct driver_context *context);
/* Whether the replica is Secondary, and has the generation in context->number unless any will do.
   If not, context->text says why. */
bool drbd_split_brain_may_discard(struct driver_context *context, const struct drbd_disk *disk,
				  bool any_generation);
/* Withdraws --discard-my-data after a discard() that was killed before the nodes had connected. */
void drbd_split_brain_end_discard(struct driver_context *context);

enum outcome drbd_outdate(struct driver_context *context);
void drbd_validate(struct driver_context *context, struct driver_report *report);
void drbd_validate_dangers(struct driver_context *context, struct driver_report *report);
enum verdict drbd_monitor(struct driver_context *context);
void drbd_watch(struct driver_context *context);

#endif
