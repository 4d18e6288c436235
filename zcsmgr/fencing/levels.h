/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node may have several fence agents, at several levels: all of them together switch it. */
#ifndef ZCSMGR_LEVELS_H
#define ZCSMGR_LEVELS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

/*
 * Off: the agents of the lowest level that answers power the node off, side by side. If not all of
 * them prove the node off, the next level that answers is used. On: calls the agents from the last
 * level to the first, silent ones last, and succeeds if all of a level do that had switched the
 * node off. Agents that prove nothing are never called, and one with action = "reboot" gets `off`
 * all the same if it surely knows `off` and `status`. text has the agents' results. until_ms: see
 * agent_fence().
 *
 * This and levels_ask() block and fork, so run them in a child process with one thread. No agent
 * runs any more when they return.
 */
bool levels_fence(const struct config *config, const char *node, bool on, uint64_t until_ms,
		  char *text, size_t text_size);

enum levels_state { LEVELS_UNKNOWN, LEVELS_ON, LEVELS_OFF };

/*
 * Finds out whether a lost node has power. Off: all agents of one level say so, and their `off`
 * then succeeds, which proves it as a fencing does. Since it may send `off`, it must not be used
 * to test the agents. On: an agent says so, and no level proves the node off soon after. Agents
 * that only reboot, or prove nothing, are not asked. text has the agents' results.
 */
enum levels_state levels_ask(const struct config *config, const char *node, char *text,
			     size_t text_size);

/* The time after which the caller gives up on either of these. */
uint64_t levels_ms(const struct config *config, const char *node);

#endif
