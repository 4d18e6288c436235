/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Does in a child process what a dead server may hold up for ever. */
#ifndef ZCSMGR_FILESYSTEM_ASIDE_H
#define ZCSMGR_FILESYSTEM_ASIDE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct filesystem_aside {
	void (*work)(void *data);
	/* Of that size, at most PIPE_BUF. What the child has changed comes back, but nothing to
	   which a pointer in it leads. */
	void *data;
	size_t size;
	uint32_t limit_ms; /* then the child is killed, with the programs that it runs */
	char *said;	   /* receives its stderr; or NULL */
	size_t said_size;
};

/* False: it was not done in time, or has crashed, and data is as before. It is not even tried while
   an earlier one of this process cannot be killed. */
bool filesystem_aside(const struct filesystem_aside *aside);

#endif
