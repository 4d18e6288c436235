/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds out what would be lost if a node's replica were discarded. Only that node can examine its
 * replica, but the operator may run the command on any node. The daemons therefore exchange
 * messages, which decide nothing and which the core never sees. Each is "ZCSL" and a JSON object:
 *
 *   {"ask": NUMBER, "node": nodeid, "service": NAME}
 *   {"answer": NUMBER, "node": nodeid of the requester, "losses": LOSSES of control.h}
 */
#ifndef ZCSMGR_LOSSES_H
#define ZCSMGR_LOSSES_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "core.h"
#include "timer.h"

enum { LOSSES_ASKS = 4 };

#define LOSSES_MARK "ZCSL"

struct daemon;

struct losses {
	struct losses_ask {
		uint64_t client; /* 0: unused */
		uint64_t number;
		struct core_generations seen;
		struct daemon *daemon;
		struct timer timer; /* timeout for the answer */
	} asks[LOSSES_ASKS];
	struct losses_look {
		bool under_way;
		uint64_t number;
		uint32_t asker;
		size_t size; /* of the list, as text */
		json_t *list, *whole;
	} look; /* the examination that is running on this node */
};

/* Requests the list of losses for a client. console_answer() or console_reply() follows. */
void losses_ask(struct daemon *daemon, const struct core_command *command,
		const struct core_generations *seen);
void losses_take(struct daemon *daemon, uint32_t sender, json_t *message);
void losses_close(struct daemon *daemon);

#endif
