/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Events that need more than records_note() of daemon.h can say. */
#ifndef ZCSMGR_RECORDS_H
#define ZCSMGR_RECORDS_H

#include "journal.h"

struct daemon;

/* Logs the event, and passes it on to waiting clients and to the alerts. */
void records_note_entry(struct daemon *daemon, const struct journal_entry *entry);

#endif
