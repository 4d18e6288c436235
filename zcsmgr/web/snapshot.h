/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Caches the daemon's status, so that it is queried at most once a second for all clients. */
#ifndef ZCSMGR_WEB_SNAPSHOT_H
#define ZCSMGR_WEB_SNAPSHOT_H

#include <jansson.h>

struct snapshot {
	json_t *status;	     /* STATUS in control.h; NULL: the daemon has never answered */
	json_t *timeline;    /* the events of the last failover, as in `zcsmgr history --json` */
	json_t *recent;	     /* the latest events, newest first */
	double silent_since; /* wall time of the first failed query; 0: the daemon responds */
	char problem[512];   /* why the query failed, and the fix */
};

/* Queries the daemon if the cache is stale, for 2 s at most. socket NULL: the default. */
const struct snapshot *snapshot_take(const char *socket);

#endif
