/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The results of `zcsmgr backup` and `zcsmgr rehearse`. zcsmgr/admin/snapshot/record.py
 * writes a record to SERVICE.KIND.json, and docs/json.md explains its keys under "backup". The
 * nodes take turns, so every comparison of the nodes merges their records. A writer holds flock()
 * on the directory, and replaces the record.
 *
 * The node that has written a record also sends it to all nodes at once:
 *   PUBLISHED: [SERVICE, KIND, the record]
 */
#ifndef ZCSMGR_SNAPSHOT_RUNS_H
#define ZCSMGR_SNAPSHOT_RUNS_H

#include <jansson.h>
#include <stdbool.h>

/* Not in the daemon's state directory, which the group zcsview may not read. */
#define SNAPSHOT_RUNS_DIRECTORY "/var/lib/zcsmgr-snapshot"

enum { SNAPSHOT_RUN_KINDS = 2, SNAPSHOT_RUN_TEXT_SIZE = 320 };

/* "backup" and "rehearsal". */
extern const char *const snapshot_run_kinds[SNAPSHOT_RUN_KINDS];

/* Returns a new object, or NULL if there is no record or a damaged one. */
json_t *snapshot_runs_read(const char *directory, const char *service, const char *kind);

/* Returns a new object: the later of two records, with the latest success of both. Either may be
   NULL. A timer that is enabled on a further node does not restart a schedule. */
json_t *snapshot_runs_merge(const json_t *one, const json_t *other);

/* Merges another node's record into the file, and returns the result as snapshot_runs_merge() does.
   The file is not changed if the directory stays locked for a second. */
json_t *snapshot_runs_adopt(const char *directory, const char *service, const char *kind,
			    const json_t *record);

/* now: in seconds since 1970. */
bool snapshot_runs_overdue(const json_t *record, double now);

/* Whether the record is worth a warning. The text has no age, so it is the same at every call. */
bool snapshot_runs_problem(const json_t *record, const char *service, const char *kind, double now,
			   char text[SNAPSHOT_RUN_TEXT_SIZE]);

#endif
