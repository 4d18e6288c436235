/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds what would keep a file system from being unmounted on the active node, or from being
 * mounted on a standby. What filesystem_stop.c kills or removes is no obstacle.
 *
 * If the stack has a unit or an agent, its stop is assumed to remove exports and loop devices.
 */
#ifndef ZCSMGR_FILESYSTEM_PREFLIGHT_H
#define ZCSMGR_FILESYSTEM_PREFLIGHT_H

#include "driver.h"

enum outcome filesystem_preflight(struct driver_context *context);

#endif
