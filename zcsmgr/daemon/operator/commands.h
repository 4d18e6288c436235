/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Answers requests of the control socket, or passes them on to the core. */
#ifndef ZCSMGR_COMMANDS_H
#define ZCSMGR_COMMANDS_H

#include "comparison.h"
#include "losses.h"
#include "membership.h"
#include "overview.h"

struct commands {
	const struct context *context;
	struct overview *overview;
	const struct membership *membership;
	struct comparison *comparison;
	struct losses *losses;
	uint64_t moves[CONFIG_SERVICES]; /* the last request that moves each service */
	/* The last obstacle that a preflight check has found, for the refusal that follows it. */
	struct command_obstacle {
		uint32_t nodeid;
		char service[CONFIG_NAME_SIZE], text[FACTS_TEXT_SIZE];
	} obstacle;
};

extern const struct console_backend commands_backend;

/* Passes the core's answer on. A move has failed if the service's name has not followed. */
void commands_reply(struct commands *commands, const struct core_reply *reply);

void commands_receive_obstacle(struct commands *commands, uint32_t sender,
			       const struct peer_obstacle *obstacle);

/* Runs `zcsmgr reload`, on SIGHUP. */
void commands_reload(struct commands *commands);

#endif
