/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a function in a child process with a timeout, because a dead server may block it forever. */
#ifndef ZCSMGR_FILESYSTEM_CHILD_H
#define ZCSMGR_FILESYSTEM_CHILD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct filesystem_child {
	void (*work)(void *data);
	/* size is at most PIPE_BUF. The child's changes to data are copied back, but not changes
	   behind pointers in data. */
	void *data;
	size_t size;
	uint32_t limit_ms; /* then the child is killed, with the programs that it runs */
	char *output;	   /* receives its stderr; or NULL */
	size_t output_size;
};

/* Returns false, with data unchanged, if the child timed out or crashed. Fails at once while an
   earlier child of this process is still hung. */
bool filesystem_child(const struct filesystem_child *job);

#endif
