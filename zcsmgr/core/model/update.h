/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_CORE_UPDATE_H
#define ZCSMGR_CORE_UPDATE_H

#include "model.h"

/* Requests a step at `at_ms` at the latest. */
void update_wake(struct core *core, uint64_t at_ms);
/* Whether `at_ms` has come. If not, requests a step at that time. */
bool update_is_due(struct core *core, uint64_t at_ms);
/* Whether a condition has held for `time_ms` without a break. Call it in every step. *since_ms is
   when the condition began; 0 while it does not hold. */
bool update_has_lasted(struct core *core, bool holds, uint64_t *since_ms, uint64_t time_ms);
/* Adds an event to the event log. Pass NULL for no service, CORE_NONE for no resource or node. */
void update_record(struct core *core, enum reason_code code, const struct service *service,
		   int resource, int node, uint64_t number);
/* The same for an event about a node, or about the cluster (CORE_NONE). */
void update_record_node(struct core *core, enum reason_code code, int node);
struct reason update_reason(const struct core *core, enum reason_code code,
			    const struct service *service, int resource, int node, uint64_t number);
void update_answer(struct core *core, uint64_t request, enum core_result result,
		   struct reason reason);
void update_answer_seen(struct core *core, uint64_t request, const struct core_generations *seen);
/* Requests an operation with a new id. The caller may set further fields of the result. NULL: this
   update is full, and another step follows at once. */
struct core_operation *update_operation(struct core *core, const struct service *service,
					enum operation operation, int resource,
					uint32_t timeout_ms);
/* Cancels the operation or fence agent with that id. False: this update is full. */
bool update_cancel(struct core *core, uint64_t id);
/* A buffer of CORE_MESSAGE_SIZE bytes; call update_message_done() when it is filled. NULL: this
   update is full, and another step follows at once. */
uint8_t *update_message(struct core *core);
void update_message_done(struct core *core, size_t size);

#endif
