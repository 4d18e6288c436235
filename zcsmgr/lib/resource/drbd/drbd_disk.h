/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disk of a service: one or more DRBD resources.
 *
 * The service needs all of them, so the core sees one disk with the state of the worst resource.
 * The disk is connected, up to date or as new as the peer's only if every resource is.
 */
#ifndef ZCSMGR_DRBD_DISK_H
#define ZCSMGR_DRBD_DISK_H

#include "drbd_events.h"
#include "driver.h"

struct drbd_disk {
	unsigned count;
	struct drbd_events resources[CONFIG_DISKS];
};

/* Calls act for each DRBD resource, with a context that names only that resource. Stops at the
   first failure. Returns OUTCOME_PARTIAL if the outcomes differ. */
enum outcome drbd_disk_each(struct driver_context *context,
			    enum outcome (*act)(struct driver_context *context));

void drbd_disk_init(struct drbd_disk *disk, const struct driver_context *context);

/* Queries the current state of all resources. Returns false, with context->text, if a query
   fails. */
bool drbd_disk_query(struct driver_context *context, struct drbd_disk *disk);

/* Summarises the current state, without the generation identifiers. */
void drbd_disk_storage(const struct drbd_disk *disk, struct storage *storage);

/* Reads the generation identifiers of all volumes into storage, joined. Returns -1 if that fails.
 */
int drbd_disk_generations(const struct drbd_disk *disk, uint32_t timeout_ms,
			  struct storage *storage);

/* DRBD 8.4 shows no peer while it is held, but its metadata say whether the peer is Outdated. Takes
   that from what was read together with the generation identifiers. */
void drbd_disk_recall_peer(struct storage *storage, const struct storage *from);

/* Once one resource is Outdated, outdates the others too, as they lose their connections. */
void drbd_outdate_rest(struct driver_context *context, const struct drbd_disk *disk);

#endif
