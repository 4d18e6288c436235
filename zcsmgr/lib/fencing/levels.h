/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Fencing levels: powers a node off or on with all of its fence agents. */
#ifndef ZCSMGR_LEVELS_H
#define ZCSMGR_LEVELS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

/*
 * Off: the agents of the lowest level that answers power the node off in parallel. Unless all of
 * them prove the node off and no other level contradicts that, the next level that answers is used.
 * On: calls the agents from the last level to the first, unresponsive ones last. Succeeds if all
 * agents succeed in a level that had powered the node off. Agents that prove nothing are never
 * called. An agent with action = "reboot" gets `off` anyway if it is known to support `off` and
 * `status`. text has the agents' results. until_ms: see agent_fence().
 *
 * This function and levels_ask() block and fork, so run them in a single-threaded child. No agent
 * is left running when they return.
 */
bool levels_fence(const struct config *config, const char *node, bool on, uint64_t until_ms,
		  char *text, size_t text_size);

enum levels_state { LEVELS_UNKNOWN, LEVELS_ON, LEVELS_OFF };

/*
 * Queries the power status of a lost node. Off: all agents of one level report off, and their `off`
 * then succeeds, and no other level contradicts that, which is the same proof as fencing. Because
 * it may send `off`, it must not be used to test the agents. On: an agent reports on, and no level
 * proves the node off soon after. Agents that only reboot, or prove nothing, are skipped. text has
 * the agents' results.
 */
enum levels_state levels_ask(const struct config *config, const char *node, char *text,
			     size_t text_size);

/* The caller's timeout for either function. */
uint64_t levels_ms(const struct config *config, const char *node);

#endif
