/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_FILESYSTEM_FLUSH_H
#define ZCSMGR_FILESYSTEM_FLUSH_H

#include "driver.h"

/* flush() of driver.h. Does nothing for bind and network mounts. */
enum outcome filesystem_flush(struct driver_context *context);

#endif
