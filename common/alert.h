/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells an alert command of records. It gets what zcsmgr.conf(5) promises. */
#ifndef ZCSMGR_ALERT_H
#define ZCSMGR_ALERT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { ALERT_TIMEOUT_MS = 60 * 1000 };

/* records: lines of the journal. False: the command has failed. text is what it has said, and how
   it has failed. Changes the environment, and waits for the command and for all that it starts. */
bool alert_run(const char *command, const char *records, uint32_t timeout_ms, char *text,
	       size_t size);

#endif
