/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_FILESYSTEM_UNMOUNT_H
#define ZCSMGR_FILESYSTEM_UNMOUNT_H

#include <stdbool.h>
#include <sys/types.h>

#include "config.h"

enum { FILESYSTEM_REMOVED_SIZE = 160 };

struct filesystem_unmount {
	dev_t device;
	int mount; /* id of the only mount to unmount; 0: all mounts of the device */
	/* detach: unmount lazily. force: abort the requests that wait for the server. */
	bool detach, force;
	const char *directory; /* where it should be mounted; NULL: nowhere */
	/* After a failure: the mount that could not be unmounted, and the device that is in use
	   there. */
	char path[CONFIG_PATH_SIZE];
	dev_t busy;
	int busy_mount; /* its id */
	/* The mounts removed so far, other than the one on the directory: "nas:/backup on
	   /opt/zimbra/backup, ...". */
	char removed[FILESYSTEM_REMOVED_SIZE];
};

/*
 * Unmounts the device everywhere in this mount namespace, with all submounts, deepest first.
 * Returns 0 when no mount is left, else -1 with errno.
 *
 * Submounts that are remote, or that stay mounted elsewhere, are unmounted lazily. So their users
 * and their servers cannot block the unmount.
 */
int filesystem_unmount(struct filesystem_unmount *work);

#endif
