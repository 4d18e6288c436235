/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Monitors the units in a service's `needs`, which run on every node. */
#ifndef ZCSMGR_SYSTEMD_NEEDS_H
#define ZCSMGR_SYSTEMD_NEEDS_H

#include "driver.h"

/*
 * Runs in a child, without forks or periodic wake-ups; context->resource is not used. Reports a
 * line at first and after each change: the first unit that is not active, as it is named in
 * `needs`, or
 * "". Returns when the daemon is gone or systemd does not answer.
 */
void systemd_watch_needs(struct driver_context *context);

#endif
