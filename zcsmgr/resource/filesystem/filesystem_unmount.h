/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_FILESYSTEM_UNMOUNT_H
#define ZCSMGR_FILESYSTEM_UNMOUNT_H

#include <stdbool.h>
#include <sys/types.h>

#include "config.h"

enum { FILESYSTEM_REMOVED_SIZE = 160 };

struct filesystem_unmount {
	dev_t device;
	int mount; /* its id: only this one is unmounted; 0: all of the device */
	/* All are only detached; and force: what waits for the server fails. */
	bool detach, force;
	const char *directory; /* where it should be mounted; NULL: nowhere */
	/* After a failure: the mount that could not be unmounted, and the device that is in use
	   there. */
	char path[CONFIG_PATH_SIZE];
	dev_t busy;
	int busy_mount; /* its id */
	/* What was removed so far beside the mount on the directory, in words: "nas:/backup on
	   /opt/zimbra/backup, ...". */
	char removed[FILESYSTEM_REMOVED_SIZE];
};

/*
 * Unmounts the device everywhere in this mount namespace, with all that is mounted below, deepest
 * first. Returns 0 when nothing of it is left, else -1 with errno.
 *
 * Below it, file systems of other machines, and those that stay mounted elsewhere, are only
 * detached from it: then it does not matter who uses them, or that their server does not answer.
 */
int filesystem_unmount(struct filesystem_unmount *work);

#endif
