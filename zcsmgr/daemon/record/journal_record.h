/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One event of the event log: RECORD of control.h. */
#ifndef ZCSMGR_JOURNAL_RECORD_H
#define ZCSMGR_JOURNAL_RECORD_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "reasons.h"

enum { JOURNAL_LINE_SIZE = 4096 };

/* Fields that do not apply are NULL. The texts are copied, and invalid UTF-8 is replaced. */
struct journal_entry {
	enum reason_level level;
	const char *code;
	const char *problem; /* its code, if the event is the beginning or end of one */
	const char *service, *resource, *about;
	const char *server, *start; /* one of the resource's servers; its `start` setting */
	const char *bound;	    /* "at least", "at most": the number is only a bound */
	uint64_t number;
	const char *text;
	const char *detail;
};

json_t *journal_record_make(const struct journal_entry *entry, const char *node);

/* The record as a line that ends with a newline, to be freed. NULL: it is too long, or there is no
   memory. */
char *journal_record_line(const json_t *record, size_t *size);

/* A digest that is equal for similar events: those with the same subject, whose texts differ only
 * in words with digits, such as amounts, times and addresses. */
uint64_t journal_record_kind(const json_t *record);

/* Returns a copy without control characters and invalid UTF-8, to be freed. text may be NULL. NULL:
 * out of memory. */
char *journal_record_clean(const char *text);
/* The same for the detail, which is a tool's output. Also redacts secrets. */
char *journal_record_detail(const struct journal_entry *entry);

#endif
