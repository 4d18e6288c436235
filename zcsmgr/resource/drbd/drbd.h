/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the DRBD driver. */
#ifndef ZCSMGR_DRBD_H
#define ZCSMGR_DRBD_H

#include <stdbool.h>

#include "drbd_tool.h"
#include "driver.h"

enum {
	DRBD_LOOK_MS = 5000,  /* enough for a question that needs no disk access */
	DRBD_PATH_SIZE = 192, /* the run directory's path has at most 108 bytes */
};

/* Most functions are about one DRBD resource: see drbd_disk_each(). */
static inline const char *drbd_name(const struct driver_context *context)
{
	return context->resource->drbd.resources;
}

/* What is done in the time that an operation has. Each operation begins with drbd_begin(): from
   then on context->deadline_ms is a little earlier, so that a failure can be reported. */
void drbd_begin(struct driver_context *context);
uint32_t drbd_left_ms(const struct driver_context *context);
/* Sleeps. Returns false at once if the time would be up before the end of the pause. */
bool drbd_pause(const struct driver_context *context, uint32_t duration_ms);

/* Sets context->text to why a call failed, and what helps. Returns false. */
bool drbd_explain(struct driver_context *context, const struct drbd_result *result);

/*
 * Asks the kernel for the resource's present state. If the kernel has no module for DRBD, the
 * resource is not configured, and context->text tells what helps. Returns false, with
 * context->text, if there is no answer.
 */
bool drbd_look(struct driver_context *context, struct drbd_events *events);
bool drbd_look_at(struct driver_context *context, const char *resource, struct drbd_events *events);

/* Calls `drbdadm VERB` for the resource. If that fails, context->text says why. */
bool drbd_call(struct driver_context *context, const char *verb);

/* Whether the resource is in the kernel and has its disk. */
bool drbd_is_up(const struct drbd_events *events);

/* Whether drbd_bring_up() was killed before it had finished. */
bool drbd_bring_up_was_killed(const char *resource);

/* Runs `drbdadm up`. Returns whether the resource is up afterwards, no matter who did it; if not,
   context->text says why. */
bool drbd_bring_up(struct driver_context *context);

/* Appends to text what has a volume open: mounts, block devices on top of it, processes. Leaves out
   what cannot be found out quickly. */
void drbd_holders(const struct drbd_events *events, char *text, size_t size);

/* Recovery from a split brain, see drbd_split_brain.c. */
enum outcome drbd_split_brain_discard(struct driver_context *context);
enum outcome drbd_split_brain_reconnect(struct driver_context *context);
/* Cleans up after a discard() that was killed before the copies were connected: this copy must not
   be discarded any more. */
void drbd_split_brain_end_discard(struct driver_context *context);
enum outcome drbd_examine(struct driver_context *context);

enum outcome drbd_outdate(struct driver_context *context);
void drbd_validate(struct driver_context *context, struct driver_report *report);
enum verdict drbd_monitor(struct driver_context *context);
void drbd_watch(struct driver_context *context);

#endif
