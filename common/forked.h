/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs a function in a child process, because it may hang or take long. Only for programs with one
 * thread. When the function returns, the first `size` bytes of its data, at most PIPE_BUF, are
 * copied back; changes behind pointers in the data are not.
 */
#ifndef ZCSMGR_FORKED_H
#define ZCSMGR_FORKED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct forked {
	pid_t pid; /* 0: there is no child */
	int fd;	   /* readable, or hung up, when the function has ended */
};

/* The child leads a process group. pid is 0, with errno, if it could not be started. */
struct forked forked_start(void (*work)(void *data), void *data, size_t size);

/* Waits for the child's exit. Returns false, with data unchanged, if it was killed or crashed. */
bool forked_finish(struct forked *child, void *data, size_t size);

/* The same with a limit, after which the child's process group is killed. pid stays set if the
   child is hung in the kernel. */
bool forked_await(struct forked *child, void *data, size_t size, uint32_t limit_ms);

/* Starts and awaits. Fails at once while an earlier child of this function is still hung, so that a
   dead server does not collect them. */
bool forked_run(void (*work)(void *data), void *data, size_t size, uint32_t limit_ms);

#endif
