/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A descriptor with which poll() notices that child processes have ended. (A pidfd would do this
 * for one child, but it came with Linux 5.3.)
 */
#ifndef ZCSMGR_CHILD_ENDS_H
#define ZCSMGR_CHILD_ENDS_H

/*
 * The descriptor is readable after a child of this process has ended. This blocks SIGCHLD in the
 * calling thread; all other threads must block it, too, or an end may be missed. Returns -1 with
 * errno.
 */
int child_ends_open(void);

/* Drains the descriptor. Call this before waitpid(), not after it. */
void child_ends_clear(int fd);

#endif
