/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The remaining time of a resync. The local kernel estimates it, and is queried only while a resync
 * is running. */
#ifndef ZCSMGR_CLI_RESYNC_H
#define ZCSMGR_CLI_RESYNC_H

#include <jansson.h>

enum { RESYNC_SIZE = 96 };

/* Adds "left_s" to the storage of each node in the status that is the source or target of a resync,
 * if DRBD has an estimate. With several resyncs, all get the time of the slowest. */
void resync_add(json_t *status);

/* ", resync 41 %, 2 h 13 min left", or nothing if no resync is running. */
void resync_describe(const json_t *storage, char text[RESYNC_SIZE]);

#endif
