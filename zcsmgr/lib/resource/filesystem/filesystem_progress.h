/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Follows a mount, an unmount or a flush, whose work grows with memory and with the journal. While
 * the work advances, the operation's deadline moves (driver_progress()). Slow work is reported.
 */
#ifndef ZCSMGR_FILESYSTEM_PROGRESS_H
#define ZCSMGR_FILESYSTEM_PROGRESS_H

#include <pthread.h>

#include "driver.h"

enum { FILESYSTEM_SAMPLE_MS = 500 };

struct filesystem_progress {
	/* Set by the caller. The other fields begin as 0. */
	struct driver_context *context;
	dev_t device;
	const char *verb;  /* "unmounting" */
	bool counts_reads; /* otherwise only writes are progress */

	uint64_t advanced_ms; /* when progress was last seen; 0: never */
	uint64_t report_ms;   /* when the next report is due; 0: there is no sample yet */
	uint64_t activity;    /* sum of the device's counters, at the last sample */
	bool has_thread;
	pthread_t thread;
	int pipe[2]; /* closed to end the thread */
};

/* Call every FILESYSTEM_SAMPLE_MS. The first call only reads the counters. */
void filesystem_progress_sample(struct filesystem_progress *progress);

/*
 * Call these around a system call that blocks. In between, a thread takes the samples and owns the
 * context, and CPU time counts as progress too. Without a thread, the deadline stays fixed. The
 * second function keeps errno.
 */
void filesystem_progress_begin(struct filesystem_progress *progress);
void filesystem_progress_end(struct filesystem_progress *progress);

#endif
