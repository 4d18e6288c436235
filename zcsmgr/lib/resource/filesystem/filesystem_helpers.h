/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The processes of a mount: its mount helper, and what that leaves running, such as the server of a
 * FUSE file system. They have their own cgroup, because the cgroup of an operation is emptied when
 * the operation ends. It is beside the service's payload cgroup, which the stop of Zimbra empties.
 *
 * Without cgroups these functions do nothing: such processes survive anyway, and cannot be found.
 */
#ifndef ZCSMGR_FILESYSTEM_HELPERS_H
#define ZCSMGR_FILESYSTEM_HELPERS_H

#include "driver.h"

/* Moves the calling process, which is about to mount, into the cgroup. */
void filesystem_helpers_enter(const struct driver_context *context);

/* Returns one of the processes; 0: there is none; -1: that is not known. */
pid_t filesystem_helpers_first(const struct driver_context *context);

/* Sends SIGTERM at term_ms and SIGKILL from kill_ms on. Returns whether all processes had exited by
   end_ms. */
bool filesystem_helpers_end(const struct driver_context *context, uint64_t term_ms,
			    uint64_t kill_ms, uint64_t end_ms);

#endif
