/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One event of the event log: RECORD of control.h. */
#ifndef ZCSMGR_JOURNAL_RECORD_H
#define ZCSMGR_JOURNAL_RECORD_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "journal.h"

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
