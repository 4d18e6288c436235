/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The monitor of the filesystem driver, and the checks that a start shares with it. */
#ifndef ZCSMGR_FILESYSTEM_WATCH_H
#define ZCSMGR_FILESYSTEM_WATCH_H

#include "driver.h"
#include "filesystem_mounts.h"

/* Whether the file system is mounted on its directory, and writable. Reads only the mount table. */
enum verdict filesystem_check_mount(struct driver_context *context, struct filesystem_state *state);

/* Sets context->text if ext4 has recorded errors on the device. */
void filesystem_report_errors(struct driver_context *context, dev_t device);

enum verdict filesystem_monitor(struct driver_context *context);
void filesystem_watch(struct driver_context *context);

#endif
