/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The stop operation of the filesystem driver. */
#ifndef ZCSMGR_FILESYSTEM_STOP_H
#define ZCSMGR_FILESYSTEM_STOP_H

#include "driver.h"

enum outcome filesystem_stop(struct driver_context *context);

#endif
