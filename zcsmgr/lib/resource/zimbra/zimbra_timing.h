/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times that the operations of the Zimbra driver derive from their timeouts. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_TIMING_H
#define ZCSMGR_RESOURCE_ZIMBRA_TIMING_H

#include "driver.h"

enum { ZIMBRA_POLL_MS = 20 }; /* between checks whether processes have exited */

/* The time that the operation may still use. */
uint32_t zimbra_left_ms(const struct driver_context *context);

/* How long a start waits for a server that shows no sign of progress. */
uint32_t zimbra_grace_ms(const struct driver_context *context);

#endif
