/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Any bytes as a message between daemons. What is decoded keeps its kind and its fields when it is
 * encoded and decoded again. */
#include <stdlib.h>
#include <string.h>

#include "peer_message.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size);

static void must(bool right)
{
	if (!right)
		abort();
}

static void check_round_trip(const struct peer_message *message)
{
	static char first[CLUSTER_MESSAGE_SIZE], second[CLUSTER_MESSAGE_SIZE];
	size_t size = peer_message_encode(message, first);
	struct peer_message again;

	if (size == 0)
		return; /* too large, or a JSON field is missing */
	must(peer_message_decode(first, size, &again) && again.kind == message->kind);
	if (message->kind == PEER_STATUS) {
		must(json_array_size(message->status.complaints) <= PEER_COMPLAINTS);
		must(json_equal(again.status.complaints, message->status.complaints));
		must(!message->status.report ||
		     json_equal(again.status.report, message->status.report));
	} else {
		must(peer_message_encode(&again, second) == size);
		must(memcmp(first, second, size) == 0);
	}
	json_decref(again.storage);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
	struct peer_message message;

	if (!peer_message_decode(bytes, size, &message))
		return 0;
	if (message.kind != PEER_UNKNOWN)
		check_round_trip(&message);
	json_decref(message.storage);
	return 0;
}
