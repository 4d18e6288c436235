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

/* How long a start waits for a server that shows no sign of progress. */
uint32_t zimbra_grace_ms(const struct driver_context *context);

/*
 * Half-way through a parallel start or stop the health checks pass, although amavis is down and no
 * mail is delivered. If the operation is killed there, this mark keeps Zimbra from being adopted.
 */
void zimbra_mark_unfinished(const struct driver_context *context, bool unfinished);

enum outcome zimbra_probe(struct driver_context *context);
enum outcome zimbra_start(struct driver_context *context);
enum outcome zimbra_stop(struct driver_context *context);

#endif
