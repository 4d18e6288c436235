/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "json_message.h"

#include <assert.h>
#include <string.h>

enum { MARK_SIZE = 4 };

int json_message_send(struct cluster *cluster, const char *mark, const json_t *message,
		      size_t limit)
{
	char bytes[CLUSTER_MESSAGE_SIZE];
	size_t size;

	assert(strlen(mark) == MARK_SIZE && limit > MARK_SIZE && limit <= sizeof(bytes));
	size = json_dumpb(message, bytes + MARK_SIZE, limit - MARK_SIZE, JSON_COMPACT);
	memcpy(bytes, mark, MARK_SIZE);
	if (size == 0 || size > limit - MARK_SIZE)
		return -1;
	return cluster_send(cluster, bytes, size + MARK_SIZE) == 0 ? 0 : -1;
}

bool json_message_open(const char *mark, const void *bytes, size_t size, json_t **message)
{
	if (size < MARK_SIZE || memcmp(bytes, mark, MARK_SIZE) != 0)
		return false;
	*message = json_loadb((const char *)bytes + MARK_SIZE, size - MARK_SIZE, 0, NULL);
	return true;
}
