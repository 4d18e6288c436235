/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Fencing levels: powers a node off or on with all of its fence agents. Agents that prove nothing
 * are never called. An agent with action = "reboot" gets `off` anyway if it is known to support
 * `off` and `status`.
 *
 * The functions block and fork, so run them in a single-threaded child. No agent is left running
 * when they return. They read and update the memory, and write the agents' results to the text.
 */
#ifndef ZCSMGR_LEVELS_H
#define ZCSMGR_LEVELS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "agent_memory.h"
#include "config.h"

enum levels_state { LEVELS_UNKNOWN, LEVELS_ON, LEVELS_OFF };

/*
 * The agents of the lowest level that answers power the node off in parallel. Unless all of them
 * prove the node off and no other level contradicts that, the next level that answers is used.
 * until_ms: see agent_fence().
 */
bool levels_off(const struct config *config, const char *node, struct agent_memory *memory,
		uint64_t until_ms, char *text, size_t text_size);

/*
 * Calls the agents from the last level to the first, unresponsive ones last. LEVELS_ON: all agents
 * have succeeded in a level that had powered the node off. LEVELS_OFF: the node is a guest that
 * zcsmgr has not powered off, and was left alone. LEVELS_UNKNOWN: the power-on has failed.
 */
enum levels_state levels_on(const struct config *config, const char *node,
			    struct agent_memory *memory, char *text, size_t text_size);

/*
 * Queries the power status of a lost node. Off: all agents of one level report off, and their `off`
 * then succeeds, and no other level contradicts that, which is the same proof as fencing. Because
 * it may send `off`, it must not be used to test the agents. On: an agent reports on, and no level
 * proves the node off soon after. Agents that only reboot are skipped.
 */
enum levels_state levels_ask(const struct config *config, const char *node,
			     struct agent_memory *memory, char *text, size_t text_size);

#endif
