/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Only one daemon runs on a host: it holds a lock on the pid file. */
#ifndef ZCSMGR_LOCK_H
#define ZCSMGR_LOCK_H

#include <sys/types.h>

/* Locks RUN_DIRECTORY/zcsmgr.pid and writes the pid into it. Returns a descriptor that must stay
   open, or -1 with errno. EWOULDBLOCK: the daemon with the pid *other is running. */
int lock_take(const char *run_directory, pid_t *other);
void lock_release(const char *run_directory, int fd);

#endif
