/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Collects the output of a step: wake-up times, events, answers and messages. */
#include "update.h"

#include <assert.h>

void update_wake(struct core *core, uint64_t at_ms)
{
	if (at_ms < core->update->deadline_ms)
		core->update->deadline_ms = at_ms;
}

bool update_is_due(struct core *core, uint64_t at_ms)
{
	if (core->now_ms >= at_ms)
		return true;
	update_wake(core, at_ms);
	return false;
}

bool update_has_lasted(struct core *core, bool holds, uint64_t *since_ms, uint64_t time_ms)
{
	if (!holds || *since_ms == 0)
		*since_ms = holds ? core->now_ms : 0;
	return holds && update_is_due(core, *since_ms + time_ms);
}

struct reason update_reason(const struct core *core, enum reason_code code,
			    const struct service *service, int resource, int node, uint64_t number)
{
	assert(node >= CORE_NONE && node < CORE_NODES);
	return (struct reason){
		.code = code,
		.service = service ? service->index : CORE_NONE,
		.resource = resource,
		.node = node == CORE_NONE ? 0 : core->nodes[node].nodeid,
		.number = number,
	};
}

void update_record(struct core *core, enum reason_code code, const struct service *service,
		   int resource, int node, uint64_t number)
{
	if (core->update->record_count == CORE_RECORDS) {
		core->update->records_dropped++;
		return;
	}
	core->update->records[core->update->record_count++] =
		update_reason(core, code, service, resource, node, number);
}

void update_record_node(struct core *core, enum reason_code code, int node)
{
	update_record(core, code, NULL, CORE_NONE, node, 0);
}

/* Every command must be answered: command_advance() leaves room, and each needs only one reply. */
void update_answer(struct core *core, uint64_t request, enum core_result result,
		   struct reason reason)
{
	if (core->update->reply_count == CORE_REPLIES)
		return;
	core->update->replies[core->update->reply_count++] =
		(struct core_reply){.request = request, .result = result, .reason = reason};
}

void update_answer_seen(struct core *core, uint64_t request, const struct core_generations *seen)
{
	if (core->update->reply_count < CORE_REPLIES)
		core->update->replies[core->update->reply_count++] = (struct core_reply){
			.request = request, .result = CORE_DONE, .has_seen = true, .seen = *seen};
}

struct core_operation *update_operation(struct core *core, const struct service *service,
					enum operation operation, int resource, uint32_t timeout_ms)
{
	struct core_update *update = core->update;

	if (update->operation_count == CORE_OPERATIONS) {
		update->again = true;
		return NULL;
	}
	update->operations[update->operation_count] = (struct core_operation){
		.id = model_next_id(core),
		.operation = operation,
		.service = service->index,
		.resource = resource,
		.timeout_ms = timeout_ms,
	};
	return &update->operations[update->operation_count++];
}

bool update_cancel(struct core *core, uint64_t id)
{
	if (core->update->cancel_count == CORE_OPERATIONS)
		return false;
	core->update->cancels[core->update->cancel_count++] = id;
	return true;
}

uint8_t *update_message(struct core *core)
{
	if (core->update->message_count < CORE_MESSAGES)
		return core->update->messages[core->update->message_count].bytes;
	core->update->again = true;
	return NULL;
}

void update_message_done(struct core *core, size_t size)
{
	assert(core->update->message_count < CORE_MESSAGES && size <= CORE_MESSAGE_SIZE);
	core->update->messages[core->update->message_count++].size = (uint16_t)size;
}
