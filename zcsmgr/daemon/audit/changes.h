/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reports changes of the files that a check has read, and of the mount table. It neither polls nor
 * keeps a file open, so it cannot hang on a frozen replica or block an unmount.
 *
 * A watch stays until its directory is removed or unmounted. One that is no longer needed costs
 * only a needless check.
 */
#ifndef ZCSMGR_CHANGES_H
#define ZCSMGR_CHANGES_H

#include "context.h"

struct changes {
	struct job job; /* first: its callbacks get its address */
	const struct context *context;
	void (*changed)(void *data);
	void *data;
	bool is_open;
	bool is_incomplete; /* a change may go unnoticed, because the kernel has refused a watch */
	int inotify_fd, mounts_fd;
	struct changes_name *names;
	unsigned name_count;
	json_t *adding; /* the inputs that the worker is adding; NULL: it is not */
	int *added;	/* for each of their directories: its watch, or a negative errno */
	uint64_t mounts_digest;
	struct timer mounts_timer;
};

/*
 * Watches the "inputs" of findings.h too. Any that is new counts as changed, because it may have
 * changed since it was read. Returns false if the previous call is still at work.
 */
bool changes_watch(struct changes *changes, json_t *inputs);

/* Call after the worker has ended. */
void changes_close(struct changes *changes);

#endif
