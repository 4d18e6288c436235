/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disk of a service: one DRBD resource, or several.
 *
 * The service needs all of them. So to the core they are one disk, as good as the worst of them: it
 * is connected, up to date or as new as the other copy only if all of them are.
 */
#ifndef ZCSMGR_DRBD_DISK_H
#define ZCSMGR_DRBD_DISK_H

#include "drbd_events.h"
#include "driver.h"

struct drbd_disk {
	unsigned count;
	struct drbd_events resources[CONFIG_DISKS];
};

/* Does it for each resource, as if that were the only one, until it fails. OUTCOME_PARTIAL: their
   outcomes differ. */
enum outcome drbd_disk_each(struct driver_context *context,
			    enum outcome (*act)(struct driver_context *context));

void drbd_disk_init(struct drbd_disk *disk, const struct driver_context *context);

/* Asks the kernel for the present state of all. Returns false, with context->text, if there is no
   answer. */
bool drbd_disk_look(struct driver_context *context, struct drbd_disk *disk);

/* Sums up the present facts, without the generation identifiers. */
void drbd_disk_storage(const struct drbd_disk *disk, struct storage *storage);

/* Reads the generation identifiers of all volumes into storage, joined. Returns -1 if that fails.
 */
int drbd_disk_generations(const struct drbd_disk *disk, uint32_t timeout_ms,
			  struct storage *storage);

/* Once a resource is out of use, the others are, too: marks those whose connection was lost later.
 */
void drbd_outdate_rest(struct driver_context *context, const struct drbd_disk *disk);

#endif
