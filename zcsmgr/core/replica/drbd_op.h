/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_DRBD_OP_H
#define ZCSMGR_CORE_DRBD_OP_H

#include "model.h"

enum {
	DRBD_OP_RETRY_MS = 2000, /* between two DRBD operations */
	DISCARD_MS = 30000,	 /* for DRBD to reconnect */
};

/* Begins the operation, and logs `why`, if any. False: it cannot begin yet; try again. */
bool drbd_op_begin(struct core *core, struct service *service, enum operation operation,
		   enum reason_code why, int node);
/* The operation in progress has ended. Returns whether to log a failure: an operation of rollback.c
   may be repeated for days, and is logged only once. */
bool drbd_op_ended(struct service *service, bool ok);
/* No operation but those of rollback.c begins for the next DRBD_OP_RETRY_MS. */
void drbd_op_postpone(const struct core *core, struct service *service);

#endif
