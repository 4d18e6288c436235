/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which file systems are mounted with `dirsync` unasked. Zimbra's mail store does not sync the
 * directory of a new blob, but only its redo log. That commits the blob's name too if both are on
 * one file system. On any other, a failover would lose the newest mails.
 */
#ifndef ZCSMGR_RESOURCE_FILESYSTEM_DIRSYNC_H
#define ZCSMGR_RESOURCE_FILESYSTEM_DIRSYNC_H

#include "config.h"

/* resource: a file system of the service. */
bool filesystem_needs_dirsync(const struct service_config *service,
			      const struct resource_config *resource);

#endif
