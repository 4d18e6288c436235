/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The event log: what was decided and why. One JSON object per line (RECORD of control.h) in
 * DIRECTORY/journal.jsonl. At 4 MiB the file is rotated to journal.jsonl.1.
 *
 * The newest events are also kept in memory, and `zcsmgr history` reads them there. A full or hung
 * disk therefore affects only the file, until the disk works again. A power failure loses the
 * events of the last second.
 */
#ifndef ZCSMGR_JOURNAL_H
#define ZCSMGR_JOURNAL_H

#include <jansson.h>
#include <qb/qbloop.h>
#include <stdint.h>

#include "journal_record.h"

enum { JOURNAL_RECORDS = 1000 }; /* kept in memory */

struct journal;

/* Also reads the newest events of earlier daemons. NULL: out of memory. */
struct journal *journal_open(qb_loop_t *loop, const char *directory);

/* Sets the node name for new events. The default is the host name. */
void journal_set_node(struct journal *journal, const char *node);

/*
 * Adds an event to memory, to the daemon's log, and (in a worker thread) to the file. Returns the
 * RECORD, which the event log owns and which is valid until the next call; NULL if out of memory.
 *
 * Events are similar if they differ only in numbers and addresses. After twenty similar events, at
 * most one is added every five minutes and the others are only counted, so that a flood cannot push
 * out important events. The events of an outage are exempt: a missing one would falsify it.
 */
const json_t *journal_add(struct journal *journal, const struct journal_entry *entry);

/*
 * Returns a new array of the newest events, oldest first: at most `limit`, and less than `size`
 * bytes as text. service NULL: all services. older, if not NULL, is set to the path of the file
 * with older events, or to NULL if there are none.
 */
json_t *journal_history(const struct journal *journal, const char *service, unsigned limit,
			size_t size, const char **older);

/* Returns the line of the first event from *number on, and advances *number past it. NULL: no such
 * event yet. The events in memory are numbered from 0. */
const char *journal_next(const struct journal *journal, uint64_t *number);

/* The number that the next event will get. */
uint64_t journal_count(const struct journal *journal);

/* Describes why the file cannot be written; NULL if it can. */
const char *journal_trouble(struct journal *journal);

/* Flushes all events to disk, and waits at most patience_ms. */
void journal_flush(struct journal *journal, uint32_t patience_ms);

/* Flushes all events to disk, waits at most 2 s, and frees the event log. */
void journal_close(struct journal *journal);

#endif
