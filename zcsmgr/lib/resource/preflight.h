/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The preflight check of a stack, before a planned command stops anything. A running service
 * tolerates much that a stop or a start does not, such as a swap file or a duplicate VIP.
 */
#ifndef ZCSMGR_PREFLIGHT_H
#define ZCSMGR_PREFLIGHT_H

#include "driver.h"

/*
 * Asks the drivers of context->resource and of the resources above it for obstacles. If there is
 * none and context->flush is set, it then flushes those resources. Returns OUTCOME_OK, or
 * OUTCOME_BUSY; then context->resource has the obstacle, and the text begins with its name.
 */
enum outcome preflight_run(struct driver_context *context);

#endif
