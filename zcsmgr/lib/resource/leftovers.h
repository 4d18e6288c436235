/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Leftovers are resources that run on a node before their service starts there, such as a unit that
 * a certificate hook restarted on the standby. They have opened the directories that the stack is
 * about to mount over, so they must not count as started. A new stack stops them, from the top:
 *
 * - before its first resource that can be a leftover, while they still see their own pid files and
 *   cannot reach the service's data;
 * - and again after its mounts, because one may have been started meanwhile.
 *
 * A stack is new from the start of its first resource until the daemon has no further operation for
 * the service. So what the operator starts after `start --until`, or in maintenance, is accepted,
 * unless a mount that it needs was missing.
 */
#ifndef ZCSMGR_RESOURCE_LEFTOVERS_H
#define ZCSMGR_RESOURCE_LEFTOVERS_H

#include "driver.h"

/* Stops leftovers, in at most half of the available time, then calls the driver's start(). Fails if
   a leftover cannot be stopped. */
enum outcome leftovers_stop_and_start(struct driver_context *context);

#endif
