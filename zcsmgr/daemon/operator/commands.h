/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Answers requests of the control socket, or passes them on to the core. */
#ifndef ZCSMGR_COMMANDS_H
#define ZCSMGR_COMMANDS_H

#include "comparison.h"
#include "membership.h"
#include "overview.h"

struct commands {
	const struct context *context;
	struct overview *overview;
	const struct membership *membership;
	struct comparison *comparison;
	/* The last command that moves or restarts each service. */
	struct planned_command {
		uint64_t request;
		enum core_verb verb;
		uint32_t failed; /* bit mask of the resources that had failed before it */
	} planned[CONFIG_SERVICES];
	/* The last obstacle that a preflight check has found, for the refusal that follows it. */
	struct command_obstacle {
		uint32_t nodeid;
		char service[CONFIG_NAME_SIZE], text[FACTS_TEXT_SIZE];
	} obstacle;
};

extern const struct console_backend commands_backend;

/* Passes the core's answer on, with what the drivers have reported. A move or restart has failed if
 * it has cost an optional resource. */
void commands_reply(struct commands *commands, const struct core_reply *reply);

void commands_receive_obstacle(struct commands *commands, uint32_t sender,
			       const struct peer_obstacle *obstacle);

/* Runs `zcsmgr reload`, on SIGHUP. */
void commands_reload(struct commands *commands);

#endif
