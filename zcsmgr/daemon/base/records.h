/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Logs events, and replies to commands. */
#ifndef ZCSMGR_RECORDS_H
#define ZCSMGR_RECORDS_H

#include "context.h"

/* Logs the event, and passes it on to waiting clients and to the alerts. */
void records_note_entry(const struct context *context, const struct journal_entry *entry);
/* Logs an event of the daemon itself, not of the core. service may be NULL. */
void records_note(const struct context *context, enum reason_level level, const char *code,
		  const char *service, const char *text, const char *detail);
/* The same, with the text from reasons_table.h. */
void records_note_reason(const struct context *context, const struct reason *reason,
			 const char *detail);
/* Replies to an operator's command, and logs the reply. */
void records_reply(const struct context *context, const struct core_reply *reply);

#endif
