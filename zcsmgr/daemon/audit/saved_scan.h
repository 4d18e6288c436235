/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Looks for saved trees in the state directory. The monitor of a file system reports those on a
 * replica. A link may lead to any file system, even a hung one, so the scan has its own thread.
 */
#ifndef ZCSMGR_SAVED_SCAN_H
#define ZCSMGR_SAVED_SCAN_H

#include "context.h"
#include "facts.h"

struct saved_scan {
	const struct context *context;
	struct facts *facts;
	struct worker *worker; /* NULL: nothing was ever saved here */
	bool is_running;
	uint64_t due_ms;
};

/* Call after every step. Begins a scan every few seconds. */
void saved_scan_follow(struct saved_scan *scan);
void saved_scan_close(struct saved_scan *scan);

#endif
