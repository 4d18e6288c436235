/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The operations whose drivers report their progress (start_progress.h), as the status and the
 * other nodes get them. Most are starts. starts.c keeps the array.
 *
 *   START:  {"node": NODEID, "id": of the operation, "service", "resource", "start": the setting,
 *            "began_ms": on this node's clock, "changed_ms", "note": the newest one,
 *            "work": the newest such line, "servers": [SERVER, ...]}
 *   SERVER: {"name", "state", "changed_ms", "ups": how often it came up, "usual_ms" if known}
 *
 * changed_ms and usual_ms count from the beginning of the start.
 */
#ifndef ZCSMGR_START_REPORT_H
#define ZCSMGR_START_REPORT_H

#include "situation.h"

#define START_REPORT_KEY "starts" /* in the REPORT of node_report.h */

enum { START_REPORT_STARTS = 4 }; /* in one report, so that its message stays small enough */

/* The START of a service on a node, or NULL. */
json_t *start_report_find(const json_t *starts, uint32_t nodeid, const char *service);

/* A new array with the STARTs of this node; NULL: it has none. */
json_t *start_report_build(const struct situation *situation);

/* A service's "progress" for the status, as a new reference; null: it has no START. */
json_t *start_report_progress(const struct situation *situation, unsigned service);

#endif
