/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Wild numbers: messages and state files, as a daemon with a bug could write them. They are
 * well-formed, but their epochs and sequences are near the end of their range.
 */
#include "internal.h"

#include "message.h"

static const uint64_t last = UINT64_MAX - 1;

void wild_store(struct core_durable *durable)
{
	array_each(service, durable->services, durable->service_count) {
		service->epoch = last;
		service->target.sequence = service->stopped.sequence = last;
		service->maintenance.sequence = last;
	}
	for (unsigned i = 0; i < CORE_NODES; i++)
		durable->nodes[i].standby.sequence = last;
}

const uint8_t *wild_numbers(const uint8_t *bytes, size_t size, uint8_t *wild)
{
	struct message message;

	if (!message_decode(&message, bytes, size, MESSAGE_VERSION))
		return bytes;
	message.epoch = last;
	array_each(service, message.services, message.service_count) {
		service->epoch = last;
		service->target.sequence = service->stopped.sequence = last;
		service->maintenance.sequence = last;
	}
	for (unsigned i = 0; i < message.standby_count; i++)
		message.standby[i].intent.sequence = last;
	message_encode(&message, wild);
	return wild;
}
