/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Adds a resource's `checks` to the start and the monitor of its driver. Without checks, both
 * functions only call the driver.
 */
#ifndef ZCSMGR_RESOURCE_HEALTH_WATCH_H
#define ZCSMGR_RESOURCE_HEALTH_WATCH_H

#include "driver.h"

/* Starts the resource, and waits until its checks pass, it has stopped again, or time is up. */
enum outcome health_watch_start(const struct resource_driver *driver,
				struct driver_context *context);

/*
 * Runs the driver's watch(), and the checks whenever that reports VERDICT_OK. So the checks need no
 * process or timer of their own, and always follow a fresh look at the resource.
 */
void health_watch(const struct resource_driver *driver, struct driver_context *context);

#endif
