/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What was decided and why: one JSON object a line (RECORD of control.h) in
 * DIRECTORY/journal.jsonl. At 4 MiB the file becomes journal.jsonl.1, and a new one is begun.
 *
 * The newest records are also kept in memory, and `zcsmgr history` is answered from there. So if
 * the disk is full or hangs, only the file lacks records, until the disk works again. A power
 * failure costs the records of the last second.
 */
#ifndef ZCSMGR_JOURNAL_H
#define ZCSMGR_JOURNAL_H

#include <jansson.h>
#include <qb/qbloop.h>
#include <stdint.h>

#include "reasons.h"

enum {
	JOURNAL_RECORDS = 1000, /* kept in memory */
	JOURNAL_LINE_SIZE = 4096,
};

/* What does not apply is NULL. The texts are copied; bytes in them that are no UTF-8 are
   replaced. */
struct journal_entry {
	enum reason_level level;
	const char *code;
	const char *problem; /* its code, if the event is the beginning or end of one */
	const char *service, *resource, *about;
	uint64_t number;
	const char *text;
	const char *detail;
};

struct journal;

/* Reads the newest records of earlier daemons. NULL: no memory. */
struct journal *journal_open(qb_loop_t *loop, const char *directory);

/* Sets this node's name, which new records get; before that it is the host's. */
void journal_set_node(struct journal *journal, const char *node);

/*
 * Adds a record: to memory, to the log, and to the file in a helper thread. Returns the RECORD,
 * which belongs to the journal and is valid until the next call; NULL if there is no memory.
 *
 * Records are alike if they differ only in numbers and addresses. After twenty of them, one is
 * added every five minutes at most, and the others are only counted: so no flood pushes out what
 * matters.
 */
const json_t *journal_add(struct journal *journal, const struct journal_entry *entry);

/*
 * Returns a new array of the newest records, oldest first, up to limit, that takes less than size
 * bytes as text. service NULL: of all services. older, if not NULL, is set to the path of the file
 * with more records, or to NULL if there are no more.
 */
json_t *journal_history(const struct journal *journal, const char *service, unsigned limit,
			size_t size, const char **older);

/* The line of the first record from *number on, which then is that of the next one; NULL: there is
   no record yet. The records in memory are numbered from 0 on. */
const char *journal_next(const struct journal *journal, uint64_t *number);

/* Why the file cannot be written, as a sentence; NULL: it can. */
const char *journal_trouble(struct journal *journal);

/* Writes all records to the disk, and waits for that no longer than patience_ms. */
void journal_flush(struct journal *journal, uint32_t patience_ms);

/* Writes all records to the disk, waits for that up to 2 s, and frees the journal. */
void journal_close(struct journal *journal);

#endif
