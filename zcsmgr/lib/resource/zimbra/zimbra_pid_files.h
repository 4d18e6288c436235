/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Removes pid and lock files that another node, or this one before a reboot, has left on the shared
   disk. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_PID_FILES_H
#define ZCSMGR_RESOURCE_ZIMBRA_PID_FILES_H

#include "driver.h"

/*
 * Removes the files whose pid is not a Zimbra server on this host, and returns their number.
 * Zimbra's scripts trust them: if the pid belongs to another process by now, they do not start the
 * server, or kill that process, some of them as root. Follows no symbolic links, because the Zimbra
 * user could make one that leads elsewhere. onlyoffice's list of pids is not removed: its stale
 * entries are reset, which counts as one file.
 */
unsigned zimbra_pid_files_remove_stale(const struct driver_context *context);

#endif
