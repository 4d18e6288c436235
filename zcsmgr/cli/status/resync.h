/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The remaining time of a resync. The local kernel estimates it, and is queried only while a resync
 * is running. */
#ifndef ZCSMGR_CLI_RESYNC_H
#define ZCSMGR_CLI_RESYNC_H

#include <jansson.h>
#include <stdbool.h>

enum { RESYNC_SIZE = 96 };

/* Adds "left_s" to the storage of each node in the status that is the source or target of a resync,
 * if DRBD has an estimate. With several resyncs, all get the time of the slowest, and none
 * gets a time while one is paused or stalled. */
void resync_add(json_t *status);

/* ", resync 41 %, 2 h 13 min left", or nothing if no resync is running. */
void resync_describe(const json_t *storage, char text[RESYNC_SIZE]);

/* Whether the service will be ready for failover when its resync has ended. */
bool resync_is_only_obstacle(const json_t *service);

/* The expected end of the service's resync in local time: "18:20", or "2030-05-07 04:40" if that is
   not today. False, with an empty text: there is no estimate. */
bool resync_describe_end(const json_t *status, const json_t *service, char text[RESYNC_SIZE]);

#endif
