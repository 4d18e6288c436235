/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Detects a file system that `fsfreeze -f` has left frozen. It can be read, but no write ends. */
#ifndef ZCSMGR_FILESYSTEM_FREEZE_H
#define ZCSMGR_FILESYSTEM_FREEZE_H

#include "driver.h"

/* For a monitor, at each check. Never blocks. Sets context->text if the freeze has lasted longer
   than a snapshot needs. */
void filesystem_freeze_report(struct driver_context *context);

#endif
