/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A node may have several fence agents, at several levels: all of them together switch it. */
#ifndef ZCSMGR_LEVELS_H
#define ZCSMGR_LEVELS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

/*
 * Off: calls all agents of the lowest level. If not all of them prove the node off, it calls those
 * of the next level, and so on. On: calls all agents from the last level to the first, and succeeds
 * if all of a level do that had switched the node off. Agents that prove nothing are never called,
 * and one with action = "reboot" is told `off` all the same if it surely knows `off` and `status`.
 * Blocks for up to levels_ms(). text tells what each agent has said. until_ms: see agent_fence().
 */
bool levels_fence(const struct config *config, const char *node, bool on, uint64_t until_ms,
		  char *text, size_t text_size);

enum levels_state { LEVELS_UNKNOWN, LEVELS_ON, LEVELS_OFF };

/*
 * Asks the agents whether the node has power, and changes nothing. Off: all agents of one level say
 * so, which proves it as a fencing does. On: an agent says so, and no level says off. Agents that
 * only reboot, or prove nothing, are not asked. Blocks for up to levels_ms(). text tells what each
 * agent has said.
 */
enum levels_state levels_ask(const struct config *config, const char *node, char *text,
			     size_t text_size);

/* How long each of these may take. */
uint64_t levels_ms(const struct config *config, const char *node);

#endif
