/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The operations of the Zimbra driver, and what they share. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_H
#define ZCSMGR_RESOURCE_ZIMBRA_H

#include "driver.h"

enum {
	ZIMBRA_POLL_MS = 20,	    /* between checks whether processes have exited */
	ZIMBRA_LAST_LINE_SIZE = 90, /* of a script's output in context->text */
};

/* The time that the operation may still use. */
uint32_t zimbra_left_ms(const struct driver_context *context);

enum outcome zimbra_probe(struct driver_context *context);
enum outcome zimbra_start(struct driver_context *context);
enum outcome zimbra_stop(struct driver_context *context);

#endif
