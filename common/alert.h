/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs an alert command, with the input and environment that zcsmgr.conf(5) documents. */
#ifndef ZCSMGR_ALERT_H
#define ZCSMGR_ALERT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { ALERT_TIMEOUT_MS = 60 * 1000 };

/* records: lines of the event log. Returns false if the command failed. text has the error and the
 * command's output. Changes the environment, and waits for the command and all its descendants. */
bool alert_run(const char *command, const char *records, uint32_t timeout_ms, char *text,
	       size_t size);

#endif
