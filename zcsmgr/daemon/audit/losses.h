/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds out what would be lost if a node's replica were discarded. Only that node can examine its
 * replica, but the operator may run the command on any node.
 */
#ifndef ZCSMGR_LOSSES_H
#define ZCSMGR_LOSSES_H

#include "resources.h"

enum { LOSSES_ASKS = 4 };

struct losses {
	const struct context *context;
	const struct resources *resources;
	struct losses_ask {
		uint64_t client; /* 0: unused */
		uint64_t number;
		struct core_generations seen;
		struct losses *losses;
		struct timer timer; /* timeout for the answer */
	} asks[LOSSES_ASKS];
	struct losses_examination {
		bool under_way;
		uint64_t number;
		uint32_t asker;
		size_t size; /* of the list, as text */
		json_t *list, *whole;
	} examination; /* running on this node */
};

/* Requests the list of losses for a client. console_answer() or console_reply() follows. */
void losses_ask(struct losses *losses, const struct core_command *command,
		const struct core_generations *seen);
/* Handle PEER_LOSSES_REQUEST and PEER_LOSSES_RESULT. */
void losses_receive_request(struct losses *losses, uint32_t sender,
			    const struct peer_losses *request);
void losses_receive_result(struct losses *losses, const struct peer_losses *reply);
void losses_close(struct losses *losses);

#endif
