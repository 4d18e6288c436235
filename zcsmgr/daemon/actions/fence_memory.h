/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps the marks of the fence agents (agent_memory.h) across reloads, restarts and reboots.
 *
 * Each mark is an empty file in the state directory, agent.ID.MARK. Its mtime is 0 while the mark
 * is not set. If the file cannot be written, the mark lasts as long as this daemon.
 */
#ifndef ZCSMGR_FENCE_MEMORY_H
#define ZCSMGR_FENCE_MEMORY_H

#include "agent_memory.h"
#include "context.h"

struct fence_memory {
	const struct context *context;
	struct agent_memory known; /* by index in the configuration in force */
	uint64_t powered_off_ms;   /* when an agent was last marked MARK_POWERED_OFF */
};

/* Call for a new core. Reads the files. */
void fence_memory_recall(struct fence_memory *memory);

/* Call after a reload. Entries that were removed or changed lose their marks. */
void fence_memory_reloaded(struct fence_memory *memory, const struct config *from);

void fence_memory_set(struct fence_memory *memory, enum agent_mark mark, uint64_t agents, bool set);

/* Applies a change that a child has sent. */
void fence_memory_take_line(struct fence_memory *memory, const char *line);

/* The node of these agents works again, so its loss is over. on: those that have reported on. */
void fence_memory_node_is_back(struct fence_memory *memory, uint64_t agents, uint64_t on);

#endif
