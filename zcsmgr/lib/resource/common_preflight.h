/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Preflight checks that several drivers use. All return as preflight() of driver.h. */
#ifndef ZCSMGR_COMMON_PREFLIGHT_H
#define ZCSMGR_COMMON_PREFLIGHT_H

#include "driver.h"

/* Sets context->text. Returns OUTCOME_BUSY. */
#define preflight_refuse(context, ...) (driver_say(context, __VA_ARGS__), OUTCOME_BUSY)

/* Runs a part of `zcsmgr check`, whose errors refuse a move too, but may be a day old. The first
   error about this node is the obstacle. An optional resource has none. */
enum outcome preflight_validate(struct driver_context *context,
				void (*validate)(struct driver_context *, struct driver_report *));

/* Finds a process that has the block device of one of the stack's file systems open. The stop does
   not kill it, and cannot release the device. Only devices whose name begins with prefix count. */
enum outcome preflight_device_users(struct driver_context *context, const char *prefix);

#endif
