/* SPDX-License-Identifier: GPL-2.0-or-later */
/* DRBD operations such as outdate and resume: one at a time, beside the resource operations. */
#include "drbd_op.h"

#include "phase.h"
#include "update.h"

#include <assert.h>

static uint32_t timeout_of(const struct service *service, enum operation operation)
{
	if (operation == OPERATION_DISCARD || operation == OPERATION_RECONNECT ||
	    operation == OPERATION_INVALIDATE)
		return DISCARD_MS;
	return service->config->resources[0].monitor_timeout_ms;
}

/* The operations of rollback.c. They run at every loss and return of the peer, so they pause only
   before they are repeated, and delay no other operation. */
static bool is_of_guard(enum operation operation)
{
	return operation >= OPERATION_HOLD && operation <= OPERATION_INVALIDATE;
}

static uint64_t due_ms(const struct service *service, enum operation operation)
{
	if (!is_of_guard(operation))
		return service->drbd_op.next_ms;
	return operation == service->drbd_op.kind ? service->drbd_op.began_ms + DRBD_OP_RETRY_MS
						  : 0;
}

bool drbd_op_begin(struct core *core, struct service *service, enum operation operation,
		   enum reason_code why, int node)
{
	bool destroys = operation == OPERATION_DISCARD || operation == OPERATION_INVALIDATE;
	struct core_operation *wanted;

	/* Only a replica that is not in use may lose its data or its right to be promoted. */
	assert((!destroys && operation != OPERATION_OUTDATE) ||
	       service->replica.storage.role == STORAGE_SECONDARY);
	assert(!destroys || phase_is_idle(service));
	assert(operation != OPERATION_RESUME || phase_claims(service->local.phase));
	assert(service->drbd_op.id == 0);
	if (!update_is_due(core, due_ms(service, operation)))
		return false;
	wanted = update_operation(core, service, operation, 0, timeout_of(service, operation));
	if (!wanted)
		return false;
	wanted->generation = destroys && service->split.due ? service->split.seen.lost : 0;
	service->drbd_op.id = wanted->id;
	service->drbd_op.failed = service->drbd_op.failed && service->drbd_op.kind == operation &&
				  is_of_guard(operation) && !service->split.due;
	service->drbd_op.kind = operation;
	service->drbd_op.began_ms = core->now_ms;
	if (!is_of_guard(operation))
		drbd_op_postpone(core, service);
	if (why != REASON_NONE && !service->drbd_op.failed)
		update_record(core, why, service, 0, node, 0);
	return true;
}

bool drbd_op_ended(struct service *service, bool ok)
{
	bool is_news = !ok && !service->drbd_op.failed;

	service->drbd_op.id = 0;
	service->drbd_op.failed = !ok;
	return is_news;
}

void drbd_op_postpone(const struct core *core, struct service *service)
{
	service->drbd_op.next_ms = core->now_ms + DRBD_OP_RETRY_MS;
}
