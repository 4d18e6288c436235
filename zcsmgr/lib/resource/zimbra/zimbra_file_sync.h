/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Syncs Zimbra's configuration files as soon as they change. zmlocalconfig, zmcertmgr, keytool and
 * slapd replace files without a sync. The next mail then commits the new name, but not the content,
 * so a power failure within the next 30 s can leave the file empty.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_FILE_SYNC_H
#define ZCSMGR_RESOURCE_ZIMBRA_FILE_SYNC_H

#include "config.h"

enum { ZIMBRA_SYNCED_FOLDERS = 9 };

struct zimbra_file_sync {
	const struct zimbra_config *zimbra;
	int fd; /* becomes readable after a change; -1: inotify is not available */
	int watches[ZIMBRA_SYNCED_FOLDERS];
};

void zimbra_file_sync_open(struct zimbra_file_sync *sync, const struct zimbra_config *zimbra);

/* Call when fd is readable. */
void zimbra_file_sync_changed(const struct zimbra_file_sync *sync);

#endif
