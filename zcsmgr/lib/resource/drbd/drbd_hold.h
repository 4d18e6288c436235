/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Holds a DRBD resource: keeps it StandAlone, so that it cannot shake hands with a peer that may
 * have been rolled back. The core decides when (core/replica/rollback.c). A marker file tells a
 * held resource from one that the operator or the kernel has disconnected, which is left alone.
 */
#ifndef ZCSMGR_DRBD_HOLD_H
#define ZCSMGR_DRBD_HOLD_H

#include "driver.h"

/* The operations of the driver. */
enum outcome drbd_hold(struct driver_context *context);
enum outcome drbd_hold_disconnect(struct driver_context *context);
enum outcome drbd_hold_connect(struct driver_context *context);
enum outcome drbd_hold_invalidate(struct driver_context *context);

#endif
